// The state of one member and its transitions: terms, roles and outgoing messages. leader.ts,
// follower.ts, candidate.ts and node.ts map messages to transitions. Time is counted in ticks.
import { invariant } from './invariant.ts';
import type { RaftLog } from './log.ts';
import {
  type ConfState,
  type Entry,
  type MemberId,
  message,
  type MessageType,
  type RaftMessage,
  type ReadState,
  type Role,
  type Snapshot,
  campaignTransfer,
  stamped,
} from './message.ts';
import { Progress } from './progress.ts';
import { byCode, jointCommitted, jointIds, jointVote, type JointVoters } from './quorum/joint.ts';
import type { VoteResult } from './quorum/majority.ts';
import { ReadOnly } from './read-only.ts';

export interface RaftOptions {
  readonly id: MemberId;
  /** Followers wait for a leader for between this many and twice this many ticks. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /**
   * Run a pre-vote before raising the term, so that a member that comes back does not disturb a
   * healthy leader. Default true.
   */
  readonly preVote?: boolean;
  /**
   * A leader that has not heard from a majority for an election timeout steps down. Default true.
   */
  readonly checkQuorum?: boolean;
  readonly maxInflightMessages?: number;
  readonly maxEntriesPerMessage?: number;
  /** An entry's size in bytes. Without it the three byte limits below do not apply. */
  readonly sizeOf?: (entry: Entry) => number;
  /** A message always carries at least one entry, even if that exceeds this limit. */
  readonly maxBytesPerMessage?: number;
  /** The limit on unacknowledged entries sent to one member. A single message may exceed it. */
  readonly maxInflightBytes?: number;
  /**
   * The leader drops proposals above this limit, so that its log cannot grow forever while nothing
   * commits. The first is always accepted.
   */
  readonly maxUncommittedBytes?: number;
  /** An integer in [0, below), used to randomize the election timeouts. */
  readonly random: (below: number) => number;
  /**
   * The host's latest state, for a member whose next entries have been compacted. Undefined if it
   * isn't available now.
   */
  readonly snapshot: () => Snapshot | undefined;
}

/** Responses that may be sent only after the state is on disk. */
const afterAppend: ReadonlySet<MessageType> = new Set([
  'MsgAppResp',
  'MsgVoteResp',
  'MsgPreVoteResp',
]);

export class RaftCore {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly log: RaftLog;
  term: number;
  vote: MemberId;
  role: Role = 'follower';
  leader: MemberId = '';
  leadTransferee: MemberId = '';
  electionElapsed = 0;
  heartbeatElapsed = 0;
  electionTimeout = 0;
  conf: ConfState;
  voters: JointVoters = { incoming: [], outgoing: [] };
  /** All members, including learners, sorted. */
  members: readonly MemberId[] = [];
  progress = new Map<MemberId, Progress>();
  votes = new Map<MemberId, boolean>();
  reads = new ReadOnly();
  /** Reads that arrived before this leader committed an entry in its own term. */
  earlyReads: RaftMessage[] = [];
  readStates: ReadState[] = [];
  messages: RaftMessage[] = [];
  responses: RaftMessage[] = [];
  /** Leader only: size of the entries proposed in its term and not yet applied. */
  private uncommittedBytes = 0;
  /** Another membership change may be proposed only once this entry is applied. */
  pendingConfIndex = 0;

  constructor(
    options: RaftOptions,
    log: RaftLog,
    hard: { readonly term: number; readonly vote: MemberId },
    conf: ConfState,
  ) {
    this.id = options.id;
    this.options = options;
    this.preVote = options.preVote ?? true;
    this.checkQuorum = options.checkQuorum ?? true;
    this.log = log;
    this.term = hard.term;
    this.vote = hard.vote;
    this.conf = conf;
    this.adoptConf(conf);
    this.becomeFollower(this.term, '');
  }

  get isSingle(): boolean {
    return this.voters.incoming.length === 1 && this.voters.outgoing.length === 0;
  }
  get isLearner(): boolean {
    return this.progress.get(this.id)?.isLearner ?? false;
  }
  /** Whether this member may campaign: it is a voter and has no pending snapshot. */
  get isPromotable(): boolean {
    const own = this.progress.get(this.id);
    return own !== undefined && !own.isLearner && this.log.pendingSnapshot === undefined;
  }

  // ---------------------------------------------------------------- membership

  /** Switches to a configuration. Members that remain keep their progress. */
  adoptConf(conf: ConfState): void {
    this.conf = conf;
    this.voters = {
      incoming: [...conf.voters].sort(byCode),
      outgoing: [...conf.votersOutgoing].sort(byCode),
    };

    const voters = jointIds(this.voters);
    const learners = conf.learners.filter((id) => !voters.includes(id));
    const before = this.progress;
    this.progress = new Map();
    this.members = [...voters, ...learners].sort(byCode);
    for (const id of this.members) {
      const isLearner = learners.includes(id);
      let progress = before.get(id);
      if (progress === undefined) {
        // Probe a new member from the end of the log. Mark it active, or the leader could step down
        // before it responds.
        progress = this.newProgress(id, 0, Math.max(this.log.lastIndex, 1), isLearner);
        progress.recentActive = before.size > 0;
      }

      progress.isLearner = isLearner;
      this.progress.set(id, progress);
    }
  }

