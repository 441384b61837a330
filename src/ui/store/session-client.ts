// The page's end of the line to one running session. Everything goes through `command`, `control`
// and `query`; everything that comes back is handed to the stores.
import type { Command } from '#actions/command.ts';
import type {
  Control,
  FromSession,
  ExternalResponse,
  Query,
  ToSession,
} from '#session/protocol.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import type { Answer, Answers } from '#session/answers.ts';
import i18next from 'i18next';
import { judgeLink } from './link-notice.ts';
import { showProblem } from './notices.ts';
import { clearPresentation, receiveFrame } from './presentation.ts';
import {
  restartRun,
  runStore,
  showReplay,
  stopRun,
  type Crash,
  countInput,
  forgetCrash,
  markUnsupported,
  notePace,
  whenLive,
} from './run-store.ts';
import { scene } from './scene-store.ts';
import { restartTerminals, showOutput } from './terminal-store.ts';
import { chooseMachines, closeMenu, revealCard, select, setHover } from './view-store.ts';
import type { EventId } from './types.ts';
import { watchedPort, type SessionPort } from './watched-port.ts';

export interface Accepted {
  readonly event: EventId;
  readonly atMs: number;
}

type Restart = FromSession & { readonly kind: 'restart' };

export const workerPort = (): SessionPort => watchedPort(startWorker);

export const newWorker = (): Worker =>
  new Worker(new URL('../../worker/worker.main.ts', import.meta.url), {
    type: 'module',
    name: 'terrarium',
  });

function startWorker(): SessionPort {
  const worker = newWorker();
  return {
    post: (message) => worker.postMessage(message),
    listen: (take) => {
      worker.addEventListener('message', (event: MessageEvent<FromSession>) => take(event.data));
      worker.addEventListener('error', ({ message }) =>
        take({ kind: 'crashed', message: message || 'The simulation could not be loaded.' }),
      );
    },
    close: () => worker.terminate(),
  };
}

let port: SessionPort | undefined;
let ready: Promise<void> = Promise.resolve();
let lentFiles: Answers['files'] | undefined;
let nextId = 1;
const commands = new Map<
  number,
  { resolve(accepted: Accepted): void; reject(problem: Error): void }
>();
const queries = new Map<number, (answer: unknown) => void>();
const outsideListeners = new Set<(id: number, answer: ExternalResponse) => void>();
const restartListeners = new Set<(run: Run, restart: Restart) => void>();
const differenceListeners = new Set<() => void>();
const inputListeners = new Set<(input: RecordedInput) => void>();

/** Messages wait until the port is there. */
export function connect(coming: SessionPort | Promise<SessionPort>): void {
  ready = new Promise((resolve) => {
    const listen = (opened: SessionPort): void => {
      port = opened;
      opened.listen(take);
      resolve();
    };
    if (coming instanceof Promise) coming.then(listen, () => markUnsupported());
    else listen(coming);
  });
}

function take(message: FromSession): void {
  switch (message.kind) {
    case 'frame':
      // A recorded picture stays as it is until its own run arrives.
      if (!runStore.getState().isRecorded) receiveFrame(message.frame);
      break;
    case 'restart':
      lentFiles = undefined;
      clearPresentation();
      restartRun(message.run, message.moments, message.nowMs);
      scene.restart(message.scene);
      restartTerminals(message.terminal);
      closeMenu();
      setHover(undefined);
      chooseMachines([]);
      for (const listener of restartListeners) listener(message.run, message);
      for (const { refusal } of message.leftOut?.slice(0, 3) ?? [])
        showProblem(
          i18next.t('notice.leftOut', {
            why: i18next.t(`refusal.${refusal.key}`, { ...refusal.params }),
          }),
        );
      break;
    case 'replaying':
      showReplay(message.nowMs / message.untilMs, message.leftMs);
      break;
    case 'replay-cancelled':
      showReplay();
      break;
    case 'arrived':
      void judgeLink(message.differs);
      if (message.differs) for (const listener of differenceListeners) listener();
      break;
    case 'terminal':
      showOutput([message.output]);
      break;
    case 'accepted':
      commands.get(message.id)?.resolve({ event: message.event, atMs: message.atMs });
      commands.delete(message.id);
      break;
    case 'refused':
      commands
        .get(message.id)
        ?.reject(
          new Error(i18next.t(`refusal.${message.refusal.key}`, { ...message.refusal.params })),
        );
      commands.delete(message.id);
      break;
    case 'answer':
      queries.get(message.id)?.(message.answer);
      queries.delete(message.id);
      break;
    case 'outside':
      for (const listener of outsideListeners) listener(message.id, message.answer);
      break;
    case 'tools':
      showProblem(i18next.t('notice.noTools'));
      break;
    case 'crashed':
      session.stop({
        why: message.isSilent === true ? 'silent' : 'crashed',
        message: message.message,
      });
      break;
  }
}

