// "Did you mean this?" suggestions for a mistyped command, computed as in cobra.
import { distance } from '#lib/distance.ts';
import type { Command } from './command.ts';
import { rootGroups } from './command-groups.ts';

export function suggestionsFor(word: string, commands: readonly Command[]): string[] {
  const helpOrder = rootGroups.flatMap(([, names]) => names);
  const rank = (name: string): number =>
    helpOrder.includes(name) ? helpOrder.indexOf(name) : helpOrder.length;

  return commands
    .filter(
      (each) =>
        each.hidden !== true &&
        (distance(word.toLowerCase(), each.name.toLowerCase()) <= 2 ||
          each.name.toLowerCase().startsWith(word.toLowerCase())),
    )
    .map((each) => each.name)
    .sort((a, b) => rank(a) - rank(b));
}
