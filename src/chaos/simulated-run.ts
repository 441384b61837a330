// Converts a simulated seed to a Run, so that the page can show it.
import type { SimulationResult } from './simulate.ts';
import { protocolVersion, type Run } from '#actions/run.ts';

/** The default of createCluster. */
const epochMs = 1_767_225_600_000;

/** The run replays with the correct programs, so a planted bug does not show. */
export function simulatedRun({
  seed,
  shape,
  actions,
}: Pick<SimulationResult, 'seed' | 'shape' | 'actions'>): Run {
  const cluster = typeof shape === 'string' ? { preset: shape } : { preset: 'ha' as const, shape };
  return {
    version: protocolVersion,
    ...cluster,
    seed,
    epochMs,
    inputs: actions.map(({ atMs, action }) => ({ atMs, command: action })),
  };
}
