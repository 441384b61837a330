// What the timeline draws, as plain data. Times are virtual milliseconds.
import type { Sentence } from '#text/text.ts';
import type { EventId } from '#kernel/host.ts';
import type { Bucket, FailureRun, Interval } from '../../record/request-counts.ts';

export type { Bucket, Interval };

/** The groups that aren't workloads. */
export const fixedGroups: readonly string[] = ['requests', 'workers', 'control-plane'];

/** A dragged span, or one entry of Activity. */
export type TimelineRange = Interval | { readonly entry: EventId };

export interface TimelineQuestion {
  /** The whole run by default. */
  readonly range?: TimelineRange | undefined;
  /** Only these groups, all open: `requests`, `workers`, `control-plane`, and workloads by name. */
  readonly lanes?: readonly string[] | undefined;
  /** About how many bars a lane of requests has room for. */
  readonly bars?: number;
  /** A workload whose pods need more lanes than this is drawn as counts. */
  readonly maxRows?: number | undefined;
  /** How many workloads get a group. */
  readonly maxWorkloads?: number | undefined;
}

export interface State {
  /** `pod` takes its revision's color, and `off` is for what has no power. */
  readonly tone: 'plain' | 'pod' | 'starting' | 'good' | 'warn' | 'trouble' | 'off';
  /** From the fullest to the shortest. The first that fits is drawn. */
  readonly labels: readonly Sentence[];
}

export interface StateSpan extends State, Interval {
  /** The id of the record that a click selects. */
  readonly select?: string | undefined;
}

interface LaneHead {
  readonly id: string;
  readonly name?: Sentence | undefined;
  readonly note?: Sentence | undefined;
  /** For a lane without a name of its own, in the readout and the table. */
  readonly title?: Sentence;
  /** It begins a revision or a machine, and so has a little space above it. */
  readonly isFirst?: boolean;
  /** The number of the revision that it shows. */
  readonly revision?: number;
}

export interface StateLane extends LaneHead {
  readonly kind: 'states';
  readonly spans: readonly StateSpan[];
  /** When a pod that had stopped still got a request. */
  readonly strays?: readonly number[];
}

export interface RequestLane extends LaneHead {
  readonly kind: 'requests';
  /** Together they cover the range, with one for each fold. */
  readonly buckets: readonly Bucket[];
  /** A run with no failure is a disruption during which every request was answered. */
  readonly runs: readonly FailureRun[];
  /** Whether its last run of failures goes on at the present. */
  readonly isFailing: boolean;
}

/** A number against the one that it should be. */
export interface LevelLane extends LaneHead {
  readonly kind: 'level';
  readonly steps: readonly (Interval & { value: number; goal: number; label: Sentence })[];
}

export type Lane = StateLane | RequestLane | LevelLane;

export interface Group {
  readonly id: string;
  readonly title: Sentence;
  /** For its color. */
  readonly workload?: { readonly namespace: string; readonly name: string };
  /** Whether it's worth opening: it has a change in the range, and isn't background. */
  readonly isNotable: boolean;
  /** Whether one of its machines had a fault in the range. */
  readonly hasFault?: boolean;
  /** The one line that it is while it's closed. */
  readonly summary: StateLane;
  readonly lanes: readonly Lane[];
}

export interface Flag {
  readonly root: EventId;
  readonly atMs: number;
  /** From the fullest to the shortest. */
  readonly labels: readonly Sentence[];
}

/** The interval is that of the axis, which may end after `nowMs`. */
export interface TimelineModel extends Interval {
  readonly nowMs: number;
  /** Stretches without a change, which take up a fixed width. Oldest first. */
  readonly folds: readonly Interval[];
  /** The whole run's latest, also outside the range. */
  readonly flags: readonly Flag[];
  readonly requests: readonly RequestLane[];
  readonly groups: readonly Group[];
  /** How many workloads `maxWorkloads` has left out, if any. */
  readonly moreWorkloads?: number;
  /** Whether its groups were asked for by name, and so are all open. */
  readonly isChosen: boolean;
}
