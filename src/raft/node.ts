// The public interface of `raft/`: one member of a group that agrees on a log. It takes ticks,
// messages and proposals, and returns a Ready. It has no clock, disk or network.
import { stepCandidate } from './candidate.ts';
import { computeConf, isJoint, type ConfChangeEntry } from './confchange/conf-change.ts';
import { RaftCore, type RaftOptions } from './core.ts';
import { stepFollower } from './follower.ts';
import { invariant } from './invariant.ts';
import { stepLeader } from './leader.ts';
import { RaftLog } from './log.ts';
import {
  campaignTransfer,
  emptyConfState,
  message,
  type ConfState,
  type Entry,
  type HardState,
  type MemberId,
  type RaftMessage,
  type ReadState,
  type Ready,
  type SoftState,
} from './message.ts';

/** The state read from disk at startup. */
export interface RecoveredState {
  readonly hardState?: HardState;
  /** The index and term of the last snapshot, whose state the host has already restored. */
  readonly snapshot?: { readonly index: number; readonly term: number };
  readonly conf?: ConfState;
  /** Everything after the snapshot. */
  readonly entries?: readonly Entry[];
}

export interface RaftStatus {
  readonly id: MemberId;
  readonly role: SoftState['role'];
  readonly term: number;
  readonly vote: MemberId;
  readonly leader: MemberId;
  readonly leadTransferee: MemberId;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly commit: number;
  readonly applied: number;
  readonly conf: ConfState;
}

const noEntries: readonly Entry[] = [];
const noMessages: readonly RaftMessage[] = [];
const noReads: readonly ReadState[] = [];

export class RaftNode {
  private readonly raft: RaftCore;
  private previousSoftState: SoftState;
  private previousHardState: HardState;
  /** The Ready that the host is processing. */
  private pendingReady: Ready | undefined;
  /** This member's responses to itself, stepped once the disk write has finished. */
  private ownResponses: readonly RaftMessage[] = noMessages;
  private readonly maxCommitted: number;

  constructor(
    options: RaftOptions & { readonly maxCommittedPerReady?: number },
    recovered: RecoveredState = {},
  ) {
    const hard = recovered.hardState ?? { term: 0, vote: '', commit: 0 };
    const log = new RaftLog(
      recovered.snapshot ?? { index: 0, term: 0 },
      recovered.entries ?? [],
      hard.commit,
    );
    this.raft = new RaftCore(options, log, hard, recovered.conf ?? emptyConfState);
    this.previousSoftState = { leader: '', role: 'follower' };
    this.previousHardState = { term: hard.term, vote: hard.vote, commit: hard.commit };
    this.maxCommitted = options.maxCommittedPerReady ?? 1024;
  }

  // ---------------------------------------------------------------- in

  /** Advances time by one heartbeat interval. */
  tick(): void {
    const { raft } = this;
    raft.electionElapsed++;
    if (raft.role !== 'leader') {
      if (raft.isPromotable && raft.electionElapsed >= raft.electionTimeout) {
        raft.electionElapsed = 0;
        this.campaign();
      }

      return;
    }

    raft.heartbeatElapsed++;
    if (raft.electionElapsed >= raft.options.electionTicks) {
      raft.electionElapsed = 0;
      if (raft.checkQuorum) stepLeader(raft, message('MsgCheckQuorum', raft.id, { from: raft.id }));
      // Abandon a transfer that took too long, and accept proposals again.
      if (raft.role === 'leader') raft.leadTransferee = '';
    }

    if (raft.role === 'leader' && raft.heartbeatElapsed >= raft.options.heartbeatTicks) {
      raft.heartbeatElapsed = 0;
      stepLeader(raft, message('MsgBeat', raft.id, { from: raft.id }));
    }
  }

  /** Starts an election now. */
  campaign(): void {
    this.raft.hup(this.raft.preVote ? 'pre' : 'election');
  }

