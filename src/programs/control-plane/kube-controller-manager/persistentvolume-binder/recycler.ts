// The pod that empties a released volume whose reclaim policy is Recycle.
import type { PersistentVolume, Pod } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';

export const recyclerPrefix = 'recycler-for-';

/** Undefined unless it's a hostPath or NFS volume. */
export function recyclerFor({
  metadata,
  spec: { hostPath, nfs },
}: PersistentVolume): Pod | undefined {
  if (hostPath === undefined && nfs === undefined) return undefined;

  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: recyclerPrefix + metadata.name, namespace: 'default' },
    spec: {
      restartPolicy: 'Never',
      activeDeadlineSeconds: nfs === undefined ? 60 : 300,
      volumes: [
        { name: 'vol', ...definedFields({ hostPath: hostPath && { path: hostPath.path }, nfs }) },
      ],
      containers: [
        {
          name: 'pv-recycler',
          image: 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6',
          command: [
            '/bin/sh',
            '-c',
            'cd /scrub && ls -A | while read -r name; do rm -rf "./$name"; done',
          ],
          volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
        },
      ],
    },
  };
}
