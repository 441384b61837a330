// The API status of a pod, computed from its spec and from the runtime's state.
import { podQosClass } from '#api/core/pod-qos.ts';
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { isSidecar } from '#api/core/pod-resources.ts';
import type {
  Container,
  ContainerState,
  ContainerStatus,
  Pod,
  PodCondition,
  PodStatus,
} from '#api/generated/core-v1.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { ascending } from '#lib/order.ts';
import { formatTime, parseTime } from '#lib/time.ts';
import type { ContainerStatus as RuntimeStatus } from '#wire/node/cri.ts';
import { decideRestart, decideRestartAll } from '../containers/actions.ts';
import {
  latestContainer,
  type PodRuntime,
  previousContainer,
  readySandbox,
} from '../containers/pod-runtime.ts';
import type { PodPhase } from '../types.ts';
import { mayRestartAll, restartsAfter } from '#api/core/restart-rules.ts';

export interface StatusInputs {
  readonly pod: Pod;
  readonly runtime: PodRuntime;
  /** The previous status. */
  readonly old: PodStatus | undefined;
  readonly nowMs: number;
  readonly hostIPs: readonly string[];
  /** The container id prefix, e.g. `containerd`. */
  readonly runtimeName: string;
  /** Why each container hasn't started (ErrImagePull, CrashLoopBackOff, ...), by container name. */
  readonly waiting: ReadonlyMap<string, { readonly reason: string; readonly message: string }>;
  /** Readiness and startup of a running container, by name and id. */
  readonly isReady: (container: Container, id: string) => boolean;
  readonly isStarted: (container: Container, id: string) => boolean;
  /** The kubelet is terminating or has terminated the pod. */
  readonly isTerminal: boolean;
  /**
   * Set when the kubelet itself terminates the pod (eviction, deadline). The phase becomes Failed
   * with this reason and message.
   */
  readonly failure?: { readonly reason: string; readonly message: string };
}

export function computePodStatus(inputs: StatusInputs): PodStatus {
  const { pod, runtime, old } = inputs;
  const initContainers = pod.spec.initContainers ?? [];
  const hasInit = initContainers.length > 0;
  const initContainerStatuses = initContainers.map((container) =>
    computeContainerStatus(inputs, container, 'PodInitializing', true),
  );
  const containerStatuses = pod.spec.containers.map((container) =>
    computeContainerStatus(
      inputs,
      container,
      hasInit ? 'PodInitializing' : 'ContainerCreating',
      false,
    ),
  );
  const ephemeral = (pod.spec.ephemeralContainers ?? [])
    .map((container) => computeContainerStatus(inputs, container, 'ContainerCreating', false))
    .map((state) => ({ ...state, ready: false, started: false }));
  let phase = computePhase(
    pod,
    [...initContainerStatuses, ...containerStatuses],
    inputs.isTerminal,
  );
  if (!inputs.isTerminal && decideRestartAll(pod, runtime)) phase = 'Running';
  // A pod never leaves a terminal phase.
  if (isTerminalPhase(old?.phase)) phase = old.phase;
  if (inputs.failure !== undefined) phase = 'Failed';

  const reason = inputs.failure?.reason ?? (phase === 'Failed' ? old?.reason : undefined);
  const message = inputs.failure?.message ?? (phase === 'Failed' ? old?.message : undefined);
  const ip =
    pod.spec.hostNetwork === true
      ? inputs.hostIPs[0]
      : (readySandbox(runtime)?.ip ?? (old?.podIP === undefined ? undefined : old.podIP));
  const generation = pod.metadata.generation;
  const { inits, regulars } = inputs.isTerminal
    ? endWaiting(initContainerStatuses, containerStatuses)
    : { inits: initContainerStatuses, regulars: containerStatuses };

  return definedFields({
    observedGeneration: generation,
    phase,
    conditions: computeConditions(inputs, phase, initContainerStatuses, containerStatuses),
    message,
    reason,
    hostIP: inputs.hostIPs[0],
    hostIPs: nonEmpty(inputs.hostIPs.map((each) => ({ ip: each }))),
    podIP: ip || undefined,
    podIPs: ip ? [{ ip }] : undefined,
    startTime: old?.startTime ?? formatTime(inputs.nowMs),
    initContainerStatuses: hasInit ? inits : undefined,
    containerStatuses: regulars.toSorted(compareNames),
    ephemeralContainerStatuses: nonEmpty(ephemeral.toSorted(compareNames)),
    qosClass: old?.qosClass ?? podQosClass(pod.spec),
  });
}

// ---------------------------------------------------------------- containers

