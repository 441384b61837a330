// Computes a value's size and checksum. Values are immutable, so all members share the recent
// results.
import { memoizeByIdentity } from '#lib/memoize.ts';

const table = new Uint32Array(256);
for (let i = 0; i < 256; i++) {
  let value = i;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
  table[i] = value;
}

function mixByte(crc: number, byte: number): number {
  return (table[(crc ^ byte) & 255] as number) ^ (crc >>> 8);
}

/** Updates a checksum with an integer. */
export function mixNumber(crc: number, value: number): number {
  let sum = mixByte(crc, value < 0 ? 45 : 43);
  let rest = value >= 0 ? value : -value;
  // Shifts work only up to 32 bits, so larger numbers are divided.
  for (; rest > 0xffffffff; rest = Math.floor(rest / 256)) sum = mixByte(sum, rest % 256);
  let low = rest >>> 0;
  do {
    sum = mixByte(sum, low & 255);
    low >>>= 8;
  } while (low > 0);

  return sum;
}

/** Updates a checksum with a string. */
export function mixText(crc: number, text: string): number {
  let sum = crc;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    sum = (table[(sum ^ code) & 255] as number) ^ (sum >>> 8);
    if (code > 255) sum = mixByte(sum, code >>> 8);
  }

  return sum;
}

/**
 * Fields whose size and checksum are cached separately, because they are measured repeatedly:
 * stored values, request bodies, and the parts that an object's revisions share.
 */
const cachedFields: ReadonlySet<string> = new Set(['value', 'spec', 'fieldsV1', 'body']);
/** Lists whose items are cached separately, because consecutive snapshots share them. */
const cachedLists: ReadonlySet<string> = new Set(['versions', 'history']);

/** The approximate length of a value as JSON. */
export function bytesOf(value: unknown): number {
  return typeof value === 'object' && value !== null ? cachedBytes(value) : countBytes(value);
}

const cachedBytes = memoizeByIdentity(countBytes);

function countBytes(value: unknown): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value === 'number') return value < 10 && value >= 0 ? 1 : 6;
  if (typeof value !== 'object' || value === null) return value === undefined ? 0 : 4;

  let bytes = 2;
  if (Array.isArray(value)) for (const item of value) bytes += 1 + countBytes(item);
  else
    for (const key in value) {
      const item = (value as Readonly<Record<string, unknown>>)[key];
      if (item === undefined) continue;
      bytes +=
        key.length +
        4 +
        (typeof item === 'object' && cachedFields.has(key) ? bytesOf(item) : countBytes(item));
    }

  return bytes;
}

/** CRC-32C over a value's structure. */
export function checksumOf(value: unknown): number {
  return (
    (typeof value === 'object' && value !== null ? cachedChecksum(value) : mixValue(0, value)) >>> 0
  );
}

const cachedChecksum = memoizeByIdentity((value: object) => mixObject(0, value));

function mixValue(crc: number, value: unknown): number {
  switch (typeof value) {
    case 'string':
      return mixText(mixByte(crc, 1), value);
    case 'number':
      return Number.isInteger(value)
        ? mixNumber(mixByte(crc, 2), value)
        : mixText(mixByte(crc, 3), String(value));
    case 'boolean':
      return mixByte(crc, value ? 4 : 5);
    case 'object':
      return value === null ? mixByte(crc, 6) : mixObject(crc, value);
    default:
      return mixByte(crc, 7);
  }
}

function mixObject(crc: number, value: object): number {
  if (Array.isArray(value)) return mixByte(value.reduce<number>(mixValue, mixByte(crc, 8)), 9);

  let sum = mixByte(crc, 10);
  for (const key in value) {
    const item = (value as Readonly<Record<string, unknown>>)[key];
    if (item === undefined) continue;
    sum = mixText(sum, key);
    if (typeof item !== 'object' || item === null) sum = mixValue(sum, item);
    else if (cachedFields.has(key)) sum = mixNumber(sum, checksumOf(item));
    else if (cachedLists.has(key) && Array.isArray(item))
      for (const each of item) sum = mixNumber(sum, checksumOf(each));
    else sum = mixObject(sum, item);
  }

  return mixByte(sum, 11);
}
