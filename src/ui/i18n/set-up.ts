// The language shared by all text in a document.
import { createContext, use } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Language } from '#text/languages.ts';
import { findSentence, type Sentence, type Texts } from '#text/text.ts';

const runtimeTitles = { containerd: 'containerd', 'cri-o': 'CRI-O', docker: 'Docker' };

/**
 * Returns the name of the displayed cluster's container runtime, which any text can use as
 * `{{runtime}}`.
 */
export type RuntimeOf = () => keyof typeof runtimeTitles | undefined;

interface Locale {
  readonly language: Language;
  readonly runtimeOf?: RuntimeOf | undefined;
  readonly replacements: Texts;
}

const locale = createStore<Locale>(() => ({ language: 'en', replacements: {} }));

export const setUpTexts = (language: Language, runtimeOf?: RuntimeOf): void =>
  locale.setState({ language, runtimeOf });

/** From now on, the document shows these texts in place of those with the given keys. */
export const replaceTexts = (replacements: Texts): void => locale.setState({ replacements });

export const replacementOf = ({ key, params }: Sentence): Sentence | undefined =>
  findSentence(locale.getState().replacements, key, params);

export const setLanguage = (language: Language): void => locale.setState({ language });
export const currentLanguage = (): Language => locale.getState().language;
export const currentRuntime = (): string =>
  runtimeTitles[locale.getState().runtimeOf?.() ?? 'containerd'];

/** Overrides the page's language for the hooks inside it, as a figure's preview does. */
export const LanguageContext = createContext<Language | undefined>(undefined);

export function useLanguage(): Language {
  const ofPage = useStore(locale, ({ language }) => language);
  return use(LanguageContext) ?? ofPage;
}
