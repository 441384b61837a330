// The Debian repository that machines install Kubernetes packages from. Like pkgs.k8s.io, it has
// one folder per minor version. A registry machine serves it.
import { encodeBase64 } from '#lib/base64.ts';
import { registryMachines } from './catalog.ts';
import { releases } from './releases.ts';

export const packageHost = 'pkgs.k8s.io';
export const packageAddress =
  registryMachines.find((each) => each.machine === 'registry.k8s.io')?.address ?? '';
/** The folder on the serving machine that holds the files, by URL path. */
export const packageFolder = '/var/lib/packages';
/** The file on a machine that lists the repository folders that it uses. */
export const sourcesPath = '/etc/apt/sources.list.d/kubernetes.list';

const packages = [
  { name: 'kubeadm', sizeBytes: 12_600_000 },
  { name: 'kubectl', sizeBytes: 11_800_000 },
  { name: 'kubelet', sizeBytes: 13_400_000 },
] as const;

const folderOf = (version: string): string => `/core:/stable:/${version.replace(/\.\d+$/, '')}/deb`;

/** `v1.35.0` becomes `1.35.0-1.1`. pkgs.k8s.io has v1.36.2 only in its second revision. */
export const debianVersion = (version: string): string =>
  `${version.slice(1)}-${version === 'v1.36.2' ? 2 : 1}.1`;

export function sourcesText(): string {
  return releases
    .map(
      ({ version }) =>
        `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://${packageHost}${folderOf(version)}/ /\n`,
    )
    .join('');
}

/**
 * The dpkg database of a machine that has these packages at `version`. They are on hold, as in
 * kubeadm's guide.
 */
export const statusText = (version: string): string =>
  packages
    .map(
      ({ name }) =>
        `Package: ${name}\nStatus: hold ok installed\nVersion: ${debianVersion(version)}\n\n`,
    )
    .join('');

/** The installation guide downloads this key. Our apt doesn't check signatures. */
const releaseKey = `-----BEGIN PGP PUBLIC KEY BLOCK-----

${encodeBase64('A simulated key of pkgs.k8s.io\n')}
-----END PGP PUBLIC KEY BLOCK-----
`;

/**
 * File contents by path on the serving machine: each folder's index (`Packages`), key and packages.
 */
export function packageFiles(): Record<string, string> {
  const files: Record<string, string> = {};
  for (const { version } of releases) {
    const folder = `${packageFolder}${folderOf(version)}`;
    files[`${folder}/Release.key`] = releaseKey;
    for (const { name, sizeBytes } of packages) {
      const full = debianVersion(version);
      const file = `amd64/${name}_${full}_amd64.deb`;
      const stanza = `Package: ${name}\nVersion: ${full}\nArchitecture: amd64\nFilename: ${file}\nSize: ${sizeBytes}\n\n`;
      files[`${folder}/Packages`] = `${files[`${folder}/Packages`] ?? ''}${stanza}`;
      files[`${folder}/${file}`] = stanza;
    }
  }

  return files;
}
