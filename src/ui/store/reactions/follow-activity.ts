// Asks the session for the open entry's outcome, and opens and closes the Close-up tab.
import { isWide } from '../../design/wide.ts';
import { helloPath } from '../files/files-store.ts';
import { frontOf, type Tab } from '../frame/tabs.ts';
import type { Page } from '../page.ts';
import type { EventId } from '../types.ts';
import { isStepping } from './story-store.ts';

/** Details, etcd and unapplied typing are what the user has chosen to look at. */
function isUpperPaneInUse({ view, files }: Page): boolean {
  const { recent, selected, enlarged, isCollapsed } = view.state;
  const tabs: readonly Tab[] = ['files', 'browser', 'etcd', 'closeup'];
  const front = frontOf(recent, selected === undefined ? tabs : [...tabs, 'details']);

  if (isCollapsed || enlarged !== undefined) return true;
  if (front === 'files') return files.unapplied.has(files.state.chosen ?? helloPath);
  return front === 'details' || front === 'etcd';
}

/** A command that changes nothing, such as a double click's second Apply, leaves the playing entry open. */
function keepPlayingEntry({ activity, run, story }: Page): void {
  let kept: { readonly root: EventId; readonly instead: EventId } | undefined;

  const update = () => {
    const { entries, chosen } = activity.state;
    const [newest, playing] = [entries.at(-1), story.state.motion?.root];
    if (newest === undefined || playing === undefined) return;

    // An error has to be seen, and a change gets a playback of its own.
    const mayWait = newest.root > playing && newest.line !== '' && !newest.end?.failure;
    const isPlaying = run.state.playhead.kind === 'trailing';
    if (mayWait && isPlaying && kept?.instead !== newest.root) {
      kept = { root: playing, instead: newest.root };
      activity.choose(playing);
    } else if (kept !== undefined && (!mayWait || kept.root !== playing)) {
      const isStillOpen = chosen === kept.root;
      kept = undefined;
      if (isStillOpen) activity.choose(undefined);
    }
  };

  activity.subscribe((now, before) => now.entries !== before.entries && update());
  story.subscribe((now, before) => now.motion?.root !== before.motion?.root && update());
}

/** Call once, before the first run starts. */
export function followActivity(page: Page): void {
  const { activity, session, story, view } = page;

  keepPlayingEntry(page);

  let latestKnown = 0;
  activity.subscribe(({ chosen, outcome }, before) => {
    if (chosen !== before.chosen)
      session.control({ control: 'activity', chosen: chosen === 'none' ? undefined : chosen });

    // Undo, a reload and scrubbing also bring up a fault, but not one that was just injected.
    const { root = 0 } = outcome.closeUp ?? {};
    const isNew = root > latestKnown;
    latestKnown = Math.max(latestKnown, root);

    const hasTab = page.can.showActivity && page.lesson.state.phase === 'list' && isWide();
    // Step through has a close-up of its own.
    if (isNew && hasTab && !isStepping(story.state)) view.openCloseUp(!isUpperPaneInUse(page));
  });

  story.subscribe((now, before) => isStepping(now) && !isStepping(before) && view.closeCloseUp());
  page.run.subscribe((now, before) => {
    if (now.run === before.run) return;

    latestKnown = now.moments.at(-1)?.id ?? 0;
    view.closeCloseUp();
  });
}
