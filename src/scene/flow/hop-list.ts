// The hops that a flow has collected so far, and the marks that keep it from showing the same thing
// twice.
import type { TraceEvent } from '#kernel/world.ts';
import { describeEvent, type Stage } from '../describe-event.ts';
import type { Sentence } from '../sentences.ts';
import type { WhyStep } from '../why.ts';

/** One hop of a flow, in causal order. */
export interface Hop extends WhyStep {
  readonly stage: Stage;
}

const maxHops = 120;

/** Returns undefined for an event that has no description. */
export function hopOf(event: TraceEvent, description = describeEvent(event)): Hop | undefined {
  if (description === undefined) return undefined;
  const { id, atMs, machine, process } = event;
  return {
    event: id,
    atMs,
    machine,
    process,
    sentence: description.sentence,
    stage: description.stage,
  };
}

export class HopList {
  readonly items: Hop[] = [];
  readonly marks = new Set<string>();

  get isFull(): boolean {
    return this.items.length >= maxHops;
  }

  /** Adds the event with its usual description. */
  add(event: TraceEvent): void {
    this.append(hopOf(event));
  }

  addAs(event: TraceEvent, stage: Stage, sentence: Sentence): void {
    this.append(hopOf(event, { stage, sentence }));
  }

  /** Adds the event unless one was added under this mark before. */
  addOnce(mark: string, event: TraceEvent): void {
    if (this.isFirst(mark)) this.add(event);
  }

  /** Sets the mark, and returns whether it is new. */
  isFirst(mark: string): boolean {
    if (this.marks.has(mark)) return false;
    this.marks.add(mark);
    return true;
  }

  /** A hop that was held back gets the previous hop's time, so that times never decrease. */
  append(hop: Hop | undefined): void {
    if (hop === undefined || this.isFull) return;
    this.items.push({ ...hop, atMs: Math.max(hop.atMs, this.items.at(-1)?.atMs ?? 0) });
  }
}
