// IP addresses and CIDRs as numbers: parsed like Go's netip, and printed in canonical form.
import { memoize } from '#lib/memoize.ts';
import ipaddr from 'ipaddr.js';

export interface Ip {
  readonly family: 4 | 6;
  readonly bits: bigint;
}
export interface Cidr {
  readonly ip: Ip;
  readonly prefix: number;
}

const widthOf = (family: 4 | 6): number => (family === 4 ? 32 : 128);

/** Returns undefined if invalid. Leading zeros, zones and IPv4-mapped IPv6 are rejected. */
export const parseIp = memoize((text: string): Ip | undefined => {
  // ipaddr.js accepts more formats than Go does: octal, hexadecimal, zones, long groups.
  const isStrict =
    /^((0|[1-9]\d{0,2})\.){3}(0|[1-9]\d{0,2})$/.test(text) ||
    /^([\da-f]{0,4}:){2,8}[\da-f]{0,4}$/i.test(text);
  if (!isStrict || !ipaddr.isValid(text)) return undefined;

  const bytes = ipaddr.parse(text).toByteArray();
  return {
    family: bytes.length === 4 ? 4 : 6,
    bits: bytes.reduce((bits, byte) => (bits << 8n) | BigInt(byte), 0n),
  };
}, 1 << 15);

export function parseCidr(text: string): Cidr | undefined {
  const slash = text.indexOf('/');
  if (slash < 0) return undefined;

  const ip = parseIp(text.slice(0, slash));
  const digits = text.slice(slash + 1);
  if (ip === undefined || !/^(0|[1-9]\d{0,2})$/.test(digits) || Number(digits) > widthOf(ip.family))
    return undefined;
  return { ip, prefix: Number(digits) };
}

/** Zeroes all bits after the prefix. */
export function maskIp(ip: Ip, prefix: number): Ip {
  const rest = BigInt(widthOf(ip.family) - prefix);
  return { family: ip.family, bits: (ip.bits >> rest) << rest };
}

/** Dotted decimal, or the form of RFC 5952. */
export function formatIp({ family, bits }: Ip): string {
  const bytes = Array.from({ length: widthOf(family) / 8 }, (_, index) =>
    Number((bits >> BigInt(8 * index)) & 255n),
  );

  return ipaddr.fromByteArray(bytes.reverse()).toString();
}

export const notAnIp = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
