// Chooses a Service's address from MetalLB's pools.
import { formatIpv4, parseCidr, parseIpv4 } from '#kernel/network/cidr.ts';

export interface IpAddressPool {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly addresses: readonly string[];
    readonly autoAssign?: boolean;
    readonly avoidBuggyIPs?: boolean;
    readonly serviceAllocation?: {
      readonly priority?: number;
      readonly namespaces?: readonly string[];
    };
  };
}

export interface Allocation {
  readonly address: string;
  readonly pool: string;
}

/** `192.168.1.240-192.168.1.250` or `192.168.10.0/24`; undefined if invalid. */
export function parseRange(text: string): readonly [first: number, last: number] | undefined {
  if (text.includes('-')) {
    const [first, last] = text.split('-').map((part) => parseIpv4(part.trim()));
    return first === undefined || last === undefined || last < first ? undefined : [first, last];
  }

  const cidr = text.includes('/') ? parseCidr(text) : undefined;
  return cidr && [cidr.base, cidr.base + cidr.size - 1];
}

function* addressesOf({ spec }: IpAddressPool): Generator<string> {
  for (const text of spec.addresses) {
    const [first, last] = parseRange(text) ?? [1, 0];
    for (let number = first; number <= last; number++)
      if (spec.avoidBuggyIPs !== true || (number % 256 !== 0 && number % 256 !== 255))
        yield formatIpv4(number);
  }
}

const contains = (pool: IpAddressPool, address: string): boolean => {
  const number = parseIpv4(address);
  return (
    number !== undefined &&
    pool.spec.addresses.some(
      (text) =>
        number >= (parseRange(text)?.[0] ?? Infinity) && number <= (parseRange(text)?.[1] ?? -1),
    )
  );
};

export const poolOf = (pools: readonly IpAddressPool[], address: string): string | undefined =>
  pools.find((pool) => contains(pool, address))?.metadata.name;

export interface AddressRequest {
  readonly namespace: string;
  readonly address?: string | undefined;
  readonly pool?: string | undefined;
}

/**
 * The first free address in the pools that may serve this namespace, or the reason why there is
 * none.
 */
export function allocate(
  pools: readonly IpAddressPool[],
  taken: ReadonlySet<string>,
  request: AddressRequest,
): Allocation | { readonly problem: string } {
  if (request.address !== undefined) {
    const pool = poolOf(pools, request.address);
    if (pool === undefined) return { problem: `["${request.address}"] is not allowed in config` };
    return taken.has(request.address)
      ? { problem: `can't change sharing key, address also in use` }
      : { address: request.address, pool };
  }

  if (request.pool !== undefined && !pools.some(({ metadata }) => metadata.name === request.pool))
    return { problem: `unknown pool "${request.pool}"` };

  const priority = ({ spec }: IpAddressPool): number =>
    (spec.serviceAllocation?.priority ?? 0) || Infinity;
  const usable = pools
    .filter(({ metadata, spec }) =>
      request.pool === undefined ? spec.autoAssign !== false : metadata.name === request.pool,
    )
    .filter(({ spec }) => spec.serviceAllocation?.namespaces?.includes(request.namespace) ?? true)
    .sort((a, b) => (priority(a) < priority(b) ? -1 : Number(priority(a) > priority(b))));
  for (const pool of usable)
    for (const address of addressesOf(pool))
      if (!taken.has(address)) return { address, pool: pool.metadata.name };
  return {
    problem:
      request.pool === undefined
        ? 'no available IPs'
        : `no available IPs in pool "${request.pool}"`,
  };
}