  /** Handles a message from another member. */
  step(m: RaftMessage): void {
    // Ignore responses from non-members.
    const isAnswer =
      m.type === 'MsgAppResp' ||
      m.type === 'MsgVoteResp' ||
      m.type === 'MsgPreVoteResp' ||
      m.type === 'MsgHeartbeatResp' ||
      m.type === 'MsgUnreachable' ||
      m.type === 'MsgSnapStatus';
    if (isAnswer && !this.raft.progress.has(m.from)) return;
    this.take(m);
  }

  /**
   * Proposes `data`. Returns false if it was dropped (no leader, or a transfer is running); the
   * host may retry. True does not guarantee a commit.
   */
  propose(data: unknown): boolean {
    const entry: Entry = { index: 0, term: 0, type: 'normal', data };
    return this.take(message('MsgProp', this.raft.id, { from: this.raft.id, entries: [entry] }));
  }

  proposeConfChange(change: ConfChangeEntry): boolean {
    const entry: Entry = { index: 0, term: 0, type: 'conf-change', data: change };
    return this.take(message('MsgProp', this.raft.id, { from: this.raft.id, entries: [entry] }));
  }

  /**
   * Call this when a conf-change entry is applied. Returns the new configuration, or undefined if
   * the entry changed nothing.
   */
  applyConfChange(change: ConfChangeEntry): ConfState | undefined {
    const { raft } = this;
    const result = computeConf(raft.conf, change);
    if (!result.ok) return undefined;
    raft.adoptConf(result.conf);
    if (raft.role !== 'leader') return result.conf;
    if (!raft.progress.has(raft.id) || raft.isLearner) {
      raft.becomeFollower(raft.term, '');
      return result.conf;
    }

    // A smaller quorum may commit more entries, and new members need a first append.
    if (raft.maybeCommit()) raft.broadcastAppend();
    else for (const id of raft.members) if (id !== raft.id) raft.maybeSendAppend(id, false);
    if (raft.leadTransferee !== '' && !raft.voters.incoming.includes(raft.leadTransferee))
      raft.leadTransferee = '';
    return result.conf;
  }

  /**
   * Requests a read index. It arrives as a ReadState with the same context. Returns false if there
   * is no leader.
   */
  readIndex(context: string): boolean {
    return this.take(message('MsgReadIndex', this.raft.id, { from: this.raft.id, context }));
  }

  transferLeadership(to: MemberId): void {
    this.take(message('MsgTransferLeader', this.raft.leader, { from: to }));
  }

  /** Reports that the host could not deliver a message to `id`. */
  reportUnreachable(id: MemberId): void {
    this.step(message('MsgUnreachable', this.raft.id, { from: id }));
  }

  reportSnapshot(id: MemberId, failed: boolean): void {
    this.step(message('MsgSnapStatus', this.raft.id, { from: id, reject: failed }));
  }

  // ---------------------------------------------------------------- out

  /**
   * Returns the pending work, or undefined. The host must, in this order: send `messages`; write
   * the snapshot, entries and hard state to disk (and sync if `mustSync`); send `responses`; apply
   * the snapshot and the committed entries; call advance. Until then ready() returns nothing, but
   * ticks and messages may continue.
   */
  ready(): Ready | undefined {
    if (this.pendingReady !== undefined || !this.hasReady) return undefined;

    const { raft } = this;
    const { log } = raft;
    const soft = this.softState;
    const softState =
      soft.leader === this.previousSoftState.leader && soft.role === this.previousSoftState.role
        ? undefined
        : soft;
    const hard: HardState = { term: raft.term, vote: raft.vote, commit: log.committed };
    const before = this.previousHardState;
    const hardState =
      hard.term === before.term && hard.vote === before.vote && hard.commit === before.commit
        ? undefined
        : hard;
    const entries = log.unstableEntries();
    const snapshot = log.pendingSnapshot;
    const own = raft.responses.filter((m) => m.to === raft.id);
    const ready: Ready = {
      softState,
      term: raft.term,
      hardState,
      entries,
      snapshot,
      committedEntries: log.nextCommitted(this.maxCommitted),
      messages: raft.messages.length === 0 ? noMessages : raft.messages,
      responses: own.length === 0 ? raft.responses : raft.responses.filter((m) => m.to !== raft.id),
      readStates: raft.readStates.length === 0 ? noReads : raft.readStates,
      mustSync:
        entries.length > 0 ||
        snapshot !== undefined ||
        hard.term !== before.term ||
        hard.vote !== before.vote,
    };
    this.ownResponses = own;
    if (raft.messages.length > 0) raft.messages = [];
    if (raft.responses.length > 0) raft.responses = [];
    if (raft.readStates.length > 0) raft.readStates = [];
    this.previousSoftState = soft;
    this.previousHardState = hard;
    this.pendingReady = ready;
    return ready;
  }