const compareNames = (left: ContainerStatus, right: ContainerStatus): number =>
  ascending(left.name, right.name);

/**
 * A container is lost if it appears in the API but no longer in the runtime. Returns undefined if
 * it isn't lost or will restart.
 */
function stateOfLostContainer(
  { pod, isTerminal }: StatusInputs,
  container: Container,
  known: ContainerStatus | undefined,
): ContainerState | undefined {
  const hasRun =
    known !== undefined && (known.state.running !== undefined || known.containerID !== undefined);
  if (!hasRun) return undefined;
  if (
    known.state.terminated !== undefined &&
    (isTerminal || !decideRestart(pod, container, undefined))
  )
    return known.state;
  return isTerminal ? unknownEnd : undefined;
}

const unknownEnd: ContainerState = {
  terminated: {
    exitCode: 137,
    reason: 'ContainerStatusUnknown',
    message: 'The container could not be located when the pod was terminated',
    startedAt: null,
    finishedAt: null,
  },
};

/**
 * In a terminated pod, a container keeps waiting only if its turn never came. See `TerminatePod` in
 * the kubelet's status manager.
 */
function endWaiting(inits: readonly ContainerStatus[], regulars: readonly ContainerStatus[]) {
  const hasRun = ({ state, lastState }: ContainerStatus) =>
    state.waiting === undefined || lastState.terminated !== undefined;
  const end = (status: ContainerStatus) =>
    status.state.waiting === undefined ? status : { ...status, state: unknownEnd };

  const lastReached = Math.max(0, inits.findLastIndex(hasRun));
  const isInitialized = inits.at(-1)?.ready !== false || regulars.some(hasRun);
  return {
    inits: inits.map((status, at) => (at <= lastReached ? end(status) : status)),
    regulars: isInitialized ? regulars.map(end) : regulars,
  };
}

function computeContainerStatus(
  inputs: StatusInputs,
  container: Container,
  waitingReason: string,
  isInit: boolean,
): ContainerStatus {
  const { pod, runtime } = inputs;
  const status = latestContainer(runtime, container.name);
  const known = [
    ...(inputs.old?.containerStatuses ?? []),
    ...(inputs.old?.initContainerStatuses ?? []),
    ...(inputs.old?.ephemeralContainerStatuses ?? []),
  ].find((each) => each.name === container.name);
  const extras = computeExtras(container);
  if (
    status === undefined &&
    known?.containerID !== undefined &&
    !inputs.isTerminal &&
    mayRestartAll(pod.spec)
  ) {
    const why = {
      reason: 'RestartingAllContainers',
      message: 'The container is removed because RestartAllContainers in place',
    };
    const { containerID: _removed, ...rest } = known;
    const lastState = { terminated: { ...why, exitCode: 137, startedAt: null, finishedAt: null } };
    return {
      ...rest,
      state: { waiting: why },
      lastState,
      ready: false,
      started: false,
      restartCount: known.restartCount + 1,
    };
  }

  if (status === undefined) {
    const state = stateOfLostContainer(inputs, container, known) ?? {
      waiting: inputs.waiting.get(container.name) ?? { reason: waitingReason },
    };

    return {
      name: container.name,
      state,
      lastState: known?.lastState ?? {},
      ready: false,
      restartCount: known?.restartCount ?? 0,
      image: container.image ?? '',
      imageID: '',
      started: false,
      ...extras,
    };
  }

  const id = `${inputs.runtimeName}://${status.id}`;
  const previous = previousContainer(runtime, container.name);
  let state: ContainerState;
  let lastState: ContainerState =
    previous === undefined ? {} : { terminated: terminatedState(inputs, previous) };
  const waiting = inputs.waiting.get(container.name);
  if (status.state === 'CONTAINER_RUNNING')
    state = { running: { startedAt: formatTime(status.startedAtMs) } };
  else if (status.state === 'CONTAINER_EXITED') {
    const terminated = { terminated: terminatedState(inputs, status) };
    const restarts =
      isInit && !isSidecar(container)
        ? status.exitCode !== 0 && decideRestart(pod, container, status)
        : decideRestart(pod, container, status);
    if (waiting !== undefined && restarts && !inputs.isTerminal) {
      state = { waiting };
      lastState = terminated;
    } else state = terminated;
  } else state = { waiting: waiting ?? { reason: waitingReason } };

  const isRunning = status.state === 'CONTAINER_RUNNING';
  const started = isRunning && inputs.isStarted(container, status.id);
  const ready =
    isInit && !isSidecar(container)
      ? status.state === 'CONTAINER_EXITED' && status.exitCode === 0
      : isRunning && started && inputs.isReady(container, status.id);

  return {
    name: container.name,
    state,
    lastState,
    ready,
    restartCount: status.metadata.attempt,
    image: status.image,
    imageID: status.imageRef,
    containerID: id,
    started,
    ...extras,
  };
}

