// Finds the shell that a terminal is talking to through ssh or `kubectl exec`.
import type { World } from '#kernel/world.ts';
import type { PromptedShell } from '#programs/tools/shell/main.ts';
import type { TimedText } from '#programs/tools/shell/session.ts';

/** The shell whose prompt was the terminal's last output. `process` is the terminal's own shell. */
export function findInnerShell(world: World, terminalMachine: string, process: string) {
  const arrived = world.view(terminalMachine, process, 'lastOutput') as TimedText | undefined;
  if (arrived === undefined) return undefined;

  const candidates = world.machines.flatMap((machine) =>
    machine.processes().flatMap(({ name }) => {
      const view = world.view(machine.name, name, 'prompted') as PromptedShell | undefined;
      if (view === undefined) return [];

      const { text, atMs } = view.prompt;
      return atMs <= arrived.atMs && arrived.text.endsWith(text) ? [{ machine, view }] : [];
    }),
  );

  return candidates.sort((a, b) => b.view.prompt.atMs - a.view.prompt.atMs)[0];
}