  private newProgress(id: MemberId, match: number, next: number, isLearner: boolean): Progress {
    const { maxInflightMessages, maxInflightBytes } = this.options;
    return new Progress(
      id,
      match,
      next,
      { messages: maxInflightMessages ?? 512, bytes: maxInflightBytes ?? Infinity },
      isLearner,
    );
  }

  // ---------------------------------------------------------------- roles

  private reset(term: number): void {
    if (this.term !== term) {
      this.term = term;
      this.vote = '';
    }

    this.leader = '';
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.electionTimeout =
      this.options.electionTicks + this.options.random(this.options.electionTicks);
    this.leadTransferee = '';
    this.votes.clear();
    for (const id of this.members) {
      const old = this.progress.get(id) as Progress;
      this.progress.set(
        id,
        this.newProgress(
          id,
          id === this.id ? this.log.lastIndex : 0,
          this.log.lastIndex + 1,
          old.isLearner,
        ),
      );
    }

    this.pendingConfIndex = 0;
    this.uncommittedBytes = 0;
    this.reads = new ReadOnly();
    this.earlyReads = [];
  }

  becomeFollower(term: number, leader: MemberId): void {
    this.reset(term);
    this.leader = leader;
    this.role = 'follower';
  }

  becomePreCandidate(): void {
    invariant(this.role !== 'leader', 'invalid transition [leader -> pre-candidate]');
    // A pre-vote changes neither the term nor the vote.
    this.votes.clear();
    this.leader = '';
    this.role = 'pre-candidate';
  }

  becomeCandidate(): void {
    invariant(this.role !== 'leader', 'invalid transition [leader -> candidate]');
    this.reset(this.term + 1);
    this.vote = this.id;
    this.role = 'candidate';
  }

  becomeLeader(): void {
    invariant(this.role !== 'follower', 'invalid transition [follower -> leader]');
    this.reset(this.term);
    this.leader = this.id;
    this.role = 'leader';

    const own = this.progress.get(this.id) as Progress;
    own.becomeReplicate();
    own.recentActive = true;
    // The log may hold an unapplied configuration change: allow no other until it is applied.
    this.pendingConfIndex = this.log.lastIndex;
    this.appendEntries([{ type: 'normal', data: undefined }]);
  }

  // ---------------------------------------------------------------- elections

  /** Starts an election or a pre-vote. */
  hup(kind: 'pre' | 'election' | 'transfer'): void {
    if (this.role === 'leader' || !this.isPromotable || this.hasUnappliedConfChange) return;
    this.campaign(kind);
  }

  private get hasUnappliedConfChange(): boolean {
    const { log } = this;
    if (log.applied >= log.committed) return false;
    return (log.slice(log.applied + 1, log.committed) ?? []).some(
      (entry) => entry.type === 'conf-change',
    );
  }

  campaign(kind: 'pre' | 'election' | 'transfer'): void {
    const isPre = kind === 'pre';
    if (isPre) this.becomePreCandidate();
    else this.becomeCandidate();

    const term = isPre ? this.term + 1 : this.term;
    for (const id of jointIds(this.voters)) {
      // Like any vote, the member's own vote counts only once it is on disk.
      if (id === this.id)
        this.send(message(isPre ? 'MsgPreVoteResp' : 'MsgVoteResp', id, { term }));
      else {
        const context = kind === 'transfer' ? { context: campaignTransfer } : {};
        this.send(
          message(isPre ? 'MsgPreVote' : 'MsgVote', id, {
            term,
            index: this.log.lastIndex,
            logTerm: this.log.lastTerm,
            ...context,
          }),
        );
      }
    }
  }

  countVote(from: MemberId, granted: boolean): VoteResult {
    if (!this.votes.has(from)) this.votes.set(from, granted);
    return jointVote(this.voters, this.votes);
  }

  /** Whether a majority was active since the last check. Resets the activity flags. */
  checkActive(): boolean {
    const active = new Map<MemberId, boolean>();
    for (const [id, progress] of this.progress) {
      if (progress.isLearner) continue;
      active.set(id, id === this.id || progress.recentActive);
      if (id !== this.id) progress.recentActive = false;
    }

    return jointVote(this.voters, active) === 'won';
  }

  // ---------------------------------------------------------------- sending

  send(m: RaftMessage): void {
    const from = m.from === '' ? this.id : m.from;
    const isVote =
      m.type === 'MsgVote' ||
      m.type === 'MsgVoteResp' ||
      m.type === 'MsgPreVote' ||
      m.type === 'MsgPreVoteResp';
    // Vote messages carry their own term. Proposals and reads may be forwarded to the leader, so
    // they carry none.
    const ownTerm = m.type === 'MsgProp' || m.type === 'MsgReadIndex' ? 0 : this.term;
    const term = isVote ? m.term : ownTerm;
    invariant(!isVote || term > 0, `term should be set when sending ${m.type}`);

    const sent = stamped(m, from, term);
    if (afterAppend.has(m.type)) this.responses.push(sent);
    else {
      invariant(m.to !== this.id, `message should not be self-addressed when sending ${m.type}`);
      this.messages.push(sent);
    }
  }

