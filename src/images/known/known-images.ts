// All images whose program is simulated or described. Any other image runs as a stand-in.
import { addons } from './addons.ts';
import { bitnami } from './bitnami.ts';
import { databases } from './databases.ts';
import { demos } from './demos.ts';
import type { KnownImage } from './known-image.ts';
import { languages } from './languages.ts';
import { monitoring } from './monitoring.ts';
import { systems } from './systems.ts';
import { web } from './web.ts';

export const knownImages: ReadonlyMap<string, KnownImage> = new Map(
  [
    ...[...systems, ...languages].map((image) => ({ ...image, isPlain: true })),
    ...databases,
    ...web,
    ...monitoring,
    ...demos,
    ...addons,
    ...bitnami,
  ].map((image) => [image.repository, image]),
);

/** Mirrors of Docker Hub, and Docker Hub itself. */
const copies: readonly (readonly [RegExp, string])[] = [
  [/^.+\/library\//, 'docker.io/library/'],
  [/^mirror\.gcr\.io\//, 'docker.io/'],
  [/^(public\.ecr\.aws\/bitnami|docker\.io\/bitnami(legacy|secure))\//, 'docker.io/bitnami/'],
  [/^public\.ecr\.aws\/(nginx|ubuntu|debian|amazonlinux)\/(?=\1$)/, 'docker.io/library/'],
  [/^docker\.io\/(?=[^/]+$)/, 'docker.io/library/'],
];

/** `repository` includes its registry, e.g. `docker.io/library/nginx`. */
export function findKnownImage(repository: string, tag: string): KnownImage | undefined {
  const known = knownImages.get(
    copies.reduce((each, [prefix, original]) => each.replace(prefix, original), repository),
  );

  return tag.split('-').some((flavour) => known?.standInFlavours?.includes(flavour))
    ? undefined
    : known;
}

/**
 * Whether the tag is a version of an official image that's far beyond its newest, such as
 * `nginx:1.277`. The margins leave room for years of real releases.
 */
export function isImplausibleVersion(repository: string, tag: string): boolean {
  const newest = findKnownImage(repository, tag)?.newest;
  const version = /^(\d+)(?:\.(\d+))?(?:[.-]|$)/.exec(tag);
  if (!repository.startsWith('docker.io/library/') || newest === undefined || version === null)
    return false;

  const [newestMajor = 0, newestMinor = 0] = newest.split('.').map(Number);
  const [major, minor] = [Number(version[1]), Number(version[2] ?? 0)];

  return major > 3 * newestMajor + 2 || minor > newestMinor + 30;
}
