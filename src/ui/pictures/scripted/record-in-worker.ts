// Records a script in a worker of its own, which ends with the recording.
import { catalogOf } from '#text/catalogs.ts';
import type { Footage, RecordReply, RecordRequest, Script } from '#scripted/script.ts';
import { mistakes, ScriptError } from '#scripted/texts.ts';
import type { FromSession } from '#session/protocol.ts';
import { loadTexts } from '../../i18n/load-texts.ts';

/** The limits on simulated time don't stop a script that keeps the cluster very busy. */
const maxRealMs = 180_000;

async function sendScript(worker: Worker, script: Script): Promise<void> {
  await loadTexts(script.language, 'all');

  const catalog = catalogOf(script.language) ?? {};
  worker.postMessage({ kind: 'record', script, catalog } satisfies RecordRequest);
}

/** Rejects with a `ScriptError`. Once `signal` aborts, it never settles. */
export function recordInWorker(
  worker: Worker,
  script: Script,
  signal: AbortSignal,
  onFirstFrame?: (footage: Footage) => void,
): Promise<Footage> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const end = () => {
    clearTimeout(timer);
    worker.terminate();
  };

  signal.addEventListener('abort', end);
  return new Promise<Footage>((resolve, reject) => {
    const stop = (why: string) =>
      reject(new ScriptError({ line: 0, sentence: mistakes.stopped({ why }) }));
    timer = setTimeout(
      () =>
        reject(
          new ScriptError({ line: 0, sentence: mistakes.tooSlow({ minutes: maxRealMs / 60_000 }) }),
        ),
      maxRealMs,
    );

    worker.addEventListener('error', ({ message }) => stop(message || 'Worker'));
    worker.addEventListener('message', ({ data }: MessageEvent<RecordReply | FromSession>) => {
      if (data.kind === 'first-frame') onFirstFrame?.(data.footage);
      if (data.kind === 'recorded') resolve(data.footage);
      if (data.kind === 'mistake') reject(new ScriptError(data.mistake));
      if (data.kind === 'crashed') stop(data.message);
    });
    sendScript(worker, script).catch((error: unknown) => stop(String(error)));
  }).finally(end);
}