  /** Whether the entries fit within `maxUncommittedBytes`. If so, adds them to the count. */
  admit(entries: readonly Entry[]): boolean {
    const { sizeOf, maxUncommittedBytes } = this.options;
    if (sizeOf === undefined || maxUncommittedBytes === undefined) return true;

    const bytes = entries.reduce((sum, entry) => sum + sizeOf(entry), 0);
    if (
      bytes > 0 &&
      this.uncommittedBytes > 0 &&
      this.uncommittedBytes + bytes > maxUncommittedBytes
    )
      return false;
    this.uncommittedBytes += bytes;
    return true;
  }

  /** Subtracts applied entries from the count. Entries of earlier leaders were never counted. */
  settleUncommitted(entries: readonly Entry[]): void {
    const { sizeOf } = this.options;
    if (sizeOf === undefined || this.uncommittedBytes === 0) return;
    for (const entry of entries)
      this.uncommittedBytes = Math.max(0, this.uncommittedBytes - sizeOf(entry));
  }

  private withinBytes(entries: readonly Entry[]): readonly Entry[] {
    const { sizeOf, maxBytesPerMessage } = this.options;
    if (sizeOf === undefined || maxBytesPerMessage === undefined) return entries;

    let bytes = 0;
    for (const [count, entry] of entries.entries()) {
      bytes += sizeOf(entry);
      // A message always carries at least one entry, however large.
      if (count > 0 && bytes > maxBytesPerMessage) return entries.slice(0, count);
    }

    return entries;
  }

  appendEntries(items: readonly { readonly type: Entry['type']; readonly data: unknown }[]): void {
    let index = this.log.lastIndex;
    this.log.append(
      items.map((item) => ({ index: ++index, term: this.term, type: item.type, data: item.data })),
    );
    // The leader acknowledges to itself once the entries are on its disk.
    this.send(message('MsgAppResp', this.id, { index }));
  }

  /** Sends entries, or at least the commit index, to one member. */
  sendAppend(to: MemberId): void {
    this.maybeSendAppend(to, true);
  }

  /** Returns false if there was nothing to send, or if nothing may be sent now. */
  maybeSendAppend(to: MemberId, sendIfEmpty: boolean): boolean {
    const progress = this.progress.get(to);
    if (progress === undefined || progress.isPaused) return false;

    const { log } = this;
    const previous = progress.next - 1;
    const logTerm = log.term(previous);
    if (logTerm === undefined) return this.maybeSendSnapshot(progress);

    const mayCarry = progress.state !== 'replicate' || !progress.isFull;
    const entries = mayCarry
      ? this.withinBytes(
          log.slice(progress.next, log.lastIndex, this.options.maxEntriesPerMessage ?? 256) ?? [],
        )
      : [];
    if (entries.length === 0 && !sendIfEmpty) return false;
    this.send(message('MsgApp', to, { index: previous, logTerm, entries, commit: log.committed }));

    const { sizeOf } = this.options;
    progress.sent(
      entries.length,
      sizeOf === undefined ? 0 : entries.reduce((sum, entry) => sum + sizeOf(entry), 0),
    );
    progress.sentCommit = Math.max(
      progress.sentCommit,
      Math.min(log.committed, previous + entries.length),
    );

    return true;
  }

  private maybeSendSnapshot(progress: Progress): boolean {
    if (!progress.recentActive) return false;

    const snapshot = this.options.snapshot();
    if (snapshot === undefined) return false;
    progress.becomeSnapshot(snapshot.index);
    this.send(message('MsgSnap', progress.id, { snapshot }));
    return true;
  }

  broadcastAppend(): void {
    for (const id of this.members) if (id !== this.id) this.sendAppend(id);
  }

  broadcastHeartbeat(context = this.reads.lastContext): void {
    for (const id of this.members) {
      if (id === this.id) continue;

      const progress = this.progress.get(id) as Progress;
      // Never send a commit index beyond the follower's match index.
      const commit = Math.min(progress.match, this.log.committed);
      progress.sentCommit = Math.max(progress.sentCommit, commit);
      this.send(
        message('MsgHeartbeat', id, { commit, ...(context === undefined ? {} : { context }) }),
      );
    }
  }

  /** Commits the entries that a majority has. Returns whether the commit index advanced. */
  maybeCommit(): boolean {
    const index = jointCommitted(this.voters, (id) => this.progress.get(id)?.match ?? 0);
    return this.log.maybeCommit(index, this.term);
  }

  get hasCommittedInTerm(): boolean {
    return this.log.term(this.log.committed) === this.term;
  }

  sendTimeoutNow(to: MemberId): void {
    this.send(message('MsgTimeoutNow', to));
  }
}
