// Boots a cluster and saves it, so that other clusters can start from that state (decision 700).
import { assert } from '#kernel/assert.ts';
import type { Task } from '#kernel/task.ts';
import type { EarlierEvent, SavedWorld, TraceEvent, World } from '#kernel/world.ts';
import type { EtcdChange, EtcdEvent } from '#programs/control-plane/etcd/events.ts';
import { createEtcd } from '#programs/control-plane/etcd/main.ts';
import type { EtcdServer } from '#programs/control-plane/etcd/server.ts';
import { bootSnapshotMs } from '#actions/run.ts';
import type { Cluster, ClusterOptions, BootSnapshot } from './assemble-cluster.ts';
import { stringifyShared } from './shared-json.ts';

/**
 * The time allowed for each of etcd's last two jobs: the cleanup and the snapshot. Other programs
 * are stopped by then.
 */
const jobMs = 1000;

/** Observers use these events to map processes and addresses to pods. */
const podEvents: ReadonlySet<string> = new Set([
  'containerd.sandbox',
  'containerd.container-created',
  'containerd.container-started',
  'kubelet.sandbox-created',
]);

/**
 * The programs rewrite these when they start. An old leader lease would delay them by 15 s, and old
 * Events would report each node's start twice.
 */
const obsoletePrefixes = [
  '/registry/events/',
  '/registry/leases/kube-system/kube-controller-manager',
  '/registry/leases/kube-system/kube-scheduler',
];

/**
 * Returns a BootSnapshot as text for `parseShared`. `create` builds a cluster with these options
 * added to its own. It must not be a managed cluster, because a cloud's state isn't stored on disk.
 */
export function makeBootSnapshot(
  seed: number,
  create: (options: Pick<ClusterOptions, 'seed' | 'extraPrograms' | 'onTrace'>) => Cluster,
): string {
  const members: EtcdServer[] = [];
  const events: EarlierEvent[] = [];
  const onTrace = ({ machine, process, data }: TraceEvent): void => {
    if (podEvents.has(data.type)) events.push({ place: { machine, process }, data });
  };

  const etcd = createEtcd((member) => members.push(member));
  const { world, topology } = create({ seed, extraPrograms: [etcd], onTrace });
  assert(topology.cloud === undefined, 'a managed cluster cannot be stored');
  world.run(bootSnapshotMs - 2 * jobMs);

  freezeAllButEtcd(world);

  const leader = members.find((member) => member.isLeader);
  assert(leader !== undefined, 'etcd has no leader when its cluster is stored');

  const cleaning = leader.host.tasks.spawn('clean up', cleanUp(leader));
  world.run(bootSnapshotMs - jobMs);
  assert(cleaning.done, 'etcd was not cleaned up in time');
  // Save a snapshot, because a member loads one faster than it replays its log.
  for (const member of members) member.saveSnapshot();
  world.run(bootSnapshotMs);

  const start: BootSnapshot = {
    seed,
    world: withoutLeftovers(world.save()),
    events: [describeKeys(leader), ...events],
  };

  return stringifyShared(start);
}

function freezeAllButEtcd(world: World): void {
  for (const machine of world.machines)
    for (const { program, pid } of machine.processes()) if (program !== 'etcd') machine.freeze(pid);
}

function* cleanUp(leader: EtcdServer): Task<void> {
  for (const key of obsoletePrefixes)
    yield* leader.process({ kind: 'delete', body: { key, rangeEnd: `${key}\uffff` } });
  yield* leader.compact(leader.store.revision);
}

/** Omits the containers' logs, which would show two starts. */
function withoutLeftovers(world: SavedWorld): SavedWorld {
  return {
    ...world,
    machines: world.machines.map((machine) => ({
      ...machine,
      files: machine.files.map((file) =>
        file.path.startsWith('/var/log/pods/') ? { ...file, records: [] } : file,
      ),
    })),
  };
}

/** All of etcd's keys as one change, in the order in which they were last written. */
function describeKeys({ store, host, config, applied }: EtcdServer): EarlierEvent {
  const changes = store
    .snapshot()
    .records.flatMap(({ versions }) => versions)
    .sort((a, b) => a.modRevision - b.modRevision)
    .map(({ key, value, createRevision, modRevision, version }): EtcdChange => ({
      key,
      value,
      prev: null,
      earlier: { createRevision, modRevision, version },
    }));
  const data: EtcdEvent = {
    type: 'etcd.revision',
    member: config.name,
    revision: store.revision,
    index: applied,
    changes,
  };

  return { place: { machine: host.machine, process: host.process }, data };
}
