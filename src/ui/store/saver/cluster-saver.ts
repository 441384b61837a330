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
// own. So does Continue from here (`lineage.ts`), with the history that it leaves.
import type { RecordedInput, Run } from '#actions/run.ts';
import type { Fork } from '#session/protocol.ts';
import { sameData } from '#scene/record/diff.ts';
import { Claims } from './claims.ts';
import { beginsWith, hasSameInputs } from './future.ts';
import {
  findRedone,
  hasOwnInputs,
  noLineage,
  otherSideOf,
  reopened,
  withForkUndone,
} from './lineage.ts';
import { nextOwnership, noRecord, type OwnershipChange } from './ownership.ts';
import { nextPlayback, replaying, type Playback } from './playback.ts';
import {
  savedCluster,
  type Lineage,
  type SavedAttempt,
  type RunPosition,
  type SavedCluster,
  type Snapshot,
  type TabNote,
  type ClusterTarget,
  type Drafts,
} from '../../storage/saved-cluster.ts';
import { loadSchemas, database, type StoredRecord } from '../../storage/database.ts';
import { Writer, type Unsaved } from './writer.ts';
import { Store } from '../base/store.ts';
import type { ErrorReporter } from '../base/errors.ts';
import type { SavedCaptions } from '#scripted/edit-script.ts';
import type { PageStorage } from '../../storage/page-storage.ts';
import { playingMark, stored } from '../../storage/registry.ts';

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
  readonly lineage: Lineage;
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
  readonly storage: PageStorage;
  readonly showDrafts: (drafts: Drafts) => void;
  /** Called when an abandoned run has been saved as its own record. */
  readonly onBranch?: () => void;
}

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

