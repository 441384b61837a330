// The user's language, theme and keyboard settings. Only explicit choices are stored, so that an
// unchosen theme or language keeps following the system.
import * as v from 'valibot';
import { languages, type Language } from '#text/languages.ts';
import { fieldsOf, single } from './kind.ts';

export type { Language };
export type Theme = 'light' | 'dark';

export interface Settings {
  readonly language: Language;
  readonly theme: Theme;
  /** False turns off the shortcuts that are one character, which speech input triggers by accident. */
  readonly hasSingleKeys?: boolean;
}

export const settingsFields = fieldsOf<Partial<Settings>>({
  language: single(v.picklist(languages), undefined, 'backup'),
  theme: single(v.picklist(['light', 'dark']), undefined, 'backup'),
  hasSingleKeys: single(v.boolean(), undefined, 'backup'),
});
