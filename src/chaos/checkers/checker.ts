// The interface of a checker: it receives trace events during a run and reports violations of one
// invariant.
import type { TraceEvent, World } from '#kernel/world.ts';

export interface Violation {
  readonly checker: string;
  readonly atMs: number;
  readonly event: number;
  readonly text: string;
}

export interface Checker {
  readonly name: string;
  /** The event types that it receives. The default is all. */
  readonly sees?: readonly string[];
  /** Called before the first event, for checkers that read the programs' views. */
  attach?(world: World): void;
  /** Returns a description of the violation, if any. */
  see(event: TraceEvent): string | undefined;
  /** Checks that need the whole run; called once at its end. */
  finish?(): string | undefined;
}

/** Runs all checkers, and sends each event to those that subscribe to it. */
export class CheckerSet {
  readonly violations: Violation[] = [];
  private readonly checkers: readonly Checker[];
  private readonly all: readonly Checker[];
  private readonly byType = new Map<string, readonly Checker[]>();

  constructor(checkers: readonly Checker[]) {
    this.checkers = checkers;
    this.all = checkers.filter((each) => each.sees === undefined);
  }

  attach(world: World): void {
    for (const checker of this.checkers) checker.attach?.(world);
  }

  see(event: TraceEvent): void {
    const { type } = event.data;
    let subscribed = this.byType.get(type);
    if (subscribed === undefined) {
      subscribed = [
        ...this.all,
        ...this.checkers.filter((each) => each.sees?.includes(type) === true),
      ];
      this.byType.set(type, subscribed);
    }

    for (const checker of subscribed) {
      const text = checker.see(event);
      if (text !== undefined)
        this.violations.push({ checker: checker.name, atMs: event.atMs, event: event.id, text });
    }
  }

  finish(atMs: number): void {
    for (const checker of this.checkers) {
      const text = checker.finish?.();
      if (text !== undefined) this.violations.push({ checker: checker.name, atMs, event: 0, text });
    }
  }
}
