// Reads that wait for confirmation of leadership: a majority must respond to a heartbeat that was
// sent after the read arrived.
import type { MemberId, RaftMessage } from './message.ts';

export interface PendingRead {
  readonly request: RaftMessage;
  /** The commit index when the read arrived. */
  readonly index: number;
  readonly acks: Map<MemberId, boolean>;
}

export class ReadOnly {
  private readonly pending = new Map<string, PendingRead>();

  add(index: number, request: RaftMessage): void {
    const context = request.context as string;
    if (!this.pending.has(context)) this.pending.set(context, { request, index, acks: new Map() });
  }

  /**
   * Records a heartbeat response. Returns the acknowledgments so far, or undefined if the read is
   * no longer pending.
   */
  acknowledge(from: MemberId, context: string): ReadonlyMap<MemberId, boolean> | undefined {
    const read = this.pending.get(context);
    read?.acks.set(from, true);
    return read?.acks;
  }

  /** Removes and returns this confirmed read and all earlier ones. */
  advance(context: string): readonly PendingRead[] {
    if (!this.pending.has(context)) return [];

    const done: PendingRead[] = [];
    for (const [key, read] of this.pending) {
      done.push(read);
      this.pending.delete(key);
      if (key === context) break;
    }

    return done;
  }

  /** The context of the newest read. Heartbeats carry it, because confirming it confirms all. */
  get lastContext(): string | undefined {
    let last: string | undefined;
    if (this.pending.size > 0) for (const key of this.pending.keys()) last = key;
    return last;
  }

  get size(): number {
    return this.pending.size;
  }
}
