// Visitor traffic is a separate input. A failed request belongs to the input that broke the place
// where its call stopped: that machine, that Service or that namespace's policies.
import type { EventId } from '#kernel/host.ts';
import { endpointChange, hasType } from './effect.ts';
import type { Effect, Traced, TrafficChange } from './effect.ts';
import { hasReachedServer, type FailedCall } from '../../causes/failed-requests.ts';
import { parseRef } from '../../view/catalog.ts';
import type { Timeouts } from './timeouts.ts';

interface Cause {
  readonly root: EventId;
  readonly atMs: number;
}
interface Outage {
  readonly atMs: number;
  /** The inputs whose stories have told of it, plus any repairs during it. */
  readonly roots: EventId[];
  lastFailureMs: number;
  /** The places that have been reported, by the input that broke them. */
  readonly places: Map<EventId, Set<string>>;
}
/** The requests of one client that failed in the current second. */
interface Failures {
  error: string;
  /** One call for each place. */
  readonly calls: Map<string, FailedCall>;
}
export type AttributedChange = readonly [root: EventId, change: TrafficChange];

const routingKinds = ['Service', 'NetworkPolicy', 'Ingress', 'HTTPRoute', 'Gateway'];
/** It changes some time after a control plane node fails, but visitors don't use it. */
const apiServerEndpoints = 'EndpointSlice/default/kubernetes';
/** A hung request has timed out after this long. */
const timeoutMs = 10_000;
/** An outage is over after more than this without a failure. The health line averages over as long. */
const recoveryMs = 3000;

/** More places than this wouldn't make a story any clearer. */
const maxPlaces = 4;

/** Where a call stopped: at a Service if one handled it, or else at a machine. */
export const placeOf = ({ service, machine }: FailedCall): string => service ?? machine;

function changesRouting({ data: { object, action } }: Effect<'write'>): boolean {
  const isNewService = object.kind === 'Service' && action === 'create';
  return routingKinds.includes(object.kind) && !isNewService;
}

/** How long after this effect a request that it broke may still be waiting for its timeout. */
export function failureDelayMs(effect: Effect): number {
  if (!hasType(effect, 'write')) return 0;
  return changesRouting(effect) || endpointChange(effect).removed.length > 0 ? 5000 : 0;
}

export class TrafficWatch {
  private harm: Cause | undefined;
  private help: Cause | undefined;
  /** A fault whose impact on traffic has yet to be reported. */
  private fault: Cause | undefined;
  private readonly repairs = new Set<EventId>();
  /** All keyed by client name. */
  private readonly outages = new Map<string, Outage>();
  private readonly targets = new Map<string, string>();
  private readonly failures = new Map<string, Failures>();
  /** The input that last changed a Service or took endpoints from it, by `namespace/name`. */
  private readonly services = new Map<string, EventId>();
  /** The input that last changed a NetworkPolicy, by namespace. */
  private readonly policies = new Map<string, EventId>();
  private readonly timeouts: Pick<Timeouts, 'blocking'>;

  constructor(timeouts: Pick<Timeouts, 'blocking'>) {
    this.timeouts = timeouts;
  }

  /** The map counts whole seconds, so a failure is reported at the end of its second. */
  noteFailure({ name, error }: Traced<'traffic.failed'>, call: FailedCall | undefined): void {
    const failures = this.failures.get(name) ?? { error, calls: new Map() };
    this.failures.set(name, failures);

    failures.error = error;
    // If the call reached its server, the error already says all that is known.
    if (call !== undefined && !hasReachedServer(call)) failures.calls.set(placeOf(call), call);
  }

  /** Records an effect that may break or restore requests. */
  note(root: EventId, effect: Effect): void {
    if (this.targets.size === 0) return;

    const cause = { root, atMs: effect.atMs };
    if (hasType(effect, 'fault')) {
      if (effect.data.isRepair) this.help = cause;
      else this.harm = this.fault = cause;
      if (effect.data.isRepair && effect.event === root) this.noteRepair(root);
    }

    if (!hasType(effect, 'write') || effect.object === apiServerEndpoints) return;

    const isRule = changesRouting(effect);
    const { added, removed } = endpointChange(effect);
    if (isRule || added.length > 0) this.help = cause;
    if (!isRule && removed.length === 0) return;

    // A node that is back reports the pods that it lost. That's the fault's damage, not the repair's.
    const { kind, namespace, name } = parseRef(effect.workload ?? '');
    if (this.repairs.has(root)) return void this.services.delete(`${namespace}/${name}`);

    this.harm = cause;
    if (kind === 'Service') this.services.set(`${namespace}/${name}`, root);
    if (kind === 'NetworkPolicy') this.policies.set(namespace, root);
  }

