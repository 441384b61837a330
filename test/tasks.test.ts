// Plays every task without a browser. It's apart from the lessons so that both can run at once.
import { expect, it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it('every task is solved by its solution', async () => {
  expect(await runCommand('npm run -s tasks')).toMatch(/^[1-9]\d* passed, 0 failed$/m);
});
