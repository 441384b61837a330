// Renders sentences: the page's own, and those that the session sends.
import type { Sentence } from '#text/text.ts';
import { formatText } from '#text/formats.ts';
import { languages, type Language } from '#text/languages.ts';
import { currentLanguage, currentRuntime, replacementOf, useLanguage } from './set-up.ts';

export type Say = (sentence: Sentence) => string;

const sayerOf =
  (language: Language): Say =>
  (sentence) => {
    const { text, params } = replacementOf(sentence) ?? sentence;
    return formatText(text, { runtime: currentRuntime(), ...params }, language);
  };

/** One function for each language, so that memoized text updates when the language changes. */
export const sayIn = Object.fromEntries(languages.map((each) => [each, sayerOf(each)])) as Readonly<
  Record<Language, Say>
>;

/** The sentence in the page's current language. */
export const say: Say = (sentence) => sayIn[currentLanguage()](sentence);

/** `say` for the component's language. Re-renders when the language changes. */
export const useSay = (): Say => sayIn[useLanguage()];
