// Lint, the import rules, the format and the types. They take two minutes of CPU, so
// `test:cluster` runs them, not `npm test`.
import { it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it.each(['lint', 'format -- --check', 'typecheck'])('npm run %s', async (script) => {
  await runCommand(`npm run -s ${script}`);
});
