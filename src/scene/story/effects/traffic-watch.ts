// Visitor traffic is a separate input. A change in it is attributed to the input that last changed
// an endpoint, a routing rule or a machine.
import type { EventId } from '#kernel/host.ts';
import { endpointChange, hasType } from './effect.ts';
import type { Effect, Traced, TrafficChange } from './effect.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Call } from '../../closeups/subject.ts';

interface Cause {
  readonly root: EventId;
  readonly atMs: number;
}
interface Outage {
  readonly atMs: number;
  /** The input that started it, plus any faults injected afterward. */
  readonly roots: EventId[];
  lastFailureMs: number;
}
export type AttributedChange = readonly [root: EventId, change: TrafficChange];

const routingKinds = ['Service', 'NetworkPolicy', 'Ingress', 'HTTPRoute', 'Gateway'];
/** It changes some time after a control plane node fails, but visitors don't use it. */
const apiServerEndpoints = 'EndpointSlice/default/kubernetes';
/** A hung request has timed out after this long. */
const timeoutMs = 10_000;
/** An outage is over after more than this without a failure. The health line averages over as long. */
const recoveryMs = 3000;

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
  /** All keyed by client name. */
  private readonly outages = new Map<string, Outage>();
  private readonly targets = new Map<string, string>();
  private readonly errors = new Map<string, string>();
  private failedCalls: readonly Call[] = [];

  noteFailedCall(
    { machine, atMs }: TraceEvent,
    data: Traced<'net.failed' | 'net.unanswered'>,
  ): void {
    // Only calls to a Service have their address rewritten.
    if (this.targets.size === 0 || data.remote === data.target) return;

    const call = { ...data, machine, atMs, lookups: [], error: data.code };
    this.failedCalls = [...this.failedCalls.slice(-11), call];
  }

  /** Records an effect that may break or restore requests. */
  note(root: EventId, effect: Effect): void {
    if (this.targets.size === 0) return;

    const cause = { root, atMs: effect.atMs };
    if (hasType(effect, 'fault')) {
      if (effect.data.isRepair) this.help = cause;
      else this.harm = this.fault = cause;
    }

    if (!hasType(effect, 'write') || effect.object === apiServerEndpoints) return;

    const isRule = changesRouting(effect);
    const { added, removed } = endpointChange(effect);
    if (isRule || removed.length > 0) this.harm = cause;
    if (isRule || added.length > 0) this.help = cause;
  }

  *see(
    atMs: number,
    data: Traced<'traffic.failed' | 'traffic.second'>,
  ): Iterable<AttributedChange> {
    const { name } = data;
    // The map counts whole seconds, so a failure is reported when the map shows it too.
    if (data.type === 'traffic.failed') return void this.errors.set(name, data.error);

    const { target } = data;
    this.targets.set(name, target);

    const change = { type: 'traffic', target, error: '', outageMs: 0 } as const;
    const outage = this.outages.get(name);
    const { harm, help, fault } = this;
    if (data.failed > 0) {
      this.fault = undefined;
      if (fault !== undefined) outage?.roots.push(fault.root);
      if (outage !== undefined) outage.lastFailureMs = atMs;
      else {
        const root = harm !== undefined && atMs - harm.atMs < 2 * timeoutMs ? harm.root : 0;
        this.outages.set(name, { roots: [root], atMs, lastFailureMs: atMs });

        const calls = this.failedCalls.filter((call) => atMs - (call.atMs ?? 0) < recoveryMs);
        yield [root, { ...change, state: 'failing', error: this.errors.get(name) ?? '', calls }];
      }
    } else if (data.ok === 0) return;
    else if (outage !== undefined && atMs - outage.lastFailureMs > recoveryMs) {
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
}
