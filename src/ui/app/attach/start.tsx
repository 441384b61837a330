// Starts the page on a real cluster: its texts, its watches, and the session that feeds the
// picture.
import i18next from 'i18next';
import type { ReactNode } from 'react';
import { watchedKinds } from '#attach/cache.ts';
import { reflect } from '#attach/reflector.ts';
import { say } from '../../i18n/say.ts';
import { listenToKeys } from '../shortcuts.ts';
import { connect } from '../../store/session-client.ts';
import { offerStory } from '../../store/story-store.ts';
import { parseThing, viewStore, selectFromMenu } from '../../store/view-store.ts';
import { apiBase, attached, attachStore, cache, refresh, settings } from './attach-store.ts';
import { AttachedPage } from './AttachedPage.tsx';
import en from './en.json';
import ko from './ko.json';

const refreshMs = 400;

/**
 * Some of these texts replace the page's own: a program that a real cluster does not show is "not
 * visible", not "not started".
 */
function addTexts(language: string): void {
  const texts: typeof en = language === 'ko' ? ko : en;
  for (const [namespace, bundle] of Object.entries(texts))
    i18next.addResourceBundle(language, namespace, bundle, true, true);
}

/** Offers the story of each new change, except the routine ones of autoscalers and CronJobs. */
function offerStories(): void {
  let lastRoot = 0;
  attachStore.subscribe(() => {
    const fresh = attached.stories.filter(
      ({ story, manager }) => story.root > lastRoot && manager !== 'kube-controller-manager',
    );
    // Of the objects of one manifest, the workload has the most to tell.
    const [story] = fresh.map((each) => each.story).sort((a, b) => b.beats.length - a.beats.length);
    lastRoot = attached.stories[0]?.story.root ?? 0;
    if (story !== undefined) offerStory({ root: story.root, line: say(story.title) });
  });
}

function followSelection(): void {
  viewStore.subscribe(({ selected, menu }, before) => {
    // The simulator's menu of faults makes no sense here, so a right click selects.
    if (menu !== undefined) return selectFromMenu(menu.thing);
    if (selected === undefined || selected === before.selected) return;
    const { rest } = parseThing(selected);
    attached.showObject(rest);
    refresh();
  });
}

export function startAttached(): ReactNode {
  addTexts(i18next.language);
  i18next.on('languageChanged', addTexts);
  // Another page could cover a frame and steal its clicks.
  if (window.top !== window) return <p role="alert">{i18next.t('framed', { ns: 'attach' })}</p>;
  document.title = `${settings.context} · Terrarium`;
  connect(attached);
  for (const kind of watchedKinds)
    void reflect(kind, cache.sink(kind), { base: apiBase, namespace: settings.namespace });
  setInterval(refresh, refreshMs);
  offerStories();
  followSelection();
  listenToKeys();
  return <AttachedPage />;
}
