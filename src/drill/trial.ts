// The work of one worker: it sets the application up on a new cluster, and runs one drill there.
// Page and command line both use it.
import type { ApiObject } from '#api/meta/object.ts';
import { parseRef, type Ref } from '#scene/apps/catalog.ts';
import { sameData } from '#scene/diff.ts';
import type { OpenWorld } from '#session/open-world.ts';
import { Blame } from './blame.ts';
import { drillNames, type DrillName, type Ending, type Target } from './drill.ts';
import { drills } from './drills.ts';
import { applyEdit } from './forecast.ts';
import type { Cause, Finding, Outcome } from './outcome.ts';
import { setUp, type Prepared, type Setup } from './set-up.ts';
import type { Stage } from './stage.ts';

/** One drill with one target. */
export interface Case {
  readonly drill: DrillName;
  readonly target: Target;
}

/** What the application looks like before any drill. */
export interface Survey extends Pick<Prepared, 'refusal' | 'troubles'> {
  readonly cases: readonly (Case & { readonly dependsOnLuck: boolean })[];
  /** The Services that get visitors, as `name.namespace`. */
  readonly visited: readonly string[];
  /** The workloads that visitors reach, and the Services that each was seen to call. */
  readonly calls: readonly { readonly caller: string; readonly callees: readonly string[] }[];
  /** The workloads that no request reaches. Only their pods are watched. */
  readonly unvisited: readonly string[];
  readonly workers: number;
}

export type Job =
  | { readonly job: 'survey'; readonly setup: Setup }
  /** If the target is a node without a pod of `aim`, a node with one is struck instead. */
  | {
      readonly job: 'drill';
      readonly setup: Setup;
      readonly case: Case;
      readonly aim?: Ref | undefined;
    }
  | { readonly job: 'forecast'; readonly setup: Setup; readonly edit: readonly ApiObject[] };

export interface Trial {
  readonly survey: Survey;
  /** Absent for a survey, and if the drill's target did not come up. */
  readonly outcome?: Outcome | undefined;
}

export class Trials {
  private readonly open: OpenWorld;
  /** A survey leaves its cluster untouched, so the next drill can have it. */
  private spare: { readonly setup: Setup; readonly prepared: Prepared } | undefined;

  constructor(open: OpenWorld) {
    this.open = open;
  }

  run(job: Job): Trial {
    const { setup } = job;
    const prepared =
      this.spare !== undefined && sameData(this.spare.setup, setup)
        ? this.spare.prepared
        : setUp(this.open, setup);
    this.spare = job.job === 'survey' ? { setup, prepared } : undefined;
    const { stage } = prepared;
    const survey = describe(prepared);
    if (job.job === 'survey') return { survey };
    if (job.job === 'forecast')
      return { survey, outcome: observe(stage, () => applyEdit(stage, job.edit, setup)) };
    const drill = drills[job.case.drill];
    const target =
      drill.strikesNodes === true ? aimAt(stage, job.case.target.id, job.aim) : job.case.target.id;
    if (drill.strikesNodes !== true && !drill.targets(stage).some(({ id }) => id === target))
      return { survey };
    return {
      survey,
      outcome: observe(stage, () => drill.perform(stage, target, setup.assumptions)),
    };
  }
}

function aimAt(stage: Stage, node: string, aim: Ref | undefined): string {
  const nodes =
    stage.workload(aim ?? '')?.pods.flatMap(({ object }) => object.spec.nodeName ?? []) ?? [];
  return nodes.includes(node) ? node : (nodes[0] ?? node);
}

