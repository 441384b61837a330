// The overview of a kubelet: the pods that it was assigned against what runs, and its heartbeat.
import { defineTexts } from '#text/text.ts';
import type { Lease } from '#api/generated/coordination-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { first } from '#lib/order.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { podVerdict } from '../../model/facts/verdicts.ts';
import { shortPod } from '../../record/names.ts';
import type { PodRecord, ProcessRecord } from '../../record/records.ts';
import { ofType, type Snapshot } from '../../model/snapshot.ts';
import type { Block, Fan, Overview, Sources, Spoke } from './model.ts';
import { fanTable, note, noteMore } from './blocks.ts';
import { imageLabel, podBox } from './boxes.ts';
import { isSystem, podsOn, preferApps } from './examples.ts';
import { ago, common } from './texts.ts';

const texts = defineTexts('overview.kubelet', {
  counts: '{{apps}} app, {{system}} system',
  lastBeat: 'Last heartbeat',
  assigned: 'Assigned to this node',
  actual: 'On this machine',
  empty: 'No pod is assigned to this node.',
  standalone: 'This machine isn’t a node. A kubelet can run static pods even without a cluster.',
  files: 'From a manifest on disk',
  unready: 'running, not ready',
  partly: '{{count}} of {{all}} containers running',
  lingering: 'still running',
  starting: 'starting',
  pulling: 'pulling {{image}}',
  unseen: 'not noticed yet',
  static: 'static',
  next: 'Next heartbeat',
  overdue: 'Heartbeats have stopped',
  grace: 'A node goes NotReady after {{seconds}} s without a heartbeat.',
});

const maxRows = 4;

/** How far the kubelet has got with a pod that has no running container yet. */
function startOf(snapshot: Snapshot, pod: Pod | undefined): Spoke {
  const events = pod === undefined ? [] : snapshot.eventsOfPod(pod);
  const last = ofType(
    events,
    'kubelet.pod-seen',
    'kubelet.pulling',
    'kubelet.container-started',
  ).findLast(({ data }) => data.type !== 'kubelet.pod-seen' || data.change === 'add')?.data;
  if (last === undefined) return { label: texts.unseen(), look: 'pending', tone: 'none' };

  const label =
    last.type === 'kubelet.pulling'
      ? texts.pulling({ image: imageLabel(last.image) })
      : texts.starting();

  return { label, look: 'pending', tone: 'accent' };
}

/** What the pod does on its machine. A kubelet that is down leaves its status stale. */
function actualOf(snapshot: Snapshot, record: PodRecord): Spoke {
  const { namespace, name, node, status, totalContainers: all } = record;
  if (snapshot.isOff(node)) return { label: common.off(), look: 'bad', tone: 'none' };

  const pod = snapshot.get<Pod>('Pod', namespace, name);
  const count = factsOf(snapshot).runningContainers(record).length;
  const bad = { look: 'bad', tone: 'bad' } as const;
  const unready = { label: texts.unready(), look: 'pending' } as const;

  switch (podVerdict(record)) {
    case 'pending':
    case 'creating':
      return count < all ? startOf(snapshot, pod) : unready;
    case 'running':
      return unready;
    case 'ready':
      return { label: common.running(), look: 'filled' };
    case 'failing':
      return count < all ? { ...bad, label: status } : unready;
    case 'exited':
    case 'down':
      return { ...bad, label: count === 0 ? common.stopped() : texts.partly({ count, all }) };
    case 'terminating':
      return { label: count > 0 ? texts.lingering() : common.stopped(), look: 'pending' };
    case 'done':
      return { label: status };
  }
}