  get hasReady(): boolean {
    const { raft } = this;
    const { log } = raft;
    if (raft.messages.length > 0 || raft.responses.length > 0 || raft.readStates.length > 0)
      return true;
    if (log.hasUnstable || log.hasNextCommitted || log.pendingSnapshot !== undefined) return true;

    const soft = this.previousSoftState;
    if (soft.leader !== raft.leader || soft.role !== raft.role) return true;

    const hard = this.previousHardState;
    return hard.term !== raft.term || hard.vote !== raft.vote || hard.commit !== log.committed;
  }

  /** Call this when the host has processed `ready`. */
  advance(ready: Ready): void {
    invariant(ready === this.pendingReady, 'advance of a Ready that is not in hand');
    this.pendingReady = undefined;

    const { raft } = this;
    const { log } = raft;
    if (ready.snapshot !== undefined) log.snapshotSettled(ready.snapshot.index);

    const last = ready.entries.at(-1);
    if (last !== undefined) log.stableTo(last.index, last.term);

    const applied = ready.committedEntries.at(-1);
    if (applied !== undefined && applied.index > log.applied) log.appliedTo(applied.index);
    if (raft.role === 'leader') raft.settleUncommitted(ready.committedEntries);

    const own = this.ownResponses;
    this.ownResponses = noMessages;
    for (const m of own) this.take(m);
    this.maybeLeaveJoint();
  }

  /** Drops entries up to `index`. The host keeps a snapshot that covers at least that index. */
  compact(index: number): void {
    this.raft.log.compact(index);
  }

  // ---------------------------------------------------------------- inspection

  get softState(): SoftState {
    return { leader: this.raft.leader, role: this.raft.role };
  }
  get status(): RaftStatus {
    const { raft } = this;
    const { log } = raft;
    return {
      id: raft.id,
      role: raft.role,
      term: raft.term,
      vote: raft.vote,
      leader: raft.leader,
      leadTransferee: raft.leadTransferee,
      firstIndex: log.firstIndex,
      lastIndex: log.lastIndex,
      commit: log.committed,
      applied: log.applied,
      conf: raft.conf,
    };
  }
  /** The number of ticks without a leader after which this member campaigns. */
  get electionTimeout(): number {
    return this.raft.electionTimeout;
  }
  /** The ticks since and until an election. Undefined for a leader or a learner, which start none. */
  get electionTimer(): { readonly elapsed: number; readonly left: number } | undefined {
    const { role, isPromotable, electionElapsed: elapsed, electionTimeout } = this.raft;
    if (role === 'leader' || !isPromotable) return undefined;
    return { elapsed, left: electionTimeout - elapsed };
  }
  get term(): number {
    return this.raft.term;
  }
  get leader(): MemberId {
    return this.raft.leader;
  }
  /** The target of a running leadership transfer, or ''. */
  get leadTransferee(): MemberId {
    return this.raft.leadTransferee;
  }
  get isLeader(): boolean {
    return this.raft.role === 'leader';
  }
  get isLearner(): boolean {
    return this.raft.isLearner;
  }
  get lastIndex(): number {
    return this.raft.log.lastIndex;
  }
  get committed(): number {
    return this.raft.log.committed;
  }
  /** Term of an entry that is still in the log. */
  termOf(index: number): number | undefined {
    return this.raft.log.term(index);
  }
  /** Entries that are still in the log. */
  entries(from: number, to: number): readonly Entry[] {
    return this.raft.log.slice(Math.max(from, this.raft.log.firstIndex), to) ?? noEntries;
  }
  /** The leader's progress record for each member, one per line. */
  get progress(): readonly string[] {
    return this.raft.members.map((id) => `${id}: ${String(this.raft.progress.get(id))}`);
  }
  /** The match index of `id`; undefined unless this member is the leader. */
  matchOf(id: MemberId): number | undefined {
    return this.raft.role === 'leader' ? this.raft.progress.get(id)?.match : undefined;
  }

