// The user's language, theme and keyboard settings.
import { changeLanguage } from '../../i18n/i18n.ts';
import type { WebStorage } from '../saved/web-storage.ts';
import { Store } from '../store.ts';
import {
  readSettings,
  storeChange,
  type Language,
  type Settings,
  type Theme,
} from './stored-settings.ts';

export type { Language, Settings, Theme } from './stored-settings.ts';

const key = 'terrarium.settings';

/** `page.settings`. Components read it with `useSettings`. */
export class SettingsStore extends Store<Settings> {
  private readonly loaders = new Set<(language: Language) => Promise<unknown>>();

  constructor(storage: WebStorage, initial: Settings = { language: 'en', theme: 'light' }) {
    const { hasSingleKeys = true } = readSettings(storage.read(key) ?? null);
    super(hasSingleKeys ? initial : { ...initial, hasSingleKeys });
    // Store only explicit choices, so that an unchosen theme or language keeps following the
    // system.
    this.subscribe((settings, before) => {
      storage.write(key, storeChange(storage.read(key) ?? null, settings, before));
    });
  }

  /** Changes the theme of the whole document. */
  setTheme(theme: Theme): void {
    document.documentElement.dataset['theme'] = theme;
    this.setState({ theme });
  }

  setSingleKeys(hasSingleKeys: boolean): void {
    this.setState({ hasSingleKeys });
  }

  /** Changes the language of the whole document. */
  async setLanguage(language: Language): Promise<void> {
    await this.loadTexts(language);
    await changeLanguage(language);
    // A loader may have been added in the meantime.
    await this.loadTexts(language);
    this.setState({ language });
  }

  /** Calls `load` for the current language, and again before each change of language takes effect. */
  loadInEachLanguage<T>(load: (language: Language) => Promise<T>): Promise<T> {
    this.loaders.add(load);
    return load(this.state.language);
  }

  private loadTexts(language: Language): Promise<unknown> {
    return Promise.all([...this.loaders].map((load) => load(language)));
  }
}
