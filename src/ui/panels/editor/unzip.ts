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
 * The files that the zip file's directory lists. Reading one throws if it's damaged, or as soon as it
 * exceeds its declared size.
 */
export async function listZip(zip: Uint8Array) {
  configure({ chunkSize, useWebWorkers: false });

  // The caller skips a name such as `../a`, and keeps the other files.
  const reader = new ZipReader(new Uint8ArrayReader(zip), {
    decodeText,
    filenameValidation: 'tolerant',
  });

  // Some writers' local headers disagree with their directory, which is all that we go by.
  const checks = { checkCrc32: true, checkOverlappingEntry: true, checkLocalDirectory: false };
  const files = [];
  let count = 0;
  for await (const entry of reader.getEntriesGenerator()) {
    if (!entry.directory && !nameOf(entry).endsWith('/'))
      files.push({
        name: nameOf(entry),
        size: Math.max(entry.compressedSize, entry.uncompressedSize),
        bytes: () => entry.getData(new Uint8ArrayWriter(), checks),
      });
    if (++count % entriesPerTask === 0) await new Promise((resolve) => setTimeout(resolve));
  }

  return files;
}
