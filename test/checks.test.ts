// The static checks of `npm test`: types and format.
import { it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it.each(['npm run -s typecheck', 'npm run -s format -- --check'])('%s', async (command) => {
  await runCommand(command);
});
