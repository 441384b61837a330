// Test files share a process (vitest.config.ts). This resets the only state that a served cluster
// leaves behind, loads the translations, and seeds the property tests.
import * as fc from 'fast-check';
import '#test/testing/load-catalogs.ts';
import { provideDescriptions } from '#api/meta/descriptions.ts';

provideDescriptions({});
// By default, fast-check takes its seed from the clock. `test:long` sets a new one each day.
fc.configureGlobal({ seed: Number(process.env['FIRST_SEED'] ?? 1) });
