// The leader's record of one member: how much of the log it has and how much is in flight to it.
import type { MemberId } from './message.ts';

/**
 * In probe, one message is sent at a time until the leader finds where the logs match. In
 * replicate, entries are streamed optimistically. In snapshot, nothing is sent until the in-flight
 * snapshot is applied.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

export class Progress {
  readonly id: MemberId;
  /** The member's log is known to match the leader's up to this index. */
  match: number;
  /** The next entry to send. */
  next: number;
  state: ProgressState = 'probe';
  /** The last commit index sent to the member. */
  sentCommit = 0;
  pendingSnapshot = 0;
  /** Whether the member has responded since the last quorum check. */
  recentActive = false;
  /** Nothing more is sent until a response, or a heartbeat response, arrives. */
  paused = false;
  isLearner: boolean;
  /** The last index of each in-flight append. */
  private inflight: number[] = [];
  private inflightSizes: number[] = [];
  private inflightBytes = 0;
  private readonly window: { readonly messages: number; readonly bytes: number };

  constructor(
    id: MemberId,
    match: number,
    next: number,
    window: { readonly messages: number; readonly bytes: number },
    isLearner: boolean,
  ) {
    this.id = id;
    this.match = match;
    this.next = next;
    this.window = window;
    this.isLearner = isLearner;
  }

  private enter(state: ProgressState): void {
    this.state = state;
    this.paused = false;
    this.pendingSnapshot = 0;
    this.inflight = [];
    this.inflightSizes = [];
    this.inflightBytes = 0;
  }

  becomeProbe(): void {
    // After a snapshot, continue from its index.
    const next =
      this.state === 'snapshot'
        ? Math.max(this.match + 1, this.pendingSnapshot + 1)
        : this.match + 1;
    this.enter('probe');
    this.next = next;
    this.sentCommit = Math.min(this.sentCommit, next - 1);
  }

  becomeReplicate(): void {
    this.enter('replicate');
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.enter('snapshot');
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.sentCommit = index;
  }

  get isFull(): boolean {
    return this.inflight.length >= this.window.messages || this.inflightBytes >= this.window.bytes;
  }

  get isPaused(): boolean {
    return this.state === 'snapshot' || this.paused;
  }

  /** Records that `count` entries starting at `next` were sent, totaling `bytes`. */
  sent(count: number, bytes: number): void {
    if (this.state === 'replicate') {
      if (count > 0) {
        this.next += count;
        this.inflight.push(this.next - 1);
        this.inflightSizes.push(bytes);
        this.inflightBytes += bytes;
      }

      // A full window lets one more message through after each heartbeat response.
      this.paused = this.isFull;
    } else if (count > 0) this.paused = true;
  }

  freeTo(index: number): void {
    let done = 0;
    while (done < this.inflight.length && (this.inflight[done] as number) <= index) done++;
    if (done === 0) return;
    this.inflight.splice(0, done);
    for (const bytes of this.inflightSizes.splice(0, done)) this.inflightBytes -= bytes;
  }

  /** Records that the member has the log up to `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.paused = false;
    return true;
  }

  /**
   * Handles the rejection of the append after `rejected`; the logs may match at `hint`. Returns
   * false if the rejection is stale.
   */
  maybeDecrease(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (this.next - 1 !== rejected) return false;
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
      this.paused = false;
    }

    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    return true;
  }

  /** Whether sending it `commit` would let it apply more entries. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  toString(): string {
    const parts = [
      `State${this.state[0]?.toUpperCase()}${this.state.slice(1)}`,
      `match=${this.match}`,
      `next=${this.next}`,
    ];
    if (this.isLearner) parts.push('learner');
    if (this.isPaused) parts.push('paused');
    if (this.pendingSnapshot > 0) parts.push(`pendingSnap=${this.pendingSnapshot}`);
    if (!this.recentActive) parts.push('inactive');
    if (this.inflight.length > 0)
      parts.push(`inflight=${this.inflight.length}${this.isFull ? '[full]' : ''}`);
    return parts.join(' ');
  }
}
