// Korean and English are equals. Both are in the first chunk, so the first paint waits for no
// further request.
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import { actionTexts } from '#actions/actions.ts';
import { addFormats } from './formats.ts';

type Language = 'en' | 'ko';

/** Each file `<language>/<namespace>.json` is one namespace. */
const files = import.meta.glob<Record<string, unknown>>('./*/*.json', {
  eager: true,
  import: 'default',
});

function textsOf(language: Language) {
  const own = Object.entries(files).filter(([path]) => path.startsWith(`./${language}/`));
  const namespaces = Object.fromEntries(
    own.map(([path, texts]) => [path.replace(/^.*\/|\.json$/g, ''), texts]),
  );
  return { ...namespaces, hops: { ...namespaces['hops'], ...actionTexts(language) } };
}

const runtimeTitles = { containerd: 'containerd', 'cri-o': 'CRI-O', docker: 'Docker' };

/**
 * Sets up i18next, which all texts of a document share. It needs no page. `runtimeOf` names the
 * container runtime of the shown cluster, which every text can use as `{{runtime}}`.
 */
export async function startTexts(
  language: Language,
  runtimeOf?: () => keyof typeof runtimeTitles | undefined,
): Promise<void> {
  const defaultVariables = {
    get runtime() {
      return runtimeTitles[runtimeOf?.() ?? 'containerd'];
    },
  };
  i18next.use(initReactI18next);
  await i18next.init({
    lng: language,
    resources: { en: textsOf('en'), ko: textsOf('ko') },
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

/** Changes the texts and the `lang` of the document. `page.settings.setLanguage` also saves it. */
export async function changeLanguage(language: Language): Promise<void> {
  await i18next.changeLanguage(language);
  document.documentElement.lang = language;
}
