// Compares a language's entries with the texts in the sources.
import { formatText } from '#text/formats.ts';
import type { DeclaredText } from '../lint/find-texts.ts';
import { formsOf, type Entries, type Entry } from './po-file.ts';

/**
 * The entries that the file should have: one for each form of each text. A translation of an
 * English text that has changed since then becomes fuzzy.
 */
export function updateEntries(texts: readonly DeclaredText[], entries: Entries): Entries {
  const updated = new Map<string, Entry>();
  for (const { key, en, extraParams } of texts) {
    const extra = extraParams.map((name) => `{{${name}}}`).join(', ');
    const hint = extra === '' ? undefined : `You may also use ${extra}.`;

    for (const [context, english] of formsOf(key, en)) {
      const entry = entries.get(context) ?? { english, translation: '', isFuzzy: false };
      const isOutdated = entry.english !== english && entry.translation !== '';
      const previous = entry.previous ?? `msgid ${JSON.stringify(entry.english)}`;
      const review = isOutdated && { isFuzzy: true, previous };
      updated.set(context, { ...entry, english, hint, ...review });
    }
  }

  return updated;
}

/** One line for each of the updated entries that lacks a current translation. */
export function findGaps(updated: Entries): string[] {
  return [...updated].flatMap(([context, { translation, isFuzzy }]) => {
    if (translation === '') return `${context} is missing`;
    return isFuzzy ? `${context} is outdated` : [];
  });
}

const placeholdersIn = (words: string): readonly string[] => words.match(/(?<={{)\w+/g) ?? [];

function findMistake({ en, extraParams }: DeclaredText, translation: string): string | undefined {
  const given = [...placeholdersIn(JSON.stringify(en)), ...extraParams, 'runtime'];
  if (typeof en !== 'string') given.push('count');

  const unknown = placeholdersIn(translation).find((name) => !given.includes(name));
  if (unknown !== undefined) return `The code gives no {{${unknown}}}`;

  try {
    formatText({ en: translation }, {}, 'en');
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** One line for each current translation that names a parameter or a format that doesn't exist. */
export function findMistakes(texts: readonly DeclaredText[], updated: Entries): string[] {
  return texts.flatMap((text) =>
    formsOf(text.key, text.en).flatMap(([context]) => {
      const entry = updated.get(context);
      const mistake = entry?.isFuzzy === false ? findMistake(text, entry.translation) : undefined;
      return mistake === undefined ? [] : `${context}: ${mistake}`;
    }),
  );
}
