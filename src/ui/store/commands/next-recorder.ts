// Most of the wait for Share's draft goes into loading a new worker and starting its cluster. So that
// begins when the user points at Share, and doesn't wait for the dialog or the script.
import type { PrepareRequest } from '#scripted/script.ts';
import type { ToSession } from '#session/protocol.ts';
import { shopRun } from '#session/run/opening.ts';
import type { Page } from '../page.ts';
import { createWorker } from '../connection/worker-port.ts';

/** A worker that nobody has taken by then only wastes memory. */
const keepMs = 20_000;

/** `page.part(NextRecorder)`: the worker that will record the next figure. */
export class NextRecorder {
  private prepared: { readonly worker: Worker; readonly timer: number } | undefined;

  constructor(private readonly page: Page) {}

  /** Without an input, Share shows an example. A cluster that must boot is too much work for a guess. */
  private get firstMessage(): PrepareRequest | ToSession {
    const { run, inputs: inputCount } = this.page.run.state;
    const inputs = run?.start === 'shop' ? shopRun().inputs : [];
    return run?.start === undefined || inputCount <= inputs.length
      ? { kind: 'start-download' }
      : { kind: 'prepare-recording', run: { ...run, inputs } };
  }

  prepare(): void {
    if (this.prepared !== undefined) return;

    const worker = createWorker();
    // Whoever needs a worker then starts another, and gets its error.
    const drop = () => this.prepared?.worker === worker && this.take().terminate();
    worker.addEventListener('error', drop);
    worker.addEventListener('message', ({ data }) => data.kind === 'crashed' && drop());
    worker.postMessage(this.firstMessage);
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