  // ---------------------------------------------------------------- terms

  private take(m: RaftMessage): boolean {
    const { raft } = this;
    if (m.term !== 0 && m.term !== raft.term && !this.reconcileTerm(m)) return true;
    if (m.type === 'MsgVote' || m.type === 'MsgPreVote') {
      this.handleVoteRequest(m);
      return true;
    }

    if (raft.role === 'leader') return stepLeader(raft, m);
    if (raft.role === 'follower') return stepFollower(raft, m);
    return stepCandidate(raft, m);
  }

  /** Handles a message from a different term. Returns whether to process it further. */
  private reconcileTerm(m: RaftMessage): boolean {
    const { raft } = this;
    if (m.term < raft.term) {
      if (
        (raft.checkQuorum || raft.preVote) &&
        (m.type === 'MsgHeartbeat' || m.type === 'MsgApp')
      ) {
        // Notify a leader from an older term that there is a newer one, since it may not find out
        // otherwise.
        raft.send(message('MsgAppResp', m.from));
      } else if (m.type === 'MsgPreVote')
        raft.send(message('MsgPreVoteResp', m.from, { term: raft.term, reject: true }));
      return false;
    }

    if (m.type === 'MsgVote' || m.type === 'MsgPreVote') {
      // A member that heard from a leader recently ignores vote requests, except during a
      // leadership transfer.
      const inLease =
        raft.checkQuorum && raft.leader !== '' && raft.electionElapsed < raft.options.electionTicks;
      if (inLease && m.context !== campaignTransfer) return false;
    }

    if (m.type === 'MsgPreVote') return true; // A pre-vote request doesn't change the term.
    // A pre-vote is granted for the next term.
    if (m.type === 'MsgPreVoteResp' && !m.reject) return true;

    const isFromLeader = m.type === 'MsgApp' || m.type === 'MsgHeartbeat' || m.type === 'MsgSnap';
    raft.becomeFollower(m.term, isFromLeader ? m.from : '');
    return true;
  }

  private handleVoteRequest(m: RaftMessage): void {
    const { raft } = this;
    const isPre = m.type === 'MsgPreVote';
    const type = isPre ? 'MsgPreVoteResp' : 'MsgVoteResp';
    const canVote =
      raft.vote === m.from ||
      (raft.vote === '' && raft.leader === '') ||
      (isPre && m.term > raft.term);
    if (canVote && raft.log.isUpToDate(m.index, m.logTerm)) {
      // Respond in the request's term, which for a pre-vote differs from this member's.
      raft.send(message(type, m.from, { term: m.term }));
      if (!isPre) {
        raft.electionElapsed = 0;
        raft.vote = m.from;
      }
    } else raft.send(message(type, m.from, { term: raft.term, reject: true }));
  }

  /**
   * With `autoLeave`, the leader proposes leaving the joint configuration once the change is
   * applied.
   */
  private maybeLeaveJoint(): void {
    const { raft } = this;
    if (
      raft.role !== 'leader' ||
      !raft.conf.autoLeave ||
      !isJoint(raft.conf) ||
      raft.log.applied < raft.pendingConfIndex
    )
      return;
    this.proposeConfChange({ changes: [], transition: 'auto' });
  }
}