function describe({ stage, refusal, troubles }: Prepared): Survey {
  const casesOf = (drill: DrillName) =>
    drills[drill]
      .targets(stage)
      .map((target) => ({ drill, target, dependsOnLuck: drills[drill].dependsOnLuck }));
  const hostOf = (service: Ref, from: string): string => {
    const { namespace, name } = parseRef(service);
    return namespace === from ? name : `${name}.${namespace}`;
  };
  const reached = stage.workloads.filter(({ ref }) => stage.calls.has(ref));
  const unvisited = stage.workloads.filter(({ ref }) => !stage.calls.has(ref));
  return {
    refusal,
    troubles,
    cases: stage.drilled.length === 0 ? [] : drillNames.flatMap(casesOf),
    visited: stage.visitors.map(({ name }) => name),
    calls: reached.map((workload) => ({
      caller: stage.nameOf(workload),
      callees: (stage.calls.get(workload.ref) ?? []).map((service) =>
        hostOf(service, workload.namespace),
      ),
    })),
    unvisited: unvisited.map((workload) => stage.nameOf(workload)),
    workers: stage.workers.length,
  };
}

/** A cause that has lost a request this shortly before the end of a run has not gone. */
const lastingMs = 2000;

interface Tally {
  readonly cause: Cause;
  lost: number;
  downMs: number;
  lastLostMs: number;
  lastDownMs: number;
}

/** Counts what is lost while `perform` runs, by its causes. */
function observe(stage: Stage, perform: () => Ending): Outcome {
  const { recorded, witness, nowMs: startMs } = stage;
  const [first, sentBefore] = [recorded.run.inputs.length, witness.sent];
  const blame = new Blame(stage);
  const tallies = new Map<string, Tally>();
  const tally = (cause: Cause) => {
    const key = `${cause.name} ${cause.workload} ${cause.params['context']}`;
    const found = tallies.get(key) ?? { cause, lost: 0, downMs: 0, lastLostMs: 0, lastDownMs: 0 };
    tallies.set(key, found);
    return found;
  };
  const lostAt: number[] = [];
  witness.onLost = (request) => {
    stage.lastLostMs = stage.nowMs;
    lostAt.push(Math.floor((stage.nowMs - startMs) / 1000));
    const counted = tally(blame.explain(request));
    counted.lost++;
    counted.lastLostMs = stage.nowMs;
  };
  let tickedMs = startMs;
  stage.onTick = () => {
    for (const counted of blame.findOutages().map(tally)) {
      counted.downMs += stage.nowMs - tickedMs;
      counted.lastDownMs = stage.nowMs;
    }
    tickedMs = stage.nowMs;
  };
  const ending = perform();

  const seconds = Array.from({ length: Math.floor((stage.nowMs - startMs) / 1000) + 1 }, () => 0);
  for (const second of lostAt) seconds[second] = (seconds[second] ?? 0) + 1;
  const lasts = ({ lastLostMs, lastDownMs }: Tally): boolean =>
    lastDownMs === stage.nowMs || stage.nowMs - lastLostMs < lastingMs;
  // Where visitors would notice, a passing outage counts only beside their losses: a pod that is
  // about to stop may still serve them.
  const hasLosses = [...tallies.values()].some(({ cause, lost }) => cause.isAvoidable && lost > 0);
  const noticed = [...tallies.values()].filter(
    (each) => each.lost > 0 || lasts(each) || hasLosses || !stage.calls.has(each.cause.workload),
  );
  const findings = noticed
    .map((each): Finding => ({
      ...each.cause,
      lost: each.lost,
      downMs: each.downMs,
      lasts: lasts(each),
    }))
    .sort((a, b) => weigh(b) - weigh(a));
  const lastMs = Math.max(startMs, stage.lastLostMs, ...noticed.map((each) => each.lastDownMs));
  return {
    ...ending,
    seed: recorded.run.seed,
    run: recorded.run,
    fault:
      first +
      Math.max(
        0,
        recorded.run.inputs.slice(first).findIndex(({ command }) => command.do === 'run'),
      ),
    sent: Math.max(lostAt.length, witness.sent - sentBefore),
    seconds,
    findings,
    recoveryMs: noticed.some(lasts) ? undefined : Math.round(lastMs - startMs),
  };
}

/** What lasts comes first, then what could have been avoided, by its losses. */
function weigh({ lasts, isAvoidable, lost, downMs }: Finding): number {
  return Number(lasts) * 1e9 + Number(isAvoidable && lost > 0) * 1e8 + lost + downMs / 1e7;
}
