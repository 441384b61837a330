// Saves one tab's place in a lesson or an exam question, which another tab may have open too. Work
// that a save replaces is set aside, and the card offers it.
import { inputsOf, isSameWork, runOf, type SavedStep } from '#lesson/attempt.ts';
import { savedPlace, type LessonStore } from '../../store/lesson/lesson-store.ts';
import { beginsWith } from '../../store/saver/future.ts';

/** Whether `next` lacks something that the learner had done in `saved`. */
function loses(next: SavedStep, saved: SavedStep): boolean {
  const [before, after] = [runOf(saved)?.run, runOf(next)?.run];
  const hasWork = saved.place.step > 0 || inputsOf(saved).length > 0;
  if (!hasWork || before === undefined || after === undefined) return false;
  return next.place.step < saved.place.step || !beginsWith(after, before);
}

export class PlaceKeeper {
  private readonly store: LessonStore;
  private readonly id: string;
  /** What this tab has last saved, or taken over. */
  private last: SavedStep | undefined;

  constructor(store: LessonStore, id: string) {
    this.store = store;
    this.id = id;
  }

  /** If another tab has saved since this one, its work stays until the learner does something here. */
  save(saved: SavedStep): void {
    const { store, id, last } = this;
    const stored = savedPlace(store.latest, id, saved.attempt.question);
    const isOurs = last !== undefined && isSameWork(stored, last);
    if (!isOurs && isSameWork(saved, last)) return;

    if (!isOurs && stored !== undefined && loses(saved, stored)) store.setAside(id, stored);
    this.last = saved;
    store.savePlace(id, saved);
  }

  /** Returns the place that another tab has moved on to, if there is one. The caller resumes it. */
  takeOver(): SavedStep | undefined {
    const { store, id, last } = this;
    const stored = last && savedPlace(store.latest, id, last.attempt.question);
    if (last === undefined || stored === undefined || isSameWork(stored, last)) return undefined;
    // Two variants of a task can be played side by side.
    if (stored.attempt.seed !== last.attempt.seed) return undefined;

    if (loses(stored, last)) store.setAside(id, last);
    this.last = stored;
    return stored;
  }
}
