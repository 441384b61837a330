// Waits until objects are ready, finished or gone. It uses the same rules as the kstatus library.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { DaemonSet, Deployment, StatefulSet } from '#api/generated/apps-v1.ts';
import type { Job } from '#api/generated/batch-v1.ts';
import type { PersistentVolumeClaim, Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ignoring, isRequestError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import { HelmError } from '../errors.ts';
import type { Cluster, Resource } from './cluster.ts';

/** The reason why an object has not reached the goal. */
interface Obstacle {
  readonly status: 'InProgress' | 'Failed' | 'NotFound' | 'Terminating';
  readonly message: string;
}
type ReadyCheck = (object: ApiObject | undefined) => Obstacle | undefined;

interface WithStatus extends ApiObject {
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly reason?: string;
      readonly message?: string;
    }[];
  };
}

const pollMs = 1000;
const inProgress = (message: string): Obstacle => ({ status: 'InProgress', message });
const failed = (message: string): Obstacle => ({ status: 'Failed', message });
const conditionOf = ({ status }: WithStatus, type: string) =>
  status?.conditions?.find((each) => each.type === type);
const holds = (object: WithStatus, type: string): boolean =>
  conditionOf(object, type)?.status === 'True';

/** The first count that is below `wanted`. */
function shortfall(
  wanted: number,
  counts: Readonly<Record<string, number | undefined>>,
): Obstacle | undefined {
  const short = Object.entries(counts).find(([, count = 0]) => count < wanted);
  return short && inProgress(`${short[0]}: ${short[1] ?? 0}/${wanted}`);
}

function checkDeployment(deployment: Deployment): Obstacle | undefined {
  if (conditionOf(deployment, 'Progressing')?.reason === 'ProgressDeadlineExceeded')
    return failed('Progress deadline exceeded');

  const wanted = deployment.spec?.replicas ?? 1;
  const {
    replicas = 0,
    updatedReplicas,
    availableReplicas,
    readyReplicas,
  } = deployment.status ?? {};

  return (
    shortfall(wanted, { Replicas: replicas, Updated: updatedReplicas }) ??
    (replicas > wanted ? inProgress(`Pending termination: ${replicas - wanted}`) : undefined) ??
    shortfall(wanted, { Available: availableReplicas, Ready: readyReplicas })
  );
}

function checkStatefulSet({ spec, status }: StatefulSet): Obstacle | undefined {
  if (spec?.updateStrategy?.type === 'OnDelete') return undefined;

  const wanted = spec?.replicas ?? 1;
  return (
    shortfall(wanted, { Replicas: status?.replicas, Ready: status?.readyReplicas }) ??
    shortfall(wanted - (spec?.updateStrategy?.rollingUpdate?.partition ?? 0), {
      Updated: status?.updatedReplicas,
    })
  );
}

function checkDaemonSet({ status }: DaemonSet): Obstacle | undefined {
  if (status?.observedGeneration === undefined)
    return inProgress('DaemonSet status.observedGeneration not found');

  const {
    currentNumberScheduled: Current,
    updatedNumberScheduled: Updated,
    numberAvailable: Available,
    numberReady: Ready,
  } = status;

  return shortfall(status.desiredNumberScheduled, { Current, Updated, Available, Ready });
}

function checkRunningPod(pod: Pod): Obstacle | undefined {
  const phase = pod.status?.phase ?? 'Pending';
  if (isTerminalPhase(phase) || holds(pod, 'Ready')) return undefined;
  return inProgress(
    phase === 'Running' ? 'Pod is running but is not Ready' : `Pod is in the ${phase} phase`,
  );
}

function checkJob(job: Job): Obstacle | undefined {
  if (holds(job, 'Complete')) return undefined;
  return holds(job, 'Failed')
    ? failed(`Job Failed. failed: ${job.status?.failed ?? 0}/${job.spec?.completions ?? 1}`)
    : inProgress('Job in progress');
}

