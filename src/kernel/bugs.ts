// JavaScript errors in a program. They are bugs in Terrarium, and must not pass for the behavior of
// Kubernetes. Unlike a failed assertion, they don't stop the run.
import type { Trace } from './host.ts';
import type { BugReport } from './world.ts';

/** Whether this is an error that our code never throws to reject an input. */
export function isBug(error: unknown): error is Error {
  return (
    error instanceof TypeError || error instanceof ReferenceError || error instanceof RangeError
  );
}

let collected: Error[] | undefined;

/** For tests and the fuzzer: the bugs of all worlds since the last call. None are kept before the first. */
export function takeBugs(): readonly Error[] {
  const bugs = collected ?? [];
  collected = [];
  return bugs;
}

/** Call this wherever all errors are caught. A parser's error that gets that far is a bug too. */
export function reportIfBug(trace: Pick<Trace, 'report'>, error: unknown): void {
  if (!(isBug(error) || error instanceof SyntaxError || error instanceof URIError)) return;

  collected?.push(error);
  trace.report<BugReport>({ type: 'process.bug', text: String(error) });
}
