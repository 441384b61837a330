// Steps tasks. This is the only place that resumes generators and tracks the current task and its
// cause.
import { AssertionFailure, assert } from './assert.ts';
import type { ScheduledEvent, EventQueue } from './event-queue.ts';
import type { IdMap } from './id-map.ts';
import type { Task, TaskHandle, Wait, Waiter } from './task.ts';
import { Join, Sleep, Within, WaitOnce } from './waits.ts';

/** The owner of tasks, usually a process. The runner checks before each step whether it may run. */
export interface Owner {
  readonly id: number;
  /** Dead owners' tasks are dropped without cleanup, as `kill -9` does. */
  dead: boolean;
  frozen: boolean;
  /** Steps that became due while it was frozen. */
  readonly parked: TaskRecord[];
  readonly tasks: IdMap<TaskRecord>;
  /** Called when a task throws and no task joins it. */
  panic(error: unknown): void;
}

export class TaskRecord implements ScheduledEvent, Waiter, TaskHandle {
  atMs = 0;
  seq = 0;
  /** Part of ScheduledEvent: the queue skips a finished task's pending step. */
  dead = false;
  done = false;
  cause: number;
  readonly id: number;
  readonly name: string;
  readonly owner: Owner;
  private readonly runner: Runner;
  private readonly generator: Task<unknown>;
  private wait: Wait | undefined;
  private pending = true;
  private value: unknown = undefined;
  private failing = false;
  private outcome: { readonly value: unknown } | { readonly error: unknown } | undefined;
  private joiners: Waiter[] | undefined;

  constructor(
    runner: Runner,
    owner: Owner,
    id: number,
    name: string,
    generator: Task<unknown>,
    cause: number,
  ) {
    this.runner = runner;
    this.owner = owner;
    this.id = id;
    this.name = name;
    this.generator = generator;
    this.cause = cause;
  }

  wake(value: unknown, cause = 0): void {
    if (this.done || this.pending) return;
    this.pending = true;
    this.value = value;
    if (cause !== 0) this.cause = cause;
    this.runner.queue.now(this);
  }

  fail(error: unknown, cause = 0): void {
    if (this.done || this.pending) return;
    this.failing = true;
    this.wake(error, cause);
  }

  fire(): void {
    const owner = this.owner;
    if (this.done || owner.dead) return;
    if (owner.frozen) {
      owner.parked.push(this);
      return;
    }

    assert(this.pending, 'a task is stepped although nothing has woken it');

    const runner = this.runner;
    const before = runner.current;
    runner.current = this;

    const value = this.value;
    const failing = this.failing;
    this.value = undefined;
    this.failing = false;
    this.wait = undefined;

    let result: IteratorResult<Wait, unknown>;
    try {
      result = failing ? this.generator.throw(value) : this.generator.next(value);
    } catch (error) {
      runner.current = before;
      if (error instanceof AssertionFailure) throw error;
      this.finish({ error });
      return;
    }

    runner.current = before;
    if (result.done === true) {
      this.finish({ value: result.value });
      return;
    }

    if (this.done) {
      // It canceled itself while running, so it ends at this yield.
      this.close();
      return;
    }

    this.pending = false;
    this.wait = result.value;
    result.value.arm(this);
  }

  cancel(): void {
    if (this.done) return;
    this.done = true;
    this.dead = true;
    this.outcome = { value: undefined };
    this.owner.tasks.delete(this.id);
    if (this.runner.current !== this) this.close();
    this.wakeJoiners();
  }

  /** Discards the task without running any more of it. */
  drop(): void {
    if (this.done) return;
    this.done = true;
    this.dead = true;
    this.wait?.disarm(this);
    this.wait = undefined;
  }

  join(): Task<unknown> {
    return new Join(this).asTask();
  }

  /** The wait that implements `join`. */
  ending(): Wait {
    return new Join(this);
  }

  get result(): { readonly value: unknown } | { readonly error: unknown } | undefined {
    return this.outcome;
  }

  addJoiner(waiter: Waiter): void {
    // There is usually one waiter, and V8's first push would allocate sixteen slots.
    if (this.joiners === undefined) this.joiners = [waiter];
    else this.joiners.push(waiter);
  }

  removeJoiner(waiter: Waiter): void {
    if (this.joiners !== undefined) this.joiners = this.joiners.filter((each) => each !== waiter);
  }

