// Reports this tab's events to the saver.
import { offerCopy } from './copy-offer.ts';
import { takeSnapshot } from './snapshot.ts';
import type { Page } from '../store/page.ts';

const everyMs = 4000;

/** Call once, after `saver.findLastCluster`. */
export function startAutosave(page: Page): void {
  page.session.onRestart((run, { nowMs, leftOut, forks }) => {
    page.saver.runRestarted(run, nowMs, leftOut?.length, forks);
    if (leftOut !== undefined) page.errors.catch(offerCopy(page, 'differs'));
  });
  page.session.onDifference(() => {
    // For links, `notices.checkLink` reports the mismatch.
    if (page.saver.sourceRecord === undefined) return;
    page.saver.releaseRecord();
    page.errors.catch(offerCopy(page, 'differs'));
  });
  page.session.onInput((input) =>
    page.saver.inputAccepted(input, !input.command.do.startsWith('request')),
  );
  page.drafts.subscribe((all) => page.saver.draftsChanged(all));
  page.run.subscribe(({ phase, playing, crash }, before) => {
    if (phase === 'crashed' && before.phase !== phase) {
      page.saver.runCrashed();
      // A copy would need just as many objects.
      if (crash?.why !== 'full') page.errors.catch(offerCopy(page, 'stopped'));
    }

    if (!playing && before.playing) page.errors.catch(savePosition(page));
  });
  page.story.subscribe(({ openStory }, before) => {
    if (
      openStory !== undefined &&
      openStory.story.steps.length !== before.openStory?.story.steps.length
    )
      page.errors.catch(savePosition(page));
  });

  // Request persistent storage, or the browser may evict the records when its disk fills up.
  // Firefox prompts the user, so wait until there is something to lose.
  const hasWork = Promise.race([
    page.saver.waitFor(({ recordId }) => recordId !== undefined),
    page.lesson.waitFor(({ progress }) => progress.done.length > 0),
  ]);
  hasWork.then(() => navigator.storage.persist()).catch(() => undefined);
  setInterval(() => {
    page.errors.catch(savePosition(page));
    page.saver.retryWrites();
    page.storage.retry();
    page.errors.catch(takeSnapshot(page));
  }, everyMs);

  page.saver.setVisible(!document.hidden);
  document.addEventListener('visibilitychange', () => page.saver.setVisible(!document.hidden));
  addEventListener('pagehide', () => page.saver.setVisible(false));
  // WebKit releases the locks of a page in its back/forward cache, so another page may have changed
  // the record since. A reload reads it again, unless that would lose unsaved work.
  addEventListener('pageshow', (event) => {
    const { persisted } = event as PageTransitionEvent;
    const { recordId, unsaved } = page.saver.state;
    if (!persisted || recordId === undefined || unsaved.size > 0) return;
    page.saver.stopWriting();
    document.body.inert = true;
    location.reload();
  });
  addEventListener('beforeunload', (event) => {
    if (page.saver.state.unsaved.size > 0 || page.storage.hasUnsavedWork) event.preventDefault();
  });
}

async function savePosition(page: Page): Promise<void> {
  const run = page.saver.place?.run;
  if (!page.saver.isPlaceShown) return;

  const { openStory } = page.story.state;
  const { endMs } = page.run.state;
  const step =
    openStory === undefined || openStory.isAtEnd
      ? undefined
      : { root: openStory.story.root, step: openStory.story.steps.length };
  const needsExactMoment = step !== undefined || page.saver.state.purpose === 'lesson';
  const [landmark, idleTail] = await Promise.all([
    page.session.query({ query: 'landmark', atMs: endMs, told: step }),
    needsExactMoment ? undefined : page.session.query({ query: 'idle-tail' }),
  ]);
  if (landmark !== undefined && run === page.saver.place?.run)
    page.saver.timeMoved(endMs, landmark, idleTail);
}
