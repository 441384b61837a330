// Words the sentences of drills and problems in English, as the page does.
import type { Say } from '#drill/report/rows.ts';
import { formatText } from '#ui/i18n/formats.ts';

/** Throws for a sentence without a text of its own, which no report holds. */
export const sayInEnglish: Say = ({ key, params, text }) => {
  if (text === undefined) throw new Error(`the sentence ${key} has no text`);
  return formatText(text, params, 'en').replaceAll('`', '');
};
