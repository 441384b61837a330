// Converts a simulated seed to a Run, so that the page can show it.
import type { SimulationResult } from './simulate.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { defaultEpochMs, protocolVersion, type Run } from '#actions/run.ts';

/** The run replays with the correct programs, so an injected bug does not show. */
export function simulatedRun({
  seed,
  shape,
  start,
  actions,
}: Pick<SimulationResult, 'seed' | 'shape' | 'start' | 'actions'>): Run {
  const cluster = typeof shape === 'string' ? { preset: shape } : { preset: 'ha' as const, shape };
  return {
    version: protocolVersion,
    ...cluster,
    seed,
    ...definedFields({ start }),
    epochMs: defaultEpochMs,
    inputs: actions.map(({ atMs, action }) => ({ atMs, command: action })),
  };
}
