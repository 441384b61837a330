// Sets up i18next, which all texts of a document share.
import i18next, { type Resource } from 'i18next';
import { initReactI18next } from 'react-i18next';
import { addFormats } from './formats.ts';

export type Language = 'en' | 'ko';

const runtimeTitles = { containerd: 'containerd', 'cri-o': 'CRI-O', docker: 'Docker' };

/** Names the container runtime of the shown cluster, which every text can use as `{{runtime}}`. */
export type RuntimeOf = () => keyof typeof runtimeTitles | undefined;

export async function setUpTexts(
  language: Language,
  resources: Resource,
  runtimeOf?: RuntimeOf,
): Promise<void> {
  const defaultVariables = {
    get runtime() {
      return runtimeTitles[runtimeOf?.() ?? 'containerd'];
    },
  };
  i18next.use(initReactI18next);
  await i18next.init({
    lng: language,
    resources,
    defaultNS: 'ui',
    fallbackLng: false,
    // Naming the separators spares a guess at every lookup.
    keySeparator: '.',
    nsSeparator: ':',
    returnNull: false,
    interpolation: { escapeValue: false, defaultVariables },
    react: { useSuspense: false },
  });
  addFormats(i18next);
}
