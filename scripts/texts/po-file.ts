// Reads and writes `locales/<language>.po`. An entry's `msgctxt` is the key of a text, and its
// `msgid` is the English that was translated. A plural form is an entry of its own: `key (one)`.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { po } from 'gettext-parser';
import type { Catalog } from '#text/catalogs.ts';
import { languages } from '#text/languages.ts';
import type { Template } from '#text/text.ts';

export interface Entry {
  readonly english: string;
  /** Empty if there is none yet. */
  readonly translation: string;
  /** Whether a translator has to review it. Until then, the page shows the English. */
  readonly isFuzzy: boolean;
  /** The English that a fuzzy translation was made for. */
  readonly previous?: string | undefined;
  /** From us to the translator. */
  readonly hint?: string | undefined;
  /** The translator's own. */
  readonly comment?: string | undefined;
}

/** By `msgctxt`. */
export type Entries = ReadonlyMap<string, Entry>;

export const translatedLanguages = languages.filter((language) => language !== 'en');

export const pathOf = (language: string): string => `locales/${language}.po`;

/** The `msgctxt` and the wording of each of a text's forms. */
export function formsOf(key: string, template: Template): readonly (readonly [string, string])[] {
  if (typeof template === 'string') return [[key, template]];

  return Object.entries(template).map(([form, words]) => [
    form === 'other' ? key : `${key} (${form})`,
    words,
  ]);
}

/** Empty if the language has no file yet. Throws if the file isn't valid. */
export function readEntries(language: string): Entries {
  if (!existsSync(pathOf(language))) return new Map();

  const { translations } = po.parse(readFileSync(pathOf(language), 'utf8'));
  const entries = new Map<string, Entry>();
  for (const { msgctxt, msgid, msgstr, comments } of Object.values(translations).flatMap((each) =>
    Object.values(each),
  )) {
    // The header has no context.
    if (msgctxt === undefined) continue;
    if (entries.has(msgctxt)) throw new Error(`${pathOf(language)} has ${msgctxt} twice`);

    entries.set(msgctxt, {
      english: msgid,
      translation: msgstr[0] ?? '',
      isFuzzy: /\bfuzzy\b/.test(comments?.flag ?? ''),
      previous: comments?.previous,
      comment: comments?.translator,
    });
  }

  return entries;
}

/** Sorts by key and doesn't wrap lines, so that branches merge and texts stay searchable. */
export function writeEntries(language: string, entries: Entries): void {
  const translations = [...entries.keys()].sort().map((msgctxt) => {
    const { english, translation, isFuzzy, previous, hint, comment } = entries.get(msgctxt)!;
    const comments = {
      translator: comment ?? '',
      extracted: hint ?? '',
      flag: isFuzzy ? 'fuzzy' : '',
      previous: isFuzzy ? (previous ?? '') : '',
    };

    return [msgctxt, { [english]: { msgctxt, msgid: english, msgstr: [translation], comments } }];
  });

  const headers = {
    'Project-Id-Version': 'Terrarium',
    Language: language,
    'MIME-Version': '1.0',
    'Content-Type': 'text/plain; charset=utf-8',
    'Content-Transfer-Encoding': '8bit',
  };
  const table = { charset: 'utf-8', headers, translations: Object.fromEntries(translations) };
  writeFileSync(pathOf(language), po.compile(table, { foldLength: 0 }));
}

/** The usable translations. A text with plural forms needs all of them. */
export function toCatalog(entries: Entries): Catalog {
  const catalog: Record<string, Template> = {};
  for (const [key, { translation: other }] of entries) {
    if (/ \((zero|one)\)$/.test(key)) continue;

    const [zero, one] = [entries.get(`${key} (zero)`), entries.get(`${key} (one)`)];
    const forms = [zero ?? [], one ?? [], entries.get(key) ?? []].flat();
    if (forms.some(({ translation, isFuzzy }) => translation === '' || isFuzzy)) continue;

    const isUniform = forms.every(({ translation }) => translation === other);
    const plural = {
      ...(zero && { zero: zero.translation }),
      one: one?.translation ?? other,
      other,
    };
    catalog[key] = isUniform ? other : plural;
  }

  return catalog;
}
