// Saves one tab's work in the browser, so that neither a reload, a crash, a link nor a second tab
// can lose it (decision 11). A cluster is saved as a *record* in IndexedDB, which holds its run
// (the inputs to replay) and its unsaved text. A small *note* per tab says what to reopen after a
// reload.
//
// `autosave.ts` reports events to this class, which keeps its own copy of the run, and so can save
// even if the worker hangs. Two state machines decide what is written: `playback.ts` says which run
// the worker shows, and `ownership.ts` says which record it goes to.
//
// Invariants: a cluster gets a record only at the user's first input or keypress. A tab updates
// only records that it has claimed, and otherwise starts a new one. Saved inputs are never dropped:
// after an Undo they're kept for Redo (`future`), and a new input moves them to a record of their
// own.
import type { RecordedInput, Run } from '#actions/run.ts';
import type { Drafts } from '../files/drafts.ts';
import { Claims } from './claims.ts';
import { beginsWith } from './future.ts';
import { nextOwnership, noRecord, type OwnershipChange } from './ownership.ts';
import { nextPlayback, replaying, type Playback } from './playback.ts';
import {
  savedCluster,
  type SavedAttempt,
  type RunPosition,
  type SavedCluster,
  type Snapshot,
  type TabNote,
  type ClusterTarget,
} from './saved-cluster.ts';
import { loadSchemas, database } from './database.ts';
import type { WebStorage } from './web-storage.ts';
import { Writer, type Unsaved } from './writer.ts';
import { Store } from '../store.ts';
import type { ErrorReporter } from '../errors.ts';
import type { SavedCaptions } from '#scripted/edit-script.ts';

/**
 * `own` is the user's own cluster. `practice` (a predefined disaster) and `lesson` replace it
 * temporarily, and the user can return to it. A lesson's record is an attempt.
 */
export type ClusterPurpose = 'own' | 'practice' | 'lesson';

export interface SaverState {
  /** The record that this tab writes to. */
  readonly recordId: string | undefined;
  readonly purpose: ClusterPurpose;
  /** The cluster that the user left. */
  readonly returnTo: ClusterTarget | undefined;
  /** Work that the browser refused to store, by id. */
  readonly unsaved: Unsaved;
  /** The displayed run, including the inputs that were undone. */
  readonly future: RunPosition | undefined;
  readonly shown: ShownCluster | undefined;
}

/** The state stored in a browser history entry. */
export interface ShownCluster {
  /** Incremented on each cluster switch. It doesn't change when the cluster gets a record. */
  readonly visit: number;
  readonly target: ClusterTarget;
  readonly purpose: ClusterPurpose;
  /** The query or fragment that opens it, if there is one. */
  readonly address: string | undefined;
}

/** The cluster to reopen. `isThisTabs`: this tab showed it before the page was reloaded. */
export interface LastCluster {
  readonly target: ClusterTarget;
  readonly purpose: ClusterPurpose;
  readonly isThisTabs: boolean;
}

export interface OpenedCluster {
  readonly place: RunPosition;
  /** Another tab holds the record, so work in this tab goes to a new record. */
  readonly isElsewhere?: boolean;
  /** The last tab that ran this cluster crashed, so ask before replaying it. */
  readonly crashedLastTime?: boolean;
}

export interface Dependencies {
  readonly errors: Pick<ErrorReporter, 'catch'>;
  readonly locks: LockManager | undefined;
  /** Shared by all tabs. */
  readonly device: WebStorage;
  readonly tab: WebStorage;
  readonly showDrafts: (drafts: Drafts) => void;
  /** Called when an abandoned run has been saved as its own record. */
  readonly onBranch?: () => void;
}

const noteKey = 'terrarium.tab';
const lastKey = 'terrarium.last';
/**
 * Set while a visible tab runs the cluster. A tab removes it when it closes or reloads, but not if
 * it crashes.
 */
const playingKey = (id = 'practice'): string => `terrarium.playing.${id}`;

const newId = (): string => crypto.getRandomValues(new BigUint64Array(2)).join('-');

