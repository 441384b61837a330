// The lesson that a teacher is recording, and its files, which are saved on this device.
import * as v from 'valibot';
import type { LessonFiles } from '#lesson/lesson.ts';
import type { Mark } from '#lesson/record.ts';
import type { Page } from '../../../store/page.ts';
import { Store } from '../../../store/base/store.ts';
import { lastEntryId, lastOutput, lessonView } from '../lesson-cluster.ts';
import { stored } from '../../../storage/registry.ts';
import { sameJson } from '#lib/equality.ts';
import type { Run } from '#actions/run.ts';
import { historyKey } from '#actions/history-key.ts';

interface RecordingState {
  /** The start and the end of each step. Empty unless a recording is running. */
  readonly marks: readonly Mark[];
}

/** `history` identifies the run up to the mark. */
type StoredMark = Mark & { readonly history: string };

const marksOutline = v.array(
  v.object({
    history: v.string(),
    atMs: v.number(),
    inputs: v.number(),
    records: v.array(v.unknown()),
    printed: v.string(),
  }),
);

/** A page's recording. Use with `page.part(Recording)`. */
export class Recording extends Store<RecordingState> {
  private readonly page: Page;
  /** The id of the last terminal entry before the current step. */
  private printedBefore = 0;

  constructor(page: Page) {
    super({ marks: [] });
    this.page = page;
    this.subscribe(({ marks }) => page.view.setRecording(marks.length > 0));
    page.session.onRestart((run) => this.showMarksOf(run));
    this.showMarksOf(page.saver.place?.run);
  }

  private get storedMarks(): readonly StoredMark[] {
    const marks = this.page.storage.read(stored.recordedSteps);
    return v.is(marksOutline, marks) ? (marks as readonly StoredMark[]) : [];
  }

  /** An Undo or another cluster hides the steps whose actions are gone, and they return with those. */
  private showMarksOf(run: Run | undefined): void {
    const isInRun = ({ history, inputs }: StoredMark) => run && history === historyKey(run, inputs);
    this.setState({ marks: this.storedMarks.filter(isInRun).toSorted((a, b) => a.atMs - b.atMs) });
  }

  /** Starts the recording, or ends its current step. */
  addMark(): void {
    const { nowMs, inputs } = this.page.run.state;
    const run = this.page.saver.place?.run;
    if (run === undefined) return;

    const mark = {
      history: historyKey(run, inputs),
      atMs: nowMs,
      inputs,
      records: [...lessonView(this.page).records()],
      printed: lastOutput(this.page, this.printedBefore) ?? '',
    };
    this.printedBefore = lastEntryId(this.page);
    this.page.storage.write(stored.recordedSteps, [...this.storedMarks, mark]);
    this.setState({ marks: [...this.state.marks, mark] });
  }

  /** Ends the recording, and returns its marks. */
  takeMarks(): readonly Mark[] {
    const { marks } = this.state;
    const others = this.storedMarks.filter((each) => !marks.some((mark) => sameJson(mark, each)));
    this.page.storage.write(stored.recordedSteps, others.length > 0 ? others : undefined);
    this.setState({ marks: [] });
    return marks;
  }

  /** Edits the draft. */
  setFiles(files: LessonFiles): void {
    this.page.storage.write(stored.lessonDraft, { state: files });
  }

  /** Makes these files the draft. The one that they replace goes to the front of the earlier ones. */
  replaceDraft(files: LessonFiles): void {
    const { storage } = this.page;
    const replaced = storage.read(stored.lessonDraft);
    storage.update(stored.earlierLessonDrafts, (earlier) =>
      [...(replaced === undefined ? [] : [replaced]), ...earlier].filter(
        ({ state }) => !sameJson(state, files),
      ),
    );
    this.setFiles(files);
  }
}
