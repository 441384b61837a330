// Starts the worker for Share's draft while the user reads what an input did.
import { isWide } from '../design/wide.ts';
import { NextRecorder } from '../store/commands/next-recorder.ts';
import type { Page } from '../store/page.ts';

/** By then, the input's own work and that of the spare worlds is usually done. */
const afterInputMs = 5000;

export function prepareShareAfterInputs(page: Page): void {
  const recorder = page.part(NextRecorder);
  const prepareIfLikely = () => {
    // A phone has no memory to spare, and a learner is busy with the lesson.
    if (recorder.hasDraft && isWide() && page.lesson.state.phase === 'list') recorder.prepare();
  };

  let timer: ReturnType<typeof setTimeout> | undefined;
  page.run.subscribe((now, before) => {
    if (now.inputs === before.inputs) return;
    clearTimeout(timer);
    // A cluster that was only opened has not been worked on.
    if (now.run === before.run) timer = setTimeout(prepareIfLikely, afterInputMs);
  });
}
