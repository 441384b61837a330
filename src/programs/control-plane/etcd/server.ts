// One etcd member: connects Raft, the WAL and the peers with the applied state, and runs the
// background tasks.
import { AssertionFailure } from '#kernel/assert.ts';
import type { Host, Latch } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { ConfChangeEntry } from '#raft/confchange/conf-change.ts';
import { BrokenInvariant } from '#raft/invariant.ts';
import {
  emptyConfState,
  type ConfState,
  type Entry,
  type ReadState,
  type Snapshot,
  type SoftState,
} from '#raft/message.ts';
import { RaftNode } from '#raft/node.ts';
import type { ResponseHeader } from '#wire/etcd/etcd-rpc.ts';
import type { Applier } from './apply.ts';
import { autoCompact } from './auto-compaction.ts';
import type { Start } from './bootstrap.ts';
import type { EtcdConfig } from './config.ts';
import { checkCorruption } from './corruption-check.ts';
import type { EtcdEvent } from './events.ts';
import { LeaseTracker } from './lease-tracker.ts';
import type { Lessor } from './lessor.ts';
import { LinearReads } from './linear-reads.ts';
import { watchLeader, publish } from './member-tasks.ts';
import type { Membership } from './membership.ts';
import type { MvccStore } from './mvcc/store.ts';
import { type PeerQuestion, answerPeer } from './peer-questions.ts';
import { Peers, type PeerOptions } from './peers.ts';
import { Proposer } from './proposer.ts';
import { errors, EtcdError } from './errors.ts';
import { RaftDriver, type StateMachine } from './raft-driver.ts';
import type { MemberChange, Proposal, Request } from './request.ts';
import type { Alarm, ServerSnapshot } from './server-snapshot.ts';
import { EtcdState, type Outcome, type StateListener } from './state.ts';
import type { WatchHub } from './watch.ts';
import type { RunningMember } from './running-member.ts';

/** As in etcd, a request may take this long plus two election timeouts. */
const requestBaseMs = 5000;
const maxBytesPerMessage = 1024 * 1024;
/** A removed member keeps running this long, so that its last messages reach the others. */
const removedStayMs = 1000;

/**
 * The 2 GiB quota doesn't fit in a tab. Large writes fail sooner, without an alarm, so that the
 * cluster keeps running (decision 12).
 */
const memoryBytes = 128 * 1024 * 1024;
const largeWriteBytes = 64 * 1024;

export class EtcdServer implements RunningMember, StateMachine, StateListener {
  readonly host: Host;
  readonly config: EtcdConfig;
  readonly id: string;
  readonly clusterId: string;
  readonly state: EtcdState;
  readonly leases: LeaseTracker;
  readonly node: RaftNode;
  readonly peers: Peers;
  readonly recovered: boolean;
  /** Set when this member must exit. */
  readonly ended: Latch;
  private readonly reads: LinearReads;
  private readonly proposer: Proposer;
  private readonly driver: RaftDriver;
  readonly counts = {
    leaderChanges: 0,
    slowSyncs: 0,
    slowReads: 0,
    lateHeartbeats: 0,
    failedProposals: 0,
  };
  private lastLeader = '';
  private lastRole: SoftState['role'] = 'follower';
  private defragmenting: Latch | undefined;
  private alarming = false;

