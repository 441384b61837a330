// The checks that run no code of ours: types, lint, format, import rules.
import { expect, it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

it.each(['npm run -s typecheck', 'npm run -s lint', 'npm run -s format -- --check'])(
  '%s',
  async (command) => {
    await runCommand(command);
  },
);

it('import rules', async () => {
  const output = await runCommand('npx depcruise src --config .dependency-cruiser.cjs');
  // A cruise that saw nothing proves nothing.
  expect(Number(/(\d+) modules/.exec(output)?.[1])).toBeGreaterThan(100);
});
