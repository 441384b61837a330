// A drill as plain data, so that blame can be tested without a cluster. Created by record-drill.ts.
import type { TraceEvent } from '#kernel/world.ts';
import type { Ref } from '#scene/apps/catalog.ts';
import type { MachineRecord } from '#scene/records.ts';
import { ClusterView } from '../cluster-view.ts';
import { Losses } from '../losses.ts';
import type { Finding } from '../outcome.ts';
import { tickMs } from '../drill-cluster.ts';
import { pairs, type Pair } from './pairs.ts';

export interface RecordedEvent extends TraceEvent {
  /** The powered-off machines, and the nodes that the drill has drained or powered off. */
  readonly off: readonly string[];
  readonly failedNodes: readonly string[];
}

export interface RecordedDrill {
  readonly epochMs: number;
  readonly machines: readonly Pick<MachineRecord, 'name' | 'role'>[];
  readonly drilled: readonly Ref[];
  readonly calls: readonly (readonly [Ref, readonly Ref[]])[];
  /** The events before the fault, and those from `startMs` to `endMs`. */
  readonly before: readonly RecordedEvent[];
  readonly during: readonly RecordedEvent[];
  readonly startMs: number;
  readonly endMs: number;
}

/**
 * The other pairs fail because their rollout or drain never finishes, which the drill itself
 * reports.
 */
export const blamedPairs = pairs.filter(({ cause }) => !['budget-blocks', 'stuck'].includes(cause));

export const recordingPathOf = ({ name }: Pair): string =>
  `src/drill/testdata/${name.toLowerCase().replaceAll(' ', '-')}.json.gz`;

class ReplayedCluster extends ClusterView {
  nowMs = 0;
  private off: readonly string[] = [];
  private readonly machines: RecordedDrill['machines'];

  constructor({ epochMs, machines, drilled, calls }: RecordedDrill) {
    super(epochMs);
    this.machines = machines;
    this.drilled = drilled;
    this.calls = new Map(calls);
  }

  machinesOf(role: MachineRecord['role']): readonly string[] {
    return this.machines.filter((machine) => machine.role === role).map(({ name }) => name);
  }
  isOn(node: string | undefined): boolean {
    return this.machines.some(({ name }) => name === node && !this.off.includes(name));
  }
  see(event: RecordedEvent): void {
    ({ atMs: this.nowMs, off: this.off, failedNodes: this.failedNodes } = event);
    this.trace.see(event);
  }
}

/** Runs the current cause analysis on a recorded drill. */
export function replayDrill(recording: RecordedDrill): readonly Finding[] {
  const cluster = new ReplayedCluster(recording);
  for (const event of recording.before) cluster.see(event);
  cluster.nowMs = recording.startMs;

  const losses = new Losses(cluster);
  cluster.trace.onLost = (request) => losses.countRequest(request);

  const waiting = [...recording.during];
  for (let nowMs = recording.startMs + tickMs; nowMs <= recording.endMs; nowMs += tickMs) {
    while (waiting[0] !== undefined && waiting[0].atMs <= nowMs)
      cluster.see(waiting.shift() as RecordedEvent);
    cluster.nowMs = nowMs;
    cluster.trace.forgetFailedCalls(nowMs);
    losses.countOutages();
  }

  return losses.summarize().findings;
}