  constructor(
    host: Host,
    config: EtcdConfig,
    start: Start,
    tls: Pick<PeerOptions, 'clientTls' | 'serverTls'>,
  ) {
    this.host = host;
    this.config = config;
    this.id = start.id;
    this.clusterId = start.clusterId;
    this.recovered = start.recovered;
    this.ended = host.tasks.latch();

    const requestTimeoutMs = requestBaseMs + 2 * config.electionMs;
    this.state = new EtcdState(
      host,
      {
        name: config.name,
        id: this.id,
        minLeaseSeconds: Math.ceil((1.5 * config.electionMs) / 1000),
      },
      this,
    );
    if (start.snapshot !== undefined) this.state.restore(start.snapshot.data as ServerSnapshot);
    this.node = new RaftNode(
      {
        id: this.id,
        electionTicks: Math.floor(config.electionMs / config.heartbeatMs),
        heartbeatTicks: 1,
        preVote: config.preVote,
        checkQuorum: true,
        random: (below) => host.random.below(below),
        snapshot: () => this.raftSnapshot(),
        sizeOf: (entry) =>
          entry.type === 'normal' ? ((entry.data as Proposal | undefined)?.bytes ?? 0) : 0,
        maxBytesPerMessage,
      },
      {
        hardState: start.hardState,
        entries: start.entries,
        conf: start.snapshot?.conf ?? emptyConfState,
        ...(start.snapshot === undefined ? {} : { snapshot: start.snapshot }),
      },
    );
    this.peers = new Peers(
      host,
      {
        memberId: this.id,
        clusterId: this.clusterId,
        peerUrls: config.initialAdvertisePeerUrls,
        ...tls,
      },
      {
        message: (m) => this.guard(() => this.driver.step(m)),
        lost: (id) => this.node.reportUnreachable(id),
        ask: (question) => answerPeer(this, question as PeerQuestion),
        members: () => this.membership.list(),
        isRemoved: (id) => this.membership.isRemoved(id),
        removed: () => this.leave(0),
      },
    );
    this.driver = new RaftDriver(host, this.node, start.wal, this.peers, this, {
      snapshotCount: config.snapshotCount,
      catchUpEntries: config.catchUpEntries,
      snapshotIndex: start.snapshot?.index ?? 0,
      tracedIndex: start.tracedIndex,
    });

    const prefix = host.random.hex(8);
    const pump = (): void => this.pump();
    this.reads = new LinearReads(host, {
      requestTimeoutMs,
      prefix,
      ask: (context) => {
        this.node.readIndex(context);
        pump();
      },
    });
    this.proposer = new Proposer(host, config, this.node, this.peers, {
      requestTimeoutMs,
      prefix,
      pump,
    });
    this.leases = new LeaseTracker(host, this.lessor, this.peers, {
      requestTimeoutMs,
      checkpoint: config.leaseCheckpoint,
      isLeader: () => this.isLeader,
      leader: () => this.leader,
      process: (request) => this.process(request),
    });
    this.appliedTo(start.snapshot?.index ?? 0);
    // A joining member gets the member list from the leader's log, but needs it earlier so that the
    // leader can reach it.
    this.membership.assume(start.members);
    this.peers.self = config.name;
    start.wal.onSlowSync = (tookMs) => this.warnSlow('sync', tookMs, 'slow fdatasync', '1s');
    this.driver.onLateHeartbeat = (tookMs) => {
      // A single member has nobody to send one to.
      if (this.membership.list().length === 1) return;
      this.warnSlow(
        'heartbeat',
        tookMs,
        'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
        `${2 * config.heartbeatMs}ms`,
      );
    };
  }

  *start(): Task<void> {
    const { host, config } = this;
    yield* this.driver.sync();
    this.peers.setMembers(this.membership.list());
    host.trace.emit<EtcdEvent>({
      type: 'etcd.started',
      member: config.name,
      id: this.id,
      members: this.membership.list().map((each) => each.name || each.id),
      recovered: this.recovered,
      lastIndex: this.node.lastIndex,
      revision: this.store.revision,
    });
    if (this.membership.isRemoved(this.id)) this.leave(0);
    this.guard(() => this.driver.start(config.heartbeatMs));
    this.reads.start();
    this.leases.start();
    host.tasks.spawn('leader watch', watchLeader(this));
    host.tasks.spawn('publish', publish(this));
    if (config.autoCompaction !== undefined)
      host.tasks.spawn(
        'auto compaction',
        autoCompact(host, config.autoCompaction, {
          isLeader: () => this.isLeader,
          revision: () => this.store.revision,
          compact: (revision) => this.compact(revision),
        }),
      );
    if (config.corruptCheckMs > 0)
      host.tasks.spawn('corruption check', checkCorruption(this, config.corruptCheckMs));
  }

  /** Processes the output that Raft has ready. Call it after giving `node` an input. */
  pump(): void {
    this.guard(() => this.driver.pump());
  }

  /** A broken Raft invariant is a bug in Terrarium, and stops the run. */
  private guard(act: () => void): void {
    try {
      act();
    } catch (error) {
      if (error instanceof BrokenInvariant)
        throw new AssertionFailure(`etcd ${this.config.name}: ${error.message}`);
      throw error;
    }
  }

