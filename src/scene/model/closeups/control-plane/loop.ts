// The close-up of a control loop: the desired state, the current state, the difference, and the
// owners.
import { isActive } from '#api/core/pod-state.ts';
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '#api/generated/apps-v1.ts';
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { nextRunOf } from '../../apps/cards.ts';
import { parseRef, refOf, type Ref } from '../../catalog.ts';
import { truncate, isOwnedBy, podTile, type Truncated, type PodTile } from '../pod-tile.ts';
import { currentSetOf } from '../workloads/rollout.ts';
import type { Snapshot } from '../../snapshot.ts';

export interface LoopSubject {
  readonly name: 'loop';
  readonly ref: Ref;
  /** What the controller decided. Without one, the picture counts the stored objects. */
  readonly decision?: Decision;
}

const loopKinds = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'] as const;
type LoopKind = (typeof loopKinds)[number];
type Workload = Deployment | ReplicaSet | StatefulSet | DaemonSet | Job;

const isLoopKind = (kind: string): kind is LoopKind => loopKinds.some((each) => each === kind);

interface Owner {
  readonly kind: LoopKind | 'CronJob';
  readonly name: string;
  /** The field that sets the desired count, such as `replicas: 3`. */
  readonly field: string;
}

/**
 * One controller's comparison: `wanted` is the desired number of `unit`, and `there` the actual
 * one.
 */
export interface LoopModel {
  readonly name: 'loop';
  /** The kind whose controller does the comparison. It reads the owner of that kind. */
  readonly controller: LoopKind | 'CronJob';
  /** What the controller counts. A Deployment's controller never counts pods. */
  readonly unit: 'pods' | 'sets' | 'replicas' | 'jobs';
  readonly wanted: number;
  readonly there: number;
  /** An ordered StatefulSet closes the gap one pod at a time. */
  readonly isOrdered?: boolean;
  /** Whether the controller acts on the difference in this step. */
  readonly isActing: boolean;
  /** From the top of the tree down. */
  readonly owners: readonly Owner[];
  readonly pods: Truncated<PodTile>;
  /** The pods that the controller requests in this step. */
  readonly plannedPods: number;
  /** The claims of a StatefulSet's pods, by the pod's key. */
  readonly claims?: Readonly<Record<string, string>>;
  /** When a CronJob runs next, in milliseconds since 1970. */
  readonly nextRunsMs?: readonly number[];
}

const maxPods = 6;
const shownRuns = 3;

function wantedOf(kind: LoopKind, workload: Workload): { count: number; field: string } {
  if (kind === 'DaemonSet') {
    const count = (workload as DaemonSet).status?.desiredNumberScheduled ?? 0;
    return { count, field: `desiredNumberScheduled: ${count}` };
  }

  if (kind === 'Job') {
    const { spec, status } = workload as Job;
    const { parallelism = 1, completions } = spec;
    const done = status?.succeeded ?? 0;
    const condition = status?.conditions?.findLast((each) => each.status === 'True');
    if (condition !== undefined) return { count: 0, field: `condition: ${condition.type}` };

    // Without `completions`, the first success ends the Job, but its other pods may finish.
    const workers = done === 0 ? parallelism : (status?.active ?? 0);
    const left = completions === undefined ? workers : completions - done;
    return {
      count: Math.max(0, Math.min(parallelism, left)),
      field:
        completions === undefined
          ? `parallelism: ${parallelism}`
          : `completions: ${completions}, succeeded: ${done}`,
    };
  }

  const count = (workload as Deployment).spec.replicas ?? 1;
  return { count, field: `replicas: ${count}` };
}

const ownerOf = (kind: LoopKind, workload: Workload): Owner => ({
  kind,
  name: workload.metadata.name,
  field: wantedOf(kind, workload).field,
});

/** The numbers from the controller's own decision. They take precedence over our count. */
function decidedNumbers(decision: Decision, there: number): Partial<LoopModel> {
  switch (decision.says) {
    case 'new-set':
      return { controller: 'Deployment', unit: 'sets', wanted: 1, there: 0 };
    case 'scale-set':
      return {
        controller: 'Deployment',
        unit: 'replicas',
        wanted: decision.to,
        there: decision.from,
      };
    case 'too-few': {
      const { wanted, count } = decision;
      return { wanted, there: wanted - count, plannedPods: count };
    }
    case 'too-many':
      return { wanted: decision.wanted, there: decision.wanted + decision.count };
    case 'nodes':
      return {
        wanted: there + decision.creating - decision.removing,
        plannedPods: decision.creating,
      };
    case 'create':
      // The pod is stored already, and wasn't when the controller counted.
      return { there: there - 1 };
    default:
      return {};
  }
}

