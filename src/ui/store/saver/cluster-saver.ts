// Saves one tab's work in the browser, so that neither a reload, a crash, a link nor a second tab
// can lose it (decision 11). A cluster is saved as a *record* in IndexedDB, which holds its run
// (the inputs to replay) and its unsaved text. A small *note* per tab says what to reopen after a
// reload.
//
// `autosave.ts` reports events to this class, which keeps its own copy of the run, and so can save
// even if the worker hangs. Two state machines decide what is written: `playback.ts` says which run
// the worker shows, and `ownership.ts` says which record it goes to.
//
// A cluster gets a record only at the user's first input or keypress. A tab updates only records
// that it has claimed, and otherwise starts a new one. Saved inputs are never dropped
// (`undo-history.ts`).
import type { RecordedInput, Run } from '#actions/run.ts';
import type { SavedCaptions } from '#scripted/edit-script.ts';
import type { Fork } from '#session/protocol.ts';
import { loadSchemas, database, type StoredRecord } from '../../storage/database.ts';
import type { PageStorage } from '../../storage/page-storage.ts';
import { stored } from '../../storage/registry.ts';
import {
  newId,
  savedCluster,
  type SavedEditor,
  type SavedAttempt,
  type RunPosition,
  type SavedCluster,
  type Snapshot,
  type ClusterTarget,
  type Drafts,
} from '../../storage/saved-cluster.ts';
import type { ErrorReporter } from '../base/errors.ts';
import { Store } from '../base/store.ts';
import { CrashMarks } from './crash-marks.ts';
import { LeftCluster } from './left-cluster.ts';
import { asCopy, noLineage, reopened } from './lineage.ts';
import { nextOwnership, noRecord, type OwnershipChange } from './ownership.ts';
import { nextPlayback, replaying, type Playback } from './playback.ts';
import { copyOutline, Records } from './records.ts';
import { hasNewWork } from './revisions.ts';
import type { ClusterPurpose, OpenedCluster, SaverState } from './saver-state.ts';
import { chooseLastCluster, noteOf, recordIdOf, wayBack, type LastCluster } from './switching.ts';
import { UndoHistory } from './undo-history.ts';
import { detailsOf, newVisit, type Details } from './visit.ts';

export interface Dependencies {
  readonly errors: Pick<ErrorReporter, 'catch'>;
  readonly locks: LockManager | undefined;
  readonly storage: PageStorage;
  readonly showDrafts: (drafts: Drafts) => void;
  /** `isFirst`: the page has shown no other cluster. */
  readonly showEditor?: (editor: SavedEditor | undefined, isFirst: boolean) => void;
  /** Called when work goes to a copy, because another tab has changed the record. */
  readonly onConflict?: () => void;
  /** Called when an abandoned run has been saved as its own record. */
  readonly onBranch?: () => void;
}

interface Beginning {
  readonly address?: string | undefined;
  readonly attempt?: SavedAttempt | undefined;
  /** This tab has shown the cluster before. */
  readonly isReopened?: boolean;
}

export const canRedo = ({ future, lineage }: SaverState): boolean =>
  future !== undefined || lineage.undoneForks.length > 0;

/** `page.saver`. Components read it with `useSaved`. */
export class ClusterSaver extends Store<SaverState> {
  private readonly dependencies: Dependencies;
  private readonly records: Records;
  private readonly marks: CrashMarks;
  private readonly undo = new UndoHistory({
    read: () => this.state,
    write: (change) => this.setState(change),
    saveBranch: (place, next) => this.saveBranch(place, next),
  });
  private playback: Playback = { phase: 'none' };
  private ownership = noRecord;
  private visit = newVisit(0);
  private drafts: Drafts = {};
  private editor: SavedEditor | undefined;
  /** Set until the worker has left it too. */
  private left: LeftCluster | undefined;
  private switchCount = 0;
  private isVisible = true;
  /** Incremented on each cluster switch, so a later selection supersedes a slow `open`. */
  private generation = 0;

