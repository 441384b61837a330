// A story can't list hundreds of failed requests, so this reduces them to a few changes: `failing`
// when an outage begins or spreads to another Service, `recovered` when it ends, and `unaffected`
// when no request failed in a fault's first ten seconds. Failures arrive with their *owner*, the input that
// is to blame, and `see` reports once a second. If only some requests fail, a good second may be
// luck, so `hasRecovered` waits longer the rarer the failures were.
//
// Invariants: a client has at most one open outage. When it ends, every input that got `failing`
// gets `recovered`, and so does the input that repaired it.
import type { EventId } from '#kernel/host.ts';
import { endpointChange, hasType, versionsOf } from './effect.ts';
import type { Effect, Traced, TrafficChange } from './effect.ts';
import { hasReachedServer, type FailedCall } from '../../model/causes/failed-requests.ts';
import type { FaultLog } from '../../record/fault-log.ts';
import { remember } from '../../record/logs.ts';
import type { LostRequest, RequestOwners } from '../attribution/request-owners.ts';
import { append } from '#lib/collections.ts';

export interface OwnedFailure extends LostRequest {
  readonly owner: EventId;
}

interface Outage {
  readonly atMs: number;
  readonly firstSentMs: number;
  lastFailureMs: number;
  /** A request that times out was sent well before it failed. */
  lastSentMs: number;
  last: OwnedFailure;
  /** The first input since the last failure that fixed whatever had stopped that request. */
  repair?: EventId | undefined;
  /** An earlier `repair`, after which only later inputs have lost requests. */
  earlierRepair?: EventId | undefined;
  /** The requests up to its last failure, and those that were answered since. */
  readonly counts: { failed: number; sent: number; answeredSince: number };
  /** When each owner's latest failure was reported. */
  readonly lastMsByOwner: Map<EventId, number>;
  /** The places that have been reported, by their owner. */
  readonly places: Map<EventId, Set<string>>;
}

/** A change with root 0 belongs to no input. */
export type AttributedChange = readonly [root: EventId, change: TrafficChange];

const routingKinds = ['Service', 'NetworkPolicy', 'Ingress', 'HTTPRoute', 'Gateway'];
/** By this long after a change, it has reached every node, and a request that it broke has failed. */
const settleMs = 10_000;
/** An outage isn't over before this long without a failure. The health line averages over as long. */
const recoveryMs = 3000;
/** Recovery needs so many successes that, at the outage's rate, this many would have failed. */
const missedFailures = 8;
const longestRecoveryMs = 15_000;

/** More places than this wouldn't make a story any clearer. */
const maxPlaces = 4;

/** Where a call stopped: at a Service if one handled it, or else at a machine. */
export const placeOf = ({ service, machine }: FailedCall): string => service ?? machine;

function changesRouting({ data: { object, action } }: Effect<'write'>): boolean {
  const isNewService = object.kind === 'Service' && action === 'create';
  return routingKinds.includes(object.kind) && !isNewService;
}

/** Without a ready endpoint, kube-proxy uses terminating ones. Requests fail only when the last of those stops. */
export function endsLastTerminatingEndpoint(effect: Effect): boolean {
  if (!hasType(effect, 'write')) return false;

  const { before, after } = versionsOf(effect, 'EndpointSlice');
  const [were = [], are = []] = [before, after].map((slice) =>
    slice?.endpoints?.filter(({ conditions }) => conditions?.serving),
  );

  return are.length === 0 && were.some(({ conditions }) => conditions?.terminating);
}

/** How long after this effect it may take to show in the visitors' requests. */
export function failureDelayMs(effect: Effect): number {
  if (!hasType(effect, 'write')) return 0;
  if (effect.mayEndOutage) return settleMs;

  const losesEndpoint =
    endpointChange(effect).removed.length > 0 || endsLastTerminatingEndpoint(effect);

  return changesRouting(effect) || losesEndpoint ? 5000 : 0;
}

/** Whether the requests since the last failure are too many to have succeeded by chance. */
function hasRecovered({ lastFailureMs, counts }: Outage, atMs: number): boolean {
  const pauseMs = atMs - lastFailureMs;
  const expectedFailures = (counts.answeredSince * counts.failed) / counts.sent;
  return (
    pauseMs > recoveryMs && (expectedFailures >= missedFailures || pauseMs >= longestRecoveryMs)
  );
}

/**
 * Whether another input's failures lasted until about the end of the outage. Only then is `root` a
 * repair: a drain or a reboot whose own failures stop hasn't fixed anything.
 */
const endsOthers = ({ lastMsByOwner, lastFailureMs }: Outage, root: EventId): boolean =>
  [...lastMsByOwner].some(
    ([owner, lastMs]) => owner !== root && lastFailureMs - lastMs <= settleMs,
  );

export class TrafficWatch {
  private readonly faults: Pick<FaultLog, 'all'>;
  private readonly owners: Pick<RequestOwners, 'repairOf'>;
  /** All keyed by client name. */
  private readonly outages = new Map<string, Outage>();
  private readonly failures = new Map<string, OwnedFailure[]>();
  /** Since when each client's requests have all succeeded. */
  private readonly cleanSinceMs = new Map<string, number>();
  /** How many `recovered` each input has got, by client and input. */
  private readonly recoveries = new Map<string, number>();

  constructor(faults: Pick<FaultLog, 'all'>, owners: Pick<RequestOwners, 'repairOf'>) {
    this.faults = faults;
    this.owners = owners;
  }

