// Downloads the parts of a language's catalog, which scripts/generate/build-catalogs.ts makes.
import { addCatalog } from '#text/catalogs.ts';
import type { Language } from '#text/languages.ts';

const urls = import.meta.glob<string>('../generated/catalogs/*.json', {
  query: '?url&no-inline',
  import: 'default',
  eager: true,
});

const downloads = new Map<string, Promise<void>>();

async function download(language: Language, url: string): Promise<void> {
  try {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`Couldn't load ${url}: status ${response.status}`);
    addCatalog(language, await response.json());
  } catch (error) {
    // The next call tries again.
    downloads.delete(url);
    throw error;
  }
}

const partsFor = {
  'first-picture': ['first'],
  /** All that the page can show before its worker answers. */
  page: ['first', 'lazy'],
  figure: ['figure'],
  all: ['first', 'lazy', 'rest'],
};

export type Scope = keyof typeof partsFor;

/** Downloads each part once, and none for English. Rejects if a download fails. */
export async function loadTexts(language: Language, scope: Scope): Promise<void> {
  const wanted = partsFor[scope].flatMap(
    (part) => urls[`../generated/catalogs/${language}.${part}.json`] ?? [],
  );
  for (const url of wanted) if (!downloads.has(url)) downloads.set(url, download(language, url));

  await Promise.all(wanted.map((url) => downloads.get(url)));
}