  private noteRepair(root: EventId): void {
    this.repairs.add(root);
    for (const outage of this.outages.values()) outage.roots.push(root);
  }

  /** The input that broke the place where a call stopped, if the call shows that. */
  culpritOf({ failure, service = '', machine }: FailedCall): EventId | undefined {
    switch (failure.kind) {
      case 'unreachable':
        return this.timeouts.blocking(failure.machine);
      case 'dropped':
        return this.policies.get(failure.policies[0]?.split('/')[0] ?? '');
      case 'no-endpoints':
      case 'no-local-endpoints':
      case 'source-range':
        return this.services.get(service);
      case 'closed-port':
      case 'unused-address':
        return this.timeouts.blocking(machine) ?? this.services.get(service);
      default:
        return undefined;
    }
  }

  *see(atMs: number, data: Traced<'traffic.second'>): Iterable<AttributedChange> {
    const { name, target } = data;
    this.targets.set(name, target);
    if (data.failed > 0) return yield* this.seeFailures(atMs, data);
    if (data.ok === 0) return;

    const change = { type: 'traffic', target, error: '', outageMs: 0 } as const;
    const outage = this.outages.get(name);
    const { help, fault } = this;
    if (outage !== undefined && atMs - outage.lastFailureMs > recoveryMs) {
      this.outages.delete(name);

      const helper = help !== undefined && atMs - help.atMs < timeoutMs ? help.root : 0;
      const outageMs = outage.lastFailureMs - outage.atMs + 1000;
      for (const root of new Set([...outage.roots, helper]))
        yield [root, { ...change, state: 'recovered', outageMs }];
    } else if (fault !== undefined && atMs - fault.atMs >= timeoutMs) {
      this.fault = undefined;
      yield [fault.root, { ...change, state: 'unaffected' }];
    }
  }

  /** Reports the start of an outage, and each new place where its requests stop. */
  private *seeFailures(
    atMs: number,
    { name, target }: Traced<'traffic.second'>,
  ): Iterable<AttributedChange> {
    const { harm } = this;
    const recentRoot =
      harm !== undefined && atMs - harm.atMs < 2 * timeoutMs ? harm.root : undefined;
    const ongoing = this.outages.get(name);
    const outage: Outage = ongoing ?? {
      roots: [],
      atMs,
      lastFailureMs: atMs,
      places: new Map(),
    };
    this.outages.set(name, outage);
    outage.lastFailureMs = atMs;
    this.fault = undefined;

    const { error = '', calls = new Map<string, FailedCall>() } = this.failures.get(name) ?? {};
    this.failures.delete(name);

    const change = { type: 'traffic', state: 'failing', target, error, outageMs: 0 } as const;

    // A call that names its Service explains more than one that only names a machine.
    const named = [...calls.values()].filter(({ service }) => service !== undefined);
    const isAnyNamed = named.length > 0 || outage.places.size > 0;
    for (const call of isAnyNamed ? named : calls.values()) {
      const root = this.culpritOf(call);
      const places = outage.places.get(root ?? 0) ?? new Set();
      if (root === undefined || places.has(placeOf(call)) || places.size >= maxPlaces) continue;

      const isAdditional = places.size > 0;
      outage.places.set(root, places.add(placeOf(call)));
      outage.roots.push(root);
      yield [root, { ...change, call, isAdditional, isProven: true }];
    }

    // The latest input's story mentions an outage that begins during it, but takes no blame.
    const isUnexplained = ongoing === undefined && outage.places.size === 0;
    if (!isUnexplained || recentRoot === undefined) return;

    outage.roots.push(recentRoot);
    yield [recentRoot, change];
  }
}