function post(message: ToSession): void {
  void ready.then(() => port?.post(message));
}

export { newRun } from '#session/opening.ts';

export const session = {
  /**
   * Resolves with the event that is the root of what follows; rejects with the reason, in the
   * page's language, when refused.
   */
  command(command: Command, isTold = false): Promise<Accepted> {
    const id = nextId++;
    post({ kind: 'command', id, command, ...(isTold ? { isTold } : {}) });
    return new Promise((resolve, reject) => {
      commands.set(id, {
        resolve: (accepted) => {
          countInput();
          for (const listener of inputListeners) listener({ atMs: accepted.atMs, command });
          resolve(accepted);
        },
        reject,
      });
    });
  },
  /** Resolves with undefined before a run has started, and on a real cluster. */
  query<Q extends Query>(query: Q): Promise<Answer<Q> | undefined> {
    if (query.query === 'files' && lentFiles !== undefined)
      return Promise.resolve(lentFiles as Answer<Q>);
    const id = nextId++;
    post({ kind: 'query', id, query });
    return new Promise((resolve) =>
      queries.set(id, (answer) => resolve(answer as Answer<Q> | undefined)),
    );
  },
  /** Until the next run is there, these are the laptop's files. */
  lendFiles(files: Answers['files'] | undefined): void {
    lentFiles = files;
  },
  /** The run as recorded so far. Rejects before a run has started. */
  async run(): Promise<Run> {
    await whenLive();
    const run = await session.query({ query: 'run' });
    if (run === undefined) throw new Error(i18next.t('refusal.no-run'));
    return run;
  },
  control(control: Control): void {
    if (control.control === 'start') {
      // A cluster that is shown already stays until the new run is there.
      forgetCrash();
      select(undefined);
    }
    if ('speed' in control && control.speed !== runStore.getState().speed)
      notePace({ speed: control.speed });
    if (control.control === 'fold-idle') notePace({ foldIdle: control.on });
    post({ kind: 'control', control });
  },
  /** Ends the worker and whatever waits for it. The next `start` gets a new one. */
  stop(crash: Crash): void {
    port?.close();
    for (const id of commands.keys())
      take({ kind: 'refused', id, refusal: { key: 'no-run', params: {} } });
    for (const id of queries.keys()) take({ kind: 'answer', id, answer: undefined });
    stopRun(crash);
    revealCard();
  },
  /** Subscribes to the commands that the run has recorded. */
  onInput(listener: (input: RecordedInput) => void): () => void {
    inputListeners.add(listener);
    return () => inputListeners.delete(listener);
  },
  /** Calls back when a run that was started with a landmark shows something else there. */
  onDifference(listener: () => void): void {
    differenceListeners.add(listener);
  },
  /** Subscribes to the responses to external requests. */
  onOutside(listener: (id: number, answer: ExternalResponse) => void): () => void {
    outsideListeners.add(listener);
    return () => outsideListeners.delete(listener);
  },
  onRestart(listener: (run: Run, restart: Restart) => void): () => void {
    restartListeners.add(listener);
    return () => restartListeners.delete(listener);
  },
};