  private warnSlow(
    what: 'sync' | 'read' | 'heartbeat',
    tookMs: number,
    message: string,
    expected: string,
    fields = '',
  ): void {
    if (what === 'sync') this.counts.slowSyncs++;
    else if (what === 'read') this.counts.slowReads++;
    else this.counts.lateHeartbeats++;
    this.host.output.error(
      `{"level":"warn","msg":${JSON.stringify(message)},"took":"${tookMs.toFixed(3)}ms","expected-duration":"${expected}"${fields}}\n`,
    );
    this.host.trace.emit<EtcdEvent>({ type: 'etcd.slow', member: this.config.name, what, tookMs });
  }

  // ---------------------------------------------------------------- status

  get store(): MvccStore {
    return this.state.store;
  }
  get lessor(): Lessor {
    return this.state.lessor;
  }
  get membership(): Membership {
    return this.state.membership;
  }
  get watches(): WatchHub {
    return this.state.watches;
  }
  get applier(): Applier {
    return this.state.applier;
  }
  header(revision = this.store.revision): ResponseHeader {
    return { clusterId: this.clusterId, memberId: this.id, revision, raftTerm: this.node.term };
  }
  get leader(): string {
    return this.node.leader;
  }
  get isLeader(): boolean {
    return this.node.isLeader;
  }
  get applied(): number {
    return this.proposer.appliedIndex;
  }
  get pendingProposals(): number {
    return this.proposer.pending;
  }
  nameOf(id: string): string {
    return id === '' ? '' : this.membership.nameOf(id);
  }
  /** On the leader, a learner that has 90% of the log is ready to vote. */
  isCaughtUp(id: string): boolean {
    return (this.node.matchOf(id) ?? 0) >= this.node.lastIndex * 0.9;
  }

  // ---------------------------------------------------------------- requests

  /**
   * Proposes the request and returns the result of applying it on this member. Throws EtcdError.
   */
  *process(request: Request): Task<unknown> {
    try {
      return yield* this.proposer.process(request);
    } catch (error) {
      if (error instanceof EtcdError && error.error.code === 'Unavailable')
        this.counts.failedProposals++;
      throw error;
    }
  }
  *changeMembers(
    entry: Omit<ConfChangeEntry, 'context'>,
    change: Omit<MemberChange, 'id' | 'cause'>,
  ): Task<unknown> {
    return yield* this.proposer.changeMembers(entry, change);
  }
  *compact(revision: number): Task<void> {
    yield* this.process({ kind: 'compact', body: { revision } });
  }
  /** Returns when a local read is linearizable. Throws EtcdError. */
  *awaitReadIndex(): Task<void> {
    yield* this.reads.await();
  }

  /** Warns if the read that started at `startMs` was slow. */
  noteRead(startMs: number, key: string, count: number): void {
    const tookMs = this.host.clock.nowMs() - startMs;
    if (tookMs <= this.config.slowReadMs) return;
    this.warnSlow(
      'read',
      tookMs,
      'apply request took too long',
      `${this.config.slowReadMs}ms`,
      `,"prefix":"read-only range ","request":${JSON.stringify(`key:"${key}" `)},"response":"range_response_count:${count}"`,
    );
  }

  /** Rejects a write that would exceed the backend quota, and raises the NOSPACE alarm. */
  checkQuota(bytes: number): void {
    if (bytes > largeWriteBytes && this.store.inUseBytes > memoryBytes)
      throw new EtcdError(errors.noSpace);
    if (this.store.fileBytes + bytes <= this.config.quotaBytes) return;
    if (
      !this.alarming &&
      !this.state.alarms.some((each) => each.memberId === this.id && each.alarm === 'NOSPACE')
    )
      this.host.tasks.spawn('alarm', this.raise({ memberId: this.id, alarm: 'NOSPACE' }));
    throw new EtcdError(errors.noSpace);
  }

  *raise(alarm: Alarm): Task<void> {
    this.alarming = true;
    try {
      yield* this.process({ kind: 'alarm', action: 'ACTIVATE', alarm });
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
    } finally {
      this.alarming = false;
    }
  }

