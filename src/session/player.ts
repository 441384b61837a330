// Controls which moment of a run is displayed. It plays, steps, skips to the next message, moment
// or story step, and seeks into the past.
import type { EventId, TrafficClass } from '#kernel/host.ts';
import type { Story } from '#scene/story/story.ts';
import type { GoalWatch } from './goal-watch.ts';
import type { LiveRun } from './live-run.ts';
import { SlowMotion, type Pace } from './slow-motion.ts';
import { StoryCursor } from './story-cursor.ts';

/** The cluster counts as idle after this long with only background activity. */
const idleAfterMs = 1500;
const idleFactor = 25;
const searchLimitMs = 900_000;
/** A longer command (a watch, a wait) continues when playback resumes. */
const answerLimitMs = 20_000;
const stepsPerClockCheck = 128;
/** A step is narrated once the cluster has been quiet for a moment. This shortens the first wait. */
const startingFactor = 20;

/**
 * A target that the player runs toward at full speed. It is reached when the counter for `kind`
 * exceeds `count`, and abandoned at `untilMs`.
 */
type SeekTarget =
  | {
      readonly kind: 'story';
      readonly count: number;
      readonly untilMs: number;
      /** Shows the cluster as it was just before the step. */
      readonly stopsBefore?: boolean;
    }
  /** Runs until a command typed during a pause has finished. */
  | { readonly kind: 'answer'; readonly count: number; readonly untilMs: number }
  | { readonly kind: 'message'; readonly count: number; readonly untilMs: number }
  | {
      /** `time` has no counter, and always runs to `untilMs`. */
      readonly kind: 'moment' | 'time';
      readonly count: number;
      readonly untilMs: number;
      readonly thenPlay: boolean;
    };

export interface PlayerOptions {
  readonly realMs: () => number;
  /** How long one `pass` may take, in real milliseconds. */
  readonly budgetMs: number;
}

export class Player {
  readonly cursor = new StoryCursor();
  live: LiveRun | undefined;
  isPlaying = false;
  foldIdle = false;
  /** The displayed moment. This is the end of the run unless the user has scrubbed back. */
  shownMs = 0;
  isPast = false;
  /** Whether the last pass used up its budget before reaching the requested speed. */
  isBehind = false;
  /** Whether the page may need a new frame. */
  isDirty = true;
  /** The length of the wait that `nextMoment` has just skipped. It's sent with the next frame. */
  skippedMs: number | undefined;
  watch: GoalWatch | undefined;
  /** Undefined unless a page draws the map. */
  slowMotion: SlowMotion | undefined;
  private drawsMap = false;
  private isSlow = false;
  private isDetailed = false;
  /** The current speed expires at this time, or when the watched goals are met. */
  speedLimit: { readonly atMs: number; readonly thenSpeed: number } | undefined;
  private factor = 1;
  private target: SeekTarget | undefined;
  private readonly options: PlayerOptions;
  private lastInteresting = 0;
  private lastInterestingMs = 0;

  constructor(options: PlayerOptions) {
    this.options = options;
  }

  /** Virtual milliseconds per real millisecond, between 0.01 and 1000. */
  get speed(): number {
    return this.factor;
  }
  set speed(speed: number) {
    this.factor = Number.isFinite(speed) ? Math.min(1000, Math.max(0.01, speed)) : 1;
  }

  /** Whether the player is running at full speed toward a target. */
  get isSearching(): boolean {
    return this.target !== undefined;
  }

  touch(): void {
    this.isDirty = true;
  }

  /** Drops the current target, because another run is loading. */
  leave(): void {
    this.target = undefined;
    this.isPast = false;
  }

  /** Switches to another run and shows its end. */
  enter(live: LiveRun): void {
    this.live = live;
    this.shownMs = live.nowMs;
    this.lastInterestingMs = live.nowMs;
    this.cursor.forget();
    if (this.drawsMap) this.slowMotion = new SlowMotion(live);
    this.watch?.moveTo(live);
  }

  /** Called after a command is performed. */
  noteCommand(): void {
    const { live } = this;
    if (live === undefined) return;
    this.touch();
    this.lastInterestingMs = live.nowMs;
    this.watch?.update();
  }

  // ------------------------------------------------------------ slow motion

  /** See the `motion` control. */
  drawMap(isSlow: boolean, isDetailed: boolean): void {
    this.drawsMap = true;
    this.isSlow = isSlow;
    this.isDetailed = isDetailed;
    if (this.live !== undefined) this.slowMotion ??= new SlowMotion(this.live);
  }

  /** The moment that the map shows, if slow motion holds it back. */
  get slowedMs(): number | undefined {
    const shownMs = this.slowMotion?.shownMs ?? Infinity;
    return !this.isPast && shownMs < this.shownMs ? shownMs : undefined;
  }

  private get pace(): Pace {
    const isUserInControl = this.isPast || this.isSearching || this.cursor.root !== undefined;
    if (!this.isSlow || this.speed > 1 || isUserInControl) return 'off';
    return this.isPlaying ? 'playing' : 'paused';
  }