/** What belongs to one stay in one cluster. Switching clusters replaces all of it. */
interface Visit {
  number: number;
  name: string;
  attempt: SavedAttempt | undefined;
  address: string | undefined;
  captions?: SavedCaptions | undefined;
  crashedLastTime: boolean;
  /** How many of the next inputs come from a script. */
  scriptedInputs: number;
}

const newVisit = (number: number): Visit => ({
  number,
  name: '',
  attempt: undefined,
  address: undefined,
  crashedLastTime: false,
  scriptedInputs: 0,
});

const recordIdOf = (target: ClusterTarget | undefined) =>
  typeof target === 'string' ? target : undefined;

/** `page.saver`. Components read it with `useSaved`. */
export class ClusterSaver extends Store<SaverState> {
  private readonly dependencies: Dependencies;
  private readonly claims: Claims;
  private readonly writer: Writer;
  private playback: Playback = { phase: 'none' };
  private ownership = noRecord;
  private visit = newVisit(0);
  private drafts: Drafts = {};
  private isVisible = true;
  /** Incremented on each cluster switch, so a later selection supersedes a slow `open`. */
  private generation = 0;
  /** Without locks, a tab writes only to the records that it created. */
  private ownIds = new Set<string>();

  constructor(dependencies: Dependencies) {
    super({
      recordId: undefined,
      purpose: 'own',
      returnTo: undefined,
      unsaved: new Map(),
      future: undefined,
      shown: undefined,
    });
    this.dependencies = dependencies;
    this.claims = new Claims(dependencies.locks);
    this.writer = new Writer(this.claims, dependencies.device, (unsaved) =>
      this.setState({ unsaved }),
    );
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
    const { device, tab } = this.dependencies;
    return (tab.read(noteKey) ?? device.read(lastKey)) !== undefined;
  }
  /** Whether the last tab that ran a lesson or a disaster crashed. */
  get isPracticeSuspect(): boolean {
    return this.dependencies.device.read(playingKey()) !== undefined;
  }

  // ------------------------------------------------------------ switching clusters

  /**
   * Call this first. Returns what this tab showed before it was reloaded, or else the most recently
   * used cluster.
   */
  async findLastCluster(isReload: boolean): Promise<LastCluster | undefined> {
    if (!this.hasSavedWork) return undefined;

    await this.writer.unstash();

    const stored = (await loadSchemas()).readNote(this.dependencies.tab.readJson(noteKey));
    // A user who returns from a link to the plain URL wants their own cluster.
    const note = isReload || typeof stored?.shown === 'string' ? stored : undefined;
    if (isReload) this.ownIds = new Set(note?.ownIds);

    const last = this.chooseLastCluster(note);
    this.changeOwnership({ type: 'opened', id: recordIdOf(last?.target) });
    this.setState({
      purpose: note?.isPractice === true ? 'practice' : 'own',
      returnTo: note?.returnTo,
    });

    return last;
  }

  private chooseLastCluster(note: TabNote | undefined): LastCluster | undefined {
    if (note?.shown !== undefined) {
      const { shown, isPractice } = note;
      // Replaying an unsaved disaster that crashed the tab would crash it again.
      const isLost = typeof shown === 'object' && isPractice && this.isPracticeSuspect;
      if (!isLost)
        return { target: shown, purpose: isPractice ? 'practice' : 'own', isThisTabs: true };
    }

    const target = this.dependencies.device.read(lastKey);
    return target === undefined ? undefined : { target, purpose: 'own', isThisTabs: false };
  }

  /** Call when a fresh run starts. */
  begin(
    place: RunPosition,
    purpose: ClusterPurpose = 'own',
    {
      address,
      attempt,
    }: { readonly address?: string | undefined; readonly attempt?: SavedAttempt | undefined } = {},
  ): void {
    this.switchTo(place, place, purpose);
    this.visit.address = address;
    this.visit.attempt = attempt;
    this.showDrafts({});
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
      this.begin(target, purpose);
      return { place: target };
    }

    const turn = ++this.generation;
    await this.writer.unstash();

