// Evaluates a running lesson's checks and reports their current values. It reads the scene's
// records and moments, never the drawing.
import type { SceneRecord } from '#scene/records.ts';
import type { Moment } from '#scene/moments.ts';
import type { Ask, CheckBody, Lesson, LessonCheck, LessonStep } from './lesson.ts';
import { counted, measure, pods, type Measured, type Present } from './measure.ts';
import { isTried, type Verdict } from './trial.ts';

/** The judge's input, updated after each frame. */
export interface LessonView {
  readonly nowMs: number;
  /** How many inputs the run has. */
  readonly inputs: number;
  records(): Iterable<SceneRecord>;
  readonly moments: readonly Moment[];
  /** Terminal output, with increasing ids. */
  readonly printed: readonly { readonly id: number; readonly text: string }[];
  /** The text of the open inspector and etcd tool. */
  readonly inspected?: string;
}

/** The state of one goal. `now` is the value that was measured for it. */
export interface CheckState {
  readonly id: string;
  /**
   * amber: true now, but not for long enough yet. untried: the judge has yet to try it on a copy.
   */
  readonly state: 'untried' | 'red' | 'amber' | 'green';
  readonly now: Present | undefined;
  /** While amber: the whole seconds that it must still stay true. */
  readonly secondsLeft: number;
}

/** The state of a step after a frame. */
export interface StepState {
  readonly step: LessonStep;
  readonly checks: readonly CheckState[];
  readonly answered: readonly string[] | undefined;
  readonly done: boolean;
  /**
   * The state of the goals that are tried on a copy. none: the step has no such goals. early: its
   * other goals are not met yet. wanted: the learner may ask for a check. due: the other goals were
   * just met, so check automatically. made: the current run was checked.
   */
  readonly trial: 'none' | 'early' | 'wanted' | 'due' | 'made';
  /** The latest verdict. It is about the current run only if `trial` is `made`. */
  readonly verdict: Verdict | undefined;
}

/** An earlier answer, shown again with its result. */
export interface Guess {
  readonly step: LessonStep;
  readonly values: readonly string[];
  readonly isRight: boolean;
  /** The learner has seen what happens, so the reason may be told. */
  readonly isShown: boolean;
}

/** The learner's position in a lesson. Together with the recorded run it is enough to resume. */
export interface Place {
  readonly step: number;
  readonly answers: Readonly<Record<string, readonly string[]>>;
}

interface Tracked {
  state: CheckState['state'];
  now: Present | undefined;
  /** When it became true and stayed so. */
  trueSinceMs: number | undefined;
  isLatched: boolean;
  isBroken: boolean;
}

/**
 * What the judge has seen of the present step, as JSON. Together with the recorded run it resumes
 * the step in its middle.
 */
export interface StepMemory {
  readonly startedMs: number;
  readonly podsAtStart: readonly string[];
  readonly tracked: readonly (readonly [id: string, Tracked])[];
}

/** Evaluates the goals of one lesson, step by step, and keeps the learner's answers. */
export class LessonJudge {
  readonly lesson: Lesson;
  private index: number;
  private startedMs = 0;
  private podsAtStart = new Set<string>();
  private printedBefore = 0;
  private isStarted = false;
  private verdict: Verdict | undefined;
  /** The number of inputs that the run had when `verdict` was made. */
  private triedInputs: number | undefined;
  private readonly tracked = new Map<string, Tracked>();
  private readonly answers: Map<string, readonly string[]>;

  constructor(lesson: Lesson, from: Place = { step: 0, answers: {} }) {
    this.lesson = lesson;
    this.index = Math.max(0, Math.min(from.step, lesson.steps.length - 1));
    this.answers = new Map(Object.entries(from.answers));
  }

  get step(): LessonStep | undefined {
    return this.lesson.steps[this.index];
  }
  get isFinished(): boolean {
    return this.index >= this.lesson.steps.length;
  }
  get place(): Place {
    return { step: this.index, answers: Object.fromEntries(this.answers) };
  }
  /** Virtual time at which the present step began. */
  get stepStartedMs(): number {
    return this.startedMs;
  }

