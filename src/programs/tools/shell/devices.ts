// /dev/zero and /dev/urandom. They never end, so a reader that specifies no length gets enough for
// a password or a key.
import type { Host } from '#kernel/host.ts';
import { checkSize } from './limits.ts';

export const isEndlessDevice = (path: string): boolean => /^\/dev\/(zero|u?random)$/.test(path);

/**
 * One character for each byte, in the form that `bytesOf` reads. Undefined if the path isn't one of
 * these devices.
 */
export function readDevice({ random }: Host, path: string, length = 16_384): string | undefined {
  if (!isEndlessDevice(path)) return undefined;
  checkSize(length);
  if (path === '/dev/zero') return '\0'.repeat(length);

  let text = '';
  while (text.length < length) {
    const byte = random.below(256);
    text += String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte);
  }

  return text;
}
