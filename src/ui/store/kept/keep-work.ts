// Tells the keeper what happens in this tab.
import { forgetAddress } from '../address.ts';
import { drafts } from '../drafts.ts';
import { runStore } from '../run-store.ts';
import { session } from '../session-client.ts';
import { storyStore } from '../story-store.ts';
import { offerCopy } from './copy-offer.ts';
import { takeSnapshot } from './snapshot.ts';
import { keeper } from './this-tab.ts';

const everyMs = 4000;

export function keepWork(): void {
  session.onRestart((run, { nowMs, leftOut }) => {
    keeper.restarted(run, nowMs, leftOut?.length);
    if (leftOut !== undefined) void offerCopy('differs');
  });
  session.onDifference(() => {
    // A link's difference is not ours to tell.
    if (keeper.record === undefined) return;
    keeper.letGo();
    void offerCopy('differs');
  });
  session.onInput((input) => keeper.accepted(input, !input.command.do.startsWith('request')));
  drafts.subscribe((all) => keeper.typed(all));
  runStore.subscribe(({ phase, playing }, before) => {
    if (phase === 'crashed' && before.phase !== phase) {
      keeper.crashed();
      void offerCopy('stopped');
    }
    if (!playing && before.playing) void notePlace();
  });
  storyStore.subscribe(({ told }, before) => {
    if (told !== undefined && told.story.steps.length !== before.told?.story.steps.length)
      void notePlace();
  });
  keeper.store.subscribe(({ held }, before) => {
    // The address would open its own cluster again, without the work.
    if (held !== undefined && held !== before.held) forgetAddress();
  });
  setInterval(() => {
    void notePlace();
    keeper.retryWrites();
    void takeSnapshot();
  }, everyMs);

  keeper.setVisible(!document.hidden);
  document.addEventListener('visibilitychange', () => keeper.setVisible(!document.hidden));
  addEventListener('pagehide', () => keeper.setVisible(false));
  addEventListener('beforeunload', (event) => {
    if (keeper.store.getState().unsaved.size > 0) event.preventDefault();
  });
}

async function notePlace(): Promise<void> {
  const run = keeper.place?.run;
  if (!keeper.isPlaceShown) return;
  const { told } = storyStore.getState();
  const { endMs } = runStore.getState();
  const step =
    told === undefined || told.isAtEnd
      ? undefined
      : { root: told.story.root, step: told.story.steps.length };
  const landmark = await session.query({ query: 'landmark', atMs: endMs, told: step });
  if (landmark !== undefined && run === keeper.place?.run) keeper.moved(endMs, landmark);
}
