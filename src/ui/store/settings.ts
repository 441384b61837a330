// The reader's settings, kept between visits (never in an embed).
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { embedOptions } from './embed-options.ts';
import { storeChange, type Settings } from './stored-settings.ts';

export type { Language, Settings, Theme } from './stored-settings.ts';

const key = 'terrarium.settings';

/** A script in the page's head applied the stored settings before the first paint. */
export const settingsStore = createStore<Settings>(() => ({
  language: document.documentElement.lang === 'ko' ? 'ko' : 'en',
  theme: document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light',
}));

settingsStore.subscribe((settings, before) => {
  document.documentElement.dataset['theme'] = settings.theme;
  if (embedOptions !== undefined) return;
  try {
    // Store only explicit choices, so that an unchosen theme or language keeps following the
    // system.
    localStorage.setItem(key, storeChange(localStorage.getItem(key), settings, before));
  } catch {
    // A full or forbidden storage only means that nothing is remembered.
  }
});

export function useSettings<T>(select: (settings: Settings) => T): T {
  return useStore(settingsStore, select);
}

export function setTheme(theme: Settings['theme']): void {
  settingsStore.setState({ theme });
}

export function keepLanguage(language: Settings['language']): void {
  settingsStore.setState({ language });
}
