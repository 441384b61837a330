// The page's languages. Each one except English has a catalog, `locales/<code>.po`.

/** Each language's own name, by its two-letter code. */
export const languageNames = {
  en: 'English',
  ko: '한국어',
};

export type Language = keyof typeof languageNames;

export const languages = Object.keys(languageNames) as readonly Language[];

/** The language of a tag such as `ko-KR`, or English if we don't have it. */
export function languageOf(tag: string): Language {
  const [code] = tag.toLowerCase().split(/[^a-z]/);
  return languages.find((each) => each === code) ?? 'en';
}
