// Adds up what each of the user's inputs cost the app's visitors, for Activity and the timeline.
// `request-owners.ts` has already decided which input, if any, is to blame for each failed request.
// For each visited Service, an input can get:
// 1. the failures that it's blamed for,
// 2. a cost of zero, if it stopped pods in that namespace or injected a fault, and no request failed,
// 3. the failures that followed it but have no known cause, marked `isMeanwhile`.
//
// Invariants: every failed request is in exactly one cost, except in a hidden namespace.
// A cost of zero covers only requests that are too old to still fail.
import { definedFields } from '#lib/defined-fields.ts';
import type { EventId } from '#kernel/host.ts';
import type { FaultLog } from '../../record/fault-log.ts';
import {
  joinRuns,
  lengthOf,
  longestRequestMs,
  overlaps,
  sumOf,
} from '../../record/request-counts.ts';
import type { FailureRun, Interval, Loss } from '../../record/request-counts.ts';
import { addUp, type Stopped } from '../../record/stop-places.ts';
import type { EffectLog } from '../../judge/effects/effect-log.ts';
import type { Visited, Visits } from '../../record/visits.ts';
import { append } from '#lib/collections.ts';

/** Its interval spans the failures or, if there were none, the disruption (`findDisruptions`). */
export interface Cost extends Interval {
  /** The name of the visited Service. */
  readonly service: string;
  readonly failed: number;
  /** Where the failed requests stopped, the most frequent place first. */
  readonly stops?: readonly Stopped[];
  /** The requests that were sent during `lastedMs`. */
  readonly sent: number;
  /** How long requests kept failing, without the pauses between separate runs. */
  readonly lastedMs: number;
  /** If none failed: a 3xx or 4xx status that some of them got. */
  readonly code?: number | undefined;
  /** No listed input is to blame for these. They go to the one before them, or else to the first. */
  readonly isMeanwhile?: true;
  /** For a fault that lost nothing itself: what failed for other reasons while it lasted. */
  readonly later?: FailureRun | undefined;
}

export interface CostSources {
  readonly visits: Visits;
  readonly faults: FaultLog;
  readonly effects: Pick<EffectLog, 'get'>;
}

export interface Input {
  /** The id of its first event, which identifies it. */
  readonly root: EventId;
  readonly atMs: number;
}

/** An unrepaired fault counts for this long, which is enough to replace a lost node's pods. */
const longestFaultMs = 400_000;
/** Every node has dropped a stopped pod's address by then. */
const routesSettleMs = 2000;

const wholeSeconds = (ms: number): number => Math.floor(ms / 1000) * 1000;

/** Faults that were injected together share the first one's entry. */
export const entryRootOf = ({ effects }: CostSources, event: EventId): EventId =>
  effects.get(event)?.root.id ?? event;

/**
 * When each input put requests at risk: until its pods stopped changing or its fault ended, but no
 * longer than until the next such input. `inputs` are oldest first.
 */
export function findDisruptions(
  sources: CostSources,
  inputs: readonly Input[],
  nowMs: number,
): ReadonlyMap<EventId, Interval> {
  const ends = new Map<EventId, number>();
  for (const { input, fromMs, toMs } of sources.faults.all) {
    const root = entryRootOf(sources, input);
    ends.set(root, Math.max(ends.get(root) ?? 0, Math.min(toMs, fromMs + longestFaultMs)));
  }

  const disruptions = new Map<EventId, Interval>();
  // A request that is still on its way may yet fail.
  let limitMs = nowMs - longestRequestMs;
  for (const { root, atMs } of inputs.toReversed()) {
    const endMs = Math.max(ends.get(root) ?? 0, sources.effects.get(root)?.podsChangedMs ?? 0);
    if (endMs === 0) continue;

    const toMs = wholeSeconds(Math.min(endMs + routesSettleMs, limitMs));
    if (toMs > atMs) disruptions.set(root, { fromMs: wholeSeconds(atMs), toMs });
    limitMs = Math.min(limitMs, atMs);
  }

  return disruptions;
}

function costOfRuns({ name, counts }: Visited, parts: readonly Loss[]): Cost {
  const runs = joinRuns(parts);
  const totals = runs.map((run) => counts.between(run));
  const sent = sumOf(totals, (each) => each.ok + each.failed);
  const failed = sumOf(runs, (run) => run.failed);

  return {
    service: name,
    fromMs: runs[0]?.fromMs ?? 0,
    toMs: runs.at(-1)?.toMs ?? 0,
    failed,
    stops: addUp(parts.flatMap(({ stops }) => stops)),
    sent: Math.max(failed, sent),
    lastedMs: sumOf(runs, lengthOf),
  };
}

const faultsOf = (sources: CostSources, root: EventId) =>
  sources.faults.all.filter(({ input }) => entryRootOf(sources, input) === root);

/** All failures during this input's faults. Without them, a cost of zero would mislead. */
function findLaterLoss(sources: CostSources, { counts }: Visited, root: EventId) {
  const faults = faultsOf(sources, root);
  const later = counts.losses.filter((loss) => faults.some((fault) => overlaps(fault, loss)));
  return joinRuns(later, Infinity)[0];
}

/** Nobody expects a rollout to affect the visitors of another namespace. */
const threatens = (sources: CostSources, root: EventId, { namespace }: Visited): boolean =>
  namespace === '' ||
  faultsOf(sources, root).length > 0 ||
  sources.effects.get(root)?.stoppedIn?.has(namespace) === true;

/** The costs by input. An input without any is left out. */
export function findCosts(
  sources: CostSources,
  inputs: readonly Input[],
  nowMs: number,
): ReadonlyMap<EventId, readonly Cost[]> {
  const { visits } = sources;
  const costs = new Map<EventId, Cost[]>();
  const roots = new Set(inputs.map(({ root }) => root));
  const disruptions = findDisruptions(sources, inputs, nowMs);

  for (const visited of visits.shownAt(nowMs)) {
    const owned = new Map<EventId, Loss[]>();
    const unexplained = new Map<EventId, Loss[]>();
    for (const loss of visited.counts.losses) {
      const owner = entryRootOf(sources, loss.owner);
      const preceding = inputs.findLast(({ atMs }) => atMs < loss.fromMs + 1000) ?? inputs[0];
      const root = roots.has(owner) ? owner : (preceding?.root ?? 0);
      append(roots.has(owner) ? owned : unexplained, root, loss);
    }

    for (const [root, runs] of owned) append(costs, root, costOfRuns(visited, runs));
    for (const [root, span] of disruptions) {
      const { ok, failed } = visited.counts.between(span);
      if (!owned.has(root) && failed === 0 && ok > 0 && threatens(sources, root, visited))
        append(costs, root, {
          service: visited.name,
          ...span,
          failed,
          sent: ok,
          code: visited.counts.statusIn(span),
          lastedMs: lengthOf(span),
          ...definedFields({ later: findLaterLoss(sources, visited, root) }),
        });
    }

    for (const [root, runs] of unexplained)
      append(costs, root, { ...costOfRuns(visited, runs), isMeanwhile: true });
  }

  return costs;
}

/** When a visited app lost requests. */
export function findOutages(visits: Visits, nowMs: number): readonly Interval[] {
  const runs = joinRuns(visits.shownAt(nowMs).flatMap(({ counts }) => counts.losses));
  return runs.map(({ fromMs, toMs }) => ({ fromMs, toMs }));
}
