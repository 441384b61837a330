// A pod's row in `kubectl get pods`, like printPod in pkg/printers/internalversion.
import { isSidecar } from './pod-resources.ts';
import { isTerminalPhase } from './pod-state.ts';
import type { ContainerStatus, Pod } from '../generated/core-v1.ts';
import { findCondition, isConditionTrue } from '../meta/conditions.ts';
import type { Json } from '../meta/object.ts';
import { age, none } from '../printing/cells.ts';
import { translateTimestampSince } from '#lib/time.ts';

/** Why a container is not running. Undefined if it's running or its state is unknown. */
function stateReason({ state: { waiting, terminated } = {} }: ContainerStatus): string | undefined {
  if (waiting?.reason) return waiting.reason;
  if (terminated === undefined) return undefined;
  return (
    terminated.reason ||
    (terminated.signal ? `Signal:${terminated.signal}` : `ExitCode:${terminated.exitCode}`)
  );
}

const isRunningAndReady = (status: ContainerStatus): boolean =>
  status.ready && status.state?.running !== undefined && stateReason(status) === undefined;

const sidecarNames = ({ spec }: Pod): string[] =>
  (spec?.initContainers ?? []).filter(isSidecar).map(({ name }) => name);

/** The index of the init container that the pod is waiting for, or -1. */
function pendingInitIndex(pod: Pod): number {
  const isDone = ({ name, state, started }: ContainerStatus) =>
    state?.terminated?.exitCode === 0 || (started === true && sidecarNames(pod).includes(name));

  return (pod.status?.initContainerStatuses ?? []).findIndex((status) => !isDone(status));
}

/** `Init:0/2` or `Init:Error`; undefined once the init containers are done. */
function initText(pod: Pod): string | undefined {
  const index = pendingInitIndex(pod);
  const pending = pod.status?.initContainerStatuses?.[index];
  if (pending === undefined) return undefined;

  const reason = stateReason(pending) ?? 'PodInitializing';
  return reason === 'PodInitializing'
    ? `Init:${index}/${pod.spec?.initContainers?.length ?? 0}`
    : `Init:${reason}`;
}

/** The STATUS column: `Running`, `CrashLoopBackOff`, `Init:0/2`, `Terminating`... */
export function podStatusText(pod: Pod): string {
  const { phase = '', reason, conditions, containerStatuses = [] } = pod.status ?? {};
  if (pod.metadata?.deletionTimestamp !== undefined) {
    if (reason === 'NodeLost') return 'Unknown';
    if (!isTerminalPhase(phase)) return 'Terminating';
  }

  const init = initText(pod);
  if (init !== undefined && !isConditionTrue(conditions, 'Initialized')) return init;

  const isGated = findCondition(conditions, 'PodScheduled')?.reason === 'SchedulingGated';
  const text =
    containerStatuses.map(stateReason).find(Boolean) ??
    init ??
    (isGated ? 'SchedulingGated' : reason || phase);
  if (text !== 'Completed' || !containerStatuses.some(isRunningAndReady)) return text;
  return isConditionTrue(conditions, 'Ready') ? 'Running' : 'NotReady';
}

/**
 * Computes the READY and RESTARTS counts. Regular init containers count only while the pod is
 * initializing.
 */
function countContainers(pod: Pod) {
  const { conditions, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const sidecars = sidecarNames(pod);
  const pendingIndex = pendingInitIndex(pod);
  const reached =
    pendingIndex < 0 ? initContainerStatuses : initContainerStatuses.slice(0, pendingIndex + 1);
  const reachedSidecars = reached.filter(({ name }) => sidecars.includes(name));
  const readySidecars = reachedSidecars.filter(
    ({ started, ready, state }) => started && ready && state?.terminated?.exitCode !== 0,
  );
  const isInitializing = pendingIndex >= 0 && !isConditionTrue(conditions, 'Initialized');
  const counted = isInitializing ? reached : [...reachedSidecars, ...containerStatuses];
  // RFC 3339 times in UTC sort as strings.
  const finishTimes = counted
    .flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? [])
    .sort();

  return {
    ready:
      readySidecars.length +
      (isInitializing ? 0 : containerStatuses.filter(isRunningAndReady).length),
    total: (pod.spec?.containers ?? []).length + sidecars.length,
    restarts: counted.reduce((sum, { restartCount }) => sum + (restartCount ?? 0), 0),
    lastRestart: finishTimes.at(-1),
  };
}

export function podRow(pod: Pod, nowMs: number): readonly Json[] {
  const { ready, total, restarts, lastRestart } = countContainers(pod);
  const gates = pod.spec?.readinessGates ?? [];
  const passed = gates.filter((gate) =>
    isConditionTrue(pod.status?.conditions, gate.conditionType),
  ).length;

  return [
    pod.metadata.name,
    `${ready}/${total}`,
    podStatusText(pod),
    restarts !== 0 && lastRestart !== undefined
      ? `${restarts} (${translateTimestampSince(lastRestart, nowMs)} ago)`
      : String(restarts),
    age(pod, nowMs),
    pod.status?.podIPs?.[0]?.ip || pod.status?.podIP || none,
    pod.spec?.nodeName || none,
    pod.status?.nominatedNodeName || none,
    gates.length === 0 ? none : `${passed}/${gates.length}`,
  ];
}
