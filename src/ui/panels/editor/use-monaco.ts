// Loads Monaco once the user works in the light editor, and finds a calm moment for it to take over.
import { useEffect, useState, type RefObject } from 'react';
import { currentLanguage } from '../../i18n/set-up.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import type { Handover } from './PlainEditor.tsx';
import { flushSync } from 'react-dom';

type Monaco = typeof import('./MonacoEditor.tsx').default;

/** How long the user must have left the text alone, in real milliseconds. */
const calmMs = 1200;

async function loadMonaco(): Promise<Monaco> {
  // Monaco reads its translations when its modules first run, so load them first.
  if (currentLanguage() === 'ko') await import('monaco-editor/nls/lang/ko.js');

  const module = await import('./MonacoEditor.tsx');
  await module.loadYaml();
  return module.default;
}

const handoverOf = (area: HTMLTextAreaElement): Handover => ({
  selection: [area.selectionStart, area.selectionEnd],
  scroll: { scrollTop: area.scrollTop, scrollLeft: area.scrollLeft },
  hasFocus: document.activeElement === area,
});

/** Undefined while the light editor inside `box` is in use. It stays if Monaco can't be loaded. */
export function useMonaco(box: RefObject<HTMLElement | null>) {
  const page = usePage();
  const [taken, setTaken] = useState<{ readonly Monaco: Monaco; readonly handover: Handover }>();

  useEffect(() => {
    const element = box.current;
    const hasRoom = matchMedia('(pointer: fine) and (min-width: 900px)').matches;
    if (element === null || taken !== undefined || !hasRoom) return undefined;

    const listeners = new AbortController();
    let Monaco: Monaco | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isComposing = false;

    const waitForCalm = (): void => {
      clearTimeout(timer);
      if (!listeners.signal.aborted) timer = setTimeout(proceed, calmMs);
    };

    // Running Monaco's code blocks the page for a moment, so loading it waits for calm too.
    const proceed = (): void => {
      const area = element.querySelector('textarea');
      const isSlowed = page.run.state.playhead.kind === 'trailing';
      if (area === null || isComposing || isSlowed || area.matches(':active')) return waitForCalm();
      // At once, so that no key falls between the two editors.
      if (Monaco !== undefined)
        return flushSync(() => setTaken(Monaco && { Monaco, handover: handoverOf(area) }));

      const keep = (loaded: Monaco) => {
        Monaco = loaded;
        waitForCalm();
      };

      loadMonaco().then(keep, () => listeners.abort());
    };

    const on = (type: string, listener: () => void) =>
      element.addEventListener(type, listener, { signal: listeners.signal });
    for (const type of ['focusin', 'keydown', 'input', 'pointerup']) on(type, waitForCalm);
    on('compositionstart', () => (isComposing = true));
    on('compositionend', () => (isComposing = false));

    return () => {
      listeners.abort();
      clearTimeout(timer);
    };
  }, [page, box, taken]);

  return taken;
}
