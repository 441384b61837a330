// Storage and consensus bugs, patched into a correct etcd member from outside.
import type { Disk, Host, Network, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { createEtcd, etcd } from '#programs/control-plane/etcd/main.ts';
import type { EtcdServer } from '#programs/control-plane/etcd/server.ts';
import type { Wal } from '#programs/control-plane/etcd/wal.ts';
import type { RaftCore } from '#raft/core.ts';
import { message, type Entry } from '#raft/message.ts';

/** Reaches into a member's private fields. The compiler does not check these names. */
const walOf = (server: EtcdServer): Wal =>
  (server as unknown as { readonly driver: { readonly wal: Wal } }).driver.wal;
const raftOf = (server: EtcdServer): RaftCore =>
  (server.node as unknown as { readonly raft: RaftCore }).raft;

/** The member forgets its vote when another candidate asks. */
export const votesTwice: Program = createEtcd((server) => {
  const raft = raftOf(server);
  const step = server.node.step.bind(server.node);
  server.node.step = (m) => {
    if (
      m.type === 'MsgVote' &&
      m.term === raft.term &&
      raft.role === 'follower' &&
      raft.leader === ''
    )
      raft.vote = '';
    step(m);
  };
});

/** The member does not persist its vote, so a restart loses it. */
export const forgetsItsVote: Program = createEtcd((server) => {
  const wal = walOf(server);
  const save = wal.saveState.bind(wal);
  wal.saveState = (state) => save({ ...state, vote: '' });
});

/** The follower appends entries without checking the previous entry's term. */
export const skipsTheLogCheck: Program = createEtcd((server) => {
  const { log } = raftOf(server);
  const append = log.maybeAppend.bind(log);
  log.maybeAppend = (index, term, committed, entries) =>
    append(index, log.term(index) ?? term, committed, entries);
});

/**
 * The leader never confirms its leadership, either for a read or by counting responses, so it
 * serves reads while partitioned.
 */
export const readsWithoutAQuorum: Program = createEtcd((server) => {
  const { node } = server;
  const raft = raftOf(server);
  (raft as { checkQuorum: boolean }).checkQuorum = false;

  const canServeReads = (): boolean => raft.role === 'leader' && raft.hasCommittedInTerm;
  const ask = node.readIndex.bind(node);
  node.readIndex = (context) => {
    if (!canServeReads()) return ask(context);
    raft.readStates.push({ index: raft.log.committed, context });
    return true;
  };

  const step = node.step.bind(node);
  node.step = (m) => {
    if (m.type !== 'MsgReadIndex' || !canServeReads()) return step(m);
    raft.send(
      message('MsgReadIndexResp', m.from, {
        index: raft.log.committed,
        ...(m.context === undefined ? {} : { context: m.context }),
      }),
    );
  };
});

/**
 * The leader commits any entry that a majority has, even one from an older term (figure 8 of the
 * Raft paper). Entries are sent one at a time, as on a slow connection.
 */
export const commitsByCounting: Program = createEtcd((server) => {
  const raft = raftOf(server);
  (raft.options as { maxEntriesPerMessage?: number }).maxEntriesPerMessage = 1;

  const { log } = raft;
  log.maybeCommit = (index) => {
    if (index <= log.committed || log.term(index) === undefined) return false;
    log.commitTo(index);
    return true;
  };
});

/** Every member serves reads from its local state. */
export const readsLocally: Program = createEtcd((server) => {
  server.awaitReadIndex = function* () {
    // Returns without waiting.
  };
});

/**
 * The member applies and acknowledges entries once they are on its own disk, before a majority has
 * them.
 */
export const appliesBeforeCommit: Program = createEtcd((server) => {
  const wal = walOf(server);
  const save = wal.saveEntries.bind(wal);
  const apply = server.apply.bind(server);
  const early = new Map<number, number>();
  const applyEarly = (entry: Entry): void => {
    if (entry.type !== 'normal' || entry.index <= server.applied) return;
    early.set(entry.index, entry.term);
    apply(entry, false);
  };

  wal.saveEntries = (entries) => {
    save(entries);
    for (const entry of entries) applyEarly(entry);
  };

  server.apply = (entry, silent) => {
    if (early.get(entry.index) !== entry.term) apply(entry, silent);
  };
});

/** A snapshot omits the leases. */
export const snapshotLosesLeases: Program = createEtcd((server) => {
  server.lessor.snapshot = () => [];
});

/** Watchers miss the changes that a member receives through a snapshot. */
export const watchesSkipAfterRestore: Program = createEtcd((server) => {
  server.watches.resync = () => {
    // Skips the resync.
  };
});

function withDisk(host: Host, disk: Disk): Host {
  return Object.defineProperties(Object.create(host) as Host, { disk: { value: disk } });
}

function delegate(disk: Disk, changes: Partial<Disk>): Disk {
  return Object.assign(Object.create(disk) as Disk, changes);
}

/** The member acknowledges entries before they are synced. */
export const acknowledgesBeforeSync: Program = {
  name: 'etcd',
  main(host, args) {
    const { disk } = host;
    const sync = function* (path: string): Task<void> {
      host.tasks.spawn('late sync', lateSync(host, path));
    };

    return etcd.main(withDisk(host, delegate(disk, { sync })), args);
  },
};

function* lateSync(host: Host, path: string): Task<void> {
  yield* host.clock.sleep(2000);
  yield* host.disk.sync(path);
}

/**
 * The member restarts with an empty disk under its old name and id, without checking with its
 * peers.
 */
export const reusesItsId: Program = {
  name: 'etcd',
  main(host, args) {
    for (const path of host.disk.list('/var/lib/etcd')) host.disk.remove(path);
    let mayAsk = false;
    const { network } = host;
    const dial: Network['dial'] = function* (address, options) {
      if (!mayAsk)
        throw new NetworkError('ECONNREFUSED', `dial tcp ${address}: connect: connection refused`);
      return yield* network.dial(address, options);
    };

    const buggyNetwork = Object.assign(Object.create(network) as Network, { dial });
    const program = createEtcd(() => {
      mayAsk = true;
    });

    return program.main(
      Object.defineProperties(Object.create(host) as Host, { network: { value: buggyNetwork } }),
      args,
    );
  },
};

/** On every start, the last log record is discarded as a torn write. */
export const cutsItsLogAtStart: Program = {
  name: 'etcd',
  main(host, args) {
    const path = host.disk.list('/var/lib/etcd/member/wal').at(-1);
    if (path !== undefined) {
      const records = host.disk.readLog(path);
      if (records.length > 4) host.disk.rewriteLog(path, records.length - 3, []);
    }

    return etcd.main(host, args);
  },
};
