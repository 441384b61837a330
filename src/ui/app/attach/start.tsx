// Starts the page on a real cluster: its texts, its watches, and the session that feeds the
// picture.
import i18next from 'i18next';
import type { ReactNode } from 'react';
import { watchedKinds } from '#attach/cache.ts';
import { reflect } from '#attach/reflector.ts';
import { say } from '../../i18n/say.ts';
import { listenToKeys } from '../shortcuts.ts';
import { parseThing } from '../../store/view-store.ts';
import { AttachStore } from './attach-store.ts';
import { AttachedPage } from './AttachedPage.tsx';
import en from './en.json';
import ko from './ko.json';
import type { Page } from '../../store/page.ts';
import type { SessionPort } from '../../store/watched-port.ts';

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
function offerStories(page: Page): void {
  const cluster = page.part(AttachStore);
  let lastRoot = 0;
  cluster.subscribe(() => {
    const fresh = cluster.session.stories.filter(
      ({ story, manager }) => story.root > lastRoot && manager !== 'kube-controller-manager',
    );
    // Of the objects of one manifest, the workload has the most to tell.
    const [story] = fresh.map((each) => each.story).sort((a, b) => b.beats.length - a.beats.length);
    lastRoot = cluster.session.stories[0]?.story.root ?? 0;
    if (story !== undefined) page.story.offerStory({ root: story.root, line: say(story.title) });
  });
}

function followSelection(page: Page): void {
  const cluster = page.part(AttachStore);
  page.view.subscribe(({ selected, menu }, before) => {
    // The simulator's menu of faults makes no sense here, so a right click selects.
    if (menu !== undefined) return page.view.selectFromMenu(menu.thing);
    if (selected === undefined || selected === before.selected) return;
    const { rest } = parseThing(selected);
    cluster.session.showObject(rest);
    cluster.refresh();
  });
}

/** The port of a page on a real cluster. */
export const attachedPort = (page: Page): SessionPort => page.part(AttachStore).session;

/** Call when i18next is ready. Returns what to render. */
export function startAttached(page: Page): ReactNode {
  const cluster = page.part(AttachStore);
  addTexts(i18next.language);
  i18next.on('languageChanged', addTexts);
  // Another page could cover a frame and steal its clicks.
  if (window.top !== window) return <p role="alert">{i18next.t('framed', { ns: 'attach' })}</p>;
  document.title = `${cluster.settings.context} · Terrarium`;
  page.connect();
  for (const kind of watchedKinds)
    page.errors.catch(
      reflect(kind, cluster.cache.sink(kind), {
        base: cluster.apiBase,
        namespace: cluster.settings.namespace,
      }),
    );
  setInterval(() => cluster.refresh(), refreshMs);
  offerStories(page);
  followSelection(page);
  listenToKeys(page);
  return <AttachedPage />;
}
