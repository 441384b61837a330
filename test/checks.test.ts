// The checks that run no code of ours: types, lint, format, import rules.
import { expect, it } from 'vitest';
import { runCommand } from './testing/run-command.ts';

// TypeScript 7 checks six times faster. tidy.mjs and the import rules still need the JavaScript API
// of version 6.
const tsc = 'node node_modules/typescript-7/bin/tsc';

it.each([
  `${tsc} -p tsconfig.sim.json`,
  `${tsc} -p tsconfig.node.json`,
  `${tsc} -p tsconfig.ui.json`,
  'npx oxlint',
  'node scripts/tidy.mjs',
  'npx oxfmt --check',
])('%s', async (command) => {
  await runCommand(command);
});

it('import rules', async () => {
  const output = await runCommand('npx depcruise src --config .dependency-cruiser.cjs');
  // A cruise that saw nothing proves nothing.
  expect(Number(/(\d+) modules/.exec(output)?.[1])).toBeGreaterThan(100);
});