  constructor(dependencies: Dependencies) {
    super({
      recordId: undefined,
      purpose: 'own',
      returnTo: undefined,
      unsaved: new Map(),
      future: undefined,
      lineage: noLineage,
      shown: undefined,
    });
    this.dependencies = dependencies;

    const { locks, storage } = dependencies;
    this.records = new Records(locks, storage, {
      onRefused: (unsaved) => this.noteRefused(unsaved),
      onConflict: (id, cluster) => this.resolveConflict(id, cluster),
    });
    this.marks = new CrashMarks(storage, locks !== undefined);
  }

  /** The current run and time, or those that the worker is replaying toward. */
  get place(): RunPosition | undefined {
    return this.playback.place;
  }
  /** The record that the current cluster was loaded from or saved to. */
  get sourceRecord(): string | undefined {
    return this.ownership.id;
  }
  /** Whether the worker has reached `place`. */
  get isPlaceShown(): boolean {
    return this.playback.phase === 'live';
  }
  /** False on a first visit, which therefore doesn't wait for the database. */
  get hasSavedWork(): boolean {
    const { storage } = this.dependencies;
    return (storage.read(stored.tabNote) ?? storage.read(stored.lastCluster)) !== undefined;
  }
  /** Whether the last tab that ran a lesson or a disaster crashed. */
  get isPracticeSuspect(): boolean {
    return this.marks.has(undefined);
  }
  /** How often another cluster has replaced the shown one. The demo's successor doesn't count. */
  get switches(): number {
    return this.switchCount;
  }
  /** The records that the database doesn't have yet. */
  get pending(): ReadonlyMap<string, SavedCluster> {
    return this.records.writer.pending;
  }
  private get current() {
    const { purpose, returnTo } = this.state;
    return { purpose, returnTo, sourceRecord: this.sourceRecord, place: this.place };
  }

  // ------------------------------------------------------------ switching clusters

  /**
   * Call this first. Returns what this tab showed before it was reloaded, or else the most recently
   * used cluster.
   */
  async findLastCluster(isReload: boolean): Promise<LastCluster | undefined> {
    if (!this.hasSavedWork) return undefined;

    await this.records.writer.unstash();

    const found = (await loadSchemas()).readNote(this.dependencies.storage.read(stored.tabNote));
    // A user who returns from a link to the plain URL wants their own cluster.
    const note = isReload || typeof found?.shown === 'string' ? found : undefined;

    const lastUsed = this.dependencies.storage.read(stored.lastCluster);
    const last = chooseLastCluster(note, lastUsed, this.isPracticeSuspect);
    this.changeOwnership({ type: 'opened', id: recordIdOf(last?.target) });
    this.setState({
      purpose: note?.isPractice === true ? 'practice' : 'own',
      returnTo: note?.returnTo,
    });

    return last;
  }

  /** Call when a fresh run starts. */
  begin(
    place: RunPosition,
    purpose: ClusterPurpose = 'own',
    { address, attempt, isReopened = false }: Beginning = {},
  ): void {
    const isFirst = this.leave();
    this.switchTo(place, place, purpose);
    this.visit.address = address;
    this.visit.isOpenedByUrl = address !== undefined || (isFirst && !isReopened);
    this.changeDetails({ attempt });
    this.showFiles({ drafts: {} }, isFirst);
    this.saveTabNote();
  }

