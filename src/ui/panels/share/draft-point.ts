// Chooses what a draft is about: the last thing that the author did.
import type { Command } from '#actions/command.ts';
import type { InputOutcome } from '#session/answers.ts';

/** What an entry did. A `change` is anything that is none of the others, such as an `exec`. */
export type Deed = 'change' | 'fault' | 'repair' | 'request' | 'visitors';

/** `hasAsked` says whether the command has called an app, or has tried the API in vain. */
export function deedOf(command: Command, effect: InputOutcome['effect'], hasAsked: boolean): Deed {
  if (command.do === 'traffic') return command.ratePerSecond > 0 ? 'visitors' : 'repair';
  if (command.do === 'run' && / uncordon /.test(command.line)) return 'repair';

  return effect ?? (hasAsked ? 'request' : 'change');
}

/** The index at which the thing that ends at `last` begins. Consecutive faults are one thing, and so are requests. */
function startOf(deeds: readonly Deed[], last: number): number {
  const deed = deeds[last];
  // Visitors that are sent during a fault are there to show its cost.
  if (deed === 'visitors' && deeds[last - 1] === 'fault') return startOf(deeds, last - 1);
  if (deed !== 'fault' && deed !== 'request') return last;

  return deeds.findLastIndex((each, at) => at < last && each !== deed) + 1;
}

/** The index of the entry at which a draft begins. If there are only repairs, that is the first. */
export function findPoint(deeds: readonly Deed[]): number {
  const last = deeds.findLastIndex((deed) => deed !== 'repair');
  return Math.max(0, startOf(deeds, last));
}

/** For a draft that begins at a request: where the change before it begins, or else -1. */
export function findChangeBefore(deeds: readonly Deed[], first: number): number {
  if (deeds[first] !== 'request') return -1;

  const last = deeds.findLastIndex((deed, at) => at < first && deed !== 'request');
  return startOf(deeds, last);
}
