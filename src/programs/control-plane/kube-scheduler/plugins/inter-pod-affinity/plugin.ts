// InterPodAffinity: places pods near (or away from) other pods, by zone, host or any node label.
import type { ClusterView, Plugin, Prepared, Refusal } from '../../framework.ts';
import { maxNodeScore, skip } from '../../framework.ts';
import type { NodeInfo } from '../../node-info.ts';
import type { AffinityTerm, PodInfo } from '../../pod-info.ts';
import type { Labels } from '#api/meta/compiled-selector.ts';

const affinityRefusal: Refusal = {
  reasons: ["node(s) didn't match pod affinity rules"],
  unresolvable: true,
};
const antiAffinityRefusal: Refusal = {
  reasons: ["node(s) didn't match pod anti-affinity rules"],
  unresolvable: false,
};
const existingRefusal: Refusal = {
  reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
  unresolvable: false,
};

/** `topologyKey\nvalue` -> pod count. */
type Counts = Map<string, number>;

interface FilterState {
  readonly view: ClusterView;
  readonly affinity: Counts;
  readonly antiAffinity: Counts;
  /** Existing pods whose anti-affinity the incoming pod would violate. */
  readonly existing: Counts;
}

export const interPodAffinity: Plugin = {
  name: 'InterPodAffinity',
  filter: {
    prepare: (pod: PodInfo, view: ClusterView): Prepared<FilterState> => {
      const hasOwnTerms = pod.requiredAffinity.length > 0 || pod.requiredAntiAffinity.length > 0;
      if (!hasOwnTerms && view.cache.antiAffinityPods === 0) return skip;

      const state: FilterState = {
        view,
        affinity: new Map(),
        antiAffinity: new Map(),
        existing: new Map(),
      };

      for (const node of view.cache.nodes()) {
        for (const other of node.withRequiredAntiAffinity)
          countExisting(state, pod, other, node, 1);
        if (!hasOwnTerms) continue;
        for (const { group, all } of node.groups.values())
          countOwn(state, pod, group.namespace, group.labels, node, all);
      }

      return hasOwnTerms || state.existing.size > 0 ? { kind: 'state', state } : skip;
    },
    check: (state: FilterState, pod: PodInfo, node: NodeInfo) => {
      if (!satisfiesAffinity(state, pod, node)) return affinityRefusal;
      for (const { topologyKey } of pod.requiredAntiAffinity) {
        const value = node.labels[topologyKey];
        if (value !== undefined && (state.antiAffinity.get(`${topologyKey}\n${value}`) ?? 0) > 0)
          return antiAffinityRefusal;
      }

      if (state.existing.size > 0) {
        for (const [key, value] of Object.entries(node.labels))
          if ((state.existing.get(`${key}\n${value}`) ?? 0) > 0) return existingRefusal;
      }

      return undefined;
    },
    adjust: (
      state: FilterState,
      pod: PodInfo,
      other: PodInfo,
      node: NodeInfo,
      sign: 1 | -1,
    ): FilterState => {
      const copy = {
        view: state.view,
        affinity: new Map(state.affinity),
        antiAffinity: new Map(state.antiAffinity),
        existing: new Map(state.existing),
      };
      countExisting(copy, pod, other, node, sign);
      countOwn(copy, pod, other.namespace, other.labels, node, sign);
      return copy;
    },
  },
  score: {
    weight: 2,
    prepare: (pod: PodInfo, view: ClusterView): Counts | undefined => {
      const hasOwnTerms = pod.preferredAffinity.length > 0 || pod.preferredAntiAffinity.length > 0;
      const scores: Counts = new Map();
      /** Scores the node by applying `owner`'s preferences to `count` pods like `target`. */
      const addPreferences = (
        node: NodeInfo,
        owner: PodInfo,
        target: Pick<PodInfo, 'namespace' | 'labels'>,
        count: number,
      ): void => {
        for (const { term, weight } of owner.preferredAffinity)
          if (matches(term, target.namespace, target.labels, view))
            addToDomain(scores, term.topologyKey, node, weight * count);
        for (const { term, weight } of owner.preferredAntiAffinity)
          if (matches(term, target.namespace, target.labels, view))
            addToDomain(scores, term.topologyKey, node, -weight * count);
      };

      for (const node of hasOwnTerms ? view.cache.nodes() : view.cache.nodesWithAffinity()) {
        if (hasOwnTerms)
          for (const { group, all } of node.groups.values()) addPreferences(node, pod, group, all);
        for (const other of node.withAffinity) {
          // An existing pod's hard term has weight 1 (hardPodAffinityWeight).
          for (const term of other.requiredAffinity)
            if (matches(term, pod.namespace, pod.labels, view))
              addToDomain(scores, term.topologyKey, node, 1);
          addPreferences(node, other, pod, 1);
        }
      }

      return scores.size === 0 ? undefined : scores;
    },
    score: (scores: Counts, _pod: PodInfo, node: NodeInfo) => {
      let sum = 0;
      for (const [key, value] of Object.entries(node.labels))
        sum += scores.get(`${key}\n${value}`) ?? 0;
      return sum;
    },
    normalize: (_state: unknown, scores: number[]) => {
      const min = Math.min(...scores);
      const range = Math.max(...scores) - min;
      for (let index = 0; index < scores.length; index++)
        scores[index] =
          range > 0 ? Math.trunc(maxNodeScore * (((scores[index] ?? 0) - min) / range)) : 0;
    },
  },
  queueingHint: (event, pod) => {
    switch (event.kind) {
      case 'node-added':
        return true;
      case 'node-changed':
        return event.what.has('labels');
      case 'pod-assigned':
      case 'pod-changed':
        return pod.requiredAffinity.length > 0 || event.kind === 'pod-changed';
      case 'pod-removed':
        return pod.requiredAntiAffinity.length > 0 || event.pod.requiredAntiAffinity.length > 0;
      default:
        return false;
    }
  },
};

