// Base64 (RFC 4648, with padding) and UTF-8, implemented here because simulated code has neither
// atob nor TextEncoder.

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** The six-bit value of each character, indexed by character code. */
const bitsOfLetter = Uint8Array.from({ length: 128 }, (_, code) =>
  Math.max(0, alphabet.indexOf(String.fromCharCode(code))),
);
const maxArguments = 8192;

export function encodeUtf8(text: string): number[] {
  const bytes: number[] = [];
  for (let at = 0; at < text.length; at++) {
    let code = text.codePointAt(at) ?? 0;
    if (code > 0xffff) at++;
    if (code >= 0xd800 && code <= 0xdfff) code = 0xfffd;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
    else if (code < 0x10000)
      bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
    else
      bytes.push(
        0xf0 | (code >> 18),
        0x80 | ((code >> 12) & 63),
        0x80 | ((code >> 6) & 63),
        0x80 | (code & 63),
      );
  }

  return bytes;
}

/**
 * Each invalid byte becomes U+FFFD or, with `lossless`, a lone surrogate (U+DC80 to U+DCFF) that
 * `bytesOf` converts back.
 */
export function decodeUtf8(bytes: readonly number[], lossless = false): string {
  if (bytes.length <= maxArguments && bytes.every((byte) => byte < 0x80))
    return String.fromCharCode(...bytes);

  let text = '';
  for (let i = 0; i < bytes.length;) {
    const first = bytes[i] ?? 0;
    const length = utf8SequenceLength(first);
    let code = length === 1 ? first : first & (0x7f >> length);
    let good = length > 0 && i + length <= bytes.length;
    for (let k = 1; good && k < length; k++) {
      const next = bytes[i + k] ?? 0;
      good = (next & 0xc0) === 0x80;
      code = (code << 6) | (next & 63);
    }

    good =
      good &&
      !(length === 3 && (code < 0x800 || (code >= 0xd800 && code <= 0xdfff))) &&
      !(length === 4 && (code < 0x10000 || code > 0x10ffff));
    if (good) text += String.fromCodePoint(code);
    else if (lossless) text += String.fromCharCode(0xdc00 + first);
    else text += '\uFFFD';
    i += good ? length : 1;
  }

  return text;
}

/** Recovers the bytes of a losslessly decoded string. */
export function bytesOf(text: string): number[] {
  const bytes: number[] = [];
  for (const letter of text) {
    const code = letter.charCodeAt(0);
    if (letter.length === 1 && code >= 0xdc80 && code <= 0xdcff) bytes.push(code - 0xdc00);
    else bytes.push(...encodeUtf8(letter));
  }

  return bytes;
}

/** The character pair for every twelve-bit value. */
const pairs: readonly string[] = Array.from(
  { length: 4096 },
  (_, bits) => alphabet.charAt(bits >> 6) + alphabet.charAt(bits & 63),
);

export function encodeBase64Bytes(bytes: readonly number[]): string {
  let text = '';
  const whole = bytes.length - (bytes.length % 3);
  for (let i = 0; i < whole; i += 3) {
    const bits =
      ((bytes[i] as number) << 16) | ((bytes[i + 1] as number) << 8) | (bytes[i + 2] as number);
    text += (pairs[bits >> 12] as string) + (pairs[bits & 4095] as string);
  }

  for (let i = whole; i < bytes.length; i += 3) {
    const a = bytes[i] ?? 0;
    const b = bytes[i + 1];
    const c = bytes[i + 2];
    text += alphabet.charAt(a >> 2) + alphabet.charAt(((a & 3) << 4) | ((b ?? 0) >> 4));
    text += b === undefined ? '=' : alphabet.charAt(((b & 15) << 2) | ((c ?? 0) >> 6));
    text += c === undefined ? '=' : alphabet.charAt(c & 63);
  }

  return text;
}

/** Undefined if the string isn't base64. Skips line breaks, as Go does. */
export function decodeBase64Bytes(text: string): number[] | undefined {
  const clean = text.replace(/[\r\n]/g, '');
  const padding = Number(clean.endsWith('=')) + Number(clean.endsWith('=='));
  const letters = clean.slice(0, clean.length - padding);
  if (clean.length % 4 !== 0 || /[^A-Za-z0-9+/]/.test(letters)) return undefined;

  const bytes: number[] = [];
  for (let at = 0, bits = 0; at < letters.length; at++) {
    bits = (bits << 6) | (bitsOfLetter[letters.charCodeAt(at)] as number);
    // In each group of four, every character after the first completes a byte.
    if (at % 4 !== 0) bytes.push((bits >> (6 - 2 * (at % 4))) & 255);
  }

  return bytes;
}

export function encodeBase64(text: string): string {
  return encodeBase64Bytes(encodeUtf8(text));
}

/** Returns the decoded string, or undefined if the input isn't base64. */
export function decodeBase64(text: string): string | undefined {
  const bytes = decodeBase64Bytes(text);
  return bytes === undefined ? undefined : decodeUtf8(bytes);
}

/** base64url without padding, as used in JSON Web Tokens. */
export function encodeBase64Url(text: string): string {
  return encodeBase64(text).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

export function decodeBase64Url(text: string): string | undefined {
  const plain = text.replace(/-/g, '+').replace(/_/g, '/');
  return decodeBase64(plain + '='.repeat((4 - (plain.length % 4)) % 4));
}

/**
 * The number of bytes in the UTF-8 sequence that starts with this byte; 0 if none can start with
 * it.
 */
export function utf8SequenceLength(first: number): number {
  if (first < 0x80) return 1;
  if (first >= 0xc2 && first < 0xe0) return 2;
  if (first >= 0xe0 && first < 0xf0) return 3;
  if (first >= 0xf0 && first < 0xf5) return 4;
  return 0;
}