function terminatedState(
  inputs: StatusInputs,
  status: RuntimeStatus,
): NonNullable<ContainerState['terminated']> {
  return {
    exitCode: status.exitCode,
    reason: status.reason,
    ...(status.message === '' ? {} : { message: status.message }),
    startedAt: formatTime(status.startedAtMs),
    finishedAt: formatTime(status.finishedAtMs),
    containerID: `${inputs.runtimeName}://${status.id}`,
  };
}

const extrasCache = new WeakMap<Container, Partial<ContainerStatus>>();

/** The container status fields that are derived from its spec. */
function computeExtras(container: Container): Partial<ContainerStatus> {
  const cached = extrasCache.get(container);
  if (cached !== undefined) return cached;

  const { requests, limits } = container.resources ?? {};
  const extras: Partial<ContainerStatus> = {
    ...definedFields({ allocatedResources: requests }),
    resources: definedFields({ limits, requests }),
    ...omitEmpty({
      volumeMounts: container.volumeMounts?.map((mount) => ({
        mountPath: mount.mountPath,
        name: mount.name,
        ...(mount.readOnly === true ? { readOnly: true, recursiveReadOnly: 'Disabled' } : {}),
      })),
    }),
  };
  extrasCache.set(container, extras);
  return extras;
}

// ---------------------------------------------------------------- phase

function initProgress(
  container: Container,
  status: ContainerStatus | undefined,
): 'pending' | 'failed' | 'done' {
  if (status === undefined) return 'pending';

  const { state, lastState, started } = status;
  if (isSidecar(container)) return started || state.terminated !== undefined ? 'done' : 'pending';
  if (state.running !== undefined) return 'pending';
  if (state.terminated !== undefined) return state.terminated.exitCode === 0 ? 'done' : 'failed';
  return lastState.terminated?.exitCode === 0 ? 'done' : 'pending';
}

/** `ended` means that the container failed or is waiting to restart. */
function containerProgress(
  status: ContainerStatus | undefined,
): 'unknown' | 'running' | 'waiting' | 'succeeded' | 'ended' {
  if (status === undefined) return 'unknown';
  if (status.state.running !== undefined) return 'running';
  if (status.state.terminated?.exitCode === 0) return 'succeeded';
  return (status.state.terminated ?? status.lastState.terminated) === undefined
    ? 'waiting'
    : 'ended';
}

/** kubelet's getPhase. */
function computePhase(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  isTerminal: boolean,
): PodPhase {
  const byName = new Map(statuses.map((status) => [status.name, status]));
  const inits = (pod.spec.initContainers ?? []).map((container) =>
    initProgress(container, byName.get(container.name)),
  );
  const counts = { unknown: 0, running: 0, waiting: 0, succeeded: 0, ended: 0 };
  for (const { name } of pod.spec.containers) counts[containerProgress(byName.get(name))]++;
  const { unknown, running, waiting, succeeded, ended } = counts;
  const stopped = succeeded + ended;
  const comesBack = (container: Container): boolean => {
    const exitCode = byName.get(container.name)?.state.terminated?.exitCode;
    return exitCode === undefined || restartsAfter(pod.spec, container, exitCode);
  };

  if (
    pod.spec.initContainers?.some(
      (container, at) => inits[at] === 'failed' && !comesBack(container),
    ) === true
  )
    return 'Failed';

  const hasStartedRegular = running + stopped > 0;
  if (inits.includes('pending') && !hasStartedRegular && !isTerminal) return 'Pending';
  if (waiting > 0 && !isTerminal) return 'Pending';
  if (running > 0 && unknown === 0) return 'Running';
  if (running === 0 && stopped > 0 && unknown === 0) {
    if (isTerminal) return stopped === succeeded && waiting === 0 ? 'Succeeded' : 'Failed';
    if (pod.spec.containers.some(comesBack)) return 'Running';
    return stopped === succeeded ? 'Succeeded' : 'Failed';
  }

  return isTerminal && waiting > 0 ? 'Failed' : 'Pending';
}

// ---------------------------------------------------------------- conditions

