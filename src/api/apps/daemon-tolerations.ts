// The tolerations that the DaemonSet controller adds to its pods.
import type { PodSpec, Toleration } from '../generated/core-v1.ts';

/** Daemon pods tolerate node problems, because they may be needed to repair them. */
export function addDaemonTolerations(spec: PodSpec): PodSpec {
  const added: Toleration[] = [
    { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' },
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' },
    { key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' },
    { key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' },
    { key: 'node.kubernetes.io/pid-pressure', operator: 'Exists', effect: 'NoSchedule' },
    { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
    ...(spec.hostNetwork === true
      ? [
          {
            key: 'node.kubernetes.io/network-unavailable',
            operator: 'Exists',
            effect: 'NoSchedule',
          } as const,
        ]
      : []),
  ];
  const kept = (spec.tolerations ?? []).filter(
    (old) =>
      !added.some(
        (fresh) =>
          fresh.key === old.key && fresh.effect === old.effect && fresh.operator === old.operator,
      ),
  );

  return { ...spec, tolerations: [...kept, ...added] };
}
