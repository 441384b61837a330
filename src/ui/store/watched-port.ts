// A line to a worker that may die. One that crashes or stops answering is ended, and the next run
// gets a new one.
import type { FromSession, ToSession } from '#session/protocol.ts';

export interface SessionPort {
  post(message: ToSession): void;
  listen(take: (message: FromSession) => void): void;
  close(): void;
}

const checkEveryMs = 1000;
/**
 * Checks are counted, not time, so that a computer which wakes from sleep blames nobody. A worker
 * sends `alive` every second.
 */
export const maxSilentChecks = 20;

const silence: FromSession = {
  kind: 'crashed',
  message: 'The simulation stopped answering.',
  isSilent: true,
};

/** Calls `open` at once, and again for the first `start` after a crash or `close`. */
export function watchedPort(open: () => SessionPort): SessionPort {
  let port: SessionPort | undefined;
  let take: (message: FromSession) => void = () => undefined;
  /** The messages for a worker that is not ready yet. */
  let waiting: ToSession[] | undefined;
  let timer: ReturnType<typeof setInterval> | undefined;

  function close(): void {
    clearInterval(timer);
    port?.close();
    port = undefined;
  }

  function start(): void {
    const started = (port = open());
    let silentChecks = 0;
    waiting = [];
    const hear = (message: FromSession): void => {
      if (port !== started) return;
      silentChecks = 0;
      if (message.kind === 'crashed') close();
      if (message.kind === 'ready') {
        timer = setInterval(() => ++silentChecks >= maxSilentChecks && hear(silence), checkEveryMs);
        for (const each of waiting ?? []) started.post(each);
        waiting = undefined;
      }
      take(message);
    };
    started.listen(hear);
  }

  function post(message: ToSession): void {
    if (port === undefined && message.kind === 'control' && message.control.control === 'start')
      start();
    if (port !== undefined) {
      if (waiting === undefined) port.post(message);
      else waiting.push(message);
      return;
    }
    if (message.kind === 'query') take({ kind: 'answer', id: message.id, answer: undefined });
    if (message.kind === 'command')
      take({ kind: 'refused', id: message.id, refusal: { key: 'no-run', params: {} } });
  }

  start();
  return { post, listen: (listener) => (take = listener), close };
}
