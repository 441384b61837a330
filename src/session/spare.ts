// A second world that is paused just before the last input, so that Undo has nothing to replay. A
// world holds running generators and cannot be copied, so the spare replays the same run while the
// session is idle (decision 14).
import type { Run } from '#actions/run.ts';
import { startsUndoStep } from '#actions/undo-step.ts';
import { LiveRun } from './live-run.ts';
import type { OpenWorld } from './open-world.ts';

export class Spare {
  private readonly open: OpenWorld;
  private world: LiveRun | undefined;
  /** The run to follow, if it has changed since the spare last ran. */
  private changed: LiveRun | undefined;
  private untilMs = 0;

  constructor(open: OpenWorld) {
    this.open = open;
  }

  get hasWork(): boolean {
    return (
      this.changed !== undefined || (this.world !== undefined && this.world.nowMs < this.untilMs)
    );
  }

  /**
   * Call after each input. `live` must be the same cluster as before: the same settings and seed.
   */
  follow(live: LiveRun): void {
    this.changed = live;
  }

  work(shouldStop: () => boolean): void {
    if (this.changed !== undefined) {
      const { run } = this.changed;
      const lastAt = run.inputs.findLastIndex(startsUndoStep);
      const last = run.inputs[lastAt];
      this.changed = undefined;
      this.untilMs = last?.atMs ?? 0;
      this.world = last && this.take({ ...run, inputs: run.inputs.slice(0, lastAt) }, last.atMs);
    }

    this.world?.advance(this.untilMs, shouldStop);
  }

  /**
   * Returns a world for `run` that hasn't passed `untilMs`: the spare if it's usable, or else a new
   * one.
   */
  take(run: Run, untilMs: number): LiveRun {
    const { world } = this;
    this.world = undefined;
    this.changed = undefined;
    return world !== undefined && world.nowMs <= untilMs && world.continueWith(run.inputs)
      ? world
      : new LiveRun(this.open, run);
  }
}
