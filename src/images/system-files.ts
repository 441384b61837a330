// The release and account files of Debian, Ubuntu, Alpine and BusyBox. They are shorter than the
// real ones.

type Files = Readonly<Record<string, string>>;

/** Code name -> version. */
const debianReleases = {
  trixie: '13',
  bookworm: '12',
  bullseye: '11',
  buster: '10',
  stretch: '9',
  jessie: '8',
};
const ubuntuReleases = {
  resolute: '26.04',
  noble: '24.04',
  jammy: '22.04',
  focal: '20.04',
  bionic: '18.04',
  xenial: '16.04',
};

/** Official images that are built on Debian unless the tag specifies Alpine. */
const onDebian = new Set(
  'nginx httpd redis postgres memcached haproxy python node golang ruby php perl wordpress'.split(
    ' ',
  ),
);

/** The release that a tag refers to by code name or version. `latest` maps to the first. */
function findRelease(releases: Files, tag: string): readonly [string, string] | undefined {
  return Object.entries(releases).find(
    ([name, version]) =>
      /^(latest|rolling|devel)$/.test(tag) || tag.includes(name) || tag.startsWith(version),
  );
}

function accounts(shell: string, noLogin: string, noGroup: string): Files {
  return {
    '/etc/passwd': `root:x:0:0:root:/root:${shell}\nnobody:x:65534:65534:nobody:${noLogin}\n`,
    '/etc/group': `root:x:0:\n${noGroup}:x:65534:\n`,
  };
}

const debianAccounts = accounts('/bin/bash', '/nonexistent:/usr/sbin/nologin', 'nogroup');

export function debianFiles(tag: string): Files {
  const [name, version] = findRelease(debianReleases, tag) ?? ['trixie', '13'];
  const names = `PRETTY_NAME="Debian GNU/Linux ${version} (${name})"\nNAME="Debian GNU/Linux"\n`;
  const versions = `VERSION_ID="${version}"\nVERSION="${version} (${name})"\nVERSION_CODENAME=${name}\n`;
  return { ...debianAccounts, '/etc/os-release': `${names}${versions}ID=debian\n` };
}

function ubuntuFiles(tag: string): Files {
  const [name, version = tag] = findRelease(ubuntuReleases, tag) ?? [];
  const names = `PRETTY_NAME="Ubuntu ${version}${name === undefined ? '' : ' LTS'}"\nNAME="Ubuntu"\n`;
  const versions = `VERSION_ID="${version}"\n${name === undefined ? '' : `VERSION_CODENAME=${name}\n`}`;
  return { ...debianAccounts, '/etc/os-release': `${names}${versions}ID=ubuntu\nID_LIKE=debian\n` };
}

function alpineFiles(tag: string): Files {
  const [, minor = '3.24', patch = '.0'] = /^(\d+\.\d+)(\.\d+)?/.exec(tag) ?? [];
  return {
    ...accounts('/bin/sh', '/:/sbin/nologin', 'nobody'),
    '/etc/alpine-release': `${minor}${patch}\n`,
    '/etc/os-release': `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${minor}${patch}\nPRETTY_NAME="Alpine Linux v${minor}"\n`,
  };
}

/** Users that official images add, each with a group of the same name and ID. */
const ownUsers = new Map(Object.entries({ nginx: 101, redis: 999, postgres: 999, node: 1000 }));

export function systemFiles(repository: string, tag: string): Files | undefined {
  const name = repository.replace('docker.io/library/', '');
  const files = baseFiles(name, tag);
  const id = ownUsers.get(name);
  if (files === undefined || id === undefined) return files;
  return {
    ...files,
    '/etc/passwd': `${files['/etc/passwd'] ?? ''}${name}:x:${id}:${id}::/nonexistent:/bin/false\n`,
    '/etc/group': `${files['/etc/group'] ?? ''}${name}:x:${id}:\n`,
  };
}

/**
 * Undefined if the image's base is unknown. An application whose tag doesn't specify a base release
 * gets the newest.
 */
function baseFiles(name: string, tag: string): Files | undefined {
  if (name === 'busybox') return accounts('/bin/sh', '/home:/bin/false', 'nobody');
  if (name === 'alpine') return alpineFiles(tag);
  if (name === 'ubuntu') return ubuntuFiles(tag);
  if (name === 'debian') return debianFiles(tag);
  if (tag.includes('alpine')) return alpineFiles(tag.replace(/.*alpine/, ''));
  return onDebian.has(name) ? debianFiles(tag.replace(/^[\d.]+/, '')) : undefined;
}
