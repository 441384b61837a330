// The fields that the Deployment, StatefulSet and DaemonSet controllers decide by.
import { defineTexts } from '#text/text.ts';
import { computeFenceposts, isRollingUpdate, replicasOf } from '#api/apps/rollout-limits.ts';
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '#api/generated/apps-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { sameJson } from '#lib/equality.ts';
import { revisionOf } from '../../model/facts/workload-state.ts';
import { sumOf } from '../../record/request-counts.ts';
import { isReady, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import { quote, type Setting, type Source } from './setting.ts';

const texts = defineTexts('setting.rollout', {
  recreate: '`{{setting}}` stops every old pod before the first new one starts.',
  stopsEarly:
    '`{{setting}}` lets the rollout go down to {{minReady}} of {{replicas}} available pods.',
  keepsAll: '`{{setting}}` keeps every old pod until a new one is available.',
  noneFirst: '`{{setting}}` lets no old pod stop first.',
  roundsToNone: '`{{setting}}` rounds down to zero, so no old pod can stop first.',
  surge: '`{{setting}}` lets the rollout ask for {{maxPods, pod|pods}} in total.',
  minReady: 'A new pod must stay Ready for `{{setting}}` to count as available.',
  deadline: 'The rollout has exceeded `{{setting}}`, but isn’t rolled back.',
  noHistory: '`{{setting}}` keeps no old ReplicaSet to roll back to.',
  paused: '`{{setting}}` keeps the controller from acting on a new template.',
  ordered: 'With `{{setting}}`, each pod waits until the earlier ones are Ready.',
  partition: '`{{setting}}` updates only the pods with that number or higher.',
  nodesAtOnce: '`{{setting}}` sets how many nodes may be without a ready pod during the update.',
});

const limits = ['spec', 'strategy', 'rollingUpdate'];
const defaultLimit = '25%';

/** Call it when the controller has scaled an old ReplicaSet down. `sets` are all of the Deployment's. */
export function ofScaleDown(source: Source<Deployment>, sets: readonly ReplicaSet[]): Setting[] {
  const deployment = source.object;
  if (!isRollingUpdate(deployment))
    return [quote(source, ['spec', 'strategy', 'type'], texts.recreate)];

  const replicas = replicasOf(deployment);
  const minReady = replicas - computeFenceposts(deployment).unavailable;
  const left = sumOf(sets, (set) => Math.min(replicasOf(set), set.status?.availableReplicas ?? 0));
  const { maxUnavailable, maxSurge } = deployment.spec.strategy?.rollingUpdate ?? {};
  // A percentage that rounds down to no pod becomes one pod, if there is no surge either.
  const isDefault = maxUnavailable === defaultLimit && maxSurge === defaultLimit;
  if (isDefault || minReady === replicas || left >= replicas) return [];

  return [quote(source, [...limits, 'maxUnavailable'], texts.stopsEarly, { minReady, replicas })];
}

/** For the start of a rolling update. */
export function ofSurge(source: Source<Deployment>): Setting[] {
  const { maxSurge = defaultLimit } = source.object.spec.strategy?.rollingUpdate ?? {};
  if (maxSurge === defaultLimit) return [];

  const maxPods = replicasOf(source.object) + computeFenceposts(source.object).surge;
  return [quote(source, [...limits, 'maxSurge'], texts.surge, { maxPods })];
}

/** For a rolling update that keeps its old pods until a new one is available. */
export function ofKeptPods(source: Source<Deployment>): Setting[] {
  const { maxUnavailable = defaultLimit } = source.object.spec.strategy?.rollingUpdate ?? {};
  const isZero = parseInt(String(maxUnavailable), 10) === 0;
  return isZero ? [quote(source, [...limits, 'maxUnavailable'], texts.noneFirst)] : [];
}

/** For a controller that waits for a pod to become available. */
export const ofWaitForPod = (source: Source<Deployment | StatefulSet>): Setting[] =>
  source.object.spec?.minReadySeconds
    ? [quote(source, ['spec', 'minReadySeconds'], texts.minReady)]
    : [];

export const ofFinishedRollout = (source: Source<Deployment>): Setting[] =>
  source.object.spec.revisionHistoryLimit === 0
    ? [quote(source, ['spec', 'revisionHistoryLimit'], texts.noHistory)]
    : [];

export const ofPause = (source: Source): Setting[] => [
  quote(source, ['spec', 'paused'], texts.paused),
];

export const ofPartition = (source: Source): Setting[] => [
  quote(source, ['spec', 'updateStrategy', 'rollingUpdate', 'partition'], texts.partition),
];

export function ofDaemonUpdate(source: Source<DaemonSet>): Setting[] {
  const { maxUnavailable = 1 } = source.object.spec.updateStrategy?.rollingUpdate ?? {};
  const field = ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'];
  return maxUnavailable === 1 ? [] : [quote(source, field, texts.nodesAtOnce)];
}

/** A Deployment's ReplicaSets, the current one first. */
export const setsOf = ({ catalog }: Application, deployment: Entry): readonly ReplicaSet[] =>
  catalog
    .ownedBy(deployment, 'ReplicaSet')
    .toSorted((a, b) => revisionOf(b) - revisionOf(a))
    .map(({ object }) => object);

/** Whether a Pending pod needs what a running one holds: its node, its host port, or the same resources. */
function isBlockedByOldPods({ pods }: Workload): boolean {
  const resourcesOf = ({ object }: Entry<Pod>) =>
    object.spec.containers.map(({ resources }) => resources);
  const old = pods.find(isReady);
  if (old === undefined) return false;

  return pods.some((pod) => {
    const { message = '' } = findCondition(pod.object.status?.conditions, 'PodScheduled') ?? {};
    const isSameSize = sameJson(resourcesOf(pod), resourcesOf(old));
    return (
      /anti-affinity|free ports/.test(message) || (message.includes('Insufficient') && isSameSize)
    );
  });
}

/** For a workload that lacks ready pods: what its controller did or won't do about that. */
export function ofUnfinishedRollout(app: Application, workload: Workload): Setting[] {
  if (workload.kind === 'StatefulSet') {
    const { replicas = 1, podManagementPolicy } = (workload.object as StatefulSet).spec;
    const { length } = workload.pods;
    return podManagementPolicy === 'OrderedReady' && length > 0 && length < replicas
      ? [quote(workload, ['spec', 'podManagementPolicy'], texts.ordered)]
      : [];
  }

  if (workload.kind !== 'Deployment') return [];

  const source = workload as Entry as Entry<Deployment>;
  const { reason } = findCondition(source.object.status?.conditions, 'Progressing') ?? {};
  const sets = setsOf(app, workload);
  if (sets.length < 2 || reason === 'NewReplicaSetAvailable') return [];

  const settings: Setting[] = [];
  const { maxUnavailable = defaultLimit } = source.object.spec.strategy?.rollingUpdate ?? {};
  const keepsAll = parseInt(String(maxUnavailable), 10) === 0 ? texts.keepsAll : texts.roundsToNone;
  const isRolling = isRollingUpdate(source.object) && source.object.spec.paused !== true;
  if (sumOf(sets.slice(1), replicasOf) < replicasOf(source.object))
    settings.push(...ofScaleDown(source, sets));
  else if (
    isRolling &&
    isBlockedByOldPods(workload) &&
    computeFenceposts(source.object).unavailable === 0
  )
    settings.push(quote(source, [...limits, 'maxUnavailable'], keepsAll));
  if (reason === 'ProgressDeadlineExceeded')
    settings.push(quote(source, ['spec', 'progressDeadlineSeconds'], texts.deadline));

  return settings;
}
