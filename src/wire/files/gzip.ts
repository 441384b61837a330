// gzip, for chart archives, Helm releases and `tar -z`. Contents are passed as byte text
// (lib/byte-text.ts).
import { Gunzip, gzipSync } from 'fflate';
import { bytesOfText, textOfBytes } from '#lib/byte-text.ts';
import { pushInSlices } from '#lib/push-in-slices.ts';

const maxBytes = 64 * 1024 * 1024;

export const isGzip = (text: string): boolean => text.startsWith('\x1f\udc8b');

/** The header has no timestamp, so the same text always produces the same bytes. */
export const gzip = (text: string): string =>
  textOfBytes(gzipSync(bytesOfText(text), { mtime: 0 }));

/** Returns undefined if the data is corrupted, or decompresses to more than 64 MiB. */
export function gunzip(text: string): string | undefined {
  const bytes = bytesOfText(text);
  try {
    const size = new DataView(bytes.buffer, bytes.byteOffset).getUint32(bytes.length - 4, true);
    if (size > maxBytes) return undefined;

    const content = new Uint8Array(size);
    let length = 0;
    const stream = new Gunzip((part) => {
      // This throws once the data exceeds its declared size.
      content.set(part, length);
      length += part.length;
    });
    pushInSlices(stream, bytes);
    return length === size && isGzip(text) ? textOfBytes(content) : undefined;
  } catch {
    return undefined;
  }
}
