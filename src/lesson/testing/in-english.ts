import type { Sentence } from '#actions/text.ts';
import { formatText } from '#actions/formats.ts';
import type { Remark } from '../tutor/remark.ts';

/** The tutor's sentences as one English text. */
export function inEnglish(said: Remark | Sentence | readonly Sentence[] | undefined): string {
  const sentences =
    said && 'sentence' in said ? [said.sentence, said.detail, said.suggestion] : [said];

  return sentences
    .flat()
    .flatMap((each) => (each ? formatText(each.text, each.params, 'en') : []))
    .join(' ');
}