function matches(
  term: AffinityTerm,
  namespace: string,
  labels: Labels,
  view: ClusterView,
): boolean {
  if (
    !term.namespaces.has(namespace) &&
    term.namespaceMatches?.(view.namespaceLabels(namespace)) !== true
  )
    return false;
  return term.matches(labels);
}

function addToDomain(counts: Counts, topologyKey: string, node: NodeInfo, by: number): void {
  const value = node.labels[topologyKey];
  if (value === undefined) return;

  const key = `${topologyKey}\n${value}`;
  const sum = (counts.get(key) ?? 0) + by;
  counts.set(key, sum);
}

function countExisting(
  state: FilterState,
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  sign: 1 | -1,
): void {
  for (const term of other.requiredAntiAffinity)
    if (matches(term, pod.namespace, pod.labels, state.view))
      addToDomain(state.existing, term.topologyKey, node, sign);
}

function countOwn(
  state: FilterState,
  pod: PodInfo,
  namespace: string,
  labels: Labels,
  node: NodeInfo,
  by: number,
): void {
  // A pod counts for affinity only when it matches all the terms.
  if (
    pod.requiredAffinity.length > 0 &&
    pod.requiredAffinity.every((term) => matches(term, namespace, labels, state.view))
  ) {
    for (const { topologyKey } of pod.requiredAffinity)
      addToDomain(state.affinity, topologyKey, node, by);
  }

  for (const term of pod.requiredAntiAffinity)
    if (matches(term, namespace, labels, state.view))
      addToDomain(state.antiAffinity, term.topologyKey, node, by);
}

function satisfiesAffinity(state: FilterState, pod: PodInfo, node: NodeInfo): boolean {
  let hasAllNeighbors = true;
  for (const { topologyKey } of pod.requiredAffinity) {
    const value = node.labels[topologyKey];
    if (value === undefined) return false;
    if ((state.affinity.get(`${topologyKey}\n${value}`) ?? 0) <= 0) hasAllNeighbors = false;
  }

  if (hasAllNeighbors) return true;
  // The first pod of a group with self-affinity must be allowed to start somewhere.
  for (const count of state.affinity.values()) if (count > 0) return false;
  return pod.requiredAffinity.every((term) => matches(term, pod.namespace, pod.labels, state.view));
}
