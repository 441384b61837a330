// Holds the Tab completion function, which the lazily loaded tools register here.
import type { World } from '#kernel/world.ts';
import type { ClusterNames, Completion } from '#programs/tools/shell/complete.ts';

export type { ClusterNames, Completion, ResourceNames } from '#programs/tools/shell/complete.ts';

/** `shell` is the name of the terminal's process. */
export type Completer = (
  world: World,
  machine: string,
  shell: string,
  line: string,
  cursor: number,
  names: ClusterNames,
) => Completion;

let found: Completer | undefined;

export function provideCompleter(completer: Completer): void {
  found = completer;
}
export function complete(...args: Parameters<Completer>): Completion | undefined {
  return found?.(...args);
}
