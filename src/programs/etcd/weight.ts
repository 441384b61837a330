// Computes a value's size and checksum in one walk. Values are never changed, so all members share the recent results.
import { IdentityCache } from '../../api/meta/memoize.ts';

export interface Weight {
  /** Approximate size as JSON. */
  readonly bytes: number;
  /** CRC-32C over its structure. */
  readonly crc: number;
}

const table = new Uint32Array(256);
for (let i = 0; i < 256; i++) {
  let value = i;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
  table[i] = value;
}

function mixByte(crc: number, byte: number): number {
  return (table[(crc ^ byte) & 255] as number) ^ (crc >>> 8);
}

/** Continues a checksum over a whole number. */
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

/** Continues a checksum over a text. */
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
 * Fields whose size and checksum are cached separately, because they are measured repeatedly: stored values, request bodies, and the parts
 * that an object's revisions share.
 */
const cachedFields: ReadonlySet<string> = new Set(['value', 'spec', 'fieldsV1', 'body']);
/** Lists whose items are cached separately, because consecutive snapshots share them. */
const cachedLists: ReadonlySet<string> = new Set(['versions', 'history']);

const known = new IdentityCache<Weight>();
let bytes = 0;

export function weigh(value: unknown): Weight {
  const outer = bytes;
  if (typeof value !== 'object' || value === null) {
    bytes = 0;
    const weight = { crc: walk(0, value) >>> 0, bytes };
    bytes = outer;
    return weight;
  }
  const before = known.get(value);
  if (before !== undefined) return before;
  bytes = 0;
  const crc = walkObject(0, value);
  const weight = { bytes, crc: crc >>> 0 };
  bytes = outer;
  known.set(value, weight);
  return weight;
}

function walk(crc: number, value: unknown): number {
  switch (typeof value) {
    case 'string':
      bytes += value.length + 2;
      return mixText(mixByte(crc, 1), value);
    case 'number':
      bytes += value < 10 && value >= 0 ? 1 : 6;
      return Number.isInteger(value) ? mixNumber(mixByte(crc, 2), value) : mixText(mixByte(crc, 3), String(value));
    case 'boolean':
      bytes += 4;
      return mixByte(crc, value ? 4 : 5);
    case 'object':
      if (value === null) {
        bytes += 4;
        return mixByte(crc, 6);
      }
      return walkObject(crc, value);
    default:
      return mixByte(crc, 7);
  }
}

function mixWeight(crc: number, weight: Weight): number {
  bytes += weight.bytes;
  return mixNumber(crc, weight.crc);
}

function walkObject(crc: number, value: object): number {
  bytes += 2;
  if (Array.isArray(value)) {
    let sum = mixByte(crc, 8);
    for (const item of value) {
      bytes++;
      sum = walk(sum, item);
    }
    return mixByte(sum, 9);
  }
  let sum = mixByte(crc, 10);
  const object = value as Readonly<Record<string, unknown>>;
  for (const key in object) {
    const item = object[key];
    if (item === undefined) continue;
    bytes += key.length + 4;
    sum = mixText(sum, key);
    if (typeof item !== 'object' || item === null) sum = walk(sum, item);
    else if (cachedFields.has(key)) sum = mixWeight(sum, weigh(item));
    else if (cachedLists.has(key) && Array.isArray(item)) {
      bytes += 2 + item.length;
      for (const each of item) sum = mixWeight(sum, weigh(each));
    } else sum = walkObject(sum, item);
  }
  return mixByte(sum, 11);
}
