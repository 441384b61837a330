// Lint and the import rules. They take a minute of CPU, so `test:cluster` runs them, not `npm test`.
import { it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it('npm run lint', async () => {
  await runCommand('npm run -s lint');
});