function evaluateReadiness(object: WithStatus): Obstacle | undefined {
  const { kind, metadata, status } = object;
  const observed = status?.observedGeneration ?? metadata.generation;
  if (metadata.deletionTimestamp !== undefined)
    return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  if (observed !== metadata.generation)
    return inProgress(
      `${kind} generation is ${metadata.generation}, but latest observed generation is ${observed}`,
    );
  switch (kind) {
    case 'Deployment':
      return checkDeployment(object as Deployment);
    case 'StatefulSet':
      return checkStatefulSet(object as StatefulSet);
    case 'DaemonSet':
      return checkDaemonSet(object as DaemonSet);
    case 'Pod':
      return checkRunningPod(object as Pod);
    case 'PersistentVolumeClaim': {
      const phase = (object as PersistentVolumeClaim).status?.phase;
      return phase === 'Bound' ? undefined : inProgress(`PVC is not Bound. phase: ${phase}`);
    }
    case 'CustomResourceDefinition':
      return holds(object, 'Established') ? undefined : inProgress('Install in progress');
    default: {
      const ready = conditionOf(object, 'Ready');
      return ready === undefined || ready.status === 'True'
        ? undefined
        : inProgress(ready.message ?? '');
    }
  }
}

const present =
  (check: (object: ApiObject) => Obstacle | undefined): ReadyCheck =>
  (object) =>
    object === undefined ? { status: 'NotFound', message: 'Resource not found' } : check(object);

export const goals = {
  ready: present(evaluateReadiness),
  readyWithJobs: present((object) =>
    object.kind === 'Job' ? checkJob(object as Job) : evaluateReadiness(object),
  ),
  /** A Job or Pod hook must finish. A hook of any other kind only has to exist. */
  finished: present((object) => {
    if (object.kind !== 'Pod') return object.kind === 'Job' ? checkJob(object as Job) : undefined;

    const phase = (object as Pod).status?.phase;
    if (phase === 'Failed') return failed(`pod ${object.metadata.name} failed`);
    return phase === 'Succeeded' ? undefined : inProgress('Pod in progress');
  }),
  gone: (object) => object && { status: 'Terminating', message: 'Resource scheduled for deletion' },
} satisfies Record<string, ReadyCheck>;

/** Gives up at the timeout, or as soon as all remaining objects have failed. */
export function* waitFor(
  cluster: Cluster,
  resources: readonly Resource[],
  goal: ReadyCheck,
  timeoutMs: number,
): Task<void> {
  // A Job with ttlSecondsAfterFinished may finish and be deleted between two polls, so Jobs are
  // watched.
  const jobs = goal === goals.gone ? [] : resources.filter(({ mapping }) => mapping.kind === 'Job');
  const lastSeen = new Map<Resource, ApiObject>();
  const watches = jobs.map((job) => {
    const watch = cluster.watch(job, (object) => lastSeen.set(job, object));
    return cluster.host.tasks.spawn('watch', ignoring(isRequestError, watch));
  });

  try {
    yield* poll(cluster, resources, goal, timeoutMs, lastSeen);
  } finally {
    for (const watch of watches) watch.cancel();
  }
}

function* poll(
  cluster: Cluster,
  resources: readonly Resource[],
  goal: ReadyCheck,
  timeoutMs: number,
  lastSeen: ReadonlyMap<Resource, ApiObject>,
): Task<void> {
  const { clock } = cluster.host;
  const deadlineMs = clock.nowMs() + timeoutMs;
  for (let waiting = resources; ; yield* clock.sleep(pollMs)) {
    const blocked = new Map<Resource, Obstacle>();
    for (const resource of waiting) {
      const obstacle = goal((yield* cluster.read(resource)) ?? lastSeen.get(resource));
      if (obstacle !== undefined) blocked.set(resource, obstacle);
    }

    if (blocked.size === 0) return;

    const state = goal === goals.gone ? 'still exists' : 'not ready';
    const lines = [...blocked].map(
      ([each, { status, message }]) =>
        `resource ${each.mapping.kind}/${each.namespace}/${each.name} ${state}. status: ${status}, message: ${message}`,
    );
    if ([...blocked.values()].every(({ status }) => status === 'Failed'))
      throw new HelmError(lines.join('\n'));
    if (clock.nowMs() >= deadlineMs)
      throw new HelmError([...lines, 'context deadline exceeded'].join('\n'));
    waiting = [...blocked.keys()];
  }
}