function heartbeatOf(
  snapshot: Snapshot,
  lease: Lease | undefined,
  ageMs: number,
  isRunning: boolean,
): Block[] {
  const monitor = ofType(snapshot.events('node-monitor'), 'controller.node-monitor').at(-1);
  if (lease?.spec?.leaseDurationSeconds === undefined || monitor === undefined) return [];

  // A kubelet renews its Lease four times in each duration, with a little jitter.
  const intervalMs = lease.spec.leaseDurationSeconds * 250;
  const isBad = !isRunning || ageMs > intervalMs * 1.1;
  const { graceMs } = monitor.data;
  const totalMs = isBad ? graceMs : intervalMs;
  return [
    {
      shape: 'timer',
      title: isBad ? texts.overdue() : texts.next(),
      note: texts.grace({ seconds: graceMs / 1000 }),
      leftMs: Math.max(0, totalMs - ageMs),
      totalMs,
      isBad,
    },
  ];
}

/** A kubelet without a Node, as on an etcd machine. `pods` names its static pods. */
function standaloneOverview(
  machine: string,
  pods: readonly string[],
  alive: readonly ProcessRecord[],
): Overview {
  const fans = pods.map((pod): Fan => {
    // A control plane's process has its program's name, and any other `<container>/<pod>`.
    const isRunning = alive.some(
      ({ name, program }) =>
        program !== 'pause' && (`${name}-${machine}` === pod || name.endsWith(`/${pod}`)),
    );

    return {
      from: { label: pod, note: texts.static(), look: 'filled' },
      to: [
        isRunning
          ? { label: common.running(), look: 'filled' }
          : { label: common.stopped(), look: 'bad', tone: 'bad' },
      ],
    };
  });

  const blocks = fanTable(texts.files(), texts.actual(), fans);
  return {
    sentence: texts.standalone(),
    facts: [],
    diagram: fans.length > 0 ? { name: 'kubelet', blocks } : undefined,
  };
}

export function kubeletOverview({ shown }: Sources, { machine, state }: ProcessRecord): Overview {
  const pods = podsOn(shown, machine);
  const alive = shown
    .records('process')
    .filter(
      (each) => each.machine === machine && (each.state === 'running' || each.state === 'frozen'),
    );

  const listed = preferApps(pods).toSorted(
    first((pod) => !['done', 'ready'].includes(podVerdict(pod))),
  );
  const assigned = listed.slice(0, maxRows).map((pod): Fan => {
    const remark = pod.mark === 'terminating' ? pod.status : undefined;
    return {
      from: { ...podBox(pod), look: 'filled', note: pod.isStatic ? texts.static() : remark },
      to: [{ ...actualOf(shown, pod), pod: pod.id }],
    };
  });

  // A sandbox's process is `pause/<pod>`. A static pod's name ends in its node's, and needs no API object.
  const unlisted = alive
    .flatMap(({ name }) => /^pause\/(.+)/.exec(name)?.[1] ?? [])
    .filter((name) => !pods.some((pod) => pod.name === name));
  const orphans = unlisted
    .filter((name) => !name.endsWith(machine))
    .map((name): Fan => ({
      from: { label: shortPod(name), note: common.deleted(), look: 'pending' },
      to: [{ label: texts.lingering(), look: 'bad', tone: 'none' }],
    }));

  if (!shown.records('node').some(({ name }) => name === machine) && orphans.length === 0)
    return standaloneOverview(machine, unlisted, alive);

  const fans = [...orphans, ...assigned].slice(0, maxRows);

  const beat = shown.versions<Lease>('Lease', 'kube-node-lease', machine).at(-1);
  const ageMs = shown.atMs - (beat?.atMs ?? 0);
  const system = pods.filter(isSystem).length;
  return {
    facts: [
      { label: common.pods(), value: texts.counts({ apps: pods.length - system, system }) },
      ...(beat === undefined ? [] : [{ label: texts.lastBeat(), value: ago(ageMs) }]),
    ],
    diagram: {
      name: 'kubelet',
      blocks: [
        fans.length === 0
          ? note(texts.empty())
          : { shape: 'fans', headings: [texts.assigned(), texts.actual()], fans },
        ...noteMore(orphans.length + listed.length - fans.length),
        ...heartbeatOf(shown, beat?.object, ageMs, state === 'running'),
      ],
    },
  };
}