  /** Rewrites the backend file. Requests wait in the meantime. */
  *defragment(): Task<void> {
    yield* this.awaitBackend();

    const { host, store } = this;
    this.defragmenting = host.tasks.latch();

    const fromBytes = store.fileBytes;
    yield* host.clock.sleep(20 + store.inUseBytes / 100_000);
    store.defragment();
    this.defragmenting.set();
    this.defragmenting = undefined;
    host.trace.emit<EtcdEvent>({
      type: 'etcd.defragmented',
      member: this.config.name,
      fromBytes,
      toBytes: store.fileBytes,
    });
  }
  *awaitBackend(): Task<void> {
    while (this.defragmenting !== undefined) yield* this.defragmenting.wait();
  }

  // ---------------------------------------------------------------- committed entries

  apply(entry: Entry, silent: boolean): void {
    this.proposer.appliedIndex = entry.index;
    this.state.apply(entry, silent);
    this.reads.appliedTo(entry.index);
  }
  private appliedTo(index: number): void {
    this.proposer.appliedIndex = index;
    this.reads.appliedTo(index);
  }
  readState(state: ReadState): void {
    this.reads.readState(state);
  }
  settled(proposalId: string, outcome: Outcome): void {
    this.proposer.settle(proposalId, outcome);
  }
  applyConfChange(entry: ConfChangeEntry): ConfState | undefined {
    return this.node.applyConfChange(entry);
  }
  leasesChanged(): void {
    this.leases.wake();
  }
  membersChanged(): void {
    this.peers.setMembers(this.membership.list());
  }
  selfRemoved(): void {
    this.leave(removedStayMs);
  }

  /**
   * Called when the others have removed this member. It exits, and its data directory can't be
   * reused.
   */
  private leave(afterMs: number): void {
    const { host } = this;
    host.output.error(
      '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}\n' +
        '{"level":"warn","msg":"data-dir used by this member must be removed"}\n',
    );
    host.tasks.spawn(
      'leave',
      (function* (ended: Latch) {
        yield* host.clock.sleep(afterMs);
        ended.set();
      })(this.ended),
    );
  }

  snapshot(): ServerSnapshot {
    return this.state.snapshot();
  }

  /** Writes a snapshot to disk now, as happens automatically after `--snapshot-count` entries. */
  saveSnapshot(): void {
    this.driver.saveSnapshot(this.applied);
  }

  private raftSnapshot(): Snapshot | undefined {
    const { applied, conf } = this.node.status;
    const term = this.node.termOf(applied);
    if (term === undefined || applied === 0) return undefined;
    // During an apply, Raft's applied index lags the state's. Return a snapshot only when they
    // match.
    return applied === this.applied
      ? { index: applied, term, conf, data: this.snapshot() }
      : undefined;
  }

  restore(snapshot: Snapshot): void {
    this.state.restore(snapshot.data as ServerSnapshot);
    this.membersChanged();
    this.host.trace.emit<EtcdEvent>({
      type: 'etcd.snapshot',
      member: this.config.name,
      what: 'restored',
      index: snapshot.index,
    });
    this.watches.resync();
    this.appliedTo(snapshot.index);
  }

  // ---------------------------------------------------------------- leadership

  roleChanged(state: SoftState, term: number): void {
    const { host } = this;
    if (state.leader !== '' && state.leader !== this.lastLeader) {
      this.proposer.leaderElectedMs = host.clock.nowMs();
      this.counts.leaderChanges++;
      this.reads.leaderChanged();
    }

    this.lastLeader = state.leader;
    if ((state.role === 'leader') !== (this.lastRole === 'leader')) {
      if (state.role === 'leader') this.lessor.promote(host.clock.nowMs(), this.config.electionMs);
      else this.lessor.demote();
      this.leases.wake();
    }

    this.lastRole = state.role;
    host.trace.emit<EtcdEvent>({
      type: 'etcd.role',
      member: this.config.name,
      role: this.node.isLearner ? 'learner' : state.role,
      term,
      leader: this.nameOf(state.leader),
      electionTimeoutMs: this.node.electionTimeout * this.config.heartbeatMs,
      ...(state.role.endsWith('candidate') && {
        voters: this.membership.list().filter(({ isLearner }) => !isLearner).length,
      }),
    });
  }
}
