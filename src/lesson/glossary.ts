// Looks up glossary terms: those a lesson teaches, and those a text uses.
import type { Lesson, Term } from './lesson.ts';

/** In the lesson's order. A shared lesson may list terms that the glossary doesn't have. */
export function termsTaught(lesson: Lesson, glossary: readonly Term[]): readonly Term[] {
  return lesson.covers.flatMap((name) => glossary.find(({ en }) => en === name) ?? []);
}

/** A translated term also shows its English name. */
export const nameOfTerm = (term: Term, language: 'en' | 'ko'): string =>
  term[language] === term.en ? term.en : `${term[language]}(${term.en})`;

/** A particle may follow a Korean noun, but 리스너 (listener) must not match 리스 (lease). */
const wordEnd = '(?:(?![a-z가-힣])|[이가은는을를과와의에로으도만인예였들처부까나라보마끼])';

/** Advanced terms come first, since the reader is least likely to know them. */
export function termsUsed(
  text: string,
  language: 'en' | 'ko',
  glossary: readonly Term[],
): readonly Term[] {
  return glossary
    .filter((term) => term.ambiguous !== true)
    .filter((term) => new RegExp(`(?<![a-z가-힣])${term[language]}s?${wordEnd}`, 'i').test(text))
    .toReversed();
}
