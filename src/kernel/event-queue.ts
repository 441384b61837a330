// The queue of scheduled events, ordered by time and then by insertion.

/** `seq` and `atMs` are written by the queue; `fire` is called once unless `dead` was set before. */
export interface ScheduledEvent {
  atMs: number;
  seq: number;
  dead: boolean;
  fire(): void;
}

const minSweepSize = 1024;

/**
 * Events due now wait in a ring buffer (most do: a woken task runs now), later ones in a 4-ary heap. A heap event that is due now was
 * scheduled before everything in the ring, so it runs first.
 */
export class EventQueue {
  nowMs = 0;
  private seq = 0;
  private ring: (ScheduledEvent | undefined)[] = Array.from({ length: 1024 });
  private head = 0;
  private length = 0;
  private readonly heap: ScheduledEvent[] = [];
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
   * Schedules `due` after `delayMs`, rounded to microseconds so that sums stay exact. A positive delay lasts at least 1 µs; otherwise
   * `while (now < deadline) sleep(deadline - now)` could loop forever.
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
    if (this.heap.length > 0 && (this.heap[0] as ScheduledEvent).atMs <= this.nowMs) return this.nowMs;
    if (this.length > 0) return this.nowMs;
    return this.heap.length > 0 ? (this.heap[0] as ScheduledEvent).atMs : Infinity;
  }

  /** Takes the next event due up to `untilMs`, moving time to it; undefined when there is none. */
  take(untilMs: number): ScheduledEvent | undefined {
    // The common case: a task was woken, and no timer is due.
    if (this.length > 0 && this.nowMs <= untilMs && (this.heap[0]?.atMs ?? Infinity) > this.nowMs) {
      const woken = this.shift();
      if (!woken.dead) return woken;
    }
    const at = this.peekMs();
    if (at > untilMs || at === Infinity) return undefined;
    if (this.heap.length > 0 && (this.heap[0] as ScheduledEvent).atMs <= at) {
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
    for (let i = 0; i < this.length; i++) bigger[i] = this.ring[(this.head + i) & (this.ring.length - 1)];
    this.ring = bigger;
    this.head = 0;
  }

  /**
   * Removes dead events from the heap. Most timers are cancelled deadlines, which would otherwise hold memory until their time. Runs when
   * the heap has doubled, so the cost per push is constant. The order is total, so the heap's layout does not affect the history.
   */
  private sweep(): void {
    const heap = this.heap;
    let kept = 0;
    for (const due of heap) if (!due.dead) heap[kept++] = due;
    heap.length = kept;
    for (let i = (kept - 2) >> 2; i >= 0; i--) this.sink(i, heap[i] as ScheduledEvent);
    this.sweepAt = Math.max(minSweepSize, kept * 2);
  }

  private push(due: ScheduledEvent): void {
    if (this.heap.length >= this.sweepAt) this.sweep();
    const heap = this.heap;
    let i = heap.length;
    heap.push(due);
    while (i > 0) {
      const parent = (i - 1) >> 2;
      const above = heap[parent] as ScheduledEvent;
      if (above.atMs < due.atMs || (above.atMs === due.atMs && above.seq < due.seq)) break;
      heap[i] = above;
      i = parent;
    }
    heap[i] = due;
  }

  private pop(): ScheduledEvent {
    const heap = this.heap;
    const top = heap[0] as ScheduledEvent;
    const last = heap.pop() as ScheduledEvent;
    if (heap.length > 0) this.sink(0, last);
    return top;
  }

  /** Puts `due` into the hole at `i`, or below it. */
  private sink(i: number, due: ScheduledEvent): void {
    const heap = this.heap;
    const size = heap.length;
    for (;;) {
      const first = i * 4 + 1;
      if (first >= size) break;
      let least = first;
      const end = first + 4 < size ? first + 4 : size;
      for (let child = first + 1; child < end; child++) {
        const a = heap[child] as ScheduledEvent;
        const b = heap[least] as ScheduledEvent;
        if (a.atMs < b.atMs || (a.atMs === b.atMs && a.seq < b.seq)) least = child;
      }
      const smallest = heap[least] as ScheduledEvent;
      if (due.atMs < smallest.atMs || (due.atMs === smallest.atMs && due.seq < smallest.seq)) break;
      heap[i] = smallest;
      i = least;
    }
    heap[i] = due;
  }
}
