// Tables about nodes: taints against pods, a DaemonSet against nodes, and what runs on a machine.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import { addDaemonTolerations } from '#api/apps/daemon-tolerations.ts';
import { requiredNodes } from '#api/core/node-selector.ts';
import { isActive, isTerminal } from '#api/core/pod-state.ts';
import { computeStayMs, tolerates, toleratesTaint } from '#api/core/tolerations.ts';
import type { DaemonSet } from '#api/generated/apps-v1.ts';
import type { Node, Pod, Taint, Toleration } from '#api/generated/core-v1.ts';
import { isSystemNamespace } from '../../application.ts';
import { shortMachine } from '../../../record/names.ts';
import { podTile } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';
import { labelTexts, tableTexts, type Candidate, type MatchTable } from './table.ts';
import { factsOf } from '../../facts/facts.ts';

const texts = defineTexts('match.node', {
  podsOn: 'Pods on {{node}}',
  runsOn: 'On {{node}}',
  toleration: 'Toleration',
  none: 'None for this taint',
  otherEffect: 'The effect differs',
  otherValue: 'The value differs',
  evicted: 'Evicted at once',
  evictedAfter: 'Evicted after {{seconds}} s',
  stays: 'Not evicted for this',
  nodes: 'Nodes',
  obstacle: 'Taints and labels',
  eligible: 'Eligible for a pod',
  untolerated: 'Not tolerated',
  elsewhere: 'Also runs on',
  nowhere: 'No other machine',
  stopped: 'Not running',
  frozen: 'Frozen',
  cutOff: 'Running, but cut off',
  running: 'Running',
});