  /** Virtual time at which the last of the step's met goals became true. */
  get metSinceMs(): number {
    return Math.max(
      this.startedMs,
      ...[...this.tracked.values()].map(({ trueSinceMs = 0 }) => trueSinceMs),
    );
  }

  get memory(): StepMemory {
    const tracked = [...this.tracked].map(([id, each]) => [id, { ...each }] as const);
    return { startedMs: this.startedMs, podsAtStart: [...this.podsAtStart], tracked };
  }

  /** `view` shows the run at the moment when `memory` was read. */
  resume(memory: StepMemory, view: LessonView): void {
    this.begin(view);
    this.startedMs = memory.startedMs;
    this.podsAtStart = new Set(memory.podsAtStart);
    for (const [id, each] of memory.tracked) this.tracked.set(id, { ...each });
  }

  answer(values: readonly string[]): void {
    const step = this.step;
    if (step?.ask !== undefined) this.answers.set(step.id, values);
  }

  /** The guess that the current step asks for or answers. */
  guess(isStepDone: boolean): Guess | undefined {
    const { steps } = this.lesson;
    for (let at = Math.min(this.index, steps.length - 1); at >= 0; at--) {
      const step = steps[at] as LessonStep;
      const values = this.answers.get(step.id);
      if (step.ask === undefined || values === undefined) continue;
      const { shownBy } = step.ask;
      const shownAt = shownBy === '' ? at : steps.findIndex((each) => each.id === shownBy);
      if (this.index > shownAt) return undefined;
      if (at === this.index && shownAt > at) return undefined;
      return {
        step,
        values,
        isRight: isRight(step.ask, values),
        isShown: this.index === shownAt && isStepDone,
      };
    }
    return undefined;
  }

  /**
   * Evaluates the current step. Call it after every frame. Only `advance` moves to the next step.
   */
  look(view: LessonView): StepState | undefined {
    const step = this.step;
    if (step === undefined) return undefined;
    // If an undo went back before the step's start, restart the step from now.
    if (!this.isStarted || view.nowMs < this.startedMs) this.begin(view);
    const checks = step.checks.map((check) =>
      isTried(this.lesson, check) ? this.recall(check) : this.judge(check, view),
    );
    const trial = this.trialState(step, checks, view);
    const answered = this.answers.get(step.id);
    const isAnswered = step.ask === undefined || answered !== undefined;
    const done =
      isAnswered &&
      (trial === 'none' || trial === 'made') &&
      checks.every((each) => each.state === 'green');
    // Later actions of the learner do not undo a success.
    if (done) this.triedInputs = Infinity;
    return { step, checks, answered, done, trial, verdict: this.verdict };
  }

  /** Stores the verdict of a trial. `inputs` is the number of inputs that the tried run had. */
  accept(verdict: Verdict, inputs: number): void {
    this.verdict = verdict;
    this.triedInputs = inputs;
  }

  private recall({ id }: LessonCheck): CheckState {
    const found = this.verdict?.[id];
    if (found === undefined) return { id, state: 'untried', now: undefined, secondsLeft: 0 };
    return { id, state: found.met ? 'green' : 'red', now: found.now, secondsLeft: 0 };
  }

  private trialState(
    step: LessonStep,
    states: readonly CheckState[],
    { inputs }: LessonView,
  ): StepState['trial'] {
    const watched = step.checks.filter((check) => !isTried(this.lesson, check));
    if (watched.length === step.checks.length) return 'none';
    if (
      states.some(({ id, state }) => state !== 'green' && watched.some((check) => check.id === id))
    )
      return 'early';
    if (this.triedInputs !== undefined && inputs <= this.triedInputs) return 'made';
    return watched.some(({ never }) => !never) ? 'due' : 'wanted';
  }

  /** Goes on to the next step. */
  advance(view: LessonView): void {
    if (this.isFinished) return;
    this.index++;
    this.begin(view);
  }

