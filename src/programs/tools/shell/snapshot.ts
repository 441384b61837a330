// Copies a shell's variables, aliases, functions and working directory to another terminal's shell.
import type { Shell } from './shell-api.ts';

function snapshotOf({ cwd, variables, arrays, exported, aliases, functions }: Shell) {
  return {
    cwd,
    variables: [...variables],
    arrays: [...arrays],
    exported: [...exported],
    aliases: [...aliases],
    functions: [...functions],
  };
}

/** The snapshot is text, because it becomes an argument of the new process. */
export const takeSnapshot = (shell: Shell): string => JSON.stringify(snapshotOf(shell));

export function restoreSnapshot(shell: Shell, text: string): void {
  const snapshot = JSON.parse(text) as ReturnType<typeof snapshotOf>;
  shell.cwd = snapshot.cwd;
  for (const [name, value] of snapshot.variables) shell.variables.set(name, value);
  for (const [name, items] of snapshot.arrays) shell.arrays.set(name, items);
  for (const name of snapshot.exported) shell.exported.add(name);
  for (const [name, value] of snapshot.aliases) shell.aliases.set(name, value);
  for (const [name, body] of snapshot.functions) shell.functions.set(name, body);
}