function computeConditions(
  inputs: StatusInputs,
  phase: PodPhase,
  inits: readonly ContainerStatus[],
  regulars: readonly ContainerStatus[],
): readonly PodCondition[] {
  const { pod, runtime, old } = inputs;
  const sandbox = readySandbox(runtime);
  const hasNetwork = sandbox !== undefined && (pod.spec.hostNetwork === true || sandbox.ip !== '');
  const containersReady = computeReadiness(pod, regulars, inits, phase);
  const gates = (pod.spec.readinessGates ?? []).flatMap(({ conditionType }) => {
    const status = pod.status?.conditions?.find(({ type }) => type === conditionType)?.status;
    if (status === undefined)
      return [`corresponding condition of pod readiness gate "${conditionType}" does not exist.`];
    return status === 'True'
      ? []
      : [`the status of pod readiness gate "${conditionType}" is not "True", but ${status}`];
  });
  const isGated = containersReady.status === 'True' && gates.length > 0;
  const ready: ConditionState = isGated
    ? { status: 'False', reason: 'ReadinessGatesNotReady', message: gates.join(', ') }
    : containersReady;
  const wanted: [string, ConditionState][] = [
    ['PodReadyToStartContainers', { status: hasNetwork ? 'True' : 'False' }],
    ['Initialized', computeInitialized(inputs, inits, regulars, phase)],
    ['Ready', ready],
    ['ContainersReady', containersReady],
    ['PodScheduled', { status: 'True' }],
  ];
  const conditions: PodCondition[] = wanted.map(([type, verdict]) => {
    const before = old?.conditions?.find((condition) => condition.type === type);
    const lastTransitionTime =
      before?.lastTransitionTime !== undefined && before.status === verdict.status
        ? before.lastTransitionTime
        : formatTime(inputs.nowMs);
    const generation = pod.metadata.generation;
    // Revisions of a pod share the conditions that have not changed.
    if (
      before?.lastTransitionTime === lastTransitionTime &&
      before.observedGeneration === generation &&
      saysSame(before, verdict)
    )
      return before;
    return {
      type,
      status: verdict.status,
      ...(generation === undefined ? {} : { observedGeneration: generation }),
      lastProbeTime: null,
      lastTransitionTime,
      ...definedFields({ reason: verdict.reason, message: verdict.message }),
    };
  });

  // Conditions owned by others (readiness gates, DisruptionTarget) are left unchanged.
  return conditions.concat(
    (old?.conditions ?? []).filter(({ type }) => !conditions.some((own) => own.type === type)),
  );
}

const saysSame = (
  { status, reason, message, lastProbeTime }: PodCondition,
  verdict: ConditionState,
): boolean =>
  status === verdict.status &&
  reason === verdict.reason &&
  message === verdict.message &&
  lastProbeTime === null;

interface ConditionState {
  readonly status: 'True' | 'False';
  readonly reason?: string;
  readonly message?: string;
}

function computeReadiness(
  pod: Pod,
  regulars: readonly ContainerStatus[],
  inits: readonly ContainerStatus[],
  phase: PodPhase,
): ConditionState {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };

  const sidecars = new Set(
    (pod.spec.initContainers ?? []).filter(isSidecar).map((container) => container.name),
  );
  const unready = [...inits.filter((status) => sidecars.has(status.name)), ...regulars]
    .filter((status) => !status.ready)
    .map((status) => status.name);
  if (unready.length === 0) return { status: 'True' };
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${unready.join(' ')}]`,
  };
}

function computeInitialized(
  { pod, old }: StatusInputs,
  inits: readonly ContainerStatus[],
  regulars: readonly ContainerStatus[],
  phase: PodPhase,
): ConditionState {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' };
  if (
    isConditionTrue(old?.conditions, 'Initialized') ||
    regulars.some(
      (status) =>
        status.state.running !== undefined ||
        status.state.terminated !== undefined ||
        status.lastState.terminated !== undefined,
    )
  )
    return { status: 'True' };

  const sidecars = new Set(
    (pod.spec.initContainers ?? []).filter(isSidecar).map((container) => container.name),
  );
  const incomplete = inits
    .filter((status) => (sidecars.has(status.name) ? !status.started : !status.ready))
    .map((status) => status.name);
  if (incomplete.length === 0) return { status: 'True' };
  return {
    status: 'False',
    reason: 'ContainersNotInitialized',
    message: `containers with incomplete status: [${incomplete.join(' ')}]`,
  };
}

/** Milliseconds until activeDeadlineSeconds is exceeded; undefined if the pod has no deadline. */
export function remainingDeadlineMs(
  pod: Pod,
  status: PodStatus | undefined,
  nowMs: number,
): number | undefined {
  const start = parseTime(status?.startTime);
  if (pod.spec.activeDeadlineSeconds === undefined || start === undefined) return undefined;
  return start + pod.spec.activeDeadlineSeconds * 1000 - nowMs;
}
