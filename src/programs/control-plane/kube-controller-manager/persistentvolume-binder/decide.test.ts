// What happens to a volume whose claim is gone, on literals.
import { expect, it } from 'vitest';
import type { PersistentVolume } from '#api/generated/core-v1.ts';
import { provisionedByAnnotation } from '#api/meta/well-known.ts';
import { decideReclaim } from './decide.ts';

it.each([
  ['Retain', '/tmp/a', undefined, 'keep'],
  ['Delete', '/tmp/a', undefined, 'delete'],
  ['Delete', '/tmp/a', 'example.com/disks', 'keep'],
  ['Delete', '/tmp/', undefined, 'fail'],
  ['Delete', '/var/tmp/a', undefined, 'fail'],
  ['Delete', undefined, undefined, 'fail'],
])('policy %s, host path %s, provisioner %s: %s', (policy, path, provisioner, expected) => {
  const volume = {
    metadata: { name: 'data', annotations: { [provisionedByAnnotation]: provisioner } },
    spec: { persistentVolumeReclaimPolicy: policy, hostPath: path && { path } },
  };

  expect(decideReclaim(volume as unknown as PersistentVolume).kind).toBe(expected);
});