  /**
   * Switches to a cluster. Resolves to `missing` or `damaged` if its record is gone or cannot be
   * parsed, `unavailable` if storage fails, and `overtaken` if the user has chosen another cluster
   * in the meantime.
   */
  async open(
    target: ClusterTarget,
    purpose: ClusterPurpose = 'own',
  ): Promise<OpenedCluster | 'missing' | 'damaged' | 'unavailable' | 'overtaken'> {
    if (typeof target !== 'string') {
      this.begin(target, purpose, { isReopened: true });
      return { place: target };
    }

    const turn = ++this.generation;
    const { record, newest, isHeld } = await this.records.take(target);
    const cluster = target === this.state.recordId ? this.currentWork() : newest;

    if (cluster === undefined || turn !== this.generation) {
      if (isHeld) this.records.claims.drop(target);
      if (turn !== this.generation) return 'overtaken';
      if (record === undefined) return 'unavailable';
      this.forgetRecord(target);
      return record.stored === undefined ? 'missing' : 'damaged';
    }

    const { run, atMs, landmark, idleTail } = cluster;
    const place = { run, atMs, landmark, idleTail };
    const isFirst = this.leave();
    this.switchTo(target, place, purpose);
    this.records.writer.noteRead(target, cluster);
    this.visit.details = detailsOf(cluster);
    this.setState({
      future: cluster.future,
      lineage: cluster.lineage === undefined ? noLineage : reopened(cluster.lineage),
    });
    this.showFiles(cluster, isFirst);
    this.marks.hasCrashed = isHeld && this.marks.has(target);
    if (isHeld) this.changeOwnership({ type: 'claimed', id: target });
    if (purpose !== 'lesson') this.dependencies.storage.write(stored.lastCluster, target);
    this.saveTabNote();
    return { place, isElsewhere: !isHeld, crashedLastTime: this.marks.hasCrashed };
  }

  /** Returns true if there is no cluster to leave. */
  private leave(): boolean {
    const work = this.currentWork();
    if (work === undefined) return true;

    const { recordId, purpose } = this.state;
    const isUsers =
      this.visit.scriptedInputs === 0 && (recordId !== undefined || purpose === 'own');
    if (this.isPlaceShown)
      this.left = isUsers ? new LeftCluster(this.records, recordId, work) : undefined;
    this.switchCount++;
    return false;
  }

  private switchTo(target: ClusterTarget, place: RunPosition, purpose: ClusterPurpose): void {
    const returnTo = wayBack(this.current, target, purpose);

    this.releaseRecord();
    this.generation++;
    this.visit = newVisit(this.visit.number + 1);
    this.marks.hasCrashed = false;
    this.changeOwnership({ type: 'opened', id: recordIdOf(target) });
    this.playback = replaying(place);
    this.setState({ purpose, returnTo, future: undefined, lineage: noLineage });
  }

  /** Saves the held record and releases its claim. Further work goes to a new record. */
  releaseRecord(): void {
    const { recordId } = this.state;
    this.markPlaying(false);
    if (recordId === undefined) return;
    this.save();
    this.changeOwnership({ type: 'released' });
    this.records.claims.drop(recordId);
  }

  /** Ends the lesson but keeps its cluster. Further work on it goes to a new record. */
  endLesson(): void {
    if (this.state.purpose !== 'lesson') return;
    this.releaseRecord();
    this.changeOwnership({ type: 'opened' });
    this.changeDetails({ attempt: undefined });
    this.visit.number++;
    this.setState({ purpose: 'practice', future: undefined });
    this.undo.changeLineage({ undoneForks: [] });
    this.saveTabNote();
  }

  /**
   * Saves the learner's position with the attempt. Undefined means that the attempt is finished.
   */
  saveStep(step: SavedAttempt['step']): void {
    const { attempt } = this.visit.details;
    if (this.state.purpose !== 'lesson' || attempt === undefined) return;
    this.changeDetails({ attempt: { ...attempt, step } });
    this.save();
  }

  /** Restarts the same cluster, after a crash, for a lesson step, or without its idle tail. */
  retry(place: RunPosition): void {
    this.switchCount++;
    this.undo.restart(this.place, place.run);
    this.playback = replaying(place);
    this.save();
  }

  /**
   * Goes on in a new cluster with the same unsaved text. With `isWorthKeeping`, the one that is left
   * keeps its record. Otherwise the new one takes its place, also in the browser's history.
   */
  leaveDemo(place: RunPosition, isWorthKeeping: boolean): void {
    const record = isWorthKeeping ? this.ownership.id : undefined;
    if (isWorthKeeping) this.switchTo(place, place, 'own');
    else this.playback = replaying(place);

    this.undo.changeLineage({ leftDemo: { record } });
    this.saveWork();
    this.saveTabNote();
  }

