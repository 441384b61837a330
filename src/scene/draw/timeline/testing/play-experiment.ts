// Plays an experiment to its end, and keeps the traffic client's own counts.
import type { LiveRun } from '#session/run/live-run.ts';
import type { TrafficRecord } from '../../../record/records.ts';
import { checkSetup, playActions } from '../../../tell/story/testing/play.ts';
import { scriptOf, type Experiment } from './experiments.ts';

/** The requests that ended in the second before `atMs`. */
export type Second = TrafficRecord['seconds'][number];

/** The client's record holds only the last two minutes, so it's read this often. */
const stepMs = 10_000;

/** Throws if one of its commands fails. `look` is called every few seconds, and may take one. */
export function playExperiment(experiment: Experiment, seed = 1, look?: (live: LiveRun) => void) {
  const seconds = new Map<number, Second>();

  function advance(live: LiveRun, toMs: number): void {
    for (let atMs = live.nowMs; atMs < toMs; atMs += stepMs) {
      if (atMs >= 60_000 && toMs - atMs > 3000) {
        live.advance(atMs + 2000);
        look?.(live);
      }

      live.advance(Math.min(atMs + stepMs, toMs));
      for (const record of live.scene.store.records())
        if (record.table === 'traffic')
          for (const each of record.seconds) seconds.set(each.atMs, each);
    }
  }

  const { live, shellLines } = playActions(scriptOf(experiment, seed), advance);
  advance(live, experiment.after[1] * 1000);
  checkSetup(live, shellLines, 0);
  return { live, seconds: [...seconds.values()] };
}
