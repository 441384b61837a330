// The user's language, theme and keyboard settings.
import { changeLanguage } from '../../i18n/i18n.ts';
import { Store } from './store.ts';
import type { Language, Settings, Theme } from '../../storage/settings.ts';
import type { PageStorage } from '../../storage/page-storage.ts';
import { stored } from '../../storage/registry.ts';

export type { Language, Settings, Theme } from '../../storage/settings.ts';

/** `page.settings`. Components read it with `useSettings`. */
export class SettingsStore extends Store<Settings> {
  private readonly loaders = new Set<(language: Language) => Promise<unknown>>();
  private readonly storage: PageStorage;

  constructor(storage: PageStorage, initial: Settings = { language: 'en', theme: 'light' }) {
    const { hasSingleKeys = true } = storage.read(stored.settings);
    super(hasSingleKeys ? initial : { ...initial, hasSingleKeys });
    this.storage = storage;
  }

  /** Applies the stored settings, which a restored backup may have added to. */
  async applyStored(): Promise<void> {
    const { theme, language, hasSingleKeys } = this.storage.read(stored.settings);
    if (theme !== undefined) this.setTheme(theme);
    if (hasSingleKeys !== undefined) this.setSingleKeys(hasSingleKeys);
    if (language !== undefined) await this.setLanguage(language);
  }

  /** Stores only what changes, and so keeps what another tab has chosen. */
  private choose<Name extends keyof Settings>(name: Name, value: Settings[Name]): void {
    if (value === this.state[name]) return;
    this.setState({ [name]: value });
    this.storage.update(stored.settings, (settings) => ({ ...settings, [name]: value }));
  }

  /** Changes the theme of the whole document. */
  setTheme(theme: Theme): void {
    document.documentElement.dataset['theme'] = theme;
    this.choose('theme', theme);
  }

  setSingleKeys(hasSingleKeys: boolean): void {
    this.choose('hasSingleKeys', hasSingleKeys);
  }

  /** Changes the language of the whole document. */
  async setLanguage(language: Language): Promise<void> {
    await this.loadTexts(language);
    await changeLanguage(language);
    // A loader may have been added in the meantime.
    await this.loadTexts(language);
    this.choose('language', language);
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
