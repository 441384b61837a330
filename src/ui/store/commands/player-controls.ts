// The actions for the play button, Undo and Redo, and their keyboard shortcuts.
import { isAutomatic } from '#actions/automatic-line.ts';
import { startsUndoStep } from '#actions/undo-step.ts';
import { defineText } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { nextRedo } from '../saver/future.ts';
import { isInExam } from '../lesson/lesson-store.ts';
import type { Page } from '../page.ts';
import { openingMs } from '#session/run/opening.ts';
import type { MenuItems } from '../../design/Menu.tsx';
import { speedText } from '../../i18n/format.ts';
import type { RunState } from '../mirror/run-store.ts';
import { leaveStory } from './story-navigation.ts';
import { pageLabels } from '../../labels/page.ts';
import { stored } from '../../storage/registry.ts';
import { sendSlowMotion, wantsSlowMotion } from '../reactions/slow-motion.ts';

/** Plays or pauses the open story's steps, or else the cluster. */
export function togglePlay(page: Page): void {
  const { openStory } = page.story.state;
  // In a story, Play advances the steps automatically.
  if (openStory !== undefined && !openStory.isAtEnd) {
    page.story.setAutoAdvances(!page.story.state.autoAdvances);
    return;
  }

  const { playing } = page.run.state;
  page.run.showPace({ playing: !playing });
  page.session.control({ control: playing ? 'pause' : 'play' });
}

/** Shows the present, wherever the playhead is. */
export function goLive(page: Page): void {
  leaveStory(page);
  page.session.control({ control: 'catch-up' });
}

/** In a story's step, the picture is in the past too, but the user hasn't chosen that moment. */
export function canContinueFromHere({ can, lesson, run }: Page): boolean {
  const isLookingBack = ['past', 'review'].includes(run.state.playhead.kind);
  return isLookingBack && can.forkHistory && !isInExam(lesson.state);
}

/** Starts a new history at the moment that is shown. Undo returns to the old one. */
export function continueFromHere(page: Page): void {
  if (canContinueFromHere(page)) page.session.control({ control: 'fork' });
}

const undoneFork = defineText('time.undoneFork', "You're back in the history that you had left.");

/** The inputs before a cluster is first shown aren't the user's, such as the shop's visitors. */
export function canUndo({ run, inputs, crash }: RunState): boolean {
  // A stopped run has no worker. Its card offers the way back.
  if (run === undefined || crash !== undefined) return false;

  const fromMs = openingMs(run.preset, run.nodes);
  const firstOwn = run.inputs.findIndex(({ atMs }) => atMs >= fromMs);
  return inputs > (firstOwn < 0 ? run.inputs.length : firstOwn);
}

/** Undoes the last action, and tells the user which one it was. */
export function undo(page: Page): void {
  const fork = page.saver.state.lineage.forks.at(-1);
  if (fork !== undefined && page.run.state.inputs <= fork.shared) {
    page.notices.showNews(say(undoneFork()));
    return page.session.control({ control: 'undo' });
  }

  if (!canUndo(page.run.state)) return;

  // Some inputs leave no moment, such as a keypress in the terminal.
  const fromMs = page.saver.place?.run.inputs.findLast(startsUndoStep)?.atMs ?? Infinity;
  const undone = page.run.state.moments.filter(
    ({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= fromMs,
  );
  const last = undone.findLast(({ sentence }) => !isAutomatic(String(sentence.params['line'])));
  const what = undone.filter(
    (each) => each === last || (each.lane === 'fault' && each.sentence.key === last?.sentence.key),
  );
  page.notices.showNews(
    last === undefined
      ? say(pageLabels['time.undone']())
      : say(
          pageLabels['time.undoneWhat']({
            what: what.map(({ sentence }) => say(sentence)).join(' '),
          }),
        ),
  );
  page.session.control({ control: 'undo' });
}

/** Redoes the most recently undone action. */
export function redo(page: Page): void {
  const { place, isPlaceShown, state } = page.saver;
  if (place === undefined || !isPlaceShown) return;
  if (state.future === undefined) {
    const fork = state.lineage.undoneForks.at(-1);
    return fork && page.session.control({ control: 'fork', atMs: fork.atMs });
  }

  const { run, atMs } = nextRedo(place.run, state.future);
  page.session.control({ control: 'redo', inputs: run.inputs, untilMs: atMs });
}

/** `speed` is in virtual seconds per real second. */
export function setSpeed(page: Page, speed: number): void {
  page.session.control({ control: 'speed', speed });
}

/** Turns slow motion on or off, for good. */
function setSlowMotion(page: Page, isWanted: boolean): void {
  page.storage.write(stored.slowMotion, isWanted ? 'on' : 'off');
  sendSlowMotion(page, isWanted);
}

/** The speeds that the page offers, slowest first. */
const speeds = [0.1, 0.5, 1, 5, 10, 50, 100, 500];
/** Switches to the next faster (1) or slower (-1) entry in `speeds`, if there is one. */
export function changeSpeed(page: Page, direction: 1 | -1): void {
  const { speed } = page.run.state;
  const next =
    direction === 1
      ? speeds.find((one) => one > speed * 1.01)
      : speeds.findLast((one) => one < speed * 0.99);
  if (next === undefined) return;
  setSpeed(page, next);
}

/** The menu of speeds. */
export const speedItems = (page: Page): MenuItems => [
  ...speeds.map((speed) => ({
    label: speedText(speed),
    isChecked: speed === page.run.state.speed,
    run: () => setSpeed(page, speed),
  })),
  {
    label: say(pageLabels['time.slowAfterChange']()),
    isChecked: wantsSlowMotion(page),
    run: () => setSlowMotion(page, !wantsSlowMotion(page)),
  },
];
