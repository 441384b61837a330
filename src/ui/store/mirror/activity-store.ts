// The user's inputs and their results, as the session reports them.
import type { Entry, Outcome } from '#session/protocol.ts';
import { Store } from '../base/store.ts';
import type { EventId } from '../base/types.ts';
import type { Interval } from '#scene/judge/availability/timeline.ts';

export interface ActivityState {
  /** Oldest first. */
  readonly entries: readonly Entry[];
  /** When the visitors lost requests. */
  readonly outages: readonly Interval[];
  /** An older entry that the user has opened. Without one, the newest is open. */
  readonly chosen: EventId | 'none' | undefined;
  readonly outcome: Outcome;
  /** False until the session has listed the entries of the run that is shown. */
  readonly isListed: boolean;
}

const unlisted: ActivityState = {
  entries: [],
  outages: [],
  chosen: undefined,
  outcome: {},
  isListed: false,
};

/** The entry of an input's event. Faults that were injected together share the first one's. */
export const entryOf = (entries: readonly Entry[], event: EventId | undefined): Entry | undefined =>
  event === undefined ? undefined : entries.findLast(({ root }) => root <= event);

/** `page.activity`. Components read it with `useActivity`. */
export class ActivityStore extends Store<ActivityState> {
  constructor() {
    super(unlisted);
  }

  /** Adds new entries, and replaces those that have changed. */
  update(changes: readonly Entry[]): void {
    if (changes.length === 0 && this.state.isListed) return;

    const { entries: before, chosen } = this.state;
    const byRoot = new Map([...before, ...changes].map((entry) => [entry.root, entry]));
    const entries = [...byRoot.values()].sort((a, b) => a.root - b.root);
    this.setState({
      entries,
      isListed: true,
      chosen: entries.length > before.length ? undefined : chosen,
    });
  }

  showOutages(outages: readonly Interval[]): void {
    this.setState({ outages });
  }

  showOutcome(outcome: Outcome): void {
    this.setState({ outcome });
  }

  choose(chosen: ActivityState['chosen']): void {
    this.setState({ chosen });
  }

  clear(): void {
    this.setState(unlisted);
  }
}
