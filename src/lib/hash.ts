// FNV-1a 32 bit, and the canonical text of a value that is hashed.
// The kernel has its own FNV for the history's hash, because neither module may import the other.
import { encodeUtf8 } from './base64.ts';

/** hash/fnv New32a over the text's UTF-8 bytes, as an unsigned number. */
export function fnv32a(text: string, seed = 0x811c9dc5): number {
  let hash = seed >>> 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) return fnv32aBytes(encodeUtf8(text.slice(i)), hash);
    hash = Math.imul(hash ^ code, 0x01000193);
  }

  return hash >>> 0;
}

export function fnv32aBytes(bytes: readonly number[], seed: number): number {
  let hash = seed;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/**
 * Returns the same string for equal JSON values, regardless of key order. Undefined members are
 * omitted.
 */
export function canonicalText(value: unknown): string {
  if (value === null || typeof value !== 'object')
    return value === undefined ? 'null' : JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(',')}]`;

  const record = value as Readonly<Record<string, unknown>>;
  const keys = Object.keys(record)
    .filter((key) => record[key] !== undefined)
    .sort();

  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonicalText(record[key])}`).join(',')}}`;
}
