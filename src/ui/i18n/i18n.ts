// Starts and switches a document's language.
import type { Language } from '#text/languages.ts';
import { loadTexts, type Scope } from './load-texts.ts';
import { setLanguage, setUpTexts, type RuntimeOf } from './set-up.ts';

/**
 * Resolves when the document may render. If the translations fail to load, it reports that, and the
 * text is in English. It doesn't require a page.
 */
export async function startTexts(
  language: Language,
  scope: Scope = 'page',
  runtimeOf?: RuntimeOf,
): Promise<void> {
  setUpTexts(language, runtimeOf);

  const report = (error: unknown) => reportError(error);
  // The texts of lazily loaded code get a head start on that code.
  if (scope === 'first-picture') loadTexts(language, 'page').catch(report);
  await loadTexts(language, scope).catch(report);
}

/**
 * Switches the UI text and the document's `lang`, once the translations have loaded. If they don't,
 * it rejects and changes nothing. `page.settings.setLanguage` also saves the choice.
 */
export async function changeLanguage(language: Language): Promise<void> {
  await loadTexts(language, 'all');
  setLanguage(language);
  document.documentElement.lang = language;
}
