// The state of the lesson card, and the saved progress. The state machine in `lesson/machine.ts`
// determines most of the state.
import { betweenSteps, type Attempt, type AttemptState, type SavedStep } from '#lesson/attempt.ts';
import { detailAt, partsOfDetail } from '#lesson/controls.ts';
import type { Exam, Question } from '#lesson/exam.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { mark, markFinished, reschedule } from '#lesson/marks.ts';
import { dayMs } from '#lesson/on-call.ts';
import type { SingleStep } from '#lesson/review.ts';
import { say } from '../../i18n/say.ts';
import type { SettingsStore } from '../frame/settings.ts';
import { importLibrary, ownTasks, type Library } from './lesson-library.ts';
import { progressKey, readProgress, type Progress } from './lesson-progress.ts';
import type { NoticeStore } from '../frame/notices.ts';
import { Store } from '../store.ts';
import type { WebStorage } from '../saved/web-storage.ts';
import { clustersLabels } from '../../labels/clusters.ts';

/** The tabs of the course catalog. */
export const shelves = ['course', 'tasks', 'onCall', 'exam', 'write'] as const;

/** A page of notes, and the place in it that a search or a link leads to. */
export interface NotesPlace {
  /** A lesson's id, `glossaryId` or `realClusterId`. It may come from the URL. */
  readonly id: string;
  readonly section?: string;
  readonly highlight?: RegExp | undefined;
}

/** Steps that are played by themselves, without changing their lessons' saved places. */
export interface Drill {
  readonly source: 'review' | 'notes';
  readonly steps: readonly SingleStep[];
  readonly at: number;
  /** Whether each step so far was passed, by its index. */
  readonly results?: Readonly<Record<number, boolean>>;
}

export interface LessonState extends Omit<AttemptState, 'phase'> {
  readonly library: Library | undefined;
  readonly shelf: (typeof shelves)[number];
  /** What Learn shows in place of the shelf. */
  readonly notes: NotesPlace | undefined;
  readonly drill: Drill | undefined;
  /** The review that has just ended. Learn says how it went. */
  readonly reviewed: Drill | undefined;
  readonly lesson: Lesson | undefined;
  /**
   * Whether the lesson came from a link or the editor. If so, it doesn't affect the saved progress.
   */
  readonly isForeign: boolean;
  readonly phase: 'list' | AttemptState['phase'];
  /**
   * The machines that the lesson acts on, starting with this step's. The picture shows them, even
   * on a phone.
   */
  readonly machines: readonly string[];
  /** The id of the last terminal entry before this step. */
  readonly printedBefore: number;
  readonly progress: Progress;
}

const noLesson = {
  ...betweenSteps,
  lesson: undefined,
  drill: undefined,
  reviewed: undefined,
  phase: 'list',
  attempt: {},
  rebuildsTo: undefined,
  machines: [],
} as const;

/** The parts of the map that the open lesson has introduced. Undefined is all of them. */
export function partsTaught({ phase, lesson, stepIndex }: LessonState) {
  const open = phase === 'list' ? undefined : lesson;
  return partsOfDetail[detailAt(open, phase === 'finished' ? Infinity : stepIndex)];
}

/** Whether an exam question is open and has no verdict yet. */
export function isInExam({ attempt }: LessonState): boolean {
  return attempt.question !== undefined && attempt.verdict === undefined;
}

/** Whether the picture is hidden: in an exam, and in an outage until the learner asks for it. */
export function isWithoutPicture(state: LessonState): boolean {
  const { phase, lesson, attempt, stepIndex } = state;
  const isOutage =
    lesson?.incident !== undefined &&
    stepIndex === 0 &&
    phase !== 'finished' &&
    attempt.isShared !== true;

  return isInExam(state) || (isOutage && attempt.sawPicture !== true);
}

/** The number of days since 1970, in real time. */
export function today(): number {
  return Math.floor(Date.now() / dayMs);
}

/** The value of `progress.current` while an exam question is open. No lesson can have this id. */
export const examMark = '_exam';

/** Whether the exam has any real time remaining. */
export function isExamRunning(exam: Exam | undefined): exam is Exam {
  return exam !== undefined && Date.now() < exam.endsAtMs;
}

function without<T>(all: Readonly<Record<string, T>>, id: string): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([other]) => other !== id));
}

/**
 * Whether the lesson's step sets the speed or has paused. The picture may then be slightly behind
 * the run, which doesn't need a "viewing the past" banner.
 */
export function holdsTime({ step }: LessonState): boolean {
  return step !== undefined && (step.step.speed !== undefined || (step.done && step.step.pause));
}

interface Dependencies {
  readonly device: WebStorage;
  readonly notices: NoticeStore;
  readonly settings: SettingsStore;
}

/** `page.lesson`: the lesson card and the progress. Components read it with `useLesson`. */
export class LessonStore extends Store<LessonState> {
  private readonly device: WebStorage;
  private readonly notices: NoticeStore;
  private readonly settings: SettingsStore;
  private wasSaved = true;

  constructor({ device, notices, settings }: Dependencies) {
    super({
      ...noLesson,
      library: undefined,
      shelf: 'course',
      notes: undefined,
      isForeign: false,
      stepStartedMs: 0,
      printedBefore: 0,
      progress: readProgress(device),
    });
    this.device = device;
    this.notices = notices;
    this.settings = settings;
  }

