// Loading the simulation into a new worker is a third of the wait for Share's draft. So that begins
// when the user points at Share, and doesn't wait for the dialog or the script.
import type { ToSession } from '#session/protocol.ts';
import { createWorker } from './worker-port.ts';

/** A worker that nobody has taken by then only wastes memory. */
const keepMs = 20_000;

/** `page.part(NextRecorder)`: the worker that will record the next figure. */
export class NextRecorder {
  private prepared: { readonly worker: Worker; readonly timer: number } | undefined;

  prepare(): void {
    if (this.prepared !== undefined) return;

    const worker = createWorker();
    // Whoever needs a worker then starts another, and gets its error.
    const drop = () => this.prepared?.worker === worker && this.take().terminate();
    worker.addEventListener('error', drop);
    worker.postMessage({ kind: 'start-download' } satisfies ToSession);
    this.prepared = { worker, timer: window.setTimeout(drop, keepMs) };
  }

  /** The prepared worker, or else a new one. The caller terminates it. */
  take(): Worker {
    const { worker = createWorker(), timer } = this.prepared ?? {};
    clearTimeout(timer);
    this.prepared = undefined;
    return worker;
  }
}
