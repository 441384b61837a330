// Sentences of stories as the page says them, in both languages.
import { createInstance } from 'i18next';
import { readFileSync } from 'node:fs';
import type { Sentence } from '../../sentences.ts';
import { addFormats, formatText } from '#ui/i18n/formats.ts';

export const textsOf = (language: string, file = 'story'): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(`src/ui/i18n/${language}/${file}.json`, 'utf8')) as Readonly<
    Record<string, string>
  >;

const page = createInstance();
await page.init({
  resources: { en: { story: textsOf('en') }, ko: { story: textsOf('ko') } },
  lng: 'en',
  defaultNS: 'story',
  fallbackLng: false,
  keySeparator: false,
  interpolation: { escapeValue: false, defaultVariables: { runtime: 'containerd' } },
});
addFormats(page);

/** `!key` when there is no text. */
export function say(language: 'en' | 'ko', { key, params, text }: Sentence): string {
  if (text !== undefined) return formatText(text, { runtime: 'containerd', ...params }, language);
  const look = page.t.bind(page) as unknown as (
    key: string,
    options: Record<string, unknown>,
  ) => string;
  return look(key, { ...params, lng: language, defaultValue: `!${key}` });
}
