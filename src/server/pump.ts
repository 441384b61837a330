// Advances virtual time in step with real time, multiplied by the speed. Sleeps until an event is
// due or an external request arrives.
import type { World } from '#kernel/world.ts';
import type { Command } from '#actions/command.ts';
import { RefusedCommand, type RecordedRun } from '#session/run/recorded-run.ts';

const minSleepMs = 4;
const maxSleepMs = 250;
/** The longest stretch of work before yielding to the event loop. */
const sliceMs = 25;
/** The speed factor while virtual time is catching up and no client is waiting on it. */
const catchUpFactor = 2;
const maxDebtMs = 600_000;
/** Client requests are held while virtual time lags by more than this. */
const maxLagMs = 1000;
/**
 * A machine that can't catch up at all must still respond, so no request is held longer than this.
 */
const maxHoldMs = 10_000;

export class Pump {
  private readonly run: RecordedRun;
  private readonly world: World;
  private readonly speed: number;
  private baseRealMs: number;
  private baseVirtualMs: number;
  /** The virtual time to run to: the clock's time, or less while catching up. */
  private goalMs: number;
  private lastCheckMs: number;
  private timer: NodeJS.Timeout | undefined;
  private immediate: NodeJS.Immediate | undefined;
  private stopped = false;
  /**
   * While one of these exists, virtual time stays at most `leadMs` ahead of `performance.now()`.
   */
  private readonly limits = new Set<{ readonly leadMs: number }>();
  /**
   * Whether a limit was added while the world was running toward a target time that may exceed it.
   */
  private hasNewLimit = false;
  private readonly onCrash: (error: unknown) => void;
  /** Commands from clients that are waiting for virtual time to catch up, oldest first. */
  private readonly held: { readonly command: Command; readonly sinceMs: number }[] = [];

  constructor(run: RecordedRun, speed: number, onCrash: (error: unknown) => void) {
    const { world } = run;
    this.run = run;
    this.world = world;
    this.speed = speed;
    this.onCrash = onCrash;
    this.baseRealMs = this.lastCheckMs = performance.now();
    this.baseVirtualMs = this.goalMs = world.nowMs;
  }

  /** Maps the current real time to `virtualMs`. The world catches up to it as fast as it can. */
  start(virtualMs = this.world.nowMs): void {
    this.baseRealMs = this.lastCheckMs = performance.now();
    this.baseVirtualMs = this.goalMs = virtualMs;
    this.wake();
  }

  stop(): void {
    this.stopped = true;
    if (this.timer !== undefined) clearTimeout(this.timer);
    if (this.immediate !== undefined) clearImmediate(this.immediate);
  }

  /** Runs the world as soon as possible, after new input. */
  readonly wake = (): void => {
    if (this.stopped || this.immediate !== undefined) return;
    if (this.timer !== undefined) clearTimeout(this.timer);
    this.timer = undefined;
    this.immediate = setImmediate(this.work);
  };

  /** Performs the command now and wakes the pump. */
  perform(command: Command): void {
    if (this.stopped) return;
    try {
      this.run.perform(command);
    } catch (error) {
      // A refused command has no effect.
      if (error instanceof RefusedCommand) return;
      this.stop();
      this.onCrash(error);
      return;
    }

    this.wake();
  }

  /**
   * Performs a client's command once virtual time has caught up with the wall clock. The client may
   * have just created a certificate, which a lagging cluster would reject as not yet valid.
   */
  performOnTime(command: Command): void {
    if (this.held.length === 0 && !this.isLagging) return this.perform(command);
    this.held.push({ command, sinceMs: performance.now() });
    this.wake();
  }

  /**
   * Whether virtual time lags behind real time. At speeds above 1, only falling behind real time
   * counts.
   */
  private get isLagging(): boolean {
    const dueMs =
      this.baseVirtualMs + (performance.now() - this.baseRealMs) * Math.min(this.speed, 1);

    return Math.min(dueMs, this.limitMs) - this.world.nowMs > maxLagMs;
  }

  private releaseHeld(): void {
    const [oldest] = this.held;
    if (oldest === undefined) return;
    if (this.isLagging && performance.now() - oldest.sinceMs < maxHoldMs) return this.wake();
    for (const { command } of this.held.splice(0)) this.perform(command);
    this.wake();
  }

  /**
   * Until the returned function is called, keeps virtual time from overtaking a real clock that
   * currently shows `virtualMs`.
   */
  keepToRealTime(virtualMs = this.world.nowMs): () => void {
    const limit = { leadMs: virtualMs - performance.now() };
    this.limits.add(limit);
    this.hasNewLimit = true;
    return () => void this.limits.delete(limit);
  }

  private get limitMs(): number {
    return performance.now() + Math.min(...[...this.limits].map(({ leadMs }) => leadMs));
  }

  /** Runs the world for at most one slice of real time. Returns whether it was cut short. */
  private runSlice(goalMs: number, isDone: () => boolean = () => false): boolean {
    const endMs = performance.now() + sliceMs;
    let count = 0;
    let isCutShort = false;
    this.hasNewLimit = false;
    this.world.run(
      Math.max(goalMs, this.world.nowMs),
      () =>
        (isCutShort ||= this.hasNewLimit || ((++count & 127) === 0 && performance.now() > endMs)) ||
        isDone(),
    );

    this.run.checkSize('server');
    return isCutShort;
  }

  /**
   * Simulates `ms` as fast as possible, or until `isDone`, serving clients between slices. The
   * clock continues from there.
   */
  async skip(ms: number, isDone: () => boolean = () => false): Promise<void> {
    const untilMs = this.world.nowMs + ms;
    while (!this.stopped && this.world.nowMs < untilMs && !isDone()) {
      const { limitMs } = this;
      try {
        this.runSlice(Math.min(untilMs, limitMs), isDone);
      } catch (error) {
        this.stop();
        this.onCrash(error);
        throw error;
      }

      this.start();
      await new Promise((resolve) =>
        this.world.nowMs >= limitMs ? setTimeout(resolve, minSleepMs) : setImmediate(resolve),
      );
    }
  }

  private readonly work = (): void => {
    this.immediate = undefined;
    this.timer = undefined;
    if (this.stopped) return;

    const began = performance.now();
    const clockMs = this.baseVirtualMs + (began - this.baseRealMs) * this.speed;
    const gradualMs = this.goalMs + (began - this.lastCheckMs) * this.speed * catchUpFactor;
    const goalMs = Math.min(clockMs, this.limitMs, this.held.length > 0 ? Infinity : gradualMs);
    this.goalMs = goalMs;
    this.lastCheckMs = began;

    let late: boolean;
    try {
      late = this.runSlice(goalMs);
    } catch (error) {
      this.stop();
      this.onCrash(error);
      return;
    }

    if (late) {
      // If the world lags, it catches up one second immediately and the rest gradually.
      const { nowMs } = this.world;
      if (nowMs > this.baseVirtualMs) {
        this.goalMs = Math.min(goalMs, nowMs + 1000 * this.speed);
        this.baseVirtualMs -= Math.max(0, clockMs - nowMs - maxDebtMs * this.speed);
      }

      this.releaseHeld();
      return this.wake();
    }

    if (this.held.length > 0) return this.releaseHeld();

    const dueMs =
      (this.world.nextEventMs - goalMs) /
      (goalMs < clockMs ? this.speed * catchUpFactor : this.speed);
    this.timer = setTimeout(this.work, Math.min(maxSleepMs, Math.max(minSleepMs, dueMs)));
  };
}
