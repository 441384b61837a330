// What the visitors have seen in the last seconds.
import type { Application } from '../apps/application.ts';

/** How many of the visitors' requests are answered. `unmeasured`: nobody sends any. */
export type Answered = 'all' | 'some' | 'none' | 'unmeasured';

/**
 * The health line, the map and the stories all judge the visitors by this many seconds. One is too
 * few: at five requests a second, a dead pod of three is often not hit.
 */
export const answerWindowSeconds = 4;
const usualWindowMs = answerWindowSeconds * 1000;
/** The answers have stopped when none came for this long. */
const silenceMs = 2000;

/** The visitors' results in each second of the last `windowMs`, by their target. */
export function recentResults({ infrastructure, nowMs }: Application, windowMs: number) {
  const sinceMs = nowMs - infrastructure.epochMs - windowMs;
  return infrastructure.traffic
    .filter(({ ratePerSecond }) => ratePerSecond > 0)
    .map(({ target, seconds }) => ({
      target,
      seconds: seconds.filter(({ atMs }) => atMs > sinceMs),
    }));
}

/** Sums up all visitors, or those whose target passes `isCounted`. */
export function measureAnswers(
  app: Application,
  isCounted: (target: string) => boolean = () => true,
): Answered {
  const sum = (windowMs: number, of: 'ok' | 'failed') =>
    recentResults(app, windowMs)
      .flatMap(({ target, seconds }) => (isCounted(target) ? seconds : []))
      .reduce((total, second) => total + second[of], 0);
  if (sum(usualWindowMs, 'failed') === 0)
    return sum(usualWindowMs, 'ok') > 0 ? 'all' : 'unmeasured';
  return sum(silenceMs, 'ok') === 0 ? 'none' : 'some';
}
