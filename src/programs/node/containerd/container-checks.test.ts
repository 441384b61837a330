import { expect, it } from 'vitest';
import type { Disk } from '#kernel/host.ts';
import { findBlockedMountPoint } from './container-checks.ts';

const volumes = '/var/lib/kubelet/pods/1/volumes/kubernetes.io~';
const secret = `${volumes}secret/keys`;
const scratch = `${volumes}empty-dir/scratch`;
const hosts = '/var/lib/kubelet/pods/1/etc-hosts';
const token = '/var/run/secrets/kubernetes.io/serviceaccount';

const disk = {
  exists: (path) => path === '/mnt/data/made',
  attributes: () => ({}),
} as Partial<Disk>;
const image = { program: 'nginx', args: [], sizeBytes: 1, digest: 'sha256:1' };

// The outer mount is read-only.
it.each([
  ['the token, behind the link /var/run', 'nginx', secret, '/run/secrets', scratch, token, true],
  [
    'the token, in an image without that link',
    'busybox',
    secret,
    '/run/secrets',
    scratch,
    token,
    false,
  ],
  ['a folder that the kubelet creates', 'nginx', secret, '/var/run/secrets', scratch, token, false],
  ['the hosts file', 'nginx', secret, '/etc', hosts, '/etc/hosts', true],
  ['a folder in an emptyDir', 'nginx', scratch, '/app', secret, '/app/keys', true],
  ['a folder that the volume lacks', 'nginx', '/mnt/data', '/app', secret, '/app/keys', true],
  ['a folder that the volume has', 'nginx', '/mnt/data', '/app/', secret, '/app/made', false],
  ['a folder that every node has', 'nginx', '/', '/host', '/proc', '/host/proc', false],
  ['a neighbor', 'nginx', scratch, '/app', secret, '/app-keys', false],
])('the mount point of %s', (_title, name, outerFrom, outerTo, from, to, isBlocked) => {
  const mounts = [
    { hostPath: outerFrom, containerPath: outerTo, readonly: true },
    { hostPath: from, containerPath: to, readonly: false },
  ];
  const files = { disk: disk as Disk, mounts, imageFiles: undefined, workingDir: undefined };
  expect(findBlockedMountPoint(files, { name, image }) !== undefined).toBe(isBlocked);
});
