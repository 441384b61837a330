// The bytes in a link, as base64url that survives being pasted as bare text. Markdown and chat apps
// take a final `_` or `-` for punctuation, and leave it out of the link.
import { decodeBase64Bytes, encodeBase64Bytes } from './base64.ts';

/** May add a byte, so `bytes` must mark their own end, as a deflate stream does. */
export function encodeLinkText(bytes: Uint8Array): string {
  const text = encodeBase64Bytes(Array.from(bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

  return /[_-]$/.test(text) ? `${text}AA` : text;
}

/**
 * Fills the last group of four with `_`. That repairs an older link that has lost them, and only
 * adds bytes after the end of any other. Undefined if `text` has other characters than base64url's.
 */
export function decodeLinkText(text: string): Uint8Array | undefined {
  const whole = text.padEnd(Math.ceil(text.length / 4) * 4, '_');
  const bytes = decodeBase64Bytes(whole.replaceAll('-', '+').replaceAll('_', '/'));
  return bytes && Uint8Array.from(bytes);
}
