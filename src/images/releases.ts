// The available Kubernetes releases. A container gets its version from its image, a machine's
// program from its package. All versions behave like the newest; only the reported version and
// kubeadm's companion images differ.
import type { Disk, Host } from '#kernel/host.ts';
import { corednsImage, etcdImage, kubernetesVersion } from './catalog.ts';

export interface Release {
  /** `v1.36.2` */
  readonly version: string;
  readonly etcdImage: string;
  readonly corednsImage: string;
  readonly buildDate: string;
  readonly goVersion: string;
}

export const previousVersion = 'v1.35.0';

/** Oldest first. The companion images come from kubeadm's constants for each release. */
export const releases: readonly Release[] = [
  {
    version: previousVersion,
    etcdImage: 'registry.k8s.io/etcd:3.6.6-0',
    corednsImage: 'registry.k8s.io/coredns/coredns:v1.13.1',
    buildDate: '2025-12-17T12:32:07Z',
    goVersion: 'go1.25.5',
  },
  {
    version: kubernetesVersion,
    etcdImage,
    corednsImage,
    buildDate: '2026-06-10T00:00:00Z',
    goVersion: 'go1.26.3',
  },
];

/** Falls back to the newest release for an unknown version. */
export function releaseOf(version: string): Release {
  return (
    releases.find((each) => each.version === version) ?? (releases[releases.length - 1] as Release)
  );
}

/** `v1.36.2` -> [1, 36, 2]; undefined if invalid. */
export function parseVersion(text: string): readonly [number, number, number] | undefined {
  const match = /^v?(\d+)\.(\d+)\.(\d+)$/.exec(text);
  return match === null ? undefined : [Number(match[1]), Number(match[2]), Number(match[3])];
}

/** The version of the process's image, or `fallback` outside a container. */
export function imageVersion(host: Pick<Host, 'env'>, fallback = kubernetesVersion): string {
  return host.env['TERRARIUM_VERSION'] ?? fallback;
}

/**
 * dpkg's database: a stanza (`Package:`, `Version:`, ...) for each package that was installed after
 * the machine was created.
 */
export const packageStatusPath = '/var/lib/dpkg/status';

/**
 * The version of a program installed from a package, e.g. `v1.36.2`. A machine's preinstalled
 * packages match the world's version.
 */
export function packageVersion(disk: Pick<Disk, 'readText'>, name: string): string {
  const match = new RegExp(`^Package: ${name}\\n(?:.+\\n)*?Version: ([\\d.]+)-`, 'm').exec(
    disk.readText(packageStatusPath) ?? '',
  );

  return match === null ? kubernetesVersion : `v${match[1] ?? ''}`;
}
