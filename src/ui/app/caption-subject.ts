// Chooses what the picture's caption talks about.

export interface Situation {
  /** Slow motion is playing a chapter. */
  readonly isPlayingChapter: boolean;
  /** No hop lights its actor, so a lesson's own highlight is what is lit. */
  readonly isBetweenHops: boolean;
  /** The latest chapter goes on after its hops. */
  readonly keepsChapter: boolean;
  readonly hasActivity: boolean;
  readonly isInLesson: boolean;
  /** The lesson's card has a question or a result. */
  readonly isToldByCard: boolean;
  readonly hasCountdown: boolean;
  /** The title has a lost worker's countdown, or says why there is none. */
  readonly hasLostWorker: boolean;
  /** It can say which part of the cluster is down. */
  readonly hasOutage: boolean;
  /** It's above the picture, where it leaves a gap if it has no words. */
  readonly isTitle: boolean;
  /** The latest change has a sentence, and it isn't from an earlier step of the lesson. */
  readonly hasResult: boolean;
  /** No change is under way, and no time is being skipped. */
  readonly isAtRest: boolean;
  readonly hasRoomForHint: boolean;
}

type Subject = 'chapter' | 'lost-worker' | 'outage' | 'countdown' | 'result' | 'progress' | 'hint';

export function subjectOfCaption(situation: Situation): Subject | undefined {
  const { hasActivity, isInLesson, hasCountdown, isAtRest } = situation;
  if (situation.isToldByCard && situation.isBetweenHops) return undefined;
  if (situation.isPlayingChapter) return 'chapter';
  if (situation.isToldByCard) return undefined;

  // Activity has the result and what it waits for, unless this page has none or a lesson hides it.
  if (hasActivity && !isInLesson) {
    if (situation.hasLostWorker) return 'lost-worker';
    if (situation.keepsChapter) return 'chapter';
    if (situation.hasOutage) return 'outage';
    if (hasCountdown) return situation.isTitle || isAtRest ? 'countdown' : undefined;
    if (isAtRest) return 'hint';
    return situation.isTitle ? 'progress' : undefined;
  }

  if (hasCountdown) return 'countdown';
  if (situation.hasResult) return 'result';
  return situation.hasRoomForHint && isAtRest && !isInLesson ? 'hint' : undefined;
}