  /**
   * Forgets the verdict and the terminals' output so far. Call it after an Undo, whose replay
   * prints the old output again.
   */
  forgetRun(view: LessonView): void {
    this.verdict = undefined;
    this.triedInputs = undefined;
    this.printedBefore = view.printed.at(-1)?.id ?? 0;
  }

  /**
   * Whether a terminal has printed one of the texts during this step, or `inspected` contains one.
   */
  hasShown(texts: readonly string[], view: LessonView, inspected = ''): boolean {
    const output = view.printed
      .map(({ id, text }) => (id > this.printedBefore ? text : ''))
      .join('');
    return texts.some((text) => output.includes(text) || inspected.includes(text));
  }

  private begin(view: LessonView): void {
    this.isStarted = true;
    this.tracked.clear();
    this.startedMs = view.nowMs;
    this.forgetRun(view);
    this.podsAtStart = new Set();
    for (const record of view.records())
      if (record.table === 'pod') this.podsAtStart.add(record.uid);
  }

  private judge(check: LessonCheck, view: LessonView): CheckState {
    let tracked = this.tracked.get(check.id);
    if (tracked === undefined) {
      const state = check.never ? 'green' : 'red';
      tracked = {
        state,
        now: undefined,
        trueSinceMs: undefined,
        isLatched: false,
        isBroken: false,
      };
      this.tracked.set(check.id, tracked);
    }
    this.update(check, tracked, view);
    const leftMs =
      tracked.state === 'amber' ? (tracked.trueSinceMs ?? 0) + (check.forMs ?? 0) - view.nowMs : 0;
    return {
      id: check.id,
      state: tracked.state,
      now: tracked.now,
      secondsLeft: Math.ceil(leftMs / 1000),
    };
  }

  private update(check: LessonCheck, tracked: Tracked, view: LessonView): void {
    const { met, now } = this.measure(check.body, view);
    tracked.now = now;
    if (check.never) {
      if (met) tracked.isBroken = true;
      tracked.state = tracked.isBroken ? 'red' : 'green';
      return;
    }
    if (tracked.isLatched && !check.hold) {
      tracked.state = 'green';
      return;
    }
    const isInTime =
      check.withinMs === undefined ||
      tracked.isLatched ||
      view.nowMs - this.startedMs <= check.withinMs;
    const counts = check.while === undefined || this.tracked.get(check.while)?.state === 'green';
    if (!met || !isInTime || !counts) {
      tracked.trueSinceMs = undefined;
      tracked.state = 'red';
      return;
    }
    tracked.trueSinceMs ??= view.nowMs;
    if (check.forMs !== undefined && view.nowMs - tracked.trueSinceMs < check.forMs) {
      tracked.state = 'amber';
      return;
    }
    tracked.isLatched = true;
    tracked.state = 'green';
  }

  /**
   * Measures the checks that depend on the step's start. The others need only the current state.
   */
  private measure(body: CheckBody, view: LessonView): Measured {
    switch (body.word) {
      case 'moment': {
        const found = view.moments.some(
          (moment) =>
            moment.atMs >= this.startedMs &&
            moment.sentence.key === body.key &&
            Object.entries(body.params).every(
              ([key, value]) => String(moment.sentence.params[key]) === value,
            ),
        );
        return { met: found, now: undefined };
      }
      case 'printed':
        return { met: this.hasShown(body.texts, view), now: undefined };
      case 'shown':
        return { met: this.hasShown(body.texts, view, view.inspected), now: undefined };
      case 'repaired': {
        const fresh = pods(view, body.namespace, body.selector).filter(
          (pod) => !this.podsAtStart.has(pod.uid) && pod.owner !== null,
        );
        const ready = fresh.filter((pod) => pod.mark === 'ready').length;
        return counted(ready, body.count, fresh.length - ready);
      }
      default:
        return measure(body, view);
    }
  }
}

/** Whether an answer is the right one. */
export function isRight(ask: Ask | undefined, values: readonly string[]): boolean {
  return (
    ask !== undefined &&
    ask.answer.length === values.length &&
    ask.answer.every((each, index) => each === values[index])
  );
}
