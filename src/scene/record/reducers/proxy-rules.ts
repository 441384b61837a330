// Marks each kube-proxy whose rules still route to a pod that has left its Service.
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { KubeProxyEvent } from '#programs/node/kube-proxy/events.ts';
import type { ReducerContext } from '../reducer-context.ts';
import type { ObjectChange } from './etcd.ts';

/** kube-proxy syncs at most once a second, so it isn't late before this. */
const lateMs = 3000;

/** The addresses that may get traffic. A terminating pod may, if its Service has no other. */
function servingAddresses(slice: EndpointSlice | null): readonly string[] {
  return (slice?.endpoints ?? []).flatMap(({ addresses, conditions }) =>
    conditions?.ready === false && conditions.serving !== true ? [] : addresses,
  );
}

interface Removal {
  /** `namespace/name` */
  readonly service: string;
  readonly address: string;
  readonly atMs: number;
}

interface ProxyState {
  /** When it last replaced its rules. */
  syncedMs: number;
  readonly backends: Map<string, readonly string[]>;
  /** The removals that it should have applied since then. */
  missed: readonly Removal[];
}

export class ProxyRulesReducer {
  /** By the id of each kube-proxy's record. */
  private readonly proxies = new Map<string, ProxyState>();
  private removals: Removal[] = [];

  seeRules(context: ReducerContext, event: TraceEvent): void {
    const data = event.data as KubeProxyEvent;
    if (data.type !== 'kube-proxy.rules') return;

    const id = `process:${event.machine}/${event.process}`;
    const proxy = this.proxies.get(id) ?? { syncedMs: 0, backends: new Map(), missed: [] };
    proxy.syncedMs = event.atMs;
    for (const port of data.changes) proxy.backends.set(port, data.backends[port] ?? []);
    this.proxies.set(id, proxy);
    setMissed(context, id, proxy, []);
  }

  seeSlice(context: ReducerContext, atMs: number, { parts, before, after }: ObjectChange): void {
    const name = (before ?? after)?.metadata?.labels?.['kubernetes.io/service-name'];
    if (name === undefined) return;

    const service = `${parts.namespace}/${name}`;
    const kept = new Set(servingAddresses(after as EndpointSlice | null));

    // If an address comes back, the old rules are right again, and kube-proxy doesn't replace them.
    const isStillGone = (each: Removal) => each.service !== service || !kept.has(each.address);
    this.removals = this.removals.filter(isStillGone);
    for (const [id, proxy] of this.proxies)
      if (proxy.missed.length > 0) setMissed(context, id, proxy, proxy.missed.filter(isStillGone));

    for (const address of servingAddresses(before as EndpointSlice | null))
      if (!kept.has(address)) this.removals.push({ service, address, atMs });
  }

  /** Checks the removals that every kube-proxy should have applied by now. */
  sweep(context: ReducerContext): void {
    const [removal] = this.removals;
    if (removal === undefined || context.nowMs < removal.atMs + lateMs) return;
    this.removals.shift();

    for (const [id, proxy] of this.proxies)
      if (proxy.syncedMs < removal.atMs && routesTo(proxy.backends, removal))
        setMissed(context, id, proxy, [...proxy.missed, removal]);
  }
}

function setMissed(
  context: ReducerContext,
  id: string,
  proxy: ProxyState,
  missed: readonly Removal[],
) {
  proxy.missed = missed;

  const hasStaleRules = missed.length > 0;
  const record = context.store.get(id);
  if (record?.table === 'process' && (record.hasStaleRules ?? false) !== hasStaleRules)
    context.put({ ...record, hasStaleRules });
}

function routesTo(backends: ReadonlyMap<string, readonly string[]>, { service, address }: Removal) {
  return [...backends].some(
    ([port, targets]) =>
      (port === service || port.startsWith(`${service}:`)) &&
      targets.some((target) => target.startsWith(`${address}:`)),
  );
}
