// Which nodes should run a DaemonSet's pod, which pods to create or delete, and which old pods an
// update may replace now.
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import { toleratesTaint } from '#api/core/tolerations.ts';
import { append } from '#lib/collections.ts';
import { ascending } from '#lib/order.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { DaemonSet, DaemonSetStatus } from '#api/generated/apps-v1.ts';
import type { Node, Pod, PodSpec, Taint } from '#api/generated/core-v1.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { scaled } from '#api/apps/rollout-limits.ts';
import { requiredNodes } from '#api/core/node-selector.ts';
import { isAvailable } from '../shared/pods.ts';
import { addDaemonTolerations } from '#api/apps/daemon-tolerations.ts';

/** Pins the pod to its node, by name, in place of its required node affinity. */
export function pinToNode(spec: PodSpec, node: string): PodSpec {
  const pin = { key: 'metadata.name', operator: 'In' as const, values: [node] };
  const nodeAffinity = spec.affinity?.nodeAffinity;
  const terms = [{ matchFields: [pin] }];

  return {
    ...spec,
    affinity: {
      ...spec.affinity,
      nodeAffinity: {
        ...nodeAffinity,
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
      },
    },
  };
}

export interface Placement {
  readonly shouldRun: boolean;
  readonly shouldContinue: boolean;
}

export function decidePlacement(template: PodSpec, node: Node): Placement {
  return placementsOf(template)(node);
}

/** Every sync checks every node, and few have changed since the last one. */
const placementsOf = memoizeByIdentity((template: PodSpec) => {
  const spec = addDaemonTolerations(template);
  return memoizeByIdentity((node: Node) => computePlacement(spec, node));
});

function computePlacement(spec: PodSpec, node: Node): Placement {
  const notOnThisNode = { shouldRun: false, shouldContinue: false };
  if ((spec.nodeName ?? '') !== '' && spec.nodeName !== node.metadata.name) return notOnThisNode;
  if (requiredNodes(spec)?.(node.metadata.name, node.metadata.labels ?? {}) === false)
    return notOnThisNode;

  const tolerated = (taint: Taint): boolean =>
    (spec.tolerations ?? []).some((toleration) => toleratesTaint(toleration, taint));
  const untolerated = (node.spec?.taints ?? [])
    .filter(({ effect }) => effect === 'NoExecute' || effect === 'NoSchedule')
    .filter((taint) => !tolerated(taint));
  if (untolerated.length === 0) return { shouldRun: true, shouldContinue: true };
  return {
    shouldRun: false,
    shouldContinue: untolerated.every(({ effect }) => effect !== 'NoExecute'),
  };
}

export interface NodePlan {
  readonly create: readonly string[];
  readonly remove: readonly Pod[];
  /** Failed pods to replace, each with an Event. */
  readonly failed: readonly Pod[];
}

/** The pod's node or, if it is not scheduled yet, the node in its affinity. */
export function nodeOf(pod: Pod): string {
  if ((pod.spec.nodeName ?? '') !== '') return pod.spec.nodeName ?? '';
  for (const { matchFields } of pod.spec.affinity?.nodeAffinity
    ?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []) {
    const pin = matchFields?.find(
      ({ key, operator }) => key === 'metadata.name' && operator === 'In',
    );
    if (pin?.values?.[0] !== undefined) return pin.values[0];
  }

  return '';
}

/** Each node's pods: scheduled ones first, then by age. Leaves out deleted pods that have ended. */
export function groupByNode(pods: readonly Pod[]): Map<string, Pod[]> {
  const byNode = new Map<string, Pod[]>();
  for (const pod of pods) {
    const node = nodeOf(pod);
    if (node !== '' && !(isTerminal(pod) && isTerminating(pod))) append(byNode, node, pod);
  }

  for (const here of byNode.values()) here.sort(bySeniority);
  return byNode;
}

const bySeniority = (left: Pod, right: Pod): number =>
  Number(!left.spec.nodeName) - Number(!right.spec.nodeName) ||
  ascending(left.metadata.creationTimestamp ?? '', right.metadata.creationTimestamp ?? '') ||
  ascending(left.metadata.name, right.metadata.name);

