// Parses Markdown in a worker, which can be stopped. Emphasis, links, lists and tables all have
// inputs that take quadratic time, so no limit on the text alone would keep the page responsive.
import type { ParsedArticle } from './parse-article.ts';

export type ParseOutcome = ParsedArticle | 'too-complex' | 'no-worker';

/** This doesn't include the worker's download. */
const maxParseMs = 10_000;

/** Calls `onOutcome` once. Returns a function that cancels it. */
export function parseInWorker(
  markdown: string,
  onOutcome: (outcome: ParseOutcome) => void,
): () => void {
  const worker = new Worker(new URL('./markdown.worker.ts', import.meta.url), { type: 'module' });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = () => {
    clearTimeout(timer);
    worker.terminate();
  };

  const finish = (outcome: ParseOutcome) => {
    stop();
    onOutcome(outcome);
  };

  worker.addEventListener('error', () => finish('no-worker'));
  worker.addEventListener('message', ({ data }: MessageEvent<ParseOutcome | 'started'>) => {
    if (data === 'started') timer = setTimeout(() => finish('too-complex'), maxParseMs);
    else finish(data);
  });
  worker.postMessage(markdown);
  return stop;
}