export function formatTaint({ key, value, effect }: Taint | Toleration): string {
  if (!key) return 'operator: Exists';
  return `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
}

/** Formats a taint without the prefix of Kubernetes' own keys. */
export const shortTaint = (taint: Taint | Toleration): string =>
  formatTaint(taint).replace(/^[\w.-]*kubernetes\.io\//, '');

/** A node's taints that keep a pod with these tolerations from being scheduled there. */
export const blockingTaints = ({ spec }: Node, tolerations: readonly Toleration[] | undefined) =>
  (spec?.taints ?? []).filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(tolerations, taint),
  );

export const isUsersPod = ({ metadata }: Pod): boolean =>
  !isSystemNamespace(metadata.namespace ?? '');

/** A node's pods that haven't exited, with the user's first. */
export function podsOn(snapshot: Snapshot, node: string): readonly Pod[] {
  return snapshot
    .list<Pod>('Pod', '')
    .filter((pod) => pod.spec.nodeName === node && !isTerminal(pod))
    .sort(
      (a, b) =>
        Number(isUsersPod(b)) - Number(isUsersPod(a)) ||
        snapshot.ranking.compare(a.metadata, b.metadata),
    );
}

/**
 * Milliseconds from when these taints are added until the pod's eviction; Infinity if it is never
 * evicted.
 */
export const stayMsOf = (taints: readonly Taint[], { spec }: Pod): number =>
  computeStayMs(
    taints.filter(({ effect }) => effect === 'NoExecute'),
    spec.tolerations ?? [],
  );

/** Evaluates a pod against a node's taints. */
export function evaluateTaints(taints: readonly Taint[], pod: Pod): Omit<Candidate, 'name'> {
  const { tolerations = [] } = pod.spec;
  const stayMs = stayMsOf(taints, pod);
  const taint = taints.find((each) => !tolerates(tolerations, each)) ?? taints[0];
  const matching = taint && tolerations.find((each) => toleratesTaint(each, taint));
  const closest = taint && (matching ?? tolerations.find(({ key }) => key === taint.key));
  const values = closest === undefined ? [] : [shortTaint(closest)];
  let note: Sentence | undefined;
  if (closest === undefined) note = taint && texts.none();
  else if (matching === undefined)
    note =
      closest.effect && closest.effect !== taint?.effect ? texts.otherEffect() : texts.otherValue();
  if (stayMs === Infinity)
    return { values, note, verdict: matching ? 'good' : 'neutral', result: texts.stays() };
  if (stayMs === 0) return { values, note, verdict: 'bad', result: texts.evicted() };

  const seconds = stayMs / 1000;
  note = verbatim(`tolerationSeconds: ${seconds}`);
  return { values, note, verdict: 'later', result: texts.evictedAfter({ seconds }) };
}

export function taintTable(snapshot: Snapshot, _: string, name: string, only?: string): MatchTable {
  const stored = snapshot.get<Node>('Node', '', name)?.spec?.taints ?? [];
  const all = stored.filter((taint) => only === undefined || formatTaint(taint) === only);
  const evicting = all.filter(({ effect }) => effect === 'NoExecute');
  const taints = evicting.length > 0 ? evicting : all;
  const node = shortMachine(name);
  return {
    rule: { kind: 'Node', name: node, field: 'taints', values: taints.map(formatTaint) },
    columns: [texts.podsOn({ node }), texts.toleration()],
    // Omit a pod that's terminating for another reason, which would be shown as staying.
    candidates: podsOn(snapshot, name)
      .filter(
        (pod) => pod.metadata.deletionTimestamp === undefined || stayMsOf(taints, pod) < Infinity,
      )
      .map((pod) => {
        const tile = podTile(snapshot, pod);
        return { name: tile.name, pod: tile, ...evaluateTaints(taints, pod) };
      }),
  };
}

export function daemonSetTable(snapshot: Snapshot, namespace: string, name: string) {
  const template = snapshot.get<DaemonSet>('DaemonSet', namespace, name)?.spec.template.spec;
  if (template === undefined) return undefined;

  const spec = addDaemonTolerations(template);
  const selects = requiredNodes(spec);
  const candidates = snapshot.list<Node>('Node', '').map((node): Candidate => {
    const { labels = {} } = node.metadata;
    const [taint] = blockingTaints(node, spec.tolerations);
    const values = taint
      ? [shortTaint(taint)]
      : labelTexts(labels, Object.keys(spec.nodeSelector ?? {}));

    const row = { name: shortMachine(node.metadata.name), values };
    if (taint !== undefined) return { ...row, verdict: 'neutral', result: texts.untolerated() };
    if (selects?.(node.metadata.name, labels) === false)
      return { ...row, verdict: 'neutral', result: tableTexts.unselected() };

    return { ...row, verdict: 'good', result: texts.eligible() };
  });

  return {
    rule: { kind: 'DaemonSet', name, field: 'nodeSelector', values: labelTexts(spec.nodeSelector) },
    columns: [texts.nodes(), texts.obstacle()],
    candidates,
  } satisfies MatchTable;
}

/** Why a machine is unreachable, if it is. */
export function outageOf(snapshot: Snapshot, machine: string): 'off' | 'cut' | undefined {
  const { verdict } = factsOf(snapshot).node(machine);
  if (verdict === 'off') return 'off';
  return verdict === 'cutOff' ? 'cut' : undefined;
}

/** The other working nodes that run pods of the same controller. */
function replicaNodesOf(snapshot: Snapshot, { metadata, spec }: Pod): readonly string[] {
  const owner = metadata.ownerReferences?.[0]?.uid ?? metadata.uid;
  const nodes = snapshot
    .list<Pod>('Pod', metadata.namespace ?? '')
    .filter((other) => isActive(other) && other.metadata.ownerReferences?.[0]?.uid === owner)
    .filter(({ status }) => status?.containerStatuses?.some(({ state }) => state?.running))
    .flatMap((other) => other.spec.nodeName ?? []);

  return [...new Set(nodes)].filter((node) => node !== spec.nodeName && !outageOf(snapshot, node));
}

const shownPrograms =
  /^(etcd|kube-(apiserver|scheduler|controller-manager)|kubelet|containerd|load-balancer|registry)$/;
const maxPods = 12;

export function machineTable(snapshot: Snapshot, _: string, machine: string): MatchTable {
  const outage = outageOf(snapshot, machine);
  const isBooting = factsOf(snapshot).node(machine).verdict === 'booting';
  const processes = snapshot.records('process');
  const judge = (state: string | undefined, nodes: readonly string[]): Omit<Candidate, 'name'> => {
    const values = nodes.toSorted().slice(0, 4).map(shortMachine);
    const row = { values, note: nodes.length === 0 ? texts.nowhere() : undefined };
    if (state === 'frozen') return { ...row, verdict: 'bad', result: texts.frozen() };
    if (state !== 'running')
      return { ...row, verdict: isBooting ? 'neutral' : 'bad', result: texts.stopped() };
    if (outage === 'cut') return { ...row, verdict: 'later', result: texts.cutOff() };
    return { ...row, verdict: 'good', result: texts.running() };
  };

  const here = processes.filter((each) => each.machine === machine);
  const pods = podsOn(snapshot, machine).filter(isUsersPod).slice(0, maxPods);
  const podRows = pods.map((pod) => {
    const tile = podTile(snapshot, pod);
    const name = `${pod.spec.containers[0]?.name}/${pod.metadata.name}`;
    const state = here.find((each) => each.name === name)?.state;
    return { name: tile.name, pod: tile, ...judge(state, replicaNodesOf(snapshot, pod)) };
  });
  const programRows = here
    .filter(({ name }) => shownPrograms.test(name))
    .reverse()
    .map(({ name, state }) => {
      const peers = processes.filter(
        (each) => each.name === name && each.state === 'running' && each.machine !== machine,
      );
      const row = {
        name,
        ...judge(
          state,
          peers.map((each) => each.machine),
        ),
      };

      // Show no replicas for a node agent, because another node's agent can't take over.
      return /^(kubelet|containerd)$/.test(name) ? { ...row, values: [], note: undefined } : row;
    });

  return {
    columns: [texts.runsOn({ node: shortMachine(machine) }), texts.elsewhere()],
    candidates: [...podRows, ...programRows],
  };
}
