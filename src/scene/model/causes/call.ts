// Reads one attempt to connect from the network's own events: where it went, and why it failed.
import type { EventId, PathHop } from '#kernel/host.ts';
import type { KernelEvent, Place, TraceEvent } from '#kernel/world.ts';
import { parseAddress, serviceOfRule, type Address } from '#wire/address.ts';
import type { CallFailure } from '#wire/call-failure.ts';

export interface Call {
  /** The event that proves it. */
  readonly event: EventId;
  readonly from: Place;
  /** The first machine after the caller's own that the packet was sent to. */
  readonly entry: string | undefined;
  /** `namespace/name` of the Service whose rule handled the packet. */
  readonly service: string | undefined;
  /** The address that the packet was finally sent to, after any Service rule. */
  readonly address: Address;
  /** The last machine on its path. */
  readonly machine: string;
  /** The address of the next machine on its route, if that machine doesn't exist. */
  readonly missingHop?: string | undefined;
  readonly failure: CallFailure | undefined;
}

/** Where a packet for the dialed address was finally sent, after any Service rule. */
const destinationOf = (dialed: string, path: readonly PathHop[]): Address =>
  parseAddress(path.findLast((hop) => hop.backend !== undefined)?.backend ?? dialed);

/** A call that dialed this address, and took this path. */
export function callAlong(event: EventId, from: Place, dialed: string, path: readonly PathHop[]) {
  const rule = path.find((hop) => hop.rule !== undefined)?.rule;
  return {
    event,
    from,
    entry: path.find(({ machine }) => machine !== from.machine)?.machine,
    service: rule && serviceOfRule(rule.name),
    address: destinationOf(dialed, path),
    machine: path.at(-1)?.machine ?? from.machine,
    missingHop: path.at(-1)?.via,
  };
}

/** Why a connection didn't open, from the last hop of its path and the caller's error code. */
export function failureAt(path: readonly PathHop[], code: string): CallFailure {
  const last = path.at(-1);
  if (last?.kind === 'refused') return { kind: 'no-endpoints' };
  if (code === 'ECONNREFUSED') return { kind: 'closed-port' };
  if (last === undefined) return { kind: 'unknown' };

  // A cut link loses a packet that has a complete route.
  const loss = last.loss ?? (last.kind === 'lost' ? 'unknown' : 'cut');
  switch (loss) {
    case 'no-local-endpoints':
    case 'source-range':
    case 'unknown':
      return { kind: loss };
    case 'no-route':
      return { kind: path.some(({ backend }) => backend) ? 'unused-address' : 'no-route' };
    case 'powered-off':
    case 'cut':
      return { kind: 'unreachable', machine: last.machine };
  }
}

/** Undefined unless the event opens a connection, or is the first sign that opening one fails. */
export function callOf({
  id,
  machine,
  process,
  data: traced,
}: Pick<TraceEvent, 'id' | 'machine' | 'process' | 'data'>): Call | undefined {
  const data = traced as KernelEvent;
  switch (data.type) {
    case 'net.opened':
      return { ...callAlong(id, data.from, data.remote, data.path), failure: undefined };
    case 'net.dropped': {
      const { policies, direction } = data;
      const failure = { kind: 'dropped', policies, direction } as const;
      return { ...callAlong(id, data.from, data.target, data.dial?.path ?? []), failure };
    }
    case 'net.failed':
    case 'net.unanswered': {
      // A timeout only repeats the `net.unanswered` or `net.dropped` that came before it.
      if (data.type === 'net.failed' && data.code === 'ETIMEDOUT') return undefined;

      const failure = failureAt(data.path, data.code);
      return { ...callAlong(id, { machine, process }, data.remote, data.path), failure };
    }
    default:
      return undefined;
  }
}