  // ------------------------------------------------------------ events in the current cluster

  /**
   * The next inputs come from a URL or a built-in story. Scripted inputs do not create a saved
   * record.
   */
  expectScriptedInputs(inputs: number): void {
    this.visit.scriptedInputs = inputs;
  }

  /**
   * Call when the worker shows `run`: either the awaited run, or the displayed one after an Undo, a
   * Redo or a fork. `leftOut` is the number of inputs that it couldn't replay.
   */
  runRestarted(run: Run, atMs: number, leftOut = 0, forks: readonly Fork[] = []): void {
    this.left = undefined;

    const hasRecord = this.state.recordId !== undefined;
    const next = nextPlayback(this.playback, { type: 'restarted', run, atMs, leftOut, hasRecord });
    if (next === undefined) return;

    this.marks.hasCrashed = false;
    if (this.playback.phase === 'replaying') {
      // Stop writing to the record, so that it keeps the inputs that this version can't replay.
      if (leftOut > 0) this.releaseRecord();
      this.playback = next;
    } else this.travel(run, forks, next);

    this.saveTabNote();
  }

  /**
   * Adds an input to the run and saves it. Without `isUrgent`, as for the frequent requests from a
   * real kubectl, an existing record isn't written until the next `timeMoved`.
   */
  inputAccepted(input: RecordedInput, isUrgent = true): void {
    const next = nextPlayback(this.playback, { type: 'input', input });
    if (next === undefined) return this.saveLate(input);

    this.undo.saveUndone();
    this.playback = next;
    if (this.visit.scriptedInputs > 0) this.visit.scriptedInputs--;
    else if (isUrgent || this.state.recordId === undefined) this.saveWork();
  }

  /** The input may be the first work in the cluster that was left, which then needs a way back. */
  private saveLate(input: RecordedInput): void {
    const { left } = this;
    if (left === undefined) return;

    // A reload may come before a slow database has confirmed the write.
    this.dependencies.errors.catch(left.add(input));
    if (this.state.returnTo !== undefined) return;

    this.setState({ returnTo: left.id });
    this.saveTabNote();
  }

  /** Saves the drafts. The cluster gets a record if it doesn't have one. */
  draftsChanged(drafts: Drafts): void {
    if (drafts === this.drafts) return;
    this.drafts = drafts;
    this.saveWork();
  }

  /** Opening a file isn't work, so it gives the cluster no record. */
  editorChanged(editor: SavedEditor): void {
    if (JSON.stringify(editor) === JSON.stringify(this.editor)) return;
    this.editor = editor;
    this.save();
  }

  /** Gives the cluster a record if it has unsaved text, which its tab's note can't hold. */
  keepDrafts(): void {
    if (Object.keys(this.drafts).length > 0) this.saveWork();
  }

  /** The captions that the user wrote for this cluster's figure in Share. */
  get captions(): SavedCaptions {
    return this.visit.details.captions ?? {};
  }

  captionsChanged(captions: SavedCaptions): void {
    if (JSON.stringify(captions) === JSON.stringify(this.captions)) return;
    this.changeDetails({ captions });
    this.saveWork();
  }

  /** Call when time has passed or the story position has changed. */
  timeMoved(
    atMs: number,
    landmark: RunPosition['landmark'],
    idleTail?: RunPosition['idleTail'],
  ): void {
    const next = nextPlayback(this.playback, { type: 'time', atMs, landmark, idleTail });
    if (next === undefined) return;

    this.playback = next;
    this.save();
    this.saveTabNote();
  }

  /** Makes the next visit ask before replaying this cluster. */
  runCrashed(): void {
    this.marks.hasCrashed = true;
  }

  /**
   * Saves when the tab is hidden. It may then be closed without notice, which must not count as a
   * crash.
   */
  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible;
    if (!isVisible) {
      this.save(true);
      this.records.writer.stash();
    }

