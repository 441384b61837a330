// The images on the node's disk: one record per name below /var/lib/containerd/images/, e.g.
// .../docker.io/library/nginx:latest. The cluster module preloads images by writing such records; a
// pull writes the same.
import { omitEmpty } from '#lib/defined-fields.ts';
import type { Disk } from '#kernel/host.ts';
import type { ImageRecord } from '#wire/node/cri.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { type ImageContent, standInUser } from '#images/image-content.ts';

export const imageFolder = '/var/lib/containerd/images';

export type StoredImage = ImageContent;

export interface FoundImage {
  readonly name: string;
  readonly image: StoredImage;
}

export function findImage(disk: Disk, text: string): FoundImage | undefined {
  const name = parseImageName(text);
  if ('problem' in name) return undefined;

  const image = disk.read(`${imageFolder}/${name.canonical}`);
  return isStoredImage(image) ? { name: name.canonical, image } : undefined;
}

/** Synced at the end of a pull, so that a cache survives a power loss. */
export function storeImage(disk: Disk, canonical: string, image: StoredImage): void {
  disk.write(`${imageFolder}/${canonical}`, image);
}

export function removeImage(disk: Disk, text: string): string | undefined {
  const found = findImage(disk, text);
  if (found === undefined) return undefined;
  disk.remove(`${imageFolder}/${found.name}`);
  return found.name;
}

export function listImages(disk: Disk): readonly ImageRecord[] {
  const byDigest = new Map<
    string,
    { tags: string[]; digests: string[]; sizeBytes: number; uid: number }
  >();

  for (const path of disk.list(imageFolder)) {
    const image = disk.read(path);
    if (!isStoredImage(image)) continue;

    const name = path.slice(imageFolder.length + 1);
    const entry = byDigest.get(image.digest) ?? {
      tags: [],
      digests: [],
      sizeBytes: image.sizeBytes,
      uid: userOf(image),
    };
    if (!name.includes('@')) entry.tags.push(name);
    entry.digests.push(imageReference(name, image));
    byDigest.set(image.digest, entry);
  }

  return [...byDigest].map(([id, entry]) => ({
    id,
    repoTags: entry.tags,
    repoDigests: [...new Set(entry.digests)],
    sizeBytes: entry.sizeBytes,
    uid: entry.uid,
  }));
}

/** The image's uid. An unknown image gets the non-root stand-in user. */
const userOf = (image: StoredImage): number =>
  Number(image.user ?? (image.isStandIn === true ? standInUser : 0));

export function imageRecord(found: FoundImage): ImageRecord {
  return {
    id: found.image.digest,
    repoTags: found.name.includes('@') ? [] : [found.name],
    repoDigests: [imageReference(found.name, found.image)],
    sizeBytes: found.image.sizeBytes,
    uid: userOf(found.image),
    ...omitEmpty({ username: found.image.userName }),
  };
}

/** `docker.io/library/nginx@sha256:...` */
export function imageReference(name: string, image: StoredImage): string {
  const bare = name.replace(/@.*$/, '');
  const colon = bare.lastIndexOf(':');
  return `${colon > bare.lastIndexOf('/') ? bare.slice(0, colon) : bare}@${image.digest}`;
}

function isStoredImage(value: unknown): value is StoredImage {
  return (
    typeof value === 'object' &&
    value !== null &&
    typeof (value as StoredImage).program === 'string'
  );
}
