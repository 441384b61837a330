// Names a run's history, for data that is stored apart from the run.
import type { Run } from './run.ts';

/**
 * Identifies the history up to an input, by that input's exact time. A record's id wouldn't do: a
 * second tab continues in another record, and an untouched cluster has none.
 */
export const historyKey = ({ preset, seed, inputs }: Run, count = inputs.length): string =>
  `${preset} ${seed} ${count} ${inputs[count - 1]?.atMs ?? 0}`;
