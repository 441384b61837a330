// The queue of scheduled events, ordered by time and then by insertion.
import { assert } from './assert.ts';

/** The queue sets `seq` and `atMs`. `fire` is called once, unless `dead` was set first. */
export interface ScheduledEvent {
  atMs: number;
  seq: number;
  dead: boolean;
  fire(): void;
}

const minSweepSize = 1024;

/**
 * Events that are due now go in a ring buffer (most are, since a woken task runs immediately), and
 * later ones in a 4-ary heap. A heap event that is due now was scheduled before everything in the
 * ring, so it runs first.
 */
export class EventQueue {
  nowMs = 0;
  private seq = 0;
  private ring: (ScheduledEvent | undefined)[] = Array.from({ length: 1024 });
  private head = 0;
  private length = 0;
  private readonly heap: ScheduledEvent[] = [];
  /**
   * The times of `heap`'s events. Comparing these avoids reading event objects of many classes
   * scattered across memory.
   */
  private readonly times: number[] = [];
  private sweepAt = minSweepSize;

  get size(): number {
    return this.length + this.heap.length;
  }

  /** All live events in no particular order, for inspection only. */
  *planned(): Generator<ScheduledEvent, void> {
    for (let i = 0; i < this.length; i++) {
      const due = this.ring[(this.head + i) & (this.ring.length - 1)] as ScheduledEvent;
      if (!due.dead) yield due;
    }

    for (const due of this.heap) if (!due.dead) yield due;
  }

  /** Schedules `due` now, after all events already scheduled for now. */
  now(due: ScheduledEvent): void {
    due.atMs = this.nowMs;
    due.seq = ++this.seq;
    if (this.length === this.ring.length) this.grow();
    this.ring[(this.head + this.length) & (this.ring.length - 1)] = due;
    this.length++;
  }

  /**
   * Schedules `due` after `delayMs`, rounded to microseconds so that sums stay exact. A positive
   * delay lasts at least 1 µs; otherwise `while (now < deadline) sleep(deadline - now)` could loop
   * forever.
   */
  after(delayMs: number, due: ScheduledEvent): void {
    if (!(delayMs > 0)) {
      this.now(due);
      return;
    }

    let at = Math.round((this.nowMs + delayMs) * 1000) / 1000;
    if (!(at > this.nowMs)) at = Math.round(this.nowMs * 1000 + 1) / 1000;
    due.atMs = at;
    due.seq = ++this.seq;
    this.push(due);
  }

  /** Time of the next event that is not dead; Infinity when there is none. */
  peekMs(): number {
    while (this.length > 0) {
      const next = this.ring[this.head] as ScheduledEvent;
      if (!next.dead) break;
      this.shift();
    }

    while (this.heap.length > 0 && (this.heap[0] as ScheduledEvent).dead) this.pop();
    return this.length > 0 ? this.nowMs : Math.max(this.nowMs, this.firstTimerMs);
  }

  private get firstTimerMs(): number {
    return this.times.length > 0 ? (this.times[0] as number) : Infinity;
  }

  /**
   * Removes the next event due by `untilMs`, and advances time to it. Undefined if there is none.
   */
  take(untilMs: number): ScheduledEvent | undefined {
    // The common case: a task was woken, and no timer is due.
    if (this.length > 0 && this.nowMs <= untilMs && this.firstTimerMs > this.nowMs) {
      const woken = this.shift();
      if (!woken.dead) return woken;
    }

    const at = this.peekMs();
    if (at > untilMs || at === Infinity) return undefined;
    if (this.firstTimerMs <= at) {
      assert(this.firstTimerMs >= this.nowMs, 'the clock has passed a timer');
      this.nowMs = at;
      return this.pop();
    }

    return this.shift();
  }

  private shift(): ScheduledEvent {
    const due = this.ring[this.head] as ScheduledEvent;
    this.ring[this.head] = undefined;
    this.head = (this.head + 1) & (this.ring.length - 1);
    this.length--;
    return due;
  }

  private grow(): void {
    const bigger: (ScheduledEvent | undefined)[] = Array.from({ length: this.ring.length * 2 });
    for (let i = 0; i < this.length; i++)
      bigger[i] = this.ring[(this.head + i) & (this.ring.length - 1)];
    this.ring = bigger;
    this.head = 0;
  }

  /**
   * Removes dead events from the heap. Most timers are canceled deadlines, which would otherwise
   * hold memory until their time. Runs when the heap has doubled, so the cost per push is constant.
   * The order is total, so the heap's layout does not affect the history.
   */
  private sweep(): void {
    const { heap, times } = this;
    let kept = 0;
    for (const due of heap) if (!due.dead) this.put(kept++, due, due.atMs);
    heap.length = times.length = kept;
    for (let i = (kept - 2) >> 2; i >= 0; i--)
      this.sink(i, heap[i] as ScheduledEvent, times[i] as number);
    this.sweepAt = Math.max(minSweepSize, kept * 2);
  }

  private put(i: number, due: ScheduledEvent, atMs: number): void {
    this.heap[i] = due;
    this.times[i] = atMs;
  }

  /** `due` is the newest event, so it stays below all others with the same time. */
  private push(due: ScheduledEvent): void {
    const { heap, times } = this;
    if (heap.length >= this.sweepAt) this.sweep();

    const { atMs } = due;
    let i = heap.length;
    while (i > 0) {
      const parent = (i - 1) >> 2;
      if ((times[parent] as number) <= atMs) break;
      this.put(i, heap[parent] as ScheduledEvent, times[parent] as number);
      i = parent;
    }

    this.put(i, due, atMs);
  }

  private pop(): ScheduledEvent {
    const { heap, times } = this;
    const top = heap[0] as ScheduledEvent;
    const last = heap.pop() as ScheduledEvent;
    const lastMs = times.pop() as number;
    if (heap.length > 0) this.sink(0, last, lastMs);
    return top;
  }

  /** Sifts `due` down from the hole at `i`. */
  private sink(i: number, due: ScheduledEvent, atMs: number): void {
    const { heap, times } = this;
    for (;;) {
      let least = i;
      let earliest = due;
      let earliestMs = atMs;
      const end = Math.min(i * 4 + 5, heap.length);
      for (let child = i * 4 + 1; child < end; child++) {
        const childMs = times[child] as number;
        if (
          childMs > earliestMs ||
          (childMs === earliestMs && (heap[child] as ScheduledEvent).seq > earliest.seq)
        )
          continue;
        least = child;
        earliest = heap[child] as ScheduledEvent;
        earliestMs = childMs;
      }

      this.put(i, earliest, earliestMs);
      if (least === i) return;
      i = least;
    }
  }
}
