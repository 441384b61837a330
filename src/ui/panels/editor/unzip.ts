// Unpacks an untrusted zip file, whose entries may overlap or understate their size.
import {
  configure,
  Uint8ArrayReader,
  Uint8ArrayWriter,
  ZipReader,
  type FileEntry,
} from '@zip.js/zip.js/lib/zip-core-custom.js';

/** Deflate expands data about 1,000 times at most, so a chunk yields up to 16 MB. */
const chunkSize = 16 * 1024;
/** A directory can list a million entries, so the page gets a turn after this many. */
const entriesPerTask = 1000;

/** Korean Windows writes names in its own code page, and doesn't say so. Undefined leaves it to the library. */
function decodeText(bytes: Uint8Array, encoding: string): string | undefined {
  if (encoding !== 'cp437') return undefined;

  const korean = new TextDecoder('euc-kr').decode(bytes);
  return /^[ -~ㄱ-ㅣ가-힣]*$/.test(korean) ? korean : undefined;
}

/** Some Windows tools separate folders with backslashes. */
const nameOf = ({ filename }: FileEntry): string => filename.replaceAll('\\', '/');

/**
 * Returns the files that the zip file's directory lists and `admits` accepts, by name.
 * @throws if the zip file is damaged, or as soon as a file exceeds its declared size.
 */
export async function unzip(
  zip: Uint8Array,
  admits: (name: string, size: number) => boolean,
): Promise<Map<string, Uint8Array>> {
  configure({ chunkSize, useWebWorkers: false });

  // `admits` refuses a name such as `../a`, without refusing the other files.
  const reader = new ZipReader(new Uint8ArrayReader(zip), {
    decodeText,
    filenameValidation: 'tolerant',
  });

  const admitted: FileEntry[] = [];
  let count = 0;
  for await (const entry of reader.getEntriesGenerator()) {
    const size = Math.max(entry.compressedSize, entry.uncompressedSize);
    if (!entry.directory && !nameOf(entry).endsWith('/') && admits(nameOf(entry), size))
      admitted.push(entry);
    if (++count % entriesPerTask === 0) await new Promise((resolve) => setTimeout(resolve));
  }

  const files = new Map<string, Uint8Array>();
  const checks = { checkCrc32: true, checkOverlappingEntry: true };
  for (const entry of admitted)
    files.set(nameOf(entry), await entry.getData(new Uint8ArrayWriter(), checks));

  return files;
}
