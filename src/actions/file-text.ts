// Decodes a file from the user's computer.
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { textOfBytes } from '#lib/byte-text.ts';

/** Windows PowerShell writes UTF-16 with a byte order mark. Any other file keeps its bytes. */
export const textOfFile = (bytes: Uint8Array): string =>
  getBOMEncoding(bytes)?.startsWith('utf-16') ? legacyHookDecode(bytes) : textOfBytes(bytes);
