// The things that a task can wait for: another task, a time, or a timeout.
import type { ScheduledEvent, EventQueue } from './event-queue.ts';
import type { Task, Wait, Waiter } from './task.ts';

/**
 * A wait that yields itself once: `yield* wait` arms it and returns the wake value. Saves a
 * generator per wait.
 */
export abstract class WaitOnce<T> implements Wait {
  /**
   * Uses `declare`: V8 is slow to define a field on a class with many subclasses, and waits are the
   * most frequently created objects.
   */
  declare private begun: boolean;
  constructor() {
    this.begun = false;
  }
  abstract arm(waiter: Waiter): void;
  abstract disarm(waiter: Waiter): void;
  /** Returns immediately instead of yielding if the result is already known. */
  protected ready(): { readonly value: T } | undefined {
    return undefined;
  }
  next(value?: unknown): IteratorResult<Wait, T> {
    if (this.begun) return { done: true, value: value as T };
    this.begun = true;

    const ready = this.ready();
    if (ready !== undefined) return { done: true, value: ready.value };
    return { done: false, value: this };
  }
  throw(error: unknown): IteratorResult<Wait, T> {
    throw error;
  }
  return(value: T): IteratorResult<Wait, T> {
    return { done: true, value };
  }
  [Symbol.iterator](): this {
    return this;
  }
  asTask(): Task<T> {
    return this as unknown as Task<T>;
  }
}

export interface Joinable {
  readonly result: { readonly value: unknown } | { readonly error: unknown } | undefined;
  addJoiner(waiter: Waiter): void;
  removeJoiner(waiter: Waiter): void;
}

export class Join extends WaitOnce<unknown> {
  private readonly task: Joinable;
  constructor(task: Joinable) {
    super();
    this.task = task;
  }
  protected override ready(): { readonly value: unknown } | undefined {
    const outcome = this.task.result;
    if (outcome === undefined) return undefined;
    if ('error' in outcome) throw outcome.error;
    return outcome;
  }
  arm(waiter: Waiter): void {
    this.task.addJoiner(waiter);
  }
  disarm(waiter: Waiter): void {
    this.task.removeJoiner(waiter);
  }
}

/** A sleep is both a wait and its own queue entry. */
export class Sleep extends WaitOnce<void> implements ScheduledEvent {
  atMs = 0;
  seq = 0;
  dead = false;
  private waiter: Waiter | undefined;
  private readonly queue: EventQueue;
  private readonly durationMs: number;
  constructor(queue: EventQueue, durationMs: number) {
    super();
    this.queue = queue;
    this.durationMs = durationMs;
  }
  arm(waiter: Waiter): void {
    this.waiter = waiter;
    this.queue.after(this.durationMs, this);
  }
  disarm(): void {
    this.dead = true;
    this.waiter = undefined;
  }
  fire(): void {
    this.waiter?.wake(undefined);
  }
}

/** One wait with a deadline, without creating tasks. It's also the deadline's queue entry. */
export class Within extends WaitOnce<unknown> implements ScheduledEvent, Waiter {
  atMs = 0;
  seq = 0;
  dead = false;
  private waiter: Waiter | undefined;
  private readonly queue: EventQueue;
  private readonly timeoutMs: number;
  /** Undefined once settled, because a dead entry must not keep the result in memory. */
  private wait: Wait | undefined;
  constructor(queue: EventQueue, timeoutMs: number, wait: Wait) {
    super();
    this.queue = queue;
    this.timeoutMs = timeoutMs;
    this.wait = wait;
  }
  arm(waiter: Waiter): void {
    this.waiter = waiter;
    this.wait?.arm(this);
    // The wait may have completed immediately.
    if (this.waiter !== undefined) this.queue.after(this.timeoutMs, this);
  }
  disarm(): void {
    this.wait?.disarm(this);
    this.settle();
  }
  wake(value: unknown, cause?: number): void {
    this.settle()?.wake(value, cause);
  }
  fail(error: unknown, cause?: number): void {
    this.settle()?.fail(error, cause);
  }
  fire(): void {
    this.wait?.disarm(this);
    this.settle()?.wake(undefined);
  }
  private settle(): Waiter | undefined {
    const waiter = this.waiter;
    this.waiter = undefined;
    this.wait = undefined;
    this.dead = true;
    return waiter;
  }
}

/** A plain timed callback, for use inside the kernel. */
export class Timer implements ScheduledEvent {
  atMs = 0;
  seq = 0;
  dead = false;
  private action: (() => void) | undefined;
  constructor(action: () => void) {
    this.action = action;
  }
  fire(): void {
    this.action?.();
  }
  /**
   * The timer stays in the queue until the next sweep, so it releases its action and everything
   * that the action references.
   */
  cancel(): void {
    this.dead = true;
    this.action = undefined;
  }
}
