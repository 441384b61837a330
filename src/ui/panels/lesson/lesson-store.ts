// Connects the machine of `lesson/machine.ts` to the page: to the session, the stores and the saved
// progress.
import { isHidden } from '#lesson/actions.ts';
import { runOf, type Attempt, type SavedStep } from '#lesson/attempt.ts';
import type { Place } from '#lesson/judge.ts';
import type { Action, Lesson, LessonStep } from '#lesson/lesson.ts';
import { LessonMachine, type Surroundings } from '#lesson/machine.ts';
import { provenSeeds } from '#lesson/on-call.ts';
import { newRun, openingMs } from '#session/opening.ts';
import { isWide } from '../../design/wide.ts';
import { showPicture } from '../../store/apps-store.ts';
import { files, pathOf } from '../../store/files-store.ts';
import { findLesson, randomSeed } from '../../store/lesson-library.ts';
import {
  forgetDrafts,
  keepFinished,
  keepPlace,
  lessonStore,
  loadLibrary,
  setProgress,
  showAttempt,
  showLesson,
  showShelf,
  showStepStart,
} from '../../store/lesson-state.ts';
import { runStore } from '../../store/run-store.ts';
import { session } from '../../store/session-client.ts';
import { showPanel } from '../../store/show-panel.ts';
import { storyStore, offerStory, setTellsAtOnce } from '../../store/story-store.ts';
import { leaveStory } from '../../store/telling.ts';
import { terminalStore } from '../../store/terminal-store.ts';
import { closeDrawer, openDrawer, revealCard, setCard } from '../../store/view-store.ts';
import { lastEntryId, startCluster, view } from './lesson-cluster.ts';

export { lessonStore, loadLibrary, useLesson } from '../../store/lesson-state.ts';

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** The open lesson's machine, and what ends its subscriptions. */
let taken: { readonly machine: LessonMachine; readonly stops: readonly (() => void)[] } | undefined;

// ------------------------------------------------------------ into a lesson, and out of it

/** Starts a lesson of the library at the step with this index, or a new variant of a task. */
export async function startLesson(id: string, step = 0): Promise<void> {
  const library = await loadLibrary();
  const lesson = library.lessons[id];
  if (library.tasks.some((task) => task.id === id)) return startTask(id, randomSeed());
  if (lesson === undefined) return;
  const seeds = provenSeeds(lesson);
  const round = lesson.setup.actions.some((action) => action.do === 'one-of')
    ? (lessonStore.getState().progress.rounds[id] ?? 0)
    : 0;
  openLesson(
    lesson,
    { seed: seeds[round % seeds.length] as number },
    { step: Math.min(step, lesson.steps.length - 1), answers: {} },
  );
}

/** Continues this variant of the task if the learner has begun it. */
export async function startTask(id: string, seed: number): Promise<void> {
  const task = await findLesson(await loadLibrary(), id, seed);
  const left = lessonStore.getState().progress.left[id];
  if (task !== undefined)
    await resumeLesson(task, { seed }, left?.attempt.seed === seed ? left : undefined);
}

export function openLesson(lesson: Lesson, attempt: Attempt, place?: Place): void {
  enter(lesson, attempt).open(place);
}

/** Starts a lesson from a link or from the editor. */
export function openForeignLesson(lesson: Lesson): void {
  enter(lesson, {}, true).open();
}

/** Shows the end of an incident or a task on a run that is over. */
export function openReview(
  lesson: Lesson,
  attempt: Attempt,
  ...run: Parameters<LessonMachine['review']>
): void {
  enter(lesson, attempt).review(...run);
}

/** Continues where the lesson was left, with the cluster as it was. */
export async function continueLesson(id: string): Promise<void> {
  const left = lessonStore.getState().progress.left[id];
  const lesson = await findLesson(await loadLibrary(), id, left?.attempt.seed ?? 1);
  return lesson === undefined || left === undefined
    ? startLesson(id)
    : resumeLesson(lesson, left.attempt, left);
}

/**
 * Without `saved` it starts anew, as `attempt`. A damaged run is left out, and the machine rebuilds
 * the cluster.
 */
export async function resumeLesson(
  lesson: Lesson,
  attempt: Attempt,
  saved: SavedStep | undefined,
): Promise<void> {
  if (saved === undefined) {
    forgetDrafts(lesson.id);
    return openLesson(lesson, attempt);
  }
  const { readWholeRun } = await import('#session/link.ts');
  const { place, stepId } = saved;
  const isWhole = readWholeRun(runOf(saved)?.run) !== undefined;
  enter(lesson, saved.attempt).resume(isWhole ? saved : { place, stepId, attempt: saved.attempt });
}

/** Continues the lesson that was open before a reload; false when there was none. */
export async function continueAfterReload(): Promise<boolean> {
  const { current, left } = lessonStore.getState().progress;
  const { lessons, tasks } = await loadLibrary();
  if (
    !Object.hasOwn(left, current) ||
    !(Object.hasOwn(lessons, current) || tasks.some(({ id }) => id === current))
  )
    return false;
  await continueLesson(current);
  return true;
}

