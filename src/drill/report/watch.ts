// Where the page opens a drill's run: at its fault, with that story, on the picture of the
// application.
import type { LinkedRun } from '#session/link.ts';
import type { Outcome } from '../outcome.ts';

/**
 * The run of an outcome, with the moment of its fault in virtual milliseconds and that fault's
 * story.
 */
export function placeOf({ run, fault }: Outcome): LinkedRun & { readonly momentMs: number } {
  return {
    run,
    momentMs: run.inputs[fault]?.atMs ?? 0,
    view: 'apps',
    landmark: { story: { input: fault, line: 0, repeat: 0 } },
  };
}
