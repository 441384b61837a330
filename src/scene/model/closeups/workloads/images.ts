// The close-up of the user's own images: the copies on the laptop, in the registry and on each node.
import { ascending } from '#lib/order.ts';
import { familiarName } from '#wire/images/image-name.ts';
import { imageFolder, type StoredFile } from '../../../record/file-log.ts';
import type { Snapshot } from '../../snapshot.ts';
import { truncate, type Truncated } from '../pod-tile.ts';

export interface ImageCopy {
  /** As people write it: `ann/site:2`. */
  readonly name: string;
  /** The first 12 digits. */
  readonly digest: string;
  /** The registry has another image under this name. */
  readonly differs: boolean;
  /** It's the latest copy that was made anywhere. */
  readonly isNewest: boolean;
}

export interface ImagePlace {
  readonly machine: string;
  readonly isOff: boolean;
  readonly copies: Truncated<ImageCopy>;
}

export interface ImagesModel {
  readonly name: 'images';
  readonly builders: readonly ImagePlace[];
  /** They list only what was pushed, not the public images. */
  readonly registries: readonly ImagePlace[];
  readonly nodes: Truncated<ImagePlace>;
}

const maxCopies = 3;
const maxNodes = 3;

function readImage({ machine, path, value }: StoredFile) {
  const { digest } = (value ?? {}) as { readonly digest?: unknown };
  if (typeof digest !== 'string') return [];

  const store = imageFolder.exec(path)?.[1];
  const stored = familiarName(path.replace(imageFolder, ''));
  // A registry has a folder for each repository, with a file for each tag.
  const name = store === 'registry' ? stored.replace(/\/([^/]+)$/, ':$1') : stored;
  const repository = name.replace(/(:[^:/@]+)?(@.*)?$/, '');
  return [{ machine, store, name, repository, digest: digest.slice(7, 19) }];
}

/** Undefined until an image has been built, pulled or pushed with docker. */
export function imagesModel(snapshot: Snapshot): ImagesModel | undefined {
  const all = snapshot
    .files()
    .filter(({ kind }) => kind === 'image')
    .flatMap(readImage);
  const own = all.filter(({ store }) => store !== 'containerd/images');
  if (own.length === 0) return undefined;

  const images = all.filter((each) => own.some(({ repository }) => repository === each.repository));
  const pushed = own.filter(({ store }) => store === 'registry');
  const copiesOn = (machine: string, limit: number): Truncated<ImageCopy> => {
    const here = images.filter((each) => each.machine === machine);
    const shown = here.slice(-limit).map((image) => ({
      name: image.name,
      digest: image.digest,
      differs: pushed.some(({ name, digest }) => name === image.name && digest !== image.digest),
      isNewest: image === images.at(-1),
    }));

    return {
      shown: shown.sort((a, b) => ascending(a.name, b.name)),
      more: here.length - shown.length,
    };
  };

  const placesOf = (role: string, limit = maxCopies): readonly ImagePlace[] =>
    snapshot
      .records('machine')
      .filter((each) => each.role === role)
      .map(({ name, on }) => ({ machine: name, isOff: !on, copies: copiesOn(name, limit) }));
  const hasCopy = ({ copies }: ImagePlace) => copies.shown.length > 0;

  // The nodes share one column, so each lists fewer copies.
  const nodes = [...placesOf('master', 2).filter(hasCopy), ...placesOf('worker', 2)];
  const registries = placesOf('registry');
  return {
    name: 'images',
    builders: placesOf('client').filter((each) => each.machine === 'laptop' || hasCopy(each)),
    registries: registries.filter((each) =>
      pushed.length > 0 ? hasCopy(each) : each.machine === 'docker.io',
    ),
    nodes: truncate(nodes, maxNodes, hasCopy),
  };
}
