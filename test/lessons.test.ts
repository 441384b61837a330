// Plays every lesson and incident without a browser. e2e/lessons.spec.ts plays a sample in the page.
import { expect, it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it('every lesson and incident is solved by its solution, and sampled mistakes get their replies', async () => {
  expect(await runCommand('npm run -s lessons -- --once')).toMatch(/^[1-9]\d* passed, 0 failed$/m);
});
