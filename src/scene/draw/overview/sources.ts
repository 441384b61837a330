// Reads the playhead's position and the trace from an overview's `Sources`.
import type { TraceEvent } from '#kernel/world.ts';
import type { TraceStore } from '../../record/trace-store.ts';
import type { Sources } from './model.ts';

export const isPast = ({ shown, present }: Sources): boolean => shown.atMs < present.atMs;

/** The events from `start` on, in either direction, for as long as the trace has all of them. */
export function* walkTrace(trace: TraceStore, start: number, step: 1 | -1): Iterable<TraceEvent> {
  for (let event = trace.event(start); event !== undefined; event = trace.event(event.id + step))
    yield event;
}

/** The latest events, newest first. A busy cluster's trace may cover less than `wantedMs`. */
export function recentEvents({ trace, present }: Sources, wantedMs: number) {
  const events: TraceEvent[] = [];
  for (const event of walkTrace(trace, trace.last, -1)) {
    if (event.atMs < present.atMs - wantedMs) return { events, spanMs: wantedMs };
    events.push(event);
  }

  return { events, spanMs: Math.max(1, present.atMs - (events.at(-1)?.atMs ?? 0)) };
}
