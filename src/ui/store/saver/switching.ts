// Pure functions that decide which cluster a page opens, and where its way back leads.
import type { ClusterTarget, RunPosition, TabNote } from '../../storage/saved-cluster.ts';
import type { ClusterPurpose, SaverState } from './saver-state.ts';

/** The cluster to reopen. `isThisTabs`: this tab showed it before the page was reloaded. */
export interface LastCluster {
  readonly target: ClusterTarget;
  readonly purpose: ClusterPurpose;
  readonly isThisTabs: boolean;
}

/** The cluster that a tab shows. */
interface Current extends Pick<SaverState, 'purpose' | 'returnTo'> {
  readonly sourceRecord: string | undefined;
  readonly place: RunPosition | undefined;
}

export const recordIdOf = (target: ClusterTarget | undefined): string | undefined =>
  typeof target === 'string' ? target : undefined;

/** `lastUsed` is the record that any tab has used last. */
export function chooseLastCluster(
  note: TabNote | undefined,
  lastUsed: string | undefined,
  isPracticeSuspect: boolean,
): LastCluster | undefined {
  if (note?.shown !== undefined) {
    const { shown, isPractice } = note;
    const wouldCrashAgain = typeof shown === 'object' && isPractice && isPracticeSuspect;
    if (!wouldCrashAgain)
      return { target: shown, purpose: isPractice ? 'practice' : 'own', isThisTabs: true };
  }

  return lastUsed === undefined
    ? undefined
    : { target: lastUsed, purpose: 'own', isThisTabs: false };
}

/**
 * From a lesson or a disaster, the way back still leads to where the user was before it. Otherwise
 * it leads to the cluster that is being left, by its record if it has one.
 */
export function wayBack(
  from: Current,
  target: ClusterTarget,
  purpose: ClusterPurpose,
): ClusterTarget | undefined {
  const waiting = from.purpose === 'own' ? undefined : from.returnTo;
  const left =
    (from.purpose === 'lesson' ? undefined : from.sourceRecord) ??
    (from.purpose === 'own' && purpose !== 'own' ? from.place : undefined);

  return [waiting, left, from.returnTo].find((each) => each !== undefined && each !== target);
}

/** What a reload reopens. Undefined if it may as well start over. */
export function noteOf(
  { purpose, returnTo, sourceRecord, place }: Current,
  isOpenedByUrl: boolean,
): TabNote | undefined {
  // An untouched first visit starts over, and a lesson restores itself.
  const needsPlace =
    purpose === 'practice' || (purpose === 'own' && (returnTo !== undefined || !isOpenedByUrl));
  const shown =
    (purpose === 'lesson' ? undefined : sourceRecord) ?? (needsPlace ? place : undefined);

  return (shown ?? returnTo) === undefined
    ? undefined
    : { shown, returnTo, isPractice: purpose !== 'own' };
}
