// Test files share a process (vitest.config.ts). This resets the one thing that a served cluster
// leaves behind in it.
import { provideDescriptions } from '#api/meta/descriptions.ts';

provideDescriptions({});
