// The overview of a node, with its pods' requests against its capacity, and of any other machine.
import { defineTexts } from '#text/text.ts';
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import type { MachineRecord, NodeRecord, PodRecord } from '../../record/records.ts';
import { requestsOf, type Requests } from '../../record/reducers/pods.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Block, Box, Overview, Sources } from './model.ts';
import { chips } from './blocks.ts';
import { podBox, stoppedLook } from './boxes.ts';
import { isSystem, podsOn, preferApps } from './examples.ts';
import { common } from './texts.ts';
import { sumOf } from '../../record/request-counts.ts';

const texts = defineTexts('overview.machine', {
  version: 'Version',
  taints: 'Taints',
  memory: 'Memory',
  requested: '{{requested}} of {{total}} requested',
  system: 'system',
  systemPods: '{{count}} system',
  runs: 'Components',
  stake:
    'If this node loses power, its pods stop. By default, a working control plane evicts ordinary pods after about six minutes.',
});

const maxPods = 6;

export const cpuText = (milli: number): string =>
  milli % 1000 === 0 ? String(milli / 1000) : `${Math.ceil(milli)}m`;

export function memoryText(bytes: number): string {
  const mebibytes = bytes / (1 << 20);
  return mebibytes < 1024
    ? `${Math.round(mebibytes)}Mi`
    : `${Math.round(mebibytes / 102.4) / 10}Gi`;
}

function appOf({ owner, name }: PodRecord): string {
  return owner?.kind === 'ReplicaSet'
    ? owner.name.replace(/-[a-z0-9]+$/, '')
    : (owner?.name ?? name);
}

function barsOf(snapshot: Snapshot, { capacity }: NodeRecord, pods: readonly PodRecord[]): Block[] {
  const apps = [
    ...Map.groupBy(pods, (pod) => (isSystem(pod) ? '' : `${pod.namespace}/${appOf(pod)}`)),
  ].map(([key, group]) => ({
    box:
      key === ''
        ? { label: texts.system() }
        : { label: key.replace(/.*\//, ''), pod: group[0]?.id },
    requests: group
      .flatMap(({ namespace, name }) => snapshot.get<Pod>('Pod', namespace, name) ?? [])
      .map(requestsOf),
  }));

  const barOf = (title: Box['label'], resource: keyof Requests, format: typeof cpuText): Block => {
    const parts = apps
      .map(({ box, requests }) => {
        const amount = sumOf(requests, (each) => each[resource]);
        return { ...box, amount, note: format(amount) };
      })
      .filter(({ amount }) => amount > 0);
    const requested = format(sumOf(parts, ({ amount }) => amount));
    const total = capacity[resource];
    return {
      shape: 'bar',
      title,
      note: texts.requested({ requested, total: format(total) }),
      total,
      parts,
    };
  };

  return [barOf('CPU', 'cpuMilli', cpuText), barOf(texts.memory(), 'memoryBytes', memoryText)];
}

export function nodeOverview(
  { shown }: Sources,
  machine: MachineRecord,
  node: NodeRecord,
): Overview {
  const pods = podsOn(shown, node.name).filter(({ phase }) => !isTerminalPhase(phase));
  const listed = preferApps(pods).slice(0, maxPods);
  const rest = pods.slice(listed.length);
  const counted = rest.every(isSystem) && !listed.some(isSystem) ? texts.systemPods : common.more;
  const boxes = listed.map(podBox);

  const stored = shown.get<Node>('Node', '', node.name);
  const taints = new Set(stored?.spec?.taints?.map(({ key }) => key.replace(/.*\//, '')));
  const status = [
    node.ready === 'True' ? 'Ready' : 'NotReady',
    node.pressure,
    node.unschedulable && 'SchedulingDisabled',
  ];

  return {
    stake: machine.on ? texts.stake() : undefined,
    facts: [
      {
        label: common.status(),
        value: status.filter(Boolean).join(', '),
        isBad: node.ready !== 'True' || node.pressure !== undefined,
      },
      { label: common.address(), value: machine.address },
      { label: texts.version(), value: stored?.status?.nodeInfo?.kubeletVersion ?? common.none() },
      { label: texts.taints(), value: [...taints].join(', ') || common.none() },
    ],
    diagram: {
      name: 'node',
      blocks: [
        ...barsOf(shown, node, pods),
        {
          shape: 'chips',
          title: common.pods(),
          boxes,
          note: rest.length > 0 ? counted({ count: rest.length }) : undefined,
        },
      ],
    },
  };
}

export function machineOverview(
  { shown }: Sources,
  { name, address, on }: MachineRecord,
): Overview {
  const boxes = shown
    .records('process')
    .filter((each) => each.machine === name && each.program !== 'pause' && each.exitCode !== 0)
    .map((each): Box => ({
      label: common.program({ program: each.name }),
      id: each.id,
      look: on && each.state === 'running' ? 'filled' : stoppedLook(shown, each),
    }));

  return {
    facts: [{ label: common.address(), value: address }],
    diagram: { name: 'machine', blocks: [chips(texts.runs(), boxes, 16)] },
  };
}
