// Converts between times and positions on the scrubber. The present is at its right end.
import { sumOf, type Interval } from '#scene/record/request-counts.ts';

export interface Axis {
  readonly startMs: number;
  readonly endMs: number;
  /** Returns a position from 0 to 1. */
  toPart(ms: number): number;
  toMs(part: number): number;
}

/** A longer stretch between two inputs gets no more room, so that a wait doesn't crowd them. */
const maxShownMs = 60_000;
/** The same for the stretch before the first input. */
const maxFirstMs = 20_000;

/** Maps `value` from one ascending scale to another, linearly between their points. */
function convert(value: number, from: readonly number[], to: readonly number[]): number {
  const next = from.findIndex((point) => point > value);
  if (next <= 0) return to.at(next) ?? 0;

  const [fromStart = 0, fromEnd = 0] = from.slice(next - 1);
  const [toStart = 0, toEnd = 0] = to.slice(next - 1);
  return toStart + ((value - fromStart) / (fromEnd - fromStart)) * (toEnd - toStart);
}

/** A longer outage has to look longer, and yet leave room for the inputs around it. */
function roomForOutages(outages: readonly Interval[], fromMs: number, toMs: number): number {
  const failingMs = sumOf(outages, (outage) =>
    Math.max(0, Math.min(outage.toMs, toMs) - Math.max(outage.fromMs, fromMs)),
  );

  return Math.sqrt(maxShownMs * failingMs);
}

/** `inputTimes` are in ascending order. */
export function axisFor(
  inputTimes: readonly number[],
  endMs: number,
  startMs = 0,
  outages: readonly Interval[] = [],
): Axis {
  const times = [startMs, ...inputTimes.filter((time) => time > startMs && time < endMs), endMs];

  let total = 0;
  const positions = times.map((time, at) => {
    const previous = times[at - 1] ?? time;
    const usualRoom = at === 1 ? maxFirstMs : maxShownMs;
    const room = Math.max(usualRoom, roomForOutages(outages, previous, time));
    total += Math.min(room, time - previous);
    return total;
  });
  const parts = positions.map((position) => (total === 0 ? 1 : position / total));

  return {
    startMs,
    endMs,
    toPart: (ms) => convert(ms, times, parts),
    toMs: (part) => convert(part, parts, times),
  };
}
