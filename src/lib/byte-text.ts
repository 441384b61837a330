// Lossless conversion between bytes and strings. Valid UTF-8 decodes normally, and every other byte
// becomes a lone surrogate U+DC80..U+DCFF (like Python's `surrogateescape`). This lets pipes and
// files be strings and still carry an archive.
import { utf8SequenceLength } from './base64.ts';

/**
 * After these lead bytes, UTF-8 restricts the second byte: no overlong forms, no surrogates,
 * nothing above U+10FFFF.
 */
const secondByteRanges: Readonly<Record<number, readonly [number, number]>> = {
  0xe0: [0xa0, 0xbf],
  0xed: [0x80, 0x9f],
  0xf0: [0x90, 0xbf],
  0xf4: [0x80, 0x8f],
};

/**
 * The length of the UTF-8 sequence that starts at `at`: 0 if it's invalid, or -1 if it's truncated.
 */
function sequenceAt(bytes: Uint8Array, at: number): number {
  const first = bytes[at] as number;
  const length = utf8SequenceLength(first);
  for (let i = 1; i < length; i++) {
    const next = bytes[at + i];
    if (next === undefined) return -1;

    const [least, most] = (i === 1 ? secondByteRanges[first] : undefined) ?? [0x80, 0xbf];
    if (next < least || next > most) return 0;
  }

  return length;
}

/** Decodes text that arrives in chunks. It buffers a character that is split between two chunks. */
export class ByteTextDecoder {
  private held: Uint8Array = new Uint8Array();

  /** With `last`, an incomplete trailing character is emitted instead of buffered. */
  decode(piece: Uint8Array, last = false): string {
    let bytes = piece;
    if (this.held.length > 0) {
      bytes = new Uint8Array(this.held.length + piece.length);
      bytes.set(this.held);
      bytes.set(piece, this.held.length);
      this.held = new Uint8Array();
    }

    const parts: string[] = [];
    let units: number[] = [];
    for (let at = 0; at < bytes.length;) {
      const length = sequenceAt(bytes, at);
      if (length < 0 && !last) {
        this.held = bytes.slice(at);
        break;
      }

      at += push(units, bytes, at, length);
      if (units.length < 4096) continue;
      parts.push(String.fromCharCode(...units));
      units = [];
    }

    return parts.join('') + String.fromCharCode(...units);
  }
}

function push(units: number[], bytes: Uint8Array, at: number, length: number): number {
  const byte = (i: number): number => bytes[at + i] as number;
  if (length < 1) {
    units.push(0xdc00 | byte(0));
    return 1;
  }

  if (length === 1) units.push(byte(0));
  else if (length === 2) units.push(((byte(0) & 0x1f) << 6) | (byte(1) & 0x3f));
  else if (length === 3)
    units.push(((byte(0) & 0x0f) << 12) | ((byte(1) & 0x3f) << 6) | (byte(2) & 0x3f));
  else {
    const code =
      (((byte(0) & 0x07) << 18) |
        ((byte(1) & 0x3f) << 12) |
        ((byte(2) & 0x3f) << 6) |
        (byte(3) & 0x3f)) -
      0x10000;
    units.push(0xd800 | (code >> 10), 0xdc00 | (code & 0x3ff));
  }

  return length;
}

export function textOfBytes(bytes: Uint8Array): string {
  return new ByteTextDecoder().decode(bytes, true);
}

/** How many bytes the character at `at` represents, and how many code units it occupies. */
function measure(text: string, at: number): { readonly bytes: number; readonly units: number } {
  const unit = text.charCodeAt(at);
  if (unit < 0x80) return { bytes: 1, units: 1 };
  if (unit < 0x800) return { bytes: 2, units: 1 };
  if (unit >= 0xd800 && unit < 0xdc00) {
    const next = text.charCodeAt(at + 1);
    if (next >= 0xdc00 && next < 0xe000) return { bytes: 4, units: 2 };
  }

  return { bytes: unit >= 0xdc80 && unit <= 0xdcff ? 1 : 3, units: 1 };
}

export function byteLengthOf(text: string): number {
  let length = 0;
  for (let at = 0; at < text.length;) {
    const { bytes, units } = measure(text, at);
    length += bytes;
    at += units;
  }

  return length;
}

/**
 * The index in the string after `count` bytes from index `from`; undefined when there are fewer.
 */
export function indexAfterBytes(text: string, from: number, count: number): number | undefined {
  let left = count;
  let at = from;
  while (left > 0) {
    if (at >= text.length) return undefined;

    const { bytes, units } = measure(text, at);
    left -= bytes;
    at += units;
  }

  return at;
}

export function bytesOfText(text: string): Uint8Array {
  const bytes = new Uint8Array(byteLengthOf(text));
  let to = 0;
  for (let at = 0; at < text.length;) {
    const size = measure(text, at);
    const unit = text.charCodeAt(at);
    const code =
      size.units === 2
        ? 0x10000 + ((unit & 0x3ff) << 10) + (text.charCodeAt(at + 1) & 0x3ff)
        : unit;

    if (size.bytes === 1) bytes[to] = unit & 0xff;
    else {
      if (size.bytes === 2) bytes[to] = 0xc0 | (code >> 6);
      else if (size.bytes === 3) bytes[to] = 0xe0 | (code >> 12);
      else bytes[to] = 0xf0 | (code >> 18);
      for (let i = 1; i < size.bytes; i++)
        bytes[to + i] = 0x80 | ((code >> (6 * (size.bytes - 1 - i))) & 0x3f);
    }

    to += size.bytes;
    at += size.units;
  }

  return bytes;
}

/** Whether the text has a NUL, or a byte that isn't part of a valid character. */
export const isBinary = (text: string): boolean => /\0|\p{Surrogate}/u.test(text);
