// The close-up of a rolling update: old and new pods over time, between the two limits.
import { computeFenceposts, isRollingUpdate } from '#api/apps/rollout-limits.ts';
import { isActive } from '#api/core/pod-state.ts';
import type { Deployment, ReplicaSet } from '#api/generated/apps-v1.ts';
import type { Pod, PodTemplateSpec } from '#api/generated/core-v1.ts';
import { parseRef, type Ref } from '../../catalog.ts';
import { sameData } from '../../../record/diff.ts';
import { podRecord } from '../../../record/reducers/pods.ts';
import { isOwnedBy } from '../pod-tile.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';
import { visitorBuckets } from '../visitors.ts';
import { sumOf } from '../../../record/request-counts.ts';

export interface RolloutSubject {
  readonly name: 'rollout';
  readonly ref: Ref;
}

/** The pods at one point in time. Terminating pods no longer count. */
export interface RolloutColumn {
  readonly oldReady: number;
  readonly oldUnready: number;
  readonly ready: number;
  readonly starting: number;
  readonly failing: number;
  /**
   * Only in the last column: new pods that have been requested, and old ones that are about to be
   * deleted.
   */
  readonly planned: number;
  readonly leaving: number;
}

/** The latest change to a Deployment's pod template, and its pods since then. */
export interface RolloutModel {
  readonly name: 'rollout';
  readonly namespace: string;
  readonly deployment: string;
  readonly replicas: number;
  /** Undefined for the Recreate strategy, which has no limits. */
  readonly limits: { readonly maxPods: number; readonly minReady: number } | undefined;
  /** The images of both versions, if they differ. */
  readonly images: { readonly old: string; readonly now: string } | undefined;
  /** One for each change, oldest first. */
  readonly columns: readonly RolloutColumn[];
  /** The number of changes omitted after the first column. */
  readonly skipped: number;
  /** The time from the template change until it was first done. */
  readonly tookMs: number;
  readonly isDone: boolean;
  /**
   * The number of visitor requests that failed during the rollout. Undefined if there are no
   * visitors.
   */
  readonly lostRequests: number | undefined;
}

const maxColumns = 12;
/**
 * A controller creates and deletes pods one at a time. Changes this close together count as one.
 */
const burstMs = 150;

/** A ReplicaSet's template is its Deployment's, with one more label. */
function isSameTemplate(set: PodTemplateSpec | undefined, wanted: PodTemplateSpec): boolean {
  const { 'pod-template-hash': _hash, ...labels } = set?.metadata?.labels ?? {};
  return (
    sameData(set?.spec, wanted.spec) &&
    sameData(labels, wanted.metadata?.labels ?? {}) &&
    sameData(set?.metadata?.annotations ?? {}, wanted.metadata?.annotations ?? {})
  );
}

const setsOf = (snapshot: Snapshot, deployment: Deployment): readonly ReplicaSet[] =>
  snapshot
    .list<ReplicaSet>('ReplicaSet', deployment.metadata.namespace ?? '')
    .filter((set) => isOwnedBy(set, deployment));

/** The ReplicaSet of the Deployment's current template; undefined until it is created. */
export const currentSetOf = (snapshot: Snapshot, deployment: Deployment): ReplicaSet | undefined =>
  setsOf(snapshot, deployment).find(({ spec }) =>
    isSameTemplate(spec.template, deployment.spec.template),
  );

function imagesOf(old: Deployment | undefined, now: Deployment): RolloutModel['images'] {
  for (const { name, image = '' } of now.spec.template.spec?.containers ?? []) {
    const before = old?.spec.template.spec?.containers.find((each) => each.name === name)?.image;
    if (before !== undefined && before !== image) return { old: before, now: image };
  }

  return undefined;
}

