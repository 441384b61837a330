// Prints what the tutor says, for tests.
import type { Sentence } from '#text/text.ts';
import { formatText } from '#text/formats.ts';
import type { Advice, Remark } from '../tutor/remark.ts';

/** What the card shows for the tutor's remark, in English. */
export const readAdvice = ({ remark, fix }: Advice): string =>
  inEnglish(remark && { ...remark, candidates: fix && [fix] });

/** The tutor's sentences as one English text, including a remark's first candidate fix. */
export function inEnglish(said: Remark | Sentence | readonly Sentence[] | undefined): string {
  const sentences =
    said && 'sentence' in said
      ? [said.sentence, said.detail, said.suggestion, said.candidates?.[0]?.sentence]
      : [said];

  return sentences
    .flat()
    .flatMap((each) => (each ? formatText(each.text, each.params, 'en') : []))
    .join(' ');
}
