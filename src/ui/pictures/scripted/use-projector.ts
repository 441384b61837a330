// Parses and records a scene for a component.
import { useEffect, useState } from 'react';
import { parseScript, type SceneSource } from '#scripted/parse-script.ts';
import { applyCaptions } from '#scripted/stops.ts';
import { mistakes, ScriptError, type Mistake } from '#scripted/texts.ts';
import { useSettings } from '../../store/hooks/use-page.ts';
import { Projector } from './projector.ts';
import { createWorker } from '../../store/connection/worker-port.ts';
import { recordInWorker } from './record-in-worker.ts';

export interface Prepared {
  /** Until `isComplete`, it only has the first frame. */
  readonly projector?: Projector;
  readonly isComplete?: true;
  readonly mistake?: Mistake;
}

/** Empty while there is no `source`, and until its first frame is recorded. */
export function useProjector(source: SceneSource | undefined): Prepared {
  const language = useSettings((settings) => settings.language);
  const [prepared, setPrepared] = useState<Prepared & { readonly source?: SceneSource }>({});

  useEffect(() => {
    if (source === undefined) return undefined;

    const abort = new AbortController();
    const prepare = async () => {
      const script = parseScript(source, language);
      const footage = await recordInWorker(createWorker(), script, abort.signal, (first) =>
        setPrepared({ source, projector: new Projector(applyCaptions(first, script)) }),
      );

      const projector = new Projector(applyCaptions(footage, script));
      abort.signal.addEventListener('abort', () => projector.pause());
      setPrepared({ source, projector, isComplete: true });
    };

    prepare().catch((error: unknown) => {
      const unexpected = { line: 0, sentence: mistakes.stopped({ why: String(error) }) };
      setPrepared({ source, mistake: error instanceof ScriptError ? error.mistake : unexpected });
    });

    return () => abort.abort();
  }, [source, language]);

  return prepared.source === source ? prepared : {};
}
