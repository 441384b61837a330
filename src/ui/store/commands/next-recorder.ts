// Most of the wait for Share's draft goes into loading a new worker and starting its cluster. So that
// happens while the user reads what an input did, or at the latest when they point at Share.
import { sameJson } from '#lib/equality.ts';
import type { PrepareRequest } from '#scripted/script.ts';
import type { ToSession } from '#session/protocol.ts';
import { shopRun } from '#session/run/opening.ts';
import { isWide } from '../../design/wide.ts';
import type { Page } from '../page.ts';
import { createWorker } from '../connection/worker-port.ts';

/** By then, the input's own work and that of the spare worlds is usually done. */
const afterInputMs = 5000;
/** A worker that nobody has taken by then only wastes memory. */
const keepMs = 300_000;

type FirstMessage = PrepareRequest | ToSession;

interface Prepared {
  readonly worker: Worker;
  readonly message: FirstMessage;
}

/** `page.part(NextRecorder)`: the worker that will record the next figure. */
export class NextRecorder {
  private prepared: Prepared | undefined;
  private dropTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly page: Page) {}

  /** Without an input, Share shows an example. A cluster that must boot is too much work for a guess. */
  private get firstMessage(): FirstMessage {
    const { run, inputs: inputCount } = this.page.run.state;
    const inputs = run?.start === 'shop' ? shopRun().inputs : [];
    return run?.start === undefined || inputCount <= inputs.length
      ? { kind: 'start-download' }
      : { kind: 'prepare-recording', run: { ...run, inputs } };
  }

  /** A phone has no memory to spare, and a learner is busy with the lesson. */
  prepareAfterInputs(): void {
    const { lesson, run } = this.page;
    const prepareIfLikely = () => {
      const hasDraft = this.firstMessage.kind === 'prepare-recording';
      if (hasDraft && isWide() && lesson.state.phase === 'list') this.prepare();
    };

    let timer: ReturnType<typeof setTimeout> | undefined;
    run.subscribe((now, before) => {
      if (now.inputs === before.inputs) return;
      clearTimeout(timer);
      // A cluster that was only opened has not been worked on.
      if (now.run === before.run) timer = setTimeout(prepareIfLikely, afterInputMs);
    });
  }

  prepare(): void {
    const message = this.firstMessage;
    if (!sameJson(message, this.prepared?.message)) {
      this.drop();
      this.prepared = { worker: this.start(message), message };
    }

    clearTimeout(this.dropTimer);
    this.dropTimer = setTimeout(() => this.drop(), keepMs);
  }

  /** The prepared worker, or else a new one. The caller terminates it. */
  take(): Worker {
    const worker = this.prepared?.worker ?? createWorker();
    this.prepared = undefined;
    return worker;
  }

  private start(message: FirstMessage): Worker {
    const worker = createWorker();
    // Whoever needs a worker then starts another, and gets its error.
    const drop = () => this.prepared?.worker === worker && this.drop();
    worker.addEventListener('error', drop);
    worker.addEventListener('message', ({ data }) => data.kind === 'crashed' && drop());
    worker.postMessage(message);
    return worker;
  }

  private drop(): void {
    this.prepared?.worker.terminate();
    this.prepared = undefined;
  }
}
