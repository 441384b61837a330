// The actions for the play button, Undo and Redo, and their keyboard shortcuts.
import { startsUndoStep } from '#actions/undo-step.ts';
import { say } from '../../i18n/say.ts';
import { nextRedo } from '../saved/future.ts';
import type { Page } from '../page.ts';
import { openingMs } from '#session/run/opening.ts';
import type { MenuItems } from '../../design/Menu.tsx';
import { speedText } from '../../i18n/format.ts';
import type { RunState } from './run-store.ts';
import { leaveStory } from '../activity/story-navigation.ts';
import { pageLabels } from '../../labels/page.ts';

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

/** The inputs before a cluster is first shown aren't the user's, such as the shop's visitors. */
export function canUndo({ run, inputs }: RunState): boolean {
  if (run === undefined) return false;

  const fromMs = openingMs(run.preset, run.nodes);
  const firstOwn = run.inputs.findIndex(({ atMs }) => atMs >= fromMs);
  return inputs > (firstOwn < 0 ? run.inputs.length : firstOwn);
}

/** Undoes the last action, and tells the user which one it was. */
export function undo(page: Page): void {
  if (!canUndo(page.run.state)) return;

  // Some inputs leave no moment, such as a keypress in the terminal.
  const fromMs = page.saver.place?.run.inputs.findLast(startsUndoStep)?.atMs ?? Infinity;
  const undone = page.run.state.moments.filter(
    ({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= fromMs,
  );
  const last = undone.at(-1);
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
  if (place === undefined || !isPlaceShown || state.future === undefined) return;

  const { run, atMs } = nextRedo(place.run, state.future);
  page.session.control({ control: 'redo', inputs: run.inputs, untilMs: atMs });
}

/** `speed` is in virtual seconds per real second. */
export function setSpeed(page: Page, speed: number): void {
  page.session.control({ control: 'speed', speed });
}

const slowMotionKey = 'terrarium.slow-motion';

const wantsSlowMotion = (page: Page): boolean => page.preferences.read(slowMotionKey) !== 'off';

/** Only the map has tokens. An external client and the lesson recorder need the present. */
function isSlowMotionUseful({ apps, apiProxy, view }: Page): boolean {
  if (apiProxy.isPresent() || view.state.isRecording) return false;

  const { picture, closeUp, held } = apps.state;
  return picture === 'machines' && (closeUp ?? held) === undefined;
}

/** A lesson that points at a component, or at kubectl and a master, is about the way that a change takes. */
function isAboutComponents({ lesson, scene, story }: Page): boolean {
  const lit = [...(story.state.highlighted ?? [])];
  const roles = lit.map((id) => scene.state.machines.get(id.replace('machine:', ''))?.role);
  const isWay = roles.includes('client') && roles.includes('master');

  return lesson.state.phase !== 'list' && (isWay || lit.some((id) => id.startsWith('part:')));
}

/** Tells the session whether to play each change slowly, and in how much detail. */
export function sendSlowMotion(page: Page, isWanted = wantsSlowMotion(page)): void {
  page.session.control({
    control: 'motion',
    isSlow: isWanted && isSlowMotionUseful(page),
    isDetailed: isAboutComponents(page),
  });
}

/** Calls `sendSlowMotion` whenever its answer changes. */
export function followSlowMotion(page: Page): void {
  const read = () => `${isSlowMotionUseful(page)} ${isAboutComponents(page)}`;
  let sent = read();
  const update = () => {
    if (read() === sent) return;
    sent = read();
    sendSlowMotion(page);
  };

  for (const store of [page.apps, page.apiProxy, page.view, page.story]) store.subscribe(update);
}

/** Turns slow motion on or off, for good. */
function setSlowMotion(page: Page, isWanted: boolean): void {
  page.preferences.write(slowMotionKey, isWanted ? 'on' : 'off');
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
