// One scheduling cycle as a pure function. Returns the chosen node, why each rejected node was
// rejected, and the scores of the feasible ones.
import type { ClusterView, Plugin, Prepared, Refusal } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { imageLocality } from './plugins/image-locality/plugin.ts';
import { balancedAllocation } from './plugins/balanced-allocation/plugin.ts';
import { interPodAffinity } from './plugins/inter-pod-affinity/plugin.ts';
import { nodeAffinity } from './plugins/node-affinity/plugin.ts';
import { nodeName } from './plugins/node-name/plugin.ts';
import { nodePorts } from './plugins/node-ports/plugin.ts';
import { nodeResourcesFit } from './plugins/node-resources-fit/plugin.ts';
import { nodeUnschedulable } from './plugins/node-unschedulable/plugin.ts';
import { podTopologySpread } from './plugins/pod-topology-spread/plugin.ts';
import { taintToleration } from './plugins/taint-toleration/plugin.ts';
import { volumeRestrictions } from './plugins/volume-restrictions/plugin.ts';
import { volumeBinding } from './plugins/volume-binding/plugin.ts';
import { dynamicResources } from './plugins/dynamic-resources/plugin.ts';

/** In upstream's order. The first plugin to reject a node supplies the reason. */
export const plugins: readonly Plugin[] = [
  nodeUnschedulable,
  nodeName,
  taintToleration,
  nodeAffinity,
  nodePorts,
  nodeResourcesFit,
  volumeRestrictions,
  volumeBinding,
  podTopologySpread,
  interPodAffinity,
  dynamicResources,
  balancedAllocation,
  imageLocality,
];

export interface NodeRefused extends Refusal {
  readonly plugin: string;
}

/** Pods that preemption has nominated, by node. */
export type Nominations = ReadonlyMap<string, readonly PodInfo[]>;

export interface Outcome {
  /** Nodes that passed, in the order they were evaluated. */
  readonly feasible: readonly NodeInfo[];
  readonly refused: ReadonlyMap<string, NodeRefused>;
  /**
   * Set if a plugin ruled out all nodes, or all but some, before they were evaluated individually.
   */
  readonly preFilterRefusal: NodeRefused | undefined;
  /** The prepared filters, for preemption to reuse. */
  readonly filters: readonly PreparedFilter[];
  /** How many nodes were checked. The next cycle starts after them. */
  readonly looked: number;
}

export interface PreparedFilter {
  readonly plugin: Plugin;
  readonly state: unknown;
}

export interface Scored {
  readonly nodes: readonly NodeInfo[];
  /** Each plugin's weighted scores, in the order of `nodes`. */
  readonly scores: ReadonlyMap<string, readonly number[]>;
  readonly sums: readonly number[];
  readonly best: readonly NodeInfo[];
}

/**
 * How many nodes to find before stopping the search: all of them below 100 nodes, or else a
 * percentage that shrinks as the cluster grows.
 */
function computeNodesToFind(total: number): number {
  if (total < 100) return total;

  const percentage = Math.max(50 - Math.trunc(total / 125), 5);
  return Math.max(Math.trunc((total * percentage) / 100), 100);
}

