// The translations of `embed.js`. They're in a script beside it, which only an article in that
// language loads (scripts/bundle/standalone-scripts.ts).
import { addCatalog, catalogOf, type Catalog } from '#text/catalogs.ts';
import type { Language } from '#text/languages.ts';
import { particleFormats, renderText } from '#text/render-text.ts';
import type { Say } from '../../i18n/say.ts';
import { languageAround } from './host-page.ts';

const downloads = new Map<Language, Promise<void>>();

export const sayerOf =
  (language: Language): Say =>
  ({ text, params }) =>
    renderText(text, params, language, particleFormats);

interface TrustedTypes {
  createPolicy(name: string, rules: Policy): Policy;
}
type Policy = { createScriptURL(url: string): string };

/** A site that requires Trusted Types accepts a script's address only from a policy. */
function trusted(url: string): string {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  const policy = trustedTypes?.createPolicy('terrarium', { createScriptURL: () => url });
  return policy?.createScriptURL(url) ?? url;
}

/** If the script fails to load, or the site forbids it, the catalog is empty. */
async function download(language: Language, pageUrl: URL): Promise<void> {
  const script = document.createElement('script');
  const loading = new Promise<Catalog | undefined>((resolve) => {
    for (const type of ['catalog', 'load', 'error'])
      script.addEventListener(type, (event) => resolve((event as CustomEvent).detail));

    script.src = trusted(new URL(`embed-${language}.js`, pageUrl).href);
    document.head.append(script);
  });

  addCatalog(language, (await loading.catch(reportError)) ?? {});
  script.remove();
}

/** Calls `show` as soon as the language around `element` is available, which may be at once. */
export function withTexts(element: Element, pageUrl: URL, show: (say: Say) => void): void {
  const language = languageAround(element);
  if (language === 'en' || catalogOf(language) !== undefined) return show(sayerOf(language));

  const loading = downloads.get(language) ?? download(language, pageUrl);
  downloads.set(language, loading);
  // The article may have changed its language in the meantime.
  loading.then(() => withTexts(element, pageUrl, show)).catch(reportError);
}