  /** Fetches the course on the first call. Rejects if its chunk cannot be loaded. */
  async loadLibrary(): Promise<Library> {
    const library = this.state.library ?? (await this.settings.loadInEachLanguage(importLibrary));
    this.setState({ library });
    return library;
  }

  chooseShelf(shelf: LessonState['shelf']): void {
    this.setState({ shelf, notes: undefined, reviewed: undefined });
  }

  showNotes(notes: NotesPlace): void {
    this.setState({ shelf: 'course', notes });
  }

  /** Clears the open lesson, so that the card shows the course catalog. */
  showShelf(): void {
    this.setState(noLesson);
  }

  /** Applies a change from the lesson's state machine. */
  showAttempt(change: Partial<AttemptState>): void {
    this.setState(change);
  }

  /** Shows a lesson whose cluster is being prepared. */
  showLesson(lesson: Lesson, isForeign: boolean, drill?: Drill): void {
    this.setState({ ...noLesson, lesson, isForeign, drill, notes: undefined, phase: 'preparing' });
  }

  /** A step begins after the terminal entry with the id `printedBefore`. */
  showStepStart(printedBefore: number, machines = this.state.machines): void {
    this.setState({ printedBefore, machines });
  }

  /** Updates the exam question at an index, and saves it. */
  changeQuestion(at: number, change: Partial<Question>): void {
    const { exam } = this.state.progress;
    if (exam !== undefined)
      this.setProgress({
        exam: {
          ...exam,
          questions: exam.questions.map((each, index) =>
            index === at ? { ...each, ...change } : each,
          ),
        },
      });
  }

  /** Saves the learner's position in a lesson or in a question of the running exam. */
  savePlace(id: string, saved: SavedStep): void {
    const { left, exam } = this.state.progress;
    const { question } = saved.attempt;
    if (question === undefined)
      return this.setProgress({ current: id, last: id, left: { ...left, [id]: saved } });
    if (!isExamRunning(exam) || exam.questions[question]?.id !== id) return;
    this.changeQuestion(question, { saved });
    this.setProgress({ current: examMark });
  }

  /** Stores an attempt's record ID in its saved position. `question` is its index in an exam. */
  saveRecord(id: string, question: number | undefined, record: string): void {
    const { left, exam } = this.state.progress;
    const saved = question === undefined ? left[id] : exam?.questions[question]?.saved;
    if (saved !== undefined) this.savePlace(id, { ...saved, record });
  }

  /** Marks the lesson as done, and clears its saved position. */
  saveFinished(lesson: Lesson, attempt: Attempt): void {
    const { progress } = this.state;
    const { id } = lesson;
    const solvedDays =
      attempt.day === undefined || attempt.usedShowMe === true ? [] : [attempt.day];
    this.setProgress({
      ...markFinished(this.withoutExerciseOf(id), lesson, attempt, today()),
      current: '',
      left: without(progress.left, id),
      rounds: { ...progress.rounds, [id]: (progress.rounds[id] ?? 0) + 1 },
      days: [...new Set([...progress.days, ...solvedDays])],
    });
  }

  /** A task that the learner has given up on returns tomorrow. */
  saveSkipped(taskId: string): void {
    this.setProgress(mark(this.withoutExerciseOf(taskId), taskId, 'missed', today()));
  }

  /** Once a lesson's task has been tried, its schedule replaces that of the lesson's exercise. */
  private withoutExerciseOf(taskId: string): Progress {
    const { library, progress } = this.state;
    const [lessonId = ''] =
      [...ownTasks(library, progress)].find(([, { id }]) => id === taskId) ?? [];

    return { ...progress, due: without(progress.due, lessonId) };
  }

  /** Notes how the open drill's current step went. */
  noteResult(isPassed: boolean): void {
    const { drill } = this.state;
    if (drill !== undefined)
      this.setState({ drill: { ...drill, results: { ...drill.results, [drill.at]: isPassed } } });
  }

  showReviewed(reviewed: Drill | undefined): void {
    this.setState({ reviewed });
  }

  /** Decides when a step returns. `key` is its `reviewKey`. */
  saveReview(key: string, isPassed: boolean): void {
    this.setProgress(reschedule(this.state.progress, key, isPassed, today()));
  }

  /** Discards a lesson's unsaved text. */
  forgetDrafts(id: string): void {
    this.setProgress({ drafts: without(this.state.progress.drafts, id) });
  }

  /** Updates and stores the progress. Shows a notice when the browser starts rejecting writes. */
  setProgress(change: Partial<Progress>): void {
    const progress = { ...this.state.progress, ...change };
    this.setState({ progress });

    const isSaved = this.device.write(progressKey, JSON.stringify(progress));
    const isKnown = !this.wasSaved || this.notices.state.knowsOfUnsaved;
    if (!isSaved && !isKnown) this.notices.showProblem(say(clustersLabels.progressUnsaved()));
    this.wasSaved = isSaved;
  }

  /**
   * Reloads the progress if `key` is its localStorage key, to avoid overwriting another tab's
   * progress.
   */
  storageChanged(key: string | null): void {
    if (key === progressKey) this.setState({ progress: readProgress(this.device) });
  }
}
