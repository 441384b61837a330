// Pure functions for Redo. A run's future is the longer run that the user left through an Undo.
import { startsUndoStep } from '#actions/undo-step.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import type { RunPosition } from '../../storage/saved-cluster.ts';

/**
 * The worker sends copies, and may drop a request's body, so this compares only an input's time,
 * kind and line.
 */
const outline = ({ atMs, command }: RecordedInput): string =>
  `${atMs} ${command.do} ${'line' in command ? command.line : ''}`;

/** Whether `run` is the same cluster as `start`, and begins with all of its inputs. */
export function beginsWith(run: Run, start: Run): boolean {
  const isShared = (input: RecordedInput, at: number): boolean => {
    const other = run.inputs[at];
    return other !== undefined && outline(other) === outline(input);
  };

  const isSameCluster =
    run.preset === start.preset && run.seed === start.seed && run.start === start.start;

  return isSameCluster && start.inputs.every(isShared);
}

export const hasSameInputs = (a: Run, b: Run): boolean =>
  a.inputs.length === b.inputs.length && beginsWith(a, b);

/** The run after one Redo: `run` plus one action and what the page added to it. */
export function nextRedo(run: Run, future: RunPosition): RunPosition {
  const { inputs } = future.run;
  const next = inputs.find(
    (input, at) => at > run.inputs.length && startsUndoStep(input, at, inputs),
  );
  if (next === undefined) return future;
  return { run: { ...run, inputs: inputs.slice(0, inputs.indexOf(next)) }, atMs: next.atMs };
}
