// Groups a run's inputs into the steps that Undo and Redo take.
import { isAutomatic } from './automatic-line.ts';
import type { Command } from './command.ts';
import type { RecordedInput } from './run.ts';

/** One button's commands arrive within this many virtual milliseconds of each other. */
const togetherMs = 100;

/** Whether both could come from one button, such as "Power on m1 and m2". */
function isSameAction(first: Command, second: Command): boolean {
  if (first.do === 'power' && second.do === 'power') return first.on === second.on;
  return first.do === second.do && ['thaw', 'heal', 'skew', 'fsync'].includes(first.do);
}

/** Whether the page sent it by itself, to complete the user's last command. */
export const isFollowUp = (command: Command): boolean =>
  command.do === 'download' ||
  (command.do === 'run' && isAutomatic(command.line)) ||
  (command.do === 'traffic' && command.isAutomatic === true);

/** False for an input that belongs to the one before it. Pass it to `findIndex` and the like. */
export function startsUndoStep(
  { atMs, command }: RecordedInput,
  index: number,
  inputs: readonly RecordedInput[],
): boolean {
  if (isFollowUp(command)) return false;

  const previous = inputs[index - 1];
  return (
    previous === undefined ||
    atMs - previous.atMs > togetherMs ||
    !isSameAction(previous.command, command)
  );
}
