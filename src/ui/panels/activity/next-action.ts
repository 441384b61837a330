// Chooses the one thing to try after the newest entry.
import type { Offer } from '#scene/model/offer.ts';
import type { Entry } from '#session/protocol.ts';

export const startsVisitors = ({ kind, actions }: Entry): boolean =>
  kind === 'traffic' && actions[0]?.params['rate'] !== undefined;

export interface Standing {
  /** Whether the map has shown all of the entry's steps so far. */
  readonly isCaughtUp: boolean;
  /** The entry applied an app that the Browser can open. */
  readonly hasSite: boolean;
}

export function nextActionOf(entry: Entry, { isCaughtUp, hasSite }: Standing) {
  const isWaiting = entry.awaitedRepair !== undefined;
  if (entry.remedy !== undefined) return 'after-fault';
  if (hasSite && !isWaiting) return 'open-app';

  const isAtRest = (isCaughtUp && (entry.end !== undefined || isWaiting)) || startsVisitors(entry);
  return isAtRest ? 'suggestion' : undefined;
}

export interface Candidates {
  /** Whether the entry's result is good. */
  readonly isGood: boolean;
  readonly hasProblems: boolean;
  /** Whether the first visit has a step left to suggest. */
  readonly hasFirstStep: boolean;
  /** After a machine is back: a failure that costs more than the last one. */
  readonly harder: Offer | undefined;
}

export function suggestionOf(
  entry: Entry,
  candidates: Candidates,
): Offer | 'first-step' | undefined {
  const { isGood, hasProblems, hasFirstStep, harder } = candidates;
  const { awaitedRepair, end } = entry;
  if (hasFirstStep && awaitedRepair === undefined && isOnFirstPath(entry, isGood))
    return 'first-step';

  // Beside a problem, an experiment would look like the fix.
  const offer = awaitedRepair ?? harder ?? end?.next;
  return hasProblems && offer?.isExperiment === true ? undefined : offer;
}

/** Whether the entry is one of the steps from the first Apply to visitors. */
function isOnFirstPath(entry: Entry, isGood: boolean): boolean {
  const { file, line } = entry;
  if (file !== undefined) return isGood;
  return startsVisitors(entry) || /^kubectl expose deployment.hello /.test(line);
}