const scheduleOf = ({ metadata, spec }: CronJob): Owner => ({
  kind: 'CronJob',
  name: metadata.name,
  field: `schedule: ${spec.schedule}`,
});

function nextRunsOf(cronJob: CronJob, nowMs: number): readonly number[] {
  if (cronJob.spec.suspend === true) return [];

  const runs: number[] = [];
  while (runs.length < shownRuns) {
    const dueMs = nextRunOf(cronJob, runs.at(-1) ?? nowMs);
    if (dueMs === undefined) break;
    runs.push(dueMs);
  }

  return runs;
}

/** The CronJob controller's loop, above its latest Job. A run is due only while it creates one. */
function cronJobLoop(snapshot: Snapshot, namespace: string, name: string): LoopModel | undefined {
  const cronJob = snapshot.get<CronJob>('CronJob', namespace, name);
  if (cronJob === undefined) return undefined;

  const job = snapshot.list<Job>('Job', namespace).findLast((each) => isOwnedBy(each, cronJob));
  const jobName = job?.metadata.name ?? '';
  const latest = loopModel(snapshot, { name: 'loop', ref: refOf('Job', namespace, jobName) });
  const isActing = snapshot.versions('Job', namespace, jobName).at(0)?.atMs === snapshot.atMs;
  return {
    name: 'loop',
    controller: 'CronJob',
    unit: 'jobs',
    wanted: isActing ? 1 : 0,
    there: 0,
    isActing,
    owners: latest?.owners ?? [scheduleOf(cronJob)],
    pods: latest?.pods ?? { shown: [], more: 0 },
    plannedPods: 0,
    nextRunsMs: nextRunsOf(cronJob, snapshot.epochMs + snapshot.atMs),
  };
}

const claimsOf = ({ metadata, spec }: Pod): [string, string] => [
  `${metadata.namespace}/${metadata.name}`,
  (spec.volumes ?? []).flatMap((each) => each.persistentVolumeClaim?.claimName ?? []).join(', '),
];

export function loopModel(
  snapshot: Snapshot,
  { ref, decision }: LoopSubject,
): LoopModel | undefined {
  const { kind, namespace, name } = parseRef(ref);
  if (kind === 'CronJob') return cronJobLoop(snapshot, namespace, name);
  if (!isLoopKind(kind)) return undefined;

  const workload = snapshot.get<Workload>(kind, namespace, name);
  if (workload === undefined) return undefined;

  const parent = workload.metadata.ownerReferences?.find((each) => each.kind === 'Deployment');
  const deployment =
    kind === 'Deployment'
      ? (workload as Deployment)
      : snapshot.get<Deployment>('Deployment', namespace, parent?.name ?? '');

  // The object that owns the pods. For a Deployment, it's the ReplicaSet of the current template.
  const podOwner =
    kind === 'Deployment' ? currentSetOf(snapshot, workload as Deployment) : workload;
  const controller = kind === 'Deployment' ? 'ReplicaSet' : kind;
  const pods = snapshot
    .list<Pod>('Pod', namespace)
    .filter((pod) => podOwner !== undefined && isOwnedBy(pod, podOwner));
  const there = pods.filter(isActive).length;
  const owners = deployment === undefined ? [] : [ownerOf('Deployment', deployment)];
  const cronJobs = kind === 'Job' ? snapshot.list<CronJob>('CronJob', namespace) : [];
  owners.push(...cronJobs.filter((each) => isOwnedBy(workload, each)).map(scheduleOf));
  if (podOwner !== undefined) owners.push(ownerOf(controller, podOwner));

  const counted =
    podOwner === undefined
      ? ({ controller: 'Deployment', unit: 'sets', wanted: 1, there: 0 } as const)
      : ({
          controller,
          unit: 'pods',
          wanted: wantedOf(controller, podOwner).count,
          there,
        } as const);

  return {
    name: 'loop',
    ...counted,
    isOrdered:
      kind === 'StatefulSet' && (workload as StatefulSet).spec.podManagementPolicy !== 'Parallel',
    isActing: decision !== undefined,
    owners,
    pods: truncate(
      pods.map((pod) => podTile(snapshot, pod)),
      maxPods,
      ({ state }) => state !== 'ready' && state !== 'done',
    ),
    plannedPods: 0,
    claims: Object.fromEntries(kind === 'StatefulSet' ? pods.map(claimsOf) : []),
    ...(decision && decidedNumbers(decision, there)),
  };
}
