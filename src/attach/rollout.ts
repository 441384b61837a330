// Evaluates a workload's rollout from its status, using the same fields as `kubectl rollout
// status`.
import type { Workload } from './cache.ts';

export interface Rollout {
  /**
   * `paused` also covers the OnDelete strategy, under which old pods stay until somebody deletes
   * them.
   */
  readonly state: 'unseen' | 'rolling' | 'paused' | 'failed' | 'done';
  readonly wanted: number;
  readonly updated: number;
  /** Includes old pods. */
  readonly available: number;
  /** The number of pods from an earlier template. */
  readonly old: number;
  /** The controller's explanation of a failure. */
  readonly message: string;
}

export function rolloutOf({ kind, metadata, spec = {}, status = {} }: Workload): Rollout {
  const wanted = status.desiredNumberScheduled ?? spec.replicas ?? 0;
  const updated = status.updatedNumberScheduled ?? status.updatedReplicas ?? 0;
  const available = status.numberAvailable ?? status.availableReplicas ?? 0;
  const old = Math.max(0, (status.currentNumberScheduled ?? status.replicas ?? 0) - updated);
  const holds = (type: string) =>
    status.conditions?.find((each) => each.type === type && each.status === 'True');
  const failure =
    holds('Failed') ??
    status.conditions?.find(({ reason }) => reason === 'ProgressDeadlineExceeded');

  const currentState = (): Rollout['state'] => {
    if (kind !== 'Job' && (status.observedGeneration ?? 0) < (metadata?.generation ?? 0))
      return 'unseen';
    if (failure !== undefined) return 'failed';
    if (kind === 'Job') return holds('Complete') === undefined ? 'rolling' : 'done';

    const isUpdated = updated >= wanted - (spec.updateStrategy?.rollingUpdate?.partition ?? 0);
    if (isUpdated && available >= wanted && (status.replicas ?? 0) <= wanted) return 'done';

    const keepsOldPods =
      spec.updateStrategy?.type === 'OnDelete' && !isUpdated && available >= wanted;

    return spec.paused === true || keepsOldPods ? 'paused' : 'rolling';
  };

  return {
    state: currentState(),
    wanted,
    updated,
    available,
    old,
    message: failure?.message ?? '',
  };
}
