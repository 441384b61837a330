// The work of one worker: it sets the application up on a new cluster, and runs one drill there.
// Page and command line both use it.
import type { ApiObject } from '#api/meta/object.ts';
import { parseRef, type Ref } from '#scene/apps/catalog.ts';
import { sameData } from '#scene/diff.ts';
import type { OpenWorld } from '#session/open-world.ts';
import { drillNames, type DrillName, type Ending, type Target } from './drill.ts';
import { drills } from './drills.ts';
import { applyEdit } from './forecast.ts';
import { Losses } from './losses.ts';
import type { Outcome } from './outcome.ts';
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

/** Runs a drill's script, and counts what is lost meanwhile. */
export function observe(stage: Stage, perform: () => Ending): Outcome {
  const { recorded, witness } = stage;
  const inputsBefore = recorded.run.inputs.length;
  const sentBefore = witness.sent;
  const losses = new Losses(stage);
  witness.onLost = (request) => {
    stage.lastLostMs = stage.nowMs;
    losses.countRequest(request);
  };
  stage.onTick = () => losses.countOutages();
  const ending = perform();

  const ownInputs = recorded.run.inputs.slice(inputsBefore);
  const firstLine = ownInputs.findIndex(({ command }) => command.do === 'run');
  return {
    ...ending,
    ...losses.summarize(),
    seed: recorded.run.seed,
    run: recorded.run,
    fault: inputsBefore + Math.max(0, firstLine),
    sent: Math.max(losses.count, witness.sent - sentBefore),
  };
}