export function decideFeasible(
  pod: PodInfo,
  view: ClusterView,
  nominations: Nominations,
  start: number,
): Outcome {
  const filters: PreparedFilter[] = [];
  const refused = new Map<string, NodeRefused>();
  let only: Set<string> | undefined;
  const narrowing: string[] = [];
  for (const plugin of plugins) {
    if (plugin.filter === undefined) continue;

    const prepared: Prepared<unknown> = plugin.filter.prepare(pod, view);
    if (prepared.kind === 'refuse')
      return {
        feasible: [],
        refused,
        preFilterRefusal: { plugin: plugin.name, ...prepared.refusal },
        filters,
        looked: 0,
      };
    if (prepared.kind === 'skip') continue;
    filters.push({ plugin, state: prepared.state });
    if (prepared.only !== undefined) {
      const allowed = prepared.only;
      narrowing.push(plugin.name);
      only = new Set(only === undefined ? allowed : [...only].filter((name) => allowed.has(name)));
    }
  }

  const nodes = view.cache.nodes();
  const preFilterRefusal =
    only === undefined
      ? undefined
      : {
          plugin: narrowing[0] ?? '',
          reasons: [`node(s) didn't satisfy plugin(s) [${narrowing.join(' ')}]`],
          unresolvable: true,
        };
  const nominated = pod.pod.status?.nominatedNodeName ?? '';
  const nominatedNode = nominated === '' ? undefined : view.cache.node(nominated);
  if (
    nominatedNode !== undefined &&
    runFilters(filters, pod, nominatedNode, nominations) === undefined
  )
    return { feasible: [nominatedNode], refused, preFilterRefusal, filters, looked: 0 };

  const feasible: NodeInfo[] = [];
  const wanted = computeNodesToFind(nodes.length);
  const candidates =
    only === undefined ? undefined : [...only].map((name) => view.cache.node(name));
  let looked = 0;
  for (let step = 0; step < nodes.length && feasible.length < wanted; step++) {
    const node = nodes[(start + step) % nodes.length];
    if (node === undefined || candidates?.includes(node) === false) continue;
    looked = step + 1;

    const refusal = runFilters(filters, pod, node, nominations);
    if (refusal === undefined) feasible.push(node);
    else refused.set(node.name, refusal);
  }

  return { feasible, refused, preFilterRefusal, filters, looked };
}

/**
 * The first refusal, also taking into account pods of at least this priority that are nominated for
 * the node.
 */
export function runFilters(
  filters: readonly PreparedFilter[],
  pod: PodInfo,
  node: NodeInfo,
  nominations: Nominations,
): NodeRefused | undefined {
  const nominatedNode =
    nominations.size === 0
      ? undefined
      : nominations
          .get(node.name)
          ?.filter((other) => other.uid !== pod.uid && other.priority >= pod.priority);

  if (nominatedNode !== undefined && nominatedNode.length > 0) {
    const withNominated = node.clone();
    let adjusted = filters;
    for (const other of nominatedNode) {
      withNominated.addPod(other);
      adjusted = adjustFilters(adjusted, pod, other, withNominated, 1);
    }

    const refusal = check(adjusted, pod, withNominated);
    if (refusal !== undefined) return refusal;
  }

  return check(filters, pod, node);
}

function check(
  filters: readonly PreparedFilter[],
  pod: PodInfo,
  node: NodeInfo,
): NodeRefused | undefined {
  for (const { plugin, state } of filters) {
    const refusal = plugin.filter?.check(state, pod, node);
    if (refusal !== undefined)
      return { plugin: plugin.name, reasons: refusal.reasons, unresolvable: refusal.unresolvable };
  }

  return undefined;
}

export function adjustFilters(
  filters: readonly PreparedFilter[],
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  sign: 1 | -1,
): readonly PreparedFilter[] {
  return filters.map((entry) =>
    entry.plugin.filter?.adjust === undefined
      ? entry
      : {
          plugin: entry.plugin,
          state: entry.plugin.filter.adjust(entry.state, pod, other, node, sign),
        },
  );
}

export function rankNodes(pod: PodInfo, view: ClusterView, feasible: readonly NodeInfo[]): Scored {
  const sums = feasible.map(() => 0);
  const scores = new Map<string, readonly number[]>();
  for (const { name, score } of plugins) {
    if (score === undefined) continue;

    const state: unknown = score.prepare(pod, view, feasible);
    if (state === undefined) continue;

    const raw = feasible.map((node) => score.score(state, pod, node));
    score.normalize?.(state, raw, feasible);
    for (let index = 0; index < feasible.length; index++) {
      const weighted = (raw[index] ?? 0) * score.weight;
      raw[index] = weighted;
      sums[index] = (sums[index] ?? 0) + weighted;
    }

    scores.set(name, raw);
  }

  const highest = Math.max(...sums);
  return {
    nodes: feasible,
    scores,
    sums,
    best: feasible.filter((_node, index) => sums[index] === highest),
  };
}