export const canRedo = ({ future, lineage }: SaverState): boolean =>
  future !== undefined || lineage.undoneForks.length > 0;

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
      lineage: noLineage,
      shown: undefined,
    });
    this.dependencies = dependencies;
    this.claims = new Claims(dependencies.locks, dependencies.storage.prefix);
    this.writer = new Writer(this.claims, dependencies.storage, (unsaved) =>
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
    const { storage } = this.dependencies;
    return (storage.read(stored.tabNote) ?? storage.read(stored.lastCluster)) !== undefined;
  }
  /** Whether the last tab that ran a lesson or a disaster crashed. */
  get isPracticeSuspect(): boolean {
    return this.dependencies.storage.read(playingMark()) !== undefined;
  }

  // ------------------------------------------------------------ switching clusters

  /**
   * Call this first. Returns what this tab showed before it was reloaded, or else the most recently
   * used cluster.
   */
  async findLastCluster(isReload: boolean): Promise<LastCluster | undefined> {
    if (!this.hasSavedWork) return undefined;

    await this.writer.unstash();

    const found = (await loadSchemas()).readNote(this.dependencies.storage.read(stored.tabNote));
    // A user who returns from a link to the plain URL wants their own cluster.
    const note = isReload || typeof found?.shown === 'string' ? found : undefined;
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

    const target = this.dependencies.storage.read(stored.lastCluster);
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
    this.setState({
      future: cluster.future,
      lineage: cluster.lineage === undefined ? noLineage : reopened(cluster.lineage),
    });
    this.showDrafts(cluster.drafts);
    this.visit.crashedLastTime =
      (isHeld || !mayWrite) && this.dependencies.storage.read(playingMark(target)) !== undefined;
    if (isHeld) this.changeOwnership({ type: 'claimed', id: target });
    if (purpose !== 'lesson') this.dependencies.storage.write(stored.lastCluster, target);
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
    this.setState({ purpose, returnTo, future: undefined, lineage: noLineage });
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
    this.changeLineage({ undoneForks: [] });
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
    if (this.place !== undefined && !hasSameInputs(this.place.run, place.run)) {
      this.saveUndoneForks();
      this.changeLineage({ forks: [] });
    }

    this.keepLeftRun(place.run);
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

    this.changeLineage({ leftDemo: { record } });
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
    const hasRecord = this.state.recordId !== undefined;
    const next = nextPlayback(this.playback, { type: 'restarted', run, atMs, leftOut, hasRecord });
    if (next === undefined) return;

    this.visit.crashedLastTime = false;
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
    if (next === undefined) return;

    this.saveUndone();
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

  /** Gives the cluster a record if it has unsaved text, which its tab's note can't hold. */
  keepDrafts(): void {
    if (Object.keys(this.drafts).length > 0) this.saveWork();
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

  /** The cluster was made from another one's objects and files. */
  noteCopy(): void {
    this.changeLineage({ isCopy: true });
  }

  // ------------------------------------------------------------ Undo, Redo and forks

  private travel(run: Run, forks: readonly Fork[], next: Playback): void {
    const { lineage, future } = this.state;
    const left = this.place as RunPosition;
    const added = forks[lineage.forks.length];
    const undone = lineage.forks[forks.length];

    // Like an input, it's work that a reload must not take back.
    const isWork = (added ?? undone) !== undefined || !hasSameInputs(left.run, run);
    if (isWork) this.claimRecord();

    if (added !== undefined) this.addFork(added, run);
    else if (undone === undefined) this.keepLeftRun(run);
    else this.setState({ future: undefined, lineage: withForkUndone(lineage, future ?? left) });

    this.playback = next;
    this.save();
    if (undone?.record !== undefined)
      this.dependencies.errors.catch(this.removeBranch(undone.record));
  }

  private addFork(fork: Fork, run: Run): void {
    const { lineage, future } = this.state;
    const redone = future === undefined ? findRedone(lineage, fork) : undefined;
    if (redone !== undefined && beginsWith(redone.run, run)) {
      this.setState({ future: hasOwnInputs(redone) ? otherSideOf(redone) : undefined });
      this.changeLineage({ undoneForks: lineage.undoneForks.slice(0, -1) });
    } else this.saveUndone();

    const record = hasOwnInputs(fork) ? this.saveBranch(otherSideOf(fork)) : undefined;
    this.changeLineage({ forks: [...lineage.forks, { ...fork, record }] });
  }

  /** Moves what Redo could repeat to records of its own. */
  private saveUndone(): void {
    const { future } = this.state;
    this.saveUndoneForks();
    if (future === undefined) return;

    this.setState({ future: undefined });
    this.saveBranch(future);
  }

  private saveUndoneForks(): void {
    const { undoneForks } = this.state.lineage;
    if (undoneForks.length === 0) return;

    this.changeLineage({ undoneForks: [] });
    for (const fork of undoneForks.filter(hasOwnInputs)) this.saveBranch(otherSideOf(fork));
  }

  /** Removes the record of a history that this cluster has again, unless the user has used it. */
  private async removeBranch(id: string): Promise<void> {
    const { name } = this.visit;
    const { cluster } = await database.read(id).catch(() => ({ cluster: undefined }));
    const isUnused = cluster?.isBranch === true && cluster.name === name;
    if (isUnused && this.state.unsaved.size === 0 && id !== this.state.recordId)
      await this.remove(id);
  }

  private changeLineage(change: Partial<Lineage>): void {
    const lineage = { ...this.state.lineage, ...change };
    if (!sameData(lineage, this.state.lineage)) this.setState({ lineage });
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

  /** Returns the new record's id. */
  private saveBranch(place: RunPosition, next?: Run): string | undefined {
    // Without a record, the inputs came from a link or a story, so there is no work to save.
    if (this.ownership.phase === 'unsaved') return undefined;

    const id = newId();
    const branch = { ...savedCluster(place, {}, this.visit.name), isBranch: true };
    this.dependencies.errors.catch(this.add(branch, undefined, id));
    this.copyOutline(this.ownership.id, id, place.run).catch(() => undefined);

    // A lesson's step may start another cluster, and then the user hasn't gone back anywhere.
    if (next === undefined || next.preset === place.run.preset) this.dependencies.onBranch?.();
    return id;
  }

  /** Gives a branch its apps and thumbnail for Clusters, if the last snapshot is of its history. */
  private async copyOutline(from: string, to: string, { inputs }: Run): Promise<void> {
    const snapshot = await database.readSnapshot(from);
    if (snapshot?.lastInput === undefined) return;

    const { lastInput, workloads, thumbnail } = snapshot;
    if (inputs[lastInput.index]?.atMs === lastInput.atMs)
      await database.writeSnapshot(to, { lastInput, workloads, thumbnail });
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
    const lineage = this.state.lineage === noLineage ? {} : { lineage: this.state.lineage };
    const { name, attempt, captions } = visit;
    return place && { ...savedCluster(place, drafts, name), future, attempt, captions, ...lineage };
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
    this.dependencies.storage.write(
      stored.tabNote,
      (note.shown ?? returnTo) === undefined ? undefined : note,
    );
    this.markPlaying(this.isVisible);

    const named =
      this.ownership.id === undefined ? this.visit.address : `#saved=${this.ownership.id}`;
    const address = purpose === 'lesson' ? this.visit.attempt?.address : named;
    const target = this.ownership.id ?? this.place;
    this.setState({ shown: { visit: this.visit.number, target, purpose, address } });
  }

  /** Sets or removes the mark by which the next visit detects a crash (see `playingMark`). */
  private markPlaying(isPlaying: boolean): void {
    const { recordId, purpose } = this.state;
    if (this.place === undefined || (recordId === undefined && purpose === 'own')) return;

    const id = purpose === 'lesson' ? undefined : recordId;
    // After a crash, the mark stays until the record has been replayed successfully.
    const isSuspect = this.visit.crashedLastTime && id !== undefined;
    this.dependencies.storage.write(playingMark(id), isPlaying || isSuspect ? 'yes' : undefined);
  }

  // ------------------------------------------------------------ Clusters

  /** Every record, newest first, in the version that `open` would open, also if storage is full. */
  async list(): Promise<readonly StoredRecord[]> {
    const saved = await database.list();
    const { unsaved } = this.state;
    const refused = [...unsaved].map(([id, cluster]) => ({ id, cluster, stored: cluster }));
    return [
      ...refused.toSorted((a, b) => b.cluster.savedAt - a.cluster.savedAt),
      ...saved.filter(({ id }) => !unsaved.has(id)),
    ];
  }

  /** Stores a cluster as a new record, and returns its id. */
  async add(cluster: SavedCluster, snapshot?: Snapshot, id = newId()): Promise<string> {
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
      this.dependencies.storage.write(playingMark(id), undefined);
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
    if (this.dependencies.storage.read(stored.lastCluster) === id)
      this.dependencies.storage.write(stored.lastCluster, undefined);
    this.saveTabNote();
  }
}