    this.saveTabNote();
  }

  /** The cluster was made from another one's objects and files. */
  noteCopy(): void {
    this.undo.changeLineage({ isCopy: true });
  }

  // ------------------------------------------------------------ writing

  private travel(run: Run, forks: readonly Fork[], next: Playback): void {
    const left = this.place as RunPosition;
    // Like an input, it's work that a reload must not take back.
    if (this.undo.differs(left, run, forks)) this.claimRecord();

    const rejoined = this.undo.travel(left, run, forks);
    this.playback = next;
    this.save();
    if (rejoined !== undefined) this.dependencies.errors.catch(this.removeBranch(rejoined));
  }

  /** Removes the record of a history that this cluster has again, unless the user has used it. */
  private async removeBranch(id: string): Promise<void> {
    const { name } = this.visit.details;
    const { cluster } = await database.read(id).catch(() => ({ cluster: undefined }));
    const isUnused = cluster?.isBranch === true && cluster.name === name;
    if (isUnused && this.state.unsaved.size === 0 && id !== this.state.recordId)
      await this.remove(id);
  }

  private changeDetails(change: Partial<Details>): void {
    this.visit.details = { ...this.visit.details, ...change };
  }

  /** Returns the new record's id. */
  private saveBranch(place: RunPosition, next?: Run): string | undefined {
    // Without a record, the inputs came from a link or a story, so there is no work to save.
    if (this.ownership.phase === 'unsaved') return undefined;

    const id = newId();
    const branch = { ...savedCluster(place, {}, this.visit.details.name), isBranch: true };
    this.dependencies.errors.catch(this.records.add(branch, undefined, id));
    copyOutline(this.ownership.id, id, place.run).catch(() => undefined);

    // A lesson's step may start another cluster, and then the user hasn't gone back anywhere.
    if (next === undefined || next.preset === place.run.preset) this.dependencies.onBranch?.();
    return id;
  }

  private saveWork(): void {
    if (this.place === undefined) return;
    this.claimRecord();
    this.save();
  }

  private claimRecord(): void {
    if (this.ownership.phase !== 'held') this.claimNewRecord();
    if (this.state.purpose !== 'lesson')
      this.dependencies.storage.write(stored.lastCluster, this.ownership.id);
  }

  private claimNewRecord(): void {
    if (this.ownership.phase === 'loaded') this.noteCopy();

    // From now on, the crash mark goes under the record's id.
    this.markPlaying(false);

    this.changeDetails({ createdAt: Date.now() });
    this.changeOwnership({ type: 'claimed', id: this.records.claimNew() });
    this.saveTabNote();
  }

  /** While storage was full, it also refused the note of which cluster to open next time. */
  private noteRefused(unsaved: SaverState['unsaved']): void {
    const hasRecovered = this.state.unsaved.size > 0 && unsaved.size === 0;
    this.setState({ unsaved });
    if (hasRecovered && this.ownership.phase === 'held') this.claimRecord();
  }

  /** Leaves the record to the other tab. New work from here goes to a copy. */
  private resolveConflict(id: string | undefined, cluster: SavedCluster): void {
    const isShown = id !== undefined && id === this.state.recordId;
    if (isShown) {
      this.markPlaying(false);
      this.changeOwnership({ type: 'released' });
      this.records.claims.drop(id);
    }

    if (!hasNewWork(cluster)) return;

    if (isShown) this.saveWork();
    else this.dependencies.errors.catch(this.records.add(asCopy(cluster)));
    this.dependencies.onConflict?.();
  }

  /** The only writer of `ownership`, and of `recordId`, which components read. */
  private changeOwnership(change: OwnershipChange): void {
    this.ownership = nextOwnership(this.ownership, change);

    const recordId = this.ownership.phase === 'held' ? this.ownership.id : undefined;
    if (recordId !== this.state.recordId) this.setState({ recordId });
  }

  private currentWork(): SavedCluster | undefined {
    const { place, drafts, editor, visit } = this;
    const { future } = this.state;
    const lineage = this.state.lineage === noLineage ? {} : { lineage: this.state.lineage };
    return (
      place && { ...savedCluster(place, drafts), ...visit.details, editor, future, ...lineage }
    );
  }

  /** Writes the held record. */
  private save(mayClose = false): void {
    const { recordId } = this.state;
    const work = this.currentWork();
    if (recordId !== undefined && work !== undefined)
      this.dependencies.errors.catch(this.records.writer.write(recordId, work, mayClose));
  }

  /** Call when this page's copy of its record may be out of date. It can't be undone. */
  stopWriting(): void {
    this.records.writer.close();
  }

  /** Retries the writes that the browser rejected. */
  retryWrites(): void {
    this.dependencies.errors.catch(this.records.writer.retry());
  }

  /**
   * Ignores failures, because snapshots are optional and a failed write of the record itself is
   * reported.
   */
  saveSnapshot(id: string, snapshot: Snapshot): void {
    if (id === this.state.recordId) database.writeSnapshot(id, snapshot).catch(() => undefined);
  }

  private showFiles(
    { drafts, editor }: Pick<SavedCluster, 'drafts' | 'editor'>,
    isFirst: boolean,
  ): void {
    this.drafts = drafts;
    this.editor = editor;
    this.dependencies.showDrafts(drafts);
    // A lesson has opened its files already.
    if (this.state.purpose !== 'lesson') this.dependencies.showEditor?.(editor, isFirst);
  }

  private saveTabNote(): void {
    if (this.place === undefined) return;

    const { purpose } = this.state;
    this.dependencies.storage.write(stored.tabNote, noteOf(this.current, this.visit.isOpenedByUrl));
    this.markPlaying(this.isVisible);

    const named =
      this.ownership.id === undefined ? this.visit.address : `#saved=${this.ownership.id}`;
    const address = purpose === 'lesson' ? this.visit.details.attempt?.address : named;
    const target = this.ownership.id ?? this.place;
    this.setState({ shown: { visit: this.visit.number, target, purpose, address } });
  }

  private markPlaying(isPlaying: boolean): void {
    const { recordId, purpose } = this.state;
    if (this.place === undefined || (recordId === undefined && purpose === 'own')) return;

    this.marks.update(purpose === 'lesson' ? undefined : recordId, isPlaying);
  }

  // ------------------------------------------------------------ Clusters

  /** Every record, newest first, in the version that `open` would open, also if storage is full. */
  list(): Promise<readonly StoredRecord[]> {
    return this.records.list();
  }

  /** Stores a cluster as a new record, and returns its id. */
  add(cluster: SavedCluster, snapshot?: Snapshot): Promise<string> {
    return this.records.add(cluster, snapshot);
  }

  /** Resolves to false if another tab holds the record. */
  rename(id: string, name: string): Promise<boolean> {
    return this.records.withClaim(id, async () => {
      const { cluster } = await database.read(id);
      const isHeld = id === this.state.recordId;
      if (isHeld) this.changeDetails({ name });

      const newest = isHeld ? this.currentWork() : (this.pending.get(id) ?? cluster);
      if (!isHeld && cluster !== undefined) this.records.writer.noteRead(id, cluster);
      if (newest !== undefined) await this.records.writer.write(id, { ...newest, name });
    });
  }

  /** Resolves to false if another tab holds the record. */
  remove(id: string): Promise<boolean> {
    return this.records.withClaim(id, async () => {
      if (id === this.state.recordId) this.releaseRecord();
      this.records.writer.dropPending(id);
      this.forgetRecord(id);
      this.marks.remove(id);
      await database.remove(id);
    });
  }

  /** Removes every reference to this record. */
  private forgetRecord(id: string): void {
    this.changeOwnership({ type: 'forgotten', id });
    if (this.state.returnTo === id) this.setState({ returnTo: undefined });
    if (this.dependencies.storage.read(stored.lastCluster) === id)
      this.dependencies.storage.write(stored.lastCluster, undefined);
    this.saveTabNote();
  }
}