export function decidePods(
  template: PodSpec,
  nodes: readonly Node[],
  byNode: ReadonlyMap<string, readonly Pod[]>,
  surge: boolean,
  isUpdated: (pod: Pod) => boolean,
): NodePlan {
  const create: string[] = [];
  const remove: Pod[] = [];
  const failed: Pod[] = [];
  for (const node of nodes) {
    const { name } = node.metadata;
    const here = byNode.get(name) ?? [];
    const { shouldRun, shouldContinue } = decidePlacement(template, node);
    // Fast path: the node has its one pod, and there is nothing to do.
    if (shouldContinue && here.length === 1 && !here.some(isTerminal) && !here.some(isTerminating))
      continue;

    const live = here.filter((pod) => !isTerminating(pod));
    const running = live.filter((pod) => !isTerminal(pod));
    // With surge, a terminating or ended pod does not block its replacement.
    if (shouldRun && (surge ? running : here).length === 0) create.push(name);
    if (!shouldContinue) {
      remove.push(...live);
      continue;
    }

    failed.push(...live.filter(({ status }) => status?.phase === 'Failed'));
    remove.push(...live.filter(({ status }) => status?.phase === 'Succeeded'));

    // Keep only the oldest pod or, during a surge, one new pod and an old one that is still ready.
    const fresh = surge ? running.find(isUpdated) : undefined;
    const old = running.find((pod) => !isUpdated(pod));
    const isKept = (pod: Pod): boolean =>
      fresh === undefined ? pod === running[0] : pod === fresh || (pod === old && isReady(old));
    remove.push(...running.filter((pod) => !isKept(pod)));
  }

  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  // Remove unscheduled pods whose node no longer exists.
  for (const [name, pods] of byNode)
    if (!names.has(name))
      for (const pod of pods)
        if ((pod.spec.nodeName ?? '') === '' && !isTerminating(pod)) remove.push(pod);
  return { create, remove, failed };
}

export interface UpdatePlan {
  readonly remove: readonly Pod[];
  readonly create: readonly string[];
}

/**
 * Rolling update: replaces old pods within maxUnavailable or maxSurge. Unavailable ones are
 * replaced regardless.
 */
export function decideUpdate(
  set: DaemonSet,
  nodes: readonly Node[],
  byNode: ReadonlyMap<string, readonly Pod[]>,
  isUpdated: (pod: Pod) => boolean,
  wallMs: number,
): UpdatePlan {
  const wanted = nodes.filter((node) => decidePlacement(set.spec.template.spec, node).shouldRun);
  const { maxUnavailable = 1, maxSurge = 0 } = set.spec.updateStrategy?.rollingUpdate ?? {};
  const surge = scaled(maxSurge, wanted.length, Math.ceil);
  const isUp = (pod: Pod | undefined): boolean =>
    pod !== undefined && isAvailable(pod, set.spec.minReadySeconds ?? 0, wallMs);

  // A node with a NoSchedule taint may still have an old pod, which is removed without a successor.
  const names = new Set(wanted.map(({ metadata }) => metadata.name));
  const places = [...new Set([...names, ...byNode.keys()])].map((node) => {
    const live = (byNode.get(node) ?? []).filter((pod) => !isTerminating(pod));
    return { fresh: live.find(isUpdated), old: live.find((pod) => !isUpdated(pod)) };
  });
  const serving = places.filter(({ fresh, old }) => isUp(old ?? fresh)).length;
  const outdated = places.flatMap(({ fresh, old }) => (fresh === undefined ? (old ?? []) : []));

  /** All unavailable pods, and at most `room` of the others. */
  const pick = (pods: readonly Pod[], room: number): Pod[] => [
    ...pods.filter((pod) => !isUp(pod)),
    ...pods.filter(isUp).slice(0, Math.max(0, room)),
  ];

  if (surge === 0) {
    const limit = scaled(maxUnavailable, wanted.length, Math.ceil);
    return { remove: pick(outdated, limit - (places.length - serving)), create: [] };
  }

  const doubled = places.filter(({ fresh, old }) => fresh !== undefined && old !== undefined);
  const replaced = doubled.flatMap(({ fresh, old }) => (isUp(fresh) ? (old ?? []) : []));
  const unwanted = outdated.filter((pod) => !names.has(nodeOf(pod)));
  const due = outdated.filter((pod) => names.has(nodeOf(pod)));
  return {
    remove: [...replaced, ...pick(unwanted, serving - wanted.length)],
    create: pick(due, surge - (doubled.length - replaced.length)).map(nodeOf),
  };
}

export function computeStatus(
  set: DaemonSet,
  nodes: readonly Node[],
  byNode: ReadonlyMap<string, readonly Pod[]>,
  isUpdated: (pod: Pod) => boolean,
  wallMs: number,
): DaemonSetStatus {
  let desired = 0;
  let current = 0;
  let misscheduled = 0;
  let ready = 0;
  let updated = 0;
  let available = 0;
  for (const node of nodes) {
    // During a surge, a node counts as updated only once its old pod is gone.
    const oldest = byNode.get(node.metadata.name)?.[0];
    if (!decidePlacement(set.spec.template.spec, node).shouldRun) {
      if (oldest !== undefined) misscheduled++;
      continue;
    }

    desired++;
    if (oldest === undefined) continue;

    current++;
    if (isReady(oldest)) ready++;
    if (isAvailable(oldest, set.spec.minReadySeconds ?? 0, wallMs)) available++;
    if (isUpdated(oldest)) updated++;
  }

  const unavailable = desired - available;
  return {
    currentNumberScheduled: current,
    numberMisscheduled: misscheduled,
    desiredNumberScheduled: desired,
    numberReady: ready,
    ...definedFields({ observedGeneration: set.metadata.generation }),
    ...omitEmpty({
      updatedNumberScheduled: updated,
      numberAvailable: available,
      numberUnavailable: unavailable,
    }),
    ...definedFields({
      collisionCount: set.status?.collisionCount,
      conditions: set.status?.conditions,
    }),
  };
}
