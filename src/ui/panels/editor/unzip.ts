// Unpacks an untrusted zip file, whose entries may overlap or understate their size.
import { Unzip, UnzipInflate, unzipSync } from 'fflate';
import { pushInSlices } from '#api/meta/push-in-slices.ts';

/** An entry takes at least this much of the zip file's directory. */
const leastEntryBytes = 46;

/** The declared sizes of the files that `admits` accepts, by name. Nothing is unpacked yet. */
function listFiles(zip: Uint8Array, admits: (name: string, size: number) => boolean) {
  const sizes = new Map<string, number>();
  let count = 0;
  unzipSync(zip, {
    filter({ name, size, originalSize }) {
      if (++count * leastEntryBytes > zip.length) throw new Error('more entries than fit');
      if (!name.endsWith('/') && admits(name, Math.max(size, originalSize)))
        sizes.set(name, originalSize);
      return false;
    },
  });

  return sizes;
}

/**
 * Returns the files that `admits` accepts, by name.
 * @throws if the zip file is damaged, or as soon as a file exceeds its declared size.
 */
export function unzip(
  zip: Uint8Array,
  admits: (name: string, size: number) => boolean,
): Map<string, Uint8Array> {
  const sizes = listFiles(zip, admits);
  const files = new Map<string, Uint8Array>();
  const incomplete = new Set(sizes.keys());

  const stream = new Unzip((file) => {
    const size = sizes.get(file.name);
    if (size === undefined || files.has(file.name)) return;

    const content = new Uint8Array(size);
    let length = 0;
    files.set(file.name, content);
    file.ondata = (error, part) => {
      if (error) throw error;
      if (length + part.length > size) throw new Error(`${file.name} exceeds its declared size`);

      content.set(part, length);
      length += part.length;
      if (length === size) incomplete.delete(file.name);
    };

    file.start();
  });
  stream.register(UnzipInflate);
  pushInSlices(stream, zip);

  if (incomplete.size > 0) throw new Error('a file is missing or cut short');
  return files;
}
