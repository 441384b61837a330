// Starts the page for a real cluster: its UI text, its watches, and the session that feeds the
// picture.
import type { ReactNode } from 'react';
import { defineTexts } from '#text/text.ts';
import { watchedKinds } from '#attach/cache.ts';
import { reflect } from '#attach/reflector.ts';
import { SocketTrial } from '#attach/socket-trial.ts';
import { say } from '../../i18n/say.ts';
import { replaceTexts } from '../../i18n/set-up.ts';
import { listenToKeys } from '../shortcuts.ts';
import { AttachStore } from './attach-store.ts';
import { AttachedPage } from './AttachedPage.tsx';
import type { Page } from '../../store/page.ts';
import type { SessionPort } from '../../store/connection/watched-port.ts';
import { attachLabels } from './labels.ts';
import { parseElementId } from '../../store/workspace/element-id.ts';

/** These replace labels that are only true of a simulation, such as "not started". */
const instead = defineTexts('realCluster', {
  notVisible: 'not visible',
  waiting: 'Waiting for the real cluster…',
  later: '{{span}} later',
});

const refreshMs = 400;

/** Offers a story for each new change, except routine changes from autoscalers and CronJobs. */
function offerStories(page: Page): void {
  const cluster = page.part(AttachStore);
  let lastRoot = 0;
  cluster.subscribe(() => {
    const fresh = cluster.session.stories.filter(
      ({ story, manager }) => story.root > lastRoot && manager !== 'kube-controller-manager',
    );
    // Among the objects in a manifest, the workload has the most interesting story.
    const [story] = fresh.map((each) => each.story).sort((a, b) => b.beats.length - a.beats.length);
    lastRoot = cluster.session.stories[0]?.story.root ?? 0;
    if (story !== undefined) page.story.offerStory({ root: story.root, line: say(story.title) });
  });
}

function followSelection(page: Page): void {
  const cluster = page.part(AttachStore);
  page.view.subscribe(({ selected, menu }, before) => {
    // The simulator's fault menu makes no sense here, so a right-click just selects.
    if (menu !== undefined) return page.view.selectFromMenu(menu.elementId);
    if (selected === undefined || selected === before.selected) return;

    const { rest } = parseElementId(selected);
    cluster.session.showObject(rest);
    cluster.refresh();
  });
}

/** The session port for a real cluster. */
export const attachedPort = (page: Page): SessionPort => page.part(AttachStore).session;

/** Call once the translations have loaded. Returns what to render. */
export function startAttached(page: Page): ReactNode {
  const cluster = page.part(AttachStore);
  replaceTexts({
    'picture:state.absent': instead.notVisible,
    'ui:machine.noNode': instead.notVisible,
    'page:story.fast': instead.waiting,
    'page:story.skipped': instead.later,
  });
  // Prevents clickjacking: another page could cover the frame and capture its clicks.
  if (window.top !== window) return <p role="alert">{say(attachLabels.framed())}</p>;
  document.title = `${cluster.settings.context} · Terrarium`;
  page.connect();

  const sockets = new SocketTrial();
  for (const kind of watchedKinds)
    page.errors.catch(
      reflect(kind, cluster.cache.sink(kind), {
        base: cluster.apiBase,
        namespace: cluster.settings.namespace,
        sockets,
      }),
    );
  setInterval(() => cluster.refresh(), refreshMs);
  offerStories(page);
  followSelection(page);
  listenToKeys(page);
  return <AttachedPage />;
}
