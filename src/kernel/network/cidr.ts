// IPv4 addresses and blocks, as numbers: just enough arithmetic for routing.

/** `10.1.2.3` as an unsigned 32-bit number; undefined when it is not an IPv4 address. */
export function parseIpv4(text: string): number | undefined {
  const parts = text.split('.');
  if (parts.length !== 4) return undefined;

  let value = 0;
  for (const part of parts) {
    if (!/^\d{1,3}$/.test(part)) return undefined;

    const byte = Number(part);
    if (byte > 255) return undefined;
    value = value * 256 + byte;
  }

  return value;
}

export function formatIpv4(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.');
}

export interface Cidr {
  readonly base: number;
  readonly bits: number;
  /** The number of addresses. */
  readonly size: number;
}

export function parseCidr(text: string): Cidr | undefined {
  const [address = '', length = '32'] = text.split('/');
  const base = parseIpv4(address);
  const bits = Number(length);
  if (base === undefined || !(bits >= 0 && bits <= 32)) return undefined;

  const size = 2 ** (32 - bits);
  return { base: base - (base % size), bits, size };
}

export function cidrContains(cidr: Cidr, address: number): boolean {
  return address >= cidr.base && address < cidr.base + cidr.size;
}

/** Splits `ip:port` into its two parts. The IP may be empty. */
export function splitAddress(address: string): { readonly ip: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { ip: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}

/**
 * Whether one of the blocks contains the address. A string that isn't an IPv4 address or block
 * matches nothing.
 */
export function isInRanges(ranges: readonly string[], ip: string): boolean {
  const address = parseIpv4(ip);
  return ranges.some((range) => {
    const cidr = parseCidr(range.trim());
    return cidr !== undefined && address !== undefined && cidrContains(cidr, address);
  });
}