    const mayWrite = this.claims.areExclusive || this.ownIds.has(target);
    const isHeld = mayWrite && (await this.claims.take(target));
    const record = await database.read(target).catch(() => undefined);
    const cluster =
      target === this.state.recordId
        ? this.currentWork()
        : (this.writer.newest(target) ?? record?.cluster);

    if (cluster === undefined || turn !== this.generation) {
      if (isHeld) this.claims.drop(target);
      if (turn !== this.generation) return 'overtaken';
      if (record === undefined) return 'unavailable';
      this.forgetRecord(target);
      return record.stored === undefined ? 'missing' : 'damaged';
    }

    const { run, atMs, landmark, idleTail } = cluster;
    const place = { run, atMs, landmark, idleTail };
    this.switchTo(target, place, purpose);
    this.visit.name = cluster.name;
    this.visit.captions = cluster.captions;
    this.visit.attempt = cluster.attempt;
    this.setState({ future: cluster.future });
    this.showDrafts(cluster.drafts);
    this.visit.crashedLastTime =
      (isHeld || !mayWrite) && this.dependencies.device.read(playingKey(target)) !== undefined;
    if (isHeld) this.changeOwnership({ type: 'claimed', id: target });
    if (purpose !== 'lesson') this.dependencies.device.write(lastKey, target);
    this.saveTabNote();
    return { place, isElsewhere: mayWrite && !isHeld, crashedLastTime: this.visit.crashedLastTime };
  }

  private switchTo(target: ClusterTarget, place: RunPosition, purpose: ClusterPurpose): void {
    const before = this.state;
    // From a lesson or a disaster, the way back still leads to where the user was before it.
    // Otherwise it leads to the cluster that is being left, by its record if it has one.
    const waiting = before.purpose === 'own' ? undefined : before.returnTo;
    const left =
      (before.purpose === 'lesson' ? undefined : this.ownership.id) ??
      (before.purpose === 'own' && purpose !== 'own' ? this.place : undefined);
    const returnTo = [waiting, left, before.returnTo].find(
      (each) => each !== undefined && each !== target,
    );

    this.releaseRecord();
    this.generation++;
    this.visit = newVisit(this.visit.number + 1);
    this.changeOwnership({ type: 'opened', id: recordIdOf(target) });
    this.playback = replaying(place);
    this.setState({ purpose, returnTo, future: undefined });
  }

  /** Saves the held record and releases its claim. Further work goes to a new record. */
  releaseRecord(): void {
    const { recordId } = this.state;
    this.markPlaying(false);
    if (recordId === undefined) return;
    this.save();
    this.changeOwnership({ type: 'released' });
    this.claims.drop(recordId);
  }

  /** Ends the lesson but keeps its cluster. Further work on it goes to a new record. */
  endLesson(): void {
    if (this.state.purpose !== 'lesson') return;
    this.releaseRecord();
    this.changeOwnership({ type: 'opened' });
    this.visit.attempt = undefined;
    this.visit.number++;
    this.setState({ purpose: 'practice', future: undefined });
    this.saveTabNote();
  }

  /**
   * Saves the learner's position with the attempt. Undefined means that the attempt is finished.
   */
  saveStep(step: SavedAttempt['step']): void {
    if (this.state.purpose !== 'lesson' || this.visit.attempt === undefined) return;
    this.visit.attempt = { ...this.visit.attempt, step };
    this.save();
  }

  /** Restarts the same cluster, after a crash, for a lesson step, or without its idle tail. */
  retry(place: RunPosition): void {
    this.keepLeftRun(place.run);
    this.playback = replaying(place);
    this.save();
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
   * Call when the worker shows `run`: either the awaited run, or the displayed one after an Undo or
   * an input in the past. `leftOut` is the number of inputs that it couldn't replay.
   */
  runRestarted(run: Run, atMs: number, leftOut = 0): void {
    const hasRecord = this.state.recordId !== undefined;
    const next = nextPlayback(this.playback, { type: 'restarted', run, atMs, leftOut, hasRecord });
    if (next === undefined) return;

    this.visit.crashedLastTime = false;
    if (this.playback.phase === 'replaying') {
      // Stop writing to the record, so that it keeps the inputs that this version can't replay.
      if (leftOut > 0) this.releaseRecord();
      this.playback = next;
    } else {
      this.keepLeftRun(run);
      this.playback = next;
      this.save();
    }

    this.saveTabNote();
  }

  /**
   * Adds an input to the run and saves it. Without `isUrgent`, as for the frequent requests from a
   * real kubectl, an existing record isn't written until the next `timeMoved`.
   */
  inputAccepted(input: RecordedInput, isUrgent = true): void {
    const next = nextPlayback(this.playback, { type: 'input', input });
    if (next === undefined) return;

    const { future } = this.state;
    if (future !== undefined) {
      this.setState({ future: undefined });
      this.saveBranch(future);
    }

    this.playback = next;
    if (this.visit.scriptedInputs > 0) this.visit.scriptedInputs--;
    else if (isUrgent || this.state.recordId === undefined) this.saveWork();
  }

  /** Saves the drafts. The cluster gets a record if it doesn't have one. */
  draftsChanged(drafts: Drafts): void {
    if (drafts === this.drafts) return;
    this.drafts = drafts;
    this.saveWork();
  }

  /** The captions that the user wrote for this cluster's figure in Share. */
  get captions(): SavedCaptions {
    return this.visit.captions ?? {};
  }

  captionsChanged(captions: SavedCaptions): void {
    if (JSON.stringify(captions) === JSON.stringify(this.captions)) return;
    this.visit.captions = captions;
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
    this.visit.crashedLastTime = true;
  }

  /**
   * Saves when the tab is hidden. It may then be closed without notice, which must not count as a
   * crash.
   */
  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible;
    if (!isVisible) {
      this.save();
      this.writer.stash();
    }

    this.saveTabNote();
  }

  // ------------------------------------------------------------ writing

  /**
   * Call before the displayed run becomes `next`. If `next` is missing inputs from the old run, the
   * old run is kept for Redo, or saved as a branch if the two have diverged.
   */
  private keepLeftRun(next: Run): void {
    const left = this.state.future ?? this.place;
    if (left === undefined) return;

    const isContained = beginsWith(next, left.run);
    const isAhead = !isContained && beginsWith(left.run, next);
    this.setState({ future: isAhead ? left : undefined });
    if (!isContained && !isAhead) this.saveBranch(left, next);
  }

  private saveBranch(place: RunPosition, next?: Run): void {
    // Without a record, the inputs came from a link or a story, so there is no work to save.
    if (this.ownership.phase === 'unsaved') return;

    const branch = { ...savedCluster(place, {}, this.visit.name), isBranch: true };
    this.dependencies.errors.catch(this.add(branch));

    // A lesson's step may start another cluster, and then the user hasn't gone back anywhere.
    if (next === undefined || next.preset === place.run.preset) this.dependencies.onBranch?.();
  }

  private saveWork(): void {
    if (this.place === undefined) return;
    if (this.ownership.phase !== 'held') this.claimNewRecord();

    if (this.state.purpose !== 'lesson') this.dependencies.device.write(lastKey, this.ownership.id);
    this.save();
  }

  private claimNewRecord(): void {
    // From now on, the crash mark goes under the record's id.
    this.markPlaying(false);

    const id = newId();
    this.ownIds.add(id);
    this.claims.add(id);
    this.changeOwnership({ type: 'claimed', id });
    this.saveTabNote();
  }

  /** The only writer of `ownership`, and of `recordId`, which components read. */
  private changeOwnership(change: OwnershipChange): void {
    this.ownership = nextOwnership(this.ownership, change);

    const recordId = this.ownership.phase === 'held' ? this.ownership.id : undefined;
    if (recordId !== this.state.recordId) this.setState({ recordId });
  }

  private currentWork(): SavedCluster | undefined {
    const { place, drafts, visit } = this;
    const { future } = this.state;
    const { name, attempt, captions } = visit;
    return place && { ...savedCluster(place, drafts, name), future, attempt, captions };
  }

  /** Writes the held record. */
  private save(): void {
    const { recordId } = this.state;
    const work = this.currentWork();
    if (recordId !== undefined && work !== undefined)
      this.dependencies.errors.catch(this.writer.write(recordId, work));
  }

  /** Call when this page's copy of its record may be out of date. It can't be undone. */
  stopWriting(): void {
    this.writer.close();
  }

  /** Retries the writes that the browser rejected. */
  retryWrites(): void {
    this.dependencies.errors.catch(this.writer.retry());
  }

  /**
   * Ignores failures, because snapshots are optional and a failed write of the record itself is
   * reported.
   */
  saveSnapshot(id: string, snapshot: Snapshot): void {
    if (id === this.state.recordId) database.writeSnapshot(id, snapshot).catch(() => undefined);
  }

  private showDrafts(drafts: Drafts): void {
    this.drafts = drafts;
    this.dependencies.showDrafts(drafts);
  }

  private saveTabNote(): void {
    if (this.place === undefined) return;

    const { purpose, returnTo } = this.state;
    // No need to store the position of an untouched first visit, which starts over, or of a lesson,
    // which restores itself.
    const isWorthIt = purpose === 'practice' || (purpose === 'own' && returnTo !== undefined);
    const note: TabNote = {
      shown:
        (purpose === 'lesson' ? undefined : this.ownership.id) ??
        (isWorthIt ? this.place : undefined),
      returnTo,
      isPractice: purpose !== 'own',
      ownIds: [...this.ownIds],
    };
    this.dependencies.tab.write(
      noteKey,
      (note.shown ?? returnTo) === undefined ? undefined : JSON.stringify(note),
    );
    this.markPlaying(this.isVisible);

    const named =
      this.ownership.id === undefined ? this.visit.address : `#saved=${this.ownership.id}`;
    const address = purpose === 'lesson' ? this.visit.attempt?.address : named;
    const target = this.ownership.id ?? this.place;
    this.setState({ shown: { visit: this.visit.number, target, purpose, address } });
  }

  /** Sets or removes the mark by which the next visit detects a crash (see `playingKey`). */
  private markPlaying(isPlaying: boolean): void {
    const { recordId, purpose } = this.state;
    if (this.place === undefined || (recordId === undefined && purpose === 'own')) return;

    const id = purpose === 'lesson' ? undefined : recordId;
    // After a crash, the mark stays until the record has been replayed successfully.
    const isSuspect = this.visit.crashedLastTime && id !== undefined;
    this.dependencies.device.write(playingKey(id), isPlaying || isSuspect ? 'yes' : undefined);
  }

  // ------------------------------------------------------------ Clusters

  /** Stores a cluster as a new record, and returns its id. */
  async add(cluster: SavedCluster, snapshot?: Snapshot): Promise<string> {
    const id = newId();
    this.ownIds.add(id);
    if (snapshot !== undefined) await database.writeSnapshot(id, snapshot);
    await this.writer.write(id, cluster);
    return id;
  }

  /** Resolves to false if another tab holds the record. */
  rename(id: string, name: string): Promise<boolean> {
    return this.withClaim(id, async () => {
      const { cluster } = await database.read(id);
      const isHeld = id === this.state.recordId;
      if (isHeld) this.visit.name = name;

      const newest = isHeld ? this.currentWork() : (this.writer.newest(id) ?? cluster);
      if (newest !== undefined) await this.writer.write(id, { ...newest, name });
    });
  }

  /** Resolves to false if another tab holds the record. */
  remove(id: string): Promise<boolean> {
    return this.withClaim(id, async () => {
      if (id === this.state.recordId) this.releaseRecord();
      this.writer.dropPending(id);
      this.forgetRecord(id);
      this.dependencies.device.write(playingKey(id), undefined);
      await database.remove(id);
    });
  }

  private async withClaim(id: string, change: () => Promise<void>): Promise<boolean> {
    if (!(await this.claims.take(id))) return false;
    await change().finally(() => this.claims.drop(id));
    return true;
  }

  /** Removes every reference to this record. */
  private forgetRecord(id: string): void {
    this.changeOwnership({ type: 'forgotten', id });
    if (this.state.returnTo === id) this.setState({ returnTo: undefined });
    if (this.dependencies.device.read(lastKey) === id)
      this.dependencies.device.write(lastKey, undefined);
    this.saveTabNote();
  }
}
