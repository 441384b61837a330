// Test files share a process (vitest.config.ts). This resets the only state that a served cluster
// leaves behind.
import { provideDescriptions } from '#api/meta/descriptions.ts';

provideDescriptions({});
