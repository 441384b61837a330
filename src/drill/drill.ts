// The shape of a drill. To add one, write a file in `drills/`, list it in `drills.ts`, and give it
// a title in `report/rows.ts`.
import type { Sentence } from '#scene/sentences.ts';
import type { Assumptions } from './assumptions.ts';
import type { Cause } from './causes.ts';
import type { DrillCluster } from './drill-cluster.ts';

export const drillNames = [
  'rollout',
  'image',
  'crash',
  'drain',
  'power',
  'zone',
  'load',
  'control-plane',
  'registry',
] as const;
export type DrillName = (typeof drillNames)[number];

/** The target of a drill. `id` is the ref of a workload, the name of a node or zone, or empty. */
export interface DrillTarget {
  readonly id: string;
  readonly name: string;
}

export interface DrillEnd {
  readonly remark: Sentence;
  readonly obstacle?: Cause | undefined;
}

export interface Drill {
  /**
   * Whether the placement of pods or a race decides its outcome, so that it is tried on several
   * seeds.
   */
  readonly dependsOnLuck: boolean;
  /** Its targets are nodes. */
  readonly targetsNodes?: true;
  targets(cluster: DrillCluster): readonly DrillTarget[];
  /**
   * Causes the fault, and lets time pass until the outcome is known. The replay tells the story of
   * the drill's first shell line, or else of its first command.
   */
  perform(cluster: DrillCluster, target: string, assumptions: Assumptions): DrillEnd;
}

export const wholeCluster: readonly DrillTarget[] = [{ id: '', name: '' }];

export const secondsOf = (durationMs: number | undefined): number =>
  Math.max(1, Math.round((durationMs ?? 0) / 1000));