export function rolloutModel(
  snapshot: Snapshot,
  { ref }: RolloutSubject,
): RolloutModel | undefined {
  const { namespace, name } = parseRef(ref);
  const versions = snapshot.versions<Deployment>('Deployment', namespace, name);
  const deployment = versions.at(-1)?.object;
  if (deployment === undefined) return undefined;

  const lastOld = versions.findLastIndex(
    ({ object }) => !sameData(object?.spec.template, deployment.spec.template),
  );
  const previous = versions[lastOld]?.object;
  // A Deployment that was never updated shows only its current pods.
  const startMs = previous === undefined ? snapshot.atMs : (versions[lastOld + 1]?.atMs ?? 0);

  const sets = setsOf(snapshot, deployment);
  const current = currentSetOf(snapshot, deployment);
  const classOf = (pod: Pod | undefined): keyof RolloutColumn | undefined => {
    // A pod whose labels were changed has left its ReplicaSet, and no longer counts.
    if (pod === undefined || !isActive(pod) || !sets.some((set) => isOwnedBy(pod, set)))
      return undefined;

    const { mark } = podRecord(pod, '', snapshot.epochMs);
    if (current === undefined || !isOwnedBy(pod, current))
      return mark === 'ready' ? 'oldReady' : 'oldUnready';
    return mark === 'ready' || mark === 'failing' ? mark : 'starting';
  };

  const changes = snapshot
    .histories<Pod>('Pod', namespace)
    .flatMap((history) =>
      history.map(({ atMs, object }, at) => ({
        atMs,
        from: classOf(history[at - 1]?.object),
        to: classOf(object),
      })),
    )
    .filter(({ from, to }) => from !== to)
    .sort((a, b) => a.atMs - b.atMs);

  const counts = {
    oldReady: 0,
    oldUnready: 0,
    ready: 0,
    starting: 0,
    failing: 0,
    planned: 0,
    leaving: 0,
  };
  const columns: RolloutColumn[] = [{ ...counts }];
  const hasReplacedAll = ({ spec }: Deployment) =>
    counts.ready >= (spec.replicas ?? 1) && counts.oldReady + counts.oldUnready === 0;
  let columnMs = -Infinity;
  let doneMs: number | undefined;
  for (const { atMs, from, to } of changes) {
    if (from !== undefined) counts[from]--;
    if (to !== undefined) counts[to]++;

    const then = versions.findLast((each) => each.atMs <= atMs)?.object;
    if (atMs >= startMs && then !== undefined && hasReplacedAll(then)) doneMs ??= atMs;

    const isNew = atMs > startMs && atMs - columnMs > burstMs;
    if (isNew) columnMs = atMs;
    columns[columns.length - (isNew ? 0 : 1)] = { ...counts };
  }

  // Count pods whose pull has failed but whose status doesn't show it yet.
  const isPullFailing = (pod: Pod) =>
    ofType(snapshot.eventsOfPod(pod), 'kubelet.pull-failed', 'kubelet.container-started').at(-1)
      ?.data.type === 'kubelet.pull-failed';
  const unreported = snapshot
    .list<Pod>('Pod', namespace)
    .filter((pod) => classOf(pod) === 'starting' && isPullFailing(pod)).length;
  counts.starting -= unreported;
  counts.failing += unreported;
  if (unreported > 0) columns.push({ ...counts });

  const wantedBy = (some: readonly ReplicaSet[]) => sumOf(some, ({ spec }) => spec.replicas ?? 0);
  const wantedNew = wantedBy(current === undefined ? [] : [current]);
  const wantedOld = wantedBy(sets) - wantedNew;
  const planned = Math.max(0, wantedNew - counts.ready - counts.starting - counts.failing);
  const leaving = Math.max(0, counts.oldReady - wantedOld);
  if (planned + leaving > 0)
    columns.push({ ...counts, oldReady: counts.oldReady - leaving, planned, leaving });

  const skipped = Math.max(0, columns.length - maxColumns);
  const replicas = deployment.spec.replicas ?? 1;
  const { surge, unavailable } = computeFenceposts(deployment);
  const isDone = counts.ready === replicas && counts.oldReady + counts.oldUnready === 0;
  const visitors = visitorBuckets(snapshot, startMs, 1000, ref);
  return {
    name: 'rollout',
    namespace: deployment.metadata.namespace ?? '',
    deployment: name,
    replicas,
    limits: isRollingUpdate(deployment)
      ? { maxPods: replicas + surge, minReady: replicas - unavailable }
      : undefined,
    images: imagesOf(previous, deployment),
    columns: columns.filter((_, at) => at === 0 || at > skipped),
    skipped,
    tookMs: Math.max(0, (doneMs ?? changes.at(-1)?.atMs ?? 0) - startMs),
    isDone: isDone && previous !== undefined,
    lostRequests: visitors.length === 0 ? undefined : sumOf(visitors, ({ failed }) => failed),
  };
}