  /** Advances the second display clock. Call after anything that moves the first one. */
  updateSlowMotion(passedMs: number): void {
    this.slowMotion?.update(passedMs, this.pace, this.isDetailed);
  }

  // ------------------------------------------------------------ moving in time

  pause(): void {
    this.isPlaying = false;
    this.target = undefined;
  }

  /**
   * Pauses and advances by one kernel event. When viewing the past, advances by one scene change.
   */
  step(): void {
    const { live } = this;
    if (live === undefined) return;
    this.isPlaying = false;
    this.slowMotion?.skip();
    if (this.isPast) {
      const next = live.scene.store.nextChangeMs();
      this.showPast(next !== undefined && next <= live.nowMs ? next : undefined);
      return;
    }

    live.step();
    this.watch?.update();
    this.shownMs = live.nowMs;
  }

  // ------------------------------------------------------------ the open story

  readonly findStory = (root: EventId): Story | undefined => this.live?.scene.story(root);

  /**
   * Opens a story at `step` (1-based), which may be in the past. Step 0 shows the moment before the
   * first step. An undefined `root` exits the story and resumes playback.
   */
  tell(root: EventId | undefined, step = 1): void {
    const { live, cursor } = this;
    cursor.begin(root);
    cursor.placeBefore(step, this.findStory);
    if (live === undefined) return;
    if (root === undefined) {
      this.pause();
      this.toLive();
      this.isPlaying = true;
    } else if (cursor.story(this.findStory) === undefined) cursor.miss();
    else if (step === 0) this.showBeforeStory();
    else this.nextStep();
  }

  private showBeforeStory(): void {
    const first = this.cursor.next(this.findStory);
    if (first !== undefined) {
      this.pause();
      return this.seek(first.atMs - 1);
    }

    this.nextStep();
    if (this.target?.kind === 'story') this.target = { ...this.target, stopsBefore: true };
  }

  /**
   * Shows the next step if it has already happened. Otherwise runs until it happens, and pauses
   * there.
   */
  nextStep(): void {
    const { live, cursor } = this;
    const story = cursor.story(this.findStory);
    if (live === undefined || cursor.root === undefined || this.target?.kind === 'story') return;
    this.pause();

    const step = cursor.next(this.findStory);
    if (step !== undefined) {
      cursor.forward();
      this.seek(step.atMs);
    } else if (story?.isOver === true) this.endStory();
    else {
      if (this.isPast) this.toLive();
      this.target = { kind: 'story', count: cursor.at + 1, untilMs: live.nowMs + searchLimitMs };
    }
  }

  /** If paused, runs until the typed command has produced its output. */
  answerLine(): void {
    const { live } = this;
    if (live === undefined || this.isPlaying || this.target !== undefined) return;
    this.target = { kind: 'answer', count: live.linesDone, untilMs: live.nowMs + answerLimitMs };
  }

  previousStep(): void {
    const step = this.cursor.back(this.findStory);
    if (step === undefined) return;
    this.pause();
    this.seek(step.atMs);
  }

  /** Ends the story after its last step and resumes the cluster. */
  private endStory(waitedMs = 0): void {
    if (this.cursor.story(this.findStory) === undefined) this.cursor.miss();
    else this.cursor.end(waitedMs);
    this.toLive();
    this.isPlaying = true;
  }

  /** Skips to the next marker on the timeline. */
  nextMoment(): void {
    const { live, cursor } = this;
    if (live === undefined) return;
    // In a story, skip to the next step instead.
    if (cursor.root !== undefined && !cursor.isAtEnd) return this.nextStep();

    const moments = live.scene.moments.all;
    if (this.isPast)
      return this.showPast(moments.find((moment) => moment.atMs > this.shownMs)?.atMs);
    this.target = {
      kind: 'moment',
      count: moments.length,
      untilMs: live.nowMs + searchLimitMs,
      thenPlay: this.isPlaying,
    };
  }

  /** Runs at full speed to a later time. */
  skipTo(untilMs: number): void {
    const { live } = this;
    if (live === undefined || !(untilMs > live.nowMs)) return;
    this.toLive();
    this.target = {
      kind: 'time',
      count: 0,
      untilMs: Math.min(untilMs, live.nowMs + searchLimitMs),
      thenPlay: true,
    };
  }

  /** Runs until a message of this family is sent to another machine. */
  nextMessage(family: TrafficClass): void {
    const { live } = this;
    if (live === undefined) return;
    if (this.isPast) this.toLive();
    this.isPlaying = false;
    live.watchedFamily = family;
    this.target = { kind: 'message', count: live.departures, untilMs: live.nowMs + searchLimitMs };
  }

  seek(toMs: number): void {
    const { live } = this;
    if (live === undefined) return;
    if (!(toMs < live.nowMs)) return this.toLive();
    this.target = undefined;
    this.isPast = true;
    this.shownMs = Math.max(live.startMs, live.scene.store.oldestMs, toMs);
  }

  /** Shows the given moment, or the current one if it is undefined. */
  private showPast(atMs: number | undefined): void {
    if (atMs === undefined) this.toLive();
    else this.shownMs = atMs;
  }

