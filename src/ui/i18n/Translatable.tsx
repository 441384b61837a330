// Notices when a browser begins to translate the page, and mounts it again in a form that survives
// that (`jsx-runtime.ts`). The stores keep the user's work.
import { Fragment, useLayoutEffect, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { languageNames } from '#text/languages.ts';
import { setWrapsText } from './jsx-runtime.ts';

/** A translator adds `font` elements, which we never use, or names a language that we don't have. */
function isByTranslator({ type, addedNodes }: MutationRecord): boolean {
  if (type === 'attributes') return !Object.hasOwn(languageNames, document.documentElement.lang);
  return [...addedNodes].some(({ nodeName }) => nodeName === 'FONT');
}

export function Translatable({ children }: { readonly children: ReactNode }) {
  const [isTranslated, setTranslated] = useState(false);

  useLayoutEffect(() => {
    const observer = new MutationObserver((mutations) => {
      if (!mutations.some(isByTranslator)) return;

      observer.disconnect();
      setWrapsText(true);
      // At once, before any update can touch a text node that is gone.
      flushSync(() => setTranslated(true));
    });
    observer.observe(document.body, { childList: true, subtree: true });
    observer.observe(document.documentElement, { attributeFilter: ['lang'] });

    return () => observer.disconnect();
  }, []);

  return <Fragment key={String(isTranslated)}>{children}</Fragment>;
}