/** Shows the map of the course. The place in the lesson is kept. */
export function leaveLesson(): void {
  // Otherwise a reload would open the linked lesson again.
  if (/^#(lesson-files|replay)=/.test(location.hash))
    history.replaceState(null, '', location.pathname + location.search);
  stop();
  showShelf();
  setTellsAtOnce(true);
  if (storyStore.getState().told !== undefined) leaveStory();
  setCard('lessons');
  revealCard();
  setProgress({ current: '' });
}

function stop(): void {
  for (const each of taken?.stops ?? []) each();
  taken?.machine.stop();
  taken = undefined;
}

function enter(lesson: Lesson, attempt: Attempt, isForeign = false): LessonMachine {
  stop();
  // The lesson does the explaining, so actions start no stories.
  setTellsAtOnce(false);
  offerStory(undefined);
  if (storyStore.getState().told !== undefined) leaveStory();
  showLesson(lesson, isForeign);
  const machine = new LessonMachine(lesson, attempt, surround(lesson, isForeign));
  taken = { machine, stops: follow(machine) };
  // The files of the lesson before would look like this one's.
  files.closeSaved();
  closeDrawer('files');
  if (isWide() && (lesson.task ?? lesson.incident) !== undefined) openDrawer('terminal');
  showPanel('lesson');
  openFile(lesson, 'web.yaml' in lesson.files ? 'web.yaml' : (lesson.setup.apply[0] ?? ''));
  return machine;
}

// ------------------------------------------------------------ between the machine and the page

function surround(lesson: Lesson, isForeign: boolean): Surroundings {
  return {
    view,
    emptyRun: (preset, seed) => ({ run: newRun(preset, seed), atMs: openingMs(preset) }),
    start(timed) {
      startCluster(timed);
      if (lesson.task !== undefined)
        showPicture(lesson.steps[0]?.staging.picture === 'machines' ? 'machines' : 'apps');
    },
    control: session.control,
    command: (command, then) =>
      void session.command(command).then(
        ({ atMs }) => then(atMs),
        () => then(),
      ),
    trial: (trial, then) => void session.query({ query: 'trial', trial }).then(then),
    realMs: () => Date.now(),
    isBusy: () => Object.values(terminalStore.getState().busy).includes(true),
    isImpatient: () => reducedMotion.matches,
    onChange: showAttempt,
    onStep: (step) => showWhatIsNeeded(lesson, step),
    onSave: (saved) => isForeign || keepPlace(lesson.id, saved),
    onFinish(attempt) {
      showStepStart(lastEntryId(), []);
      if (!isForeign) keepFinished(lesson, attempt);
    },
  };
}

function follow(machine: LessonMachine): readonly (() => void)[] {
  // A restart replaces the run, the records and the terminals one after the other.
  let wholeRun = runStore.getState().run;
  const look = () => runStore.getState().run === wholeRun && machine.look();
  const hintTimer = setInterval(() => machine.showDueHints(), 1000);
  return [
    () => clearInterval(hintTimer),
    // The machine sets the speed while it judges, so a change of speed must not start the judging
    // again.
    runStore.subscribe((now, before) => now.speed === before.speed && look()),
    terminalStore.subscribe(look),
    session.onInput((input) => machine.accepted(input)),
    session.onRestart((run) => {
      wholeRun = run;
      showStepStart(lastEntryId());
      machine.restarted(run);
    }),
  ];
}

/**
 * Loads the step's manifest into the editor, and brings the machines that the lesson acts on into
 * the picture.
 */
function showWhatIsNeeded(lesson: Lesson, { solution }: LessonStep): void {
  for (const action of solution) if (action.do === 'apply') openFile(lesson, action.file);
  const actions = [...solution, ...lesson.steps.flatMap((step) => step.solution)];
  showStepStart(
    lastEntryId(),
    actions.flatMap((action) =>
      'machine' in action && action.do !== 'run' ? [action.machine] : [],
    ),
  );
}

function openFile(lesson: Lesson, name: string): void {
  const text = lesson.files[name];
  if (text !== undefined && !isHidden(name)) files.open(pathOf(name), text);
}

// A disaster that starts after a lesson's end needs the card for its story.
storyStore.subscribe(({ isComing }, before) => {
  if (!isComing || before.isComing || lessonStore.getState().phase !== 'finished') return;
  leaveLesson();
  setCard('play');
});

// The offer to tell a story would compete with the lesson's own buttons.
storyStore.subscribe(({ offered }) => {
  if (offered !== undefined && lessonStore.getState().phase !== 'list') offerStory(undefined);
});

// ------------------------------------------------------------ the card's buttons

export const answer = (values: readonly string[]): void => taken?.machine.answer(values);
export const check = (): void => taken?.machine.check();
export const nextStep = (): void => taken?.machine.nextStep();
export const perform = (action: Action): void => taken?.machine.perform(action);
export const restartStep = (): void => taken?.machine.restartStep();
export const showHint = (): void => taken?.machine.showHint();
export const showMe = (): void => taken?.machine.showMe();
export const skipWait = (): void => taken?.machine.skipWait();
export const turnPictureOn = (): void => taken?.machine.showPicture();