  toLive(): void {
    const { live } = this;
    if (live === undefined) return;
    this.isPast = false;
    this.shownMs = live.nowMs;
  }

  // ------------------------------------------------------------ advancing time

  /** Advances by `passedMs` of real time. Returns true if the target was reached or abandoned. */
  pass(passedMs: number): boolean {
    const { live, target } = this;
    if (live === undefined) return false;
    if (this.obeyWatch()) return true;
    if (target !== undefined) {
      const isOver = this.search(live, target);
      return this.obeyWatch() || isOver;
    }

    if (!this.isPlaying) return false;
    if (this.isPast) this.passPast(live, passedMs);
    else this.passLive(live, passedMs);
    this.touch();
    return this.obeyWatch();
  }

  /**
   * Lifts the temporary speed limit when it expires. Returns true if the watch has paused the run.
   */
  private obeyWatch(): boolean {
    const { watch, speedLimit } = this;
    if (speedLimit !== undefined && (this.shownMs >= speedLimit.atMs || watch?.isMet === true)) {
      this.speed = speedLimit.thenSpeed;
      this.speedLimit = undefined;
    }

    if (watch?.takePause() !== true) return false;
    this.pause();
    this.toLive();
    this.slowMotion?.skip();
    this.touch();
    return true;
  }

  /** Runs the simulation, and stops early at the event that meets the watched goals. */
  private run(live: LiveRun, untilMs: number, shouldStop: () => boolean): boolean {
    const { watch } = this;
    let isMet = false;
    live.advance(untilMs, () => (isMet ||= watch?.update() === true) || shouldStop());
    // A replay can only stop at the end of an instant, so this stops there too.
    if (isMet) live.advance(live.nowMs);
    return watch?.update() === true || isMet;
  }

  private passPast(live: LiveRun, passedMs: number): void {
    this.shownMs += passedMs * this.speed;
    if (this.shownMs >= live.nowMs) this.toLive();
  }

  private passLive(live: LiveRun, passedMs: number): void {
    const factor =
      this.foldIdle && this.isIdle(live) ? Math.max(1, Math.min(idleFactor, 100 / this.speed)) : 1;
    const stop = this.createBudgetCheck();
    const { interesting } = live.scene;
    const hurry = this.slowMotion?.isStarting === true ? startingFactor : 1;
    const usualMs = live.nowMs + passedMs * this.speed * factor;
    const wantedMs = Math.max(usualMs, live.nowMs + passedMs * this.speed * hurry);
    const untilMs = Math.min(wantedMs, this.speedLimit?.atMs ?? Infinity);
    const isNews = () => factor > 1 && live.scene.interesting !== interesting;
    const isMet = this.run(live, untilMs, () => isNews() || stop());
    // Falling short of a hurry isn't being behind, which would delay the next frame.
    this.isBehind = !isMet && live.nowMs < Math.min(untilMs, usualMs);
    this.shownMs = live.nowMs;
  }

  private isIdle(live: LiveRun): boolean {
    if (live.scene.interesting !== this.lastInteresting) {
      this.lastInteresting = live.scene.interesting;
      this.lastInterestingMs = live.nowMs;
    }

    return live.nowMs - this.lastInterestingMs > idleAfterMs;
  }

  private search(live: LiveRun, target: SeekTarget): boolean {
    const stop = this.createBudgetCheck();
    const reached = {
      message: () => live.departures,
      answer: () => live.linesDone,
      time: () => 0,
      moment: () => live.scene.moments.all.length,
      story: () => this.cursor.story(this.findStory)?.steps.length ?? 0,
    }[target.kind];
    const isMet = (): boolean => reached() > target.count;
    // A finished story has no more steps. If it ends without any steps, it is closed.
    const isOver = (): boolean =>
      target.kind === 'story' && this.cursor.story(this.findStory)?.isOver !== false;
    this.run(live, target.untilMs, () => isMet() || isOver() || stop());
    // Include all messages sent at this moment, so that the user can inspect and drop them
    // together.
    if (target.kind === 'message' && isMet()) live.advance(live.nowMs);
    this.shownMs = live.nowMs;
    this.touch();
    if (!isMet() && !isOver() && live.nowMs < target.untilMs) return false;
    this.target = undefined;
    live.watchedFamily = undefined;
    this.isPlaying = 'thenPlay' in target && target.thenPlay;

    const searchedMs = live.nowMs - (target.untilMs - searchLimitMs);
    if (target.kind === 'moment') this.skippedMs = searchedMs;
    if (target.kind === 'story') {
      if (!isMet()) this.endStory(searchedMs);
      else if (target.stopsBefore === true) this.showBeforeStory();
      else this.nextStep();
    }

    return true;
  }

  /**
   * Returns a check for whether the time budget is used up. It reads the clock only occasionally.
   */
  createBudgetCheck(budgetMs = this.options.budgetMs): () => boolean {
    const { realMs } = this.options;
    const until = realMs() + budgetMs;
    let count = 0;
    let isOver = false;
    return () => {
      if (isOver || ++count < stepsPerClockCheck) return isOver;
      count = 0;
      isOver = realMs() >= until;
      return isOver;
    };
  }
}
