// Which tools an image's base system lacks. Every container gets all of the shell's tools, so this
// determines which are reported as missing and which are provided anyway. An image without a row
// lacks nothing. The rows for nginx, httpd, redis, golang, node and python match their December
// 2026 Dockerfiles. The base systems, and openssl in curl's image, have not been checked against
// the images.

type Family = 'busybox' | 'alpine' | 'debian';

const missingByFamily: Readonly<Record<Family, string>> = {
  busybox: 'bash curl dig host jq openssl vim nano',
  alpine: 'bash curl dig host jq openssl vim nano',
  debian: 'curl wget dig host nslookup nc ping ip ifconfig netstat ps top jq vi vim nano',
};

/**
 * `family` applies unless the tag specifies Alpine. `adds` lists the tools that the image installs.
 */
const rows: Readonly<Record<string, { readonly family?: Family; readonly adds?: string }>> = {
  'docker.io/library/busybox': { family: 'busybox' },
  'docker.io/library/alpine': { family: 'alpine' },
  'docker.io/library/debian': { family: 'debian' },
  'docker.io/library/ubuntu': { family: 'debian', adds: 'ps top' },
  'docker.io/curlimages/curl': { family: 'alpine', adds: 'curl openssl' },
  'docker.io/library/nginx': { family: 'debian', adds: 'curl' },
  'docker.io/nginxinc/nginx-unprivileged': { family: 'debian', adds: 'curl' },
  'docker.io/library/httpd': { family: 'debian' },
  'docker.io/library/redis': { family: 'debian' },
  // Only the Alpine variants of these are known.
  'docker.io/library/golang': {},
  'docker.io/library/node': {},
  'docker.io/library/python': {},
};

const shells = ['sh', 'ash', 'bash'];

/** The usual tools that the image lacks; undefined if that is not known. */
export function findMissingTools(repository: string, tag: string): readonly string[] | undefined {
  if (repository.startsWith('gcr.io/distroless/') && !tag.includes('debug')) return shells;

  const row = Object.hasOwn(rows, repository) ? rows[repository] : undefined;
  const family = row !== undefined && tag.includes('alpine') ? 'alpine' : row?.family;
  // nginx's Alpine variant is built on the slim one, and only the former adds curl.
  const added = tag.includes('alpine-slim') ? [] : (row?.adds?.split(' ') ?? []);
  return family && missingByFamily[family].split(' ').filter((tool) => !added.includes(tool));
}

/**
 * The busybox, coreutils and C library tools that base systems include. If our shell lacks one,
 * that's a gap in the simulation, not in the image.
 */
export const usualTools: ReadonlySet<string> = new Set(
  `addgroup adduser base32 bc bunzip2 bzip2 chgrp cksum comm cpio dos2unix egrep envsubst expand expr
  fgrep flock fold getconf getent groupadd groups gunzip gzip hexdump iconv install ionice less logger
  md5sum mkfifo mknod mktemp modprobe mountpoint nice nl nohup od paste patch readlink realpath renice
  rev setpriv setsid sha1sum sha256sum sha512sum shuf split strings su sync sysctl tac timeout unlink
  unzip update-ca-certificates useradd usermod usleep uuidgen xxd xz yes zcat`.split(/\s+/),
);

/** A file in a container that lists the packages installed by apk or apt-get, one per line. */
export const installedPackagesFile = '/var/lib/installed-packages';

/**
 * A missing shell is an error, because users need to learn to recognize it. Other missing tools are
 * provided anyway, so that a learner can look around. `readInstalled` reads
 * `installedPackagesFile`.
 */
export function toolAvailability(
  { missingTools }: { readonly missingTools?: readonly string[] },
  name: string,
  readInstalled: () => string | undefined,
): 'held' | 'lent' | 'missing' {
  if (missingTools?.includes(name) !== true) return 'held';

  const installed = readInstalled();
  if (shells.includes(name)) return installed?.split('\n').includes(name) ? 'held' : 'missing';
  // Packages are not named after their tools, so any of them may have installed this one.
  return installed === undefined ? 'lent' : 'held';
}