  private close(): void {
    this.wait?.disarm(this);
    this.wait = undefined;

    const before = this.runner.current;
    this.runner.current = this;
    try {
      const end = this.generator.return(undefined);
      assert(end.done === true, `task ${this.name} waits in a finally block`);
    } finally {
      this.runner.current = before;
    }
  }

  private finish(outcome: { readonly value: unknown } | { readonly error: unknown }): void {
    if (this.done) return;
    this.done = true;
    this.dead = true;
    this.outcome = outcome;
    this.owner.tasks.delete(this.id);
    if ('error' in outcome && (this.joiners === undefined || this.joiners.length === 0)) {
      this.owner.panic(outcome.error);
      return;
    }

    this.wakeJoiners();
  }

  private wakeJoiners(): void {
    const joiners = this.joiners;
    if (joiners === undefined) return;
    this.joiners = undefined;

    const outcome = this.outcome;
    for (const waiter of joiners) {
      if (outcome !== undefined && 'error' in outcome) waiter.fail(outcome.error, this.cause);
      else waiter.wake(outcome?.value, this.cause);
    }
  }
}

export class Runner {
  readonly queue: EventQueue;
  current: TaskRecord | undefined;
  private lastTaskId = 0;

  constructor(queue: EventQueue) {
    this.queue = queue;
  }

  /** The trace cause of the code that is running now. */
  get cause(): number {
    return this.current === undefined ? this.outerCause : this.current.cause;
  }
  set cause(id: number) {
    if (this.current === undefined) this.outerCause = id;
    else this.current.cause = id;
  }
  /** The trace cause outside any task, e.g. during user input or a kernel timer. */
  outerCause = 0;

  spawn(owner: Owner, name: string, task: Task<unknown>, cause = this.cause): TaskRecord {
    const record = new TaskRecord(this, owner, ++this.lastTaskId, name, task, cause);
    if (owner.dead) {
      record.drop();
      return record;
    }

    owner.tasks.set(record.id, record);
    this.queue.now(record);
    return record;
  }

  sleep(durationMs: number): Task<void> {
    return new Sleep(this.queue, durationMs).asTask();
  }

  within(timeoutMs: number, wait: Wait): Task<unknown> {
    return new Within(this.queue, timeoutMs, wait).asTask();
  }

  race<T>(
    owner: Owner,
    tasks: readonly Task<T>[],
  ): Task<{ readonly index: number; readonly value: T }> {
    return new Race(this, owner, tasks).asTask() as Task<{
      readonly index: number;
      readonly value: T;
    }>;
  }

  /** Ends all tasks of an owner without running their `finally` blocks, as `kill -9` does. */
  dropAll(owner: Owner): void {
    owner.dead = true;
    for (const task of owner.tasks.values()) task.drop();
    owner.tasks.clear();
    owner.parked.length = 0;
  }

  /** Runs, in order, the steps that became due while the owner was frozen. */
  thaw(owner: Owner): void {
    owner.frozen = false;
    for (const task of owner.parked.splice(0)) this.queue.now(task);
  }
}

/** Runs several tasks as children, returns the first to finish, and cancels the others. */
class Race extends WaitOnce<{ readonly index: number; readonly value: unknown }> {
  private readonly runner: Runner;
  private readonly owner: Owner;
  private readonly tasks: readonly Task<unknown>[];
  private children: { readonly task: TaskRecord; readonly joiner: Waiter }[] = [];
  constructor(runner: Runner, owner: Owner, tasks: readonly Task<unknown>[]) {
    super();
    this.runner = runner;
    this.owner = owner;
    this.tasks = tasks;
  }
  arm(waiter: Waiter): void {
    const parent = waiter as TaskRecord;
    this.children = this.tasks.map((task, index) => {
      const child = this.runner.spawn(this.owner, parent.name, task, parent.cause);
      const joiner: Waiter = {
        wake: (value, cause) => {
          this.cancelAll();
          waiter.wake({ index, value }, cause);
        },
        fail: (error, cause) => {
          this.cancelAll();
          waiter.fail(error, cause);
        },
      };
      child.addJoiner(joiner);
      return { task: child, joiner };
    });
  }
  disarm(): void {
    this.cancelAll();
  }
  private cancelAll(): void {
    const children = this.children;
    this.children = [];
    for (const { task, joiner } of children) {
      task.removeJoiner(joiner);
      task.cancel();
    }
  }
}
