// Words the sentences of drills and problems in English, from the texts that the page uses.
import { createInstance } from 'i18next';
import type { Say } from '#drill/report/rows.ts';
import drills from '#drill/texts/en.json';
import problems from '#ui/i18n/en/problems.json';

const texts = createInstance({
  lng: 'en',
  resources: { en: { translation: { ...problems, ...drills } } },
  keySeparator: false,
  interpolation: { escapeValue: false },
  initAsync: false,
});
void texts.init();

export const sayInEnglish: Say = ({ key, params }) =>
  texts.t(key, { ...params }).replaceAll('`', '');
