// The limits of a rolling update, as the controllers compute them.
import type { Deployment, ReplicaSet } from '../generated/apps-v1.ts';

/** How many pods there may be above the desired number, and how many may be missing. */
export interface Fenceposts {
  readonly surge: number;
  readonly unavailable: number;
}

export function isRollingUpdate(deployment: Deployment): boolean {
  return (deployment.spec.strategy?.type ?? 'RollingUpdate') === 'RollingUpdate';
}

export function replicasOf(object: Deployment | ReplicaSet): number {
  return object.spec.replicas ?? 1;
}

/**
 * Percentages of the desired replicas: surge is rounded up, unavailability down, and they are never
 * both zero.
 */
export function computeFenceposts(deployment: Deployment): Fenceposts {
  if (!isRollingUpdate(deployment)) return { surge: 0, unavailable: 0 };

  const replicas = replicasOf(deployment);
  const { maxSurge = '25%', maxUnavailable = '25%' } =
    deployment.spec.strategy?.rollingUpdate ?? {};
  const surge = scaled(maxSurge, replicas, Math.ceil);
  const unavailable = scaled(maxUnavailable, replicas, Math.floor);
  const either = surge === 0 && unavailable === 0 ? 1 : unavailable;
  return { surge, unavailable: Math.min(either, replicas) };
}

/** Returns a number unchanged, or resolves a percentage such as `25%` of `total`. */
export function scaled(
  value: number | string,
  total: number,
  round: (value: number) => number,
): number {
  if (typeof value === 'number') return value;
  return round((Number(value.replace('%', '')) * total) / 100);
}
