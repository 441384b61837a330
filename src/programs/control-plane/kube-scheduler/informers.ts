// The scheduler's informers, and two helpers for their objects: a pod's controller, and how a node
// changed.
import type { Node, Pod } from '#api/generated/core-v1.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';
import type { Informer } from '#client/contract.ts';
import { sameLabels } from './cache.ts';
import type { SelectorOwner } from './objects.ts';
import type { VolumeInformers } from './volumes.ts';
import type { DeviceInformers } from './devices.ts';

export interface SchedulerInformers extends VolumeInformers, DeviceInformers {
  readonly pods: Informer<Pod>;
  readonly nodes: Informer<Node>;
  readonly namespaces: Informer;
  readonly services: Informer<SelectorOwner>;
  readonly replicaSets: Informer<SelectorOwner>;
  readonly replicationControllers: Informer<SelectorOwner>;
  readonly statefulSets: Informer<SelectorOwner>;
  readonly budgets: Informer<PodDisruptionBudget>;
}

export function nodeChanges(
  old: Node,
  node: Node,
): ReadonlySet<'allocatable' | 'labels' | 'taints'> {
  const what = new Set<'allocatable' | 'labels' | 'taints'>();
  const before = old.status?.allocatable ?? {};
  const after = node.status?.allocatable ?? {};
  if (
    before !== after &&
    (Object.keys(before).length !== Object.keys(after).length ||
      Object.entries(after).some(([name, amount]) => before[name] !== amount))
  )
    what.add('allocatable');
  if (!sameLabels(old.metadata.labels ?? {}, node.metadata.labels ?? {})) what.add('labels');

  const taints = (from: Node): string =>
    (from.spec?.taints ?? [])
      .map(({ key, value, effect }) => `${key}=${value ?? ''}:${effect}`)
      .join(',') + String(from.spec?.unschedulable === true);
  if (old.spec !== node.spec && taints(old) !== taints(node)) what.add('taints');
  return what;
}

export function controllerOf(informers: SchedulerInformers, pod: Pod): SelectorOwner | undefined {
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined) return undefined;

  const key = `${pod.metadata.namespace ?? ''}/${owner.name}`;
  switch (owner.kind) {
    case 'ReplicaSet':
      return informers.replicaSets.get(key);
    case 'ReplicationController':
      return informers.replicationControllers.get(key);
    case 'StatefulSet':
      return informers.statefulSets.get(key);
    default:
      return undefined;
  }
}