  /** Whether this write adds an endpoint to the Service where requests are failing. */
  mayEndOutage(write: Effect<'write'>): boolean {
    for (const { last } of this.outages.values())
      if (write.workload === `Service/${last.call?.service}`)
        return endpointChange(write).added.length > 0;
    return false;
  }

  /** The map counts whole seconds, so a failure is reported at the end of its second. */
  noteFailure(client: string, failure: OwnedFailure): void {
    append(this.failures, client, failure);
  }

  *see(atMs: number, data: Traced<'traffic.second'>): Iterable<AttributedChange> {
    const { name, target } = data;
    if (data.failed > 0 || !this.cleanSinceMs.has(name)) this.cleanSinceMs.set(name, atMs);
    if (data.failed > 0) return yield* this.seeFailures(atMs, data);
    if (data.ok === 0) return;

    const code = data.status?.code;
    const change = { type: 'traffic', target, error: '', outageMs: 0, code } as const;
    const cleanSinceMs = this.cleanSinceMs.get(name) ?? atMs;
    for (const { input, fromMs } of this.faults.all) {
      const overdueMs = atMs - fromMs - settleMs;
      const isDue = overdueMs >= 0 && overdueMs < 1000;
      if (isDue && input !== 0 && fromMs >= cleanSinceMs)
        yield [input, { ...change, state: 'unaffected' }];
    }

    const outage = this.outages.get(name);
    if (outage === undefined) return;

    outage.counts.answeredSince += data.ok;
    outage.repair ??= this.findRepair(outage);
    if (!hasRecovered(outage, atMs)) return;
    this.outages.delete(name);

    const outageMs = outage.lastFailureMs - outage.atMs + 1000;
    const quietMs = atMs - outage.lastSentMs;
    const repairs = [...this.repairsOf(outage)].filter((root) => endsOthers(outage, root));
    for (const root of new Set([...outage.places.keys(), ...repairs])) {
      const relapses = this.recoveries.get(`${name} ${root}`) ?? 0;
      if (root !== 0) remember(this.recoveries, `${name} ${root}`, relapses + 1);

      const details = { outageMs, quietMs, relapses, isProven: root !== 0 };
      yield [root, { ...change, state: 'recovered', ...details, isRepair: repairs.includes(root) }];
    }
  }

  /** An input that loses a few requests just after a fix doesn't get that fix's credit. */
  private findRepair({ last, firstSentMs, earlierRepair }: Outage): EventId | undefined {
    const repair = this.owners.repairOf(last, firstSentMs);
    return repair === last.owner ? (earlierRepair ?? repair) : repair;
  }

  /** The inputs that ended the owners' faults, or else fixed what stopped the last request. */
  private *repairsOf({ places, last, repair: change }: Outage): Iterable<EventId> {
    for (const { input, repair } of this.faults.all)
      if (input !== 0 && repair !== 0 && places.has(input)) yield repair;

    const isRepaired = this.faults.all.some(
      ({ input, repair }) => input === last.owner && repair !== 0,
    );
    if (!isRepaired && change !== undefined) yield change;
  }

  /** Reports each owner's first failure, and the first few places where its requests stop. */
  private *seeFailures(
    atMs: number,
    { name, target, ok, failed }: Traced<'traffic.second'>,
  ): Iterable<AttributedChange> {
    const failures = this.failures.get(name) ?? [];
    const last = failures.at(-1);
    if (last === undefined) return;

    const fresh = { failed: 0, sent: 0, answeredSince: 0 };
    const known: Omit<Outage, 'last' | 'lastFailureMs'> = this.outages.get(name) ?? {
      atMs,
      firstSentMs: Math.min(...failures.map(({ sentMs }) => sentMs)),
      lastSentMs: 0,
      counts: fresh,
      lastMsByOwner: new Map(),
      places: new Map(),
    };
    for (const { owner } of failures) known.lastMsByOwner.set(owner, atMs);
    known.counts.failed += failed;
    known.counts.sent += known.counts.answeredSince + ok + failed;
    known.counts.answeredSince = 0;

    const lastSentMs = Math.max(known.lastSentMs, ...failures.map(({ sentMs }) => sentMs));
    const outage: Outage = { ...known, lastFailureMs: atMs, lastSentMs, last, repair: undefined };
    const fix = known.repair ?? known.earlierRepair;
    outage.earlierRepair = failures.every(({ owner }) => owner > (fix ?? 0)) ? fix : undefined;
    this.outages.set(name, outage);
    this.failures.delete(name);

    // A call that names the Service where it stopped explains the most.
    const namesService = ({ call }: OwnedFailure) =>
      call?.service !== undefined && !hasReachedServer(call);
    // The latest failure at each place shows the state that the second ended in.
    const latest = new Map(
      failures.filter(namesService).map((each) => [`${each.owner} ${each.call?.service}`, each]),
    );
    const ordered = [...latest.values(), ...failures.filter((each) => !namesService(each))];
    for (const failure of ordered) {
      const { owner, call, error } = failure;
      const places = outage.places.get(owner) ?? new Set();
      const place = call && namesService(failure) ? placeOf(call) : '';
      const isAdditional = places.size > 0;
      const isNews = owner !== 0 && place !== '' && !places.has(place) && places.size < maxPlaces;
      if (isAdditional && !isNews) continue;

      outage.places.set(owner, places.add(place));

      const relapses = this.recoveries.get(`${name} ${owner}`) ?? 0;
      const details = { target, error, outageMs: 0, call, isAdditional, relapses };
      yield [owner, { type: 'traffic', state: 'failing', ...details, isProven: owner !== 0 }];
    }
  }
}
