// Drives a `Page` without React. Each method calls what the component's handler calls.
import type { PresetName } from '#actions/run.ts';
import { newRun } from '#session/run/opening.ts';
import { startPage } from '#ui/app/start-page.ts';
import { startTexts } from '#ui/i18n/i18n.ts';
import { encodeReport } from '#ui/panels/class/report.ts';
import { importCluster } from '#ui/panels/clusters/cluster-file.ts';
import { sendOpenFile } from '#ui/panels/editor/apply.ts';
import { openFileOf } from '#ui/panels/editor/open-file.ts';
import { startUpload } from '#ui/panels/editor/start-upload.ts';
import * as lessons from '#ui/panels/lesson/lesson-player.ts';
import { collectReports, clearTable, undoClearing } from '#ui/panels/class/collect.ts';
import { backupFile } from '#ui/panels/clusters/backup-file.ts';
import { browserAreas } from '#ui/storage/page-storage.ts';
import { stored } from '#ui/storage/registry.ts';
import type { SavedCluster } from '#ui/storage/saved-cluster.ts';
import * as exams from '#ui/panels/lesson/practice/take-exam.ts';
import { FigureEditor } from '#ui/panels/share/figure-editor.ts';
import { packMoment } from '#ui/panels/share/pack-moment.ts';
import { Fetcher } from '#ui/panels/terminal/fetch-addresses.ts';
import { pauseAt, tell } from '#ui/store/commands/story-navigation.ts';
import { power } from '#ui/store/commands/faults.ts';
import { stepEditor } from '#ui/store/commands/terminal-commands.ts';
import { draftPathOf } from '#ui/store/files/draft-store.ts';
import { saveChanged } from '#ui/store/commands/file-actions.ts';
import { nameOf, pathOf } from '#ui/store/files/files-store.ts';
import { isExamRunning, isInExam, savedPlace } from '#ui/store/lesson/lesson-store.ts';
import { Page } from '#ui/store/page.ts';
import {
  canContinueFromHere,
  canUndo,
  continueFromHere,
  goLive,
  redo,
  undo,
} from '#ui/store/commands/player-controls.ts';
import { canRedo } from '#ui/store/saver/cluster-saver.ts';
import { describeRow } from '#ui/panels/clusters/describe-row.ts';
import { database } from '#ui/storage/database.ts';
import { openCluster } from '#ui/clusters/open-cluster.ts';
import { takeSnapshot } from '#ui/clusters/snapshot.ts';
import { switchCluster } from '#ui/clusters/switch-cluster.ts';
import type { ClusterRow, dialogs, Driver, Files, Received, Results, Screen } from './driver.ts';
import { Browser, origin, Tab } from './fake-browser.ts';
import { historyOf, missingFrom } from './model.ts';
import { isSameWork } from '#lesson/attempt.ts';

const lessonId = 'declare';
const exam = { curriculum: 'ckad', size: 'short', seed: 7 } as const;
const teachersLink = '#task=ckad-short:7';
/** Nothing that the driver waits for takes longer, on the fake clock. */
const patienceMs = 120_000;

interface Visit {
  readonly tab: Tab;
  readonly page: Page;
}

const byName = (texts: Files): Files =>
  Object.fromEntries(Object.entries(texts).map(([path, text]) => [nameOf(path), text]));

const hasUnsavedWork = ({ saver, storage }: Page): boolean =>
  saver.state.unsaved.size > 0 || storage.hasUnsavedWork;

function resultsOf({ lesson }: Page): Results {
  const { done, scores, attempts } = lesson.state.progress;
  const all = Object.values(scores);
  return {
    finishedLessons: done.toSorted(),
    bestScore: all.length > 0 ? Math.max(...all) : undefined,
    gradedExams: attempts.filter(({ percent }) => percent !== undefined).length,
  };
}

/** What opening a row shows, and what Redo then brings back. */
const contentsOf = (cluster: SavedCluster | undefined) =>
  cluster && [cluster.run, cluster.drafts, cluster.future, cluster.lineage?.undoneForks];

export class PageDriver implements Driver {
  private readonly browser: Browser;
  private readonly preset: PresetName;
  /** The open tabs, the one in front first. */
  private visits: Visit[] = [];
  private figureEdits = 0;

  private constructor(browser: Browser, preset: PresetName) {
    this.browser = browser;
    this.preset = preset;
  }

  static async open(preset: PresetName): Promise<PageDriver> {
    const driver = new PageDriver(await Browser.launch(), preset);
    await driver.visit(`?preset=${preset}`);
    return driver;
  }

  quit(): Promise<void> {
    return this.browser.quit();
  }

  private get front(): Visit {
    return this.visits[0] as Visit;
  }

  private get page(): Page {
    return this.front.page;
  }

  /** Runs `work` in a tab, and lets time pass only if it needs that. */
  private async call<T>(
    work: (page: Page) => T | Promise<T>,
    { tab, page } = this.front,
  ): Promise<T> {
    let isDone = false;
    const result = tab.run(async () => work(page)).finally(() => (isDone = true));
    result.catch(() => undefined);

    await this.browser.settle();
    await this.until(() => isDone);
    if (tab.errors.length > 0) throw tab.errors[0];
    return result;
  }

  /** Like `call`, and then the user takes a moment. */
  private async act(work: (page: Page) => unknown): Promise<void> {
    await this.call(work);
    await this.browser.pass(300);
  }

  private async until(holds: () => boolean): Promise<void> {
    for (let waitedMs = 0; !holds(); waitedMs += 200) {
      if (waitedMs > patienceMs) throw new Error(`the page hangs: ${String(holds)}`);
      await this.browser.pass(200);
    }
  }

  private async visit(address: string, before?: Tab): Promise<void> {
    const tab = new Tab(this.browser.profile, address, before);
    const page = tab.run(
      () =>
        new Page({
          href: tab.url.href,
          openPort: () => tab.openPort(),
          ...browserAreas,
          locks: tab.profile.hasLocks ? navigator.locks : undefined,
        }),
    );

    this.visits.unshift({ tab, page });
    await this.act(() => startPage(page, startTexts('en')));
    await this.whenReady();
  }

  private whenReady(): Promise<void> {
    const { saver, lesson } = this.page;
    return this.until(() => saver.isPlaceShown && lesson.state.phase !== 'preparing');
  }

  private closeFront(): Tab {
    const { tab } = this.visits.shift() as Visit;
    tab.close();
    return tab;
  }

  // ------------------------------------------------------------ what the user sees

  look(): Promise<Screen> {
    return this.call(async (page) => {
      const { inputs } = await page.session.readRun();
      const disk = await page.session.query({ query: 'files' });
      const run = page.run.state;
      const edit = page.terminal.state.edits['laptop'];
      const viPath = edit && draftPathOf(edit);
      const inFiles = (texts: Files) =>
        byName(Object.fromEntries(Object.entries(texts).filter(([path]) => path !== viPath)));

      return {
        mode: this.mode,
        history: historyOf(inputs),
        shownInputs: inputs.filter(({ atMs }) => !run.past || atMs <= run.nowMs).length,
        isPast: run.past,
        canUndo: canUndo(run) || page.saver.state.lineage.forks.length > 0,
        canRedo: canRedo(page.saver.state),
        canContinueFromHere: canContinueFromHere(page),
        disk: byName(disk ?? {}),
        editor: inFiles(page.files.texts()),
        unsaved: inFiles(page.drafts.state),
        openFile: nameOf(this.openPath),
        fileMenu: page.files
          .tabs()
          .filter((path) => path !== viPath && path !== this.openPath)
          .map(nameOf)
          .toSorted(),
        vi: edit && { name: edit.what, text: page.drafts.state[draftPathOf(edit)] ?? edit.text },
        warnsOfUnsaved: hasUnsavedWork(page),
        results: resultsOf(page),
      };
    });
  }

  private get mode(): Screen['mode'] {
    const { state } = this.page.lesson;
    if (state.phase === 'list' || state.phase === 'finished') return 'workspace';
    return isInExam(state) ? 'exam' : 'lesson';
  }

  private get openPath(): string {
    return openFileOf(this.page).file.path;
  }

  async findMissing(markers: readonly string[]): Promise<readonly string[]> {
    // Opening Share records a figure, which is slow.
    const missing = missingFrom(await this.readWorkspace(), markers);
    return missing.length === 0 ? missing : missingFrom(await this.readFigure(), missing);
  }

  /** All that the open tabs, Clusters, Collect and Share's list of scripts show or offer for download. */
  private readWorkspace(): Promise<string> {
    return this.call(async ({ storage, saver: own }) => {
      const shown = this.visits.map(({ page: { files, saver } }) => [
        files.texts(),
        saver.place?.run,
        [...saver.pending.values()].map(contentsOf),
      ]);
      const rows = (await own.list()).map(({ cluster }) => contentsOf(cluster));
      const { reports } = storage.read(stored.classroom);
      return JSON.stringify([shown, rows, reports, storage.read(stored.figureScripts)]);
    });
  }

  /** What Share shows for this cluster's own figure. */
  private async readFigure(): Promise<string> {
    if (this.figureEdits === 0) return '';

    const editor = await this.openFigure();
    const { source } = editor.state;
    await this.call(() => editor.draftFrom(undefined));
    await this.until(() => editor.state.work === 'none');

    const { markup, unusedCaptions } = editor.state;
    if (source !== 'draft') await this.call(() => editor.openScript(source));
    await this.closeDialog();
    return JSON.stringify([markup, unusedCaptions]);
  }

  // ------------------------------------------------------------ files and the terminal

  async type(name: string, text: string, reloads = false): Promise<void> {
    await this.call(({ files }) =>
      files.open(pathOf(name), name in byName(files.texts()) ? undefined : ''),
    );
    this.front.tab.run(() => this.page.files.edit(pathOf(name), text));
    await (reloads ? this.reload() : this.browser.pass(100));
  }

  openFile(name: string): Promise<void> {
    return this.act(({ files }) => files.open(pathOf(name)));
  }

  save(): Promise<void> {
    return this.act((page) => saveChanged(page, [this.openPath]));
  }

  async apply(): Promise<void> {
    await this.act((page) => page.errors.catch(sendOpenFile(page, 'apply')));
    await this.whenPrompted();
  }

  async applyDuringUpload(name: string, text: string): Promise<void> {
    await this.act((page) => {
      startUpload(page, [new File([text], name)]);
      page.errors.catch(sendOpenFile(page, 'apply'));
    });
    await this.whenPrompted();
  }

  discard(): Promise<void> {
    return this.act(({ files }) => files.close(this.openPath));
  }

  async upload(name: string, text: string, replaces: boolean): Promise<void> {
    await this.act((page) => startUpload(page, [new File([text], name)]));
    await this.act(({ notices }) => notices.state.question?.answer(replaces));
  }

  async runLine(line: string): Promise<void> {
    await this.act((page) => {
      page.session.control({ control: 'typing' });
      page.terminal.setBusy('laptop', true);
      return page.part(Fetcher).enter('laptop', line);
    });
    await this.whenPrompted();
  }

  private whenPrompted(): Promise<void> {
    const { terminal, run } = this.page;
    const isDone = () =>
      terminal.state.busy['laptop'] !== true || terminal.state.edits['laptop'] !== undefined;

    return this.until(() => isDone() || !run.state.playing);
  }

  typeInVi(text: string): Promise<void> {
    return this.act(({ terminal, drafts }) => {
      const edit = terminal.state.edits['laptop'];
      if (edit === undefined) throw new Error('vi is not open');
      drafts.write(draftPathOf(edit), text);
    });
  }

  async leaveVi(writes: boolean): Promise<void> {
    const { text = '' } = (await this.look()).vi ?? {};
    await this.act((page) => {
      const edit = page.terminal.state.edits['laptop'];
      return edit && stepEditor(page, edit, writes ? { text } : {});
    });
  }

  injectFault(): Promise<void> {
    return this.act((page) =>
      power(page, 'w2-k8s', page.scene.state.machines.get('w2-k8s')?.on !== true),
    );
  }

  // ------------------------------------------------------------ the player

  undo(): Promise<void> {
    return this.act(undo);
  }

  redo(): Promise<void> {
    return this.act(redo);
  }

  scrub(input: number): Promise<void> {
    return this.act(async (page) => {
      const { inputs } = await page.session.readRun();
      pauseAt(page, (inputs[input]?.atMs ?? 0) - 1);
    });
  }

  stepThrough(): Promise<void> {
    return this.act((page) => {
      const entry = page.activity.state.entries.findLast(({ steps }) => steps.length > 0);
      if (entry !== undefined) tell(page, entry.root);
    });
  }

  goLive(): Promise<void> {
    return this.act((page) => {
      goLive(page);
      page.session.control({ control: 'play' });
    });
  }

  continueFromHere(): Promise<void> {
    return this.act(continueFromHere);
  }

  // ------------------------------------------------------------ dialogs, tabs and clusters

  openDialog(name: (typeof dialogs)[number]): Promise<void> {
    return this.act(({ view }) => view.openDialog(name));
  }

  closeDialog(): Promise<void> {
    return this.act((page) => {
      page.view.closeDialog();
      page.part(FigureEditor).close();
    });
  }

  reload(): Promise<void> {
    const tab = this.closeFront();
    return this.visit(tab.url.href, tab);
  }

  async closeTab(): Promise<void> {
    this.closeFront();
    await (this.visits.length === 0 ? this.visit('') : this.browser.pass(300));
  }

  openTab(): Promise<void> {
    return this.visit('');
  }

  async switchTab(): Promise<void> {
    this.visits.reverse();
  }

  clusters(): Promise<readonly ClusterRow[]> {
    return this.call(async (page) => {
      await takeSnapshot(page);

      const rows = (await page.saver.list()).map(async ({ id, cluster }) => ({
        id,
        label: JSON.stringify(describeRow(cluster, await database.readSnapshot(id), 'en')),
        history: historyOf(cluster?.run.inputs ?? []),
        isOpen: id === page.saver.state.recordId,
      }));

      return Promise.all(rows);
    });
  }

  async openCluster(row: number): Promise<void> {
    await this.act(async (page) => openCluster(page, (await page.saver.list())[row]?.id ?? ''));
    await this.whenReady();
  }

  async newCluster(): Promise<void> {
    await this.act((page) => switchCluster(page, newRun(this.preset)));
    await this.whenReady();
  }

  async leaveDuring(what: 'line' | 'upload', text: string): Promise<void> {
    await this.act((page) => {
      if (what === 'line') page.errors.catch(page.part(Fetcher).enter('laptop', text));
      else startUpload(page, [new File([text], 'late.yaml')]);
      switchCluster(page, newRun(this.preset));
    });
    await this.whenReady();
  }

  async leaveBeforeVisitors(): Promise<void> {
    await this.call(async (page) => {
      // The worker's answer that the app is ready arrives just after the user has left.
      const showApps = page.apps.showApps.bind(page.apps);
      page.apps.showApps = (apps) => {
        if (apps.sites.some(({ isReady, service }) => isReady && service.endsWith('/hello'))) {
          page.apps.showApps = showApps;
          switchCluster(page, newRun(this.preset));
        }

        showApps(apps);
      };

      const visit = page.saver.state.shown?.visit;
      page.errors.catch(sendOpenFile(page, 'apply'));
      await page.saver.waitFor(({ shown }) => shown?.visit !== visit);
    });
    await this.whenReady();
    await this.browser.pass(1000);
  }

  // ------------------------------------------------------------ Share

  async shareLink(): Promise<Received> {
    const { packed } = await this.call(packMoment);
    return this.receive(() => this.visit(`#run=${packed}`));
  }

  private receive(arrive: () => Promise<void>, readsFigure = false): Promise<Received> {
    const own = this.visits;
    this.visits = [];
    return this.browser
      .asAnotherPerson(async () => {
        await arrive();

        const screen = await this.look();
        return {
          screen,
          text: (await this.readWorkspace()) + (readsFigure ? await this.readFigure() : ''),
        };
      })
      .finally(() => (this.visits = own));
  }

  private async openFigure(): Promise<FigureEditor> {
    const editor = await this.call(async (page) => {
      page.view.openDialog('share');
      page.part(FigureEditor).open(await packMoment(page));
      return page.part(FigureEditor);
    });

    await this.until(() => editor.state.work === 'none');
    return editor;
  }

  async editCaption(text: string): Promise<boolean> {
    const editor = await this.openFigure();
    const stops = editor.state.figure?.recording.stops ?? [];
    const stop = stops[this.figureEdits++ % stops.length];
    if (stop !== undefined)
      await this.act(() => editor.editStop(stop, { caption: `${stop.caption} ${text}` }));
    return stop !== undefined;
  }

  async editScript(text: string): Promise<boolean> {
    const editor = await this.openFigure();
    this.figureEdits++;
    await this.act(() => editor.setScript(`${editor.state.markup}\n<!-- ${text} -->`));
    return true;
  }

  // ------------------------------------------------------------ lessons, exams and the classroom

  async doLesson(toTheEnd: boolean): Promise<void> {
    const { lesson } = this.page;
    if (this.mode !== 'lesson') await this.act((page) => lessons.continueLesson(page, lessonId));
    await this.whenReady();

    do {
      const { step } = lesson.state.step ?? {};
      await this.act((page) =>
        step?.ask === undefined
          ? lessons.showMe(page)
          : lessons.answer(page, step.ask.options.slice(0, 1)),
      );
      await this.until(() => !lesson.state.isShowing && lesson.state.phase !== 'preparing');
      await this.act(lessons.nextStep);
      await this.whenReady();
    } while (toTheEnd && this.mode === 'lesson');
  }

  async startExam(): Promise<void> {
    await this.act((page) =>
      isExamRunning(page.lesson.state.progress.exam)
        ? exams.continueExam(page)
        : exams.startExam(page, exam),
    );
    await this.whenReady();
  }

  async solveQuestion(): Promise<void> {
    const { lesson, attempt } = this.page.lesson.state;
    for (const action of lesson?.steps[0]?.solution ?? []) {
      await this.act((page) => lessons.perform(page, action));
      await this.whenPrompted();
    }

    await this.act((page) => exams.openQuestion(page, ((attempt.question ?? 0) + 1) % 4));
    await this.whenReady();
  }

  async restartAndRestore(times: number): Promise<void> {
    const { lesson, attempt, progress } = this.page.lesson.state;
    const before = savedPlace(progress, lesson?.id ?? '', attempt.question);
    for (let done = 0; done < times; done++) {
      if (done > 0) await this.runLine('true');
      await this.act(lessons.restartStep);
      await this.whenReady();
    }

    const work = lessons
      .earlierWorkOf(this.page.lesson.state)
      .find((each) => isSameWork(each, before));
    await this.act((page) => work && lessons.restoreWork(page, work));
    await this.whenReady();
  }

  async answerInOtherTab(line: string): Promise<void> {
    await this.visit(`#exam=${(this.page.lesson.state.attempt.question ?? 0) + 1}`);
    await this.runLine(line);
    this.closeFront();

    const untilMs = Date.now() + 60_000;
    const hasLine = () => JSON.stringify(this.page.saver.place?.run.inputs).includes(line);
    await this.until(() => hasLine() || Date.now() > untilMs);
    await this.whenReady();
  }

  async submitExam(): Promise<void> {
    await this.act(exams.handIn);
    await this.waitForGrades();
    await this.leaveCourse();
  }

  /** Gives up after a minute, and leaves the verdict to the model. */
  private async waitForGrades(): Promise<void> {
    const { lesson } = this.page;
    const untilMs = Date.now() + 60_000;
    const isGraded = () =>
      lesson.state.progress.attempts.every(({ percent }) => percent !== undefined);
    await this.until(() => isGraded() || Date.now() > untilMs);
  }

  async leaveCourse(): Promise<void> {
    await this.act(lessons.returnToWorkspace);
    await this.whenReady();
  }

  async comeBackLater(hours: number, byLink: boolean): Promise<void> {
    while (this.visits.length > 0) this.closeFront();
    await this.browser.sleep(hours);
    await this.visit(byLink ? teachersLink : '');
    await this.waitForGrades();
    if (this.mode === 'workspace') await this.leaveCourse();
  }

  async pasteReport(name: string, marker: string): Promise<void> {
    if (this.page.view.state.dialog !== 'class') await this.openDialog('class');

    const link = origin + encodeReport({ name, done: [marker], started: {} });
    await this.act((page) => collectReports(page, link));
  }

  async clearTwiceAndRestore(marker: string): Promise<void> {
    await this.act(clearTable);
    await this.pasteReport('Park', marker);
    await this.act(clearTable);
    await this.act(undoClearing);
  }

  // ------------------------------------------------------------ storage

  async setStorageFull(isFull: boolean): Promise<void> {
    this.browser.profile.isFull = isFull;
    // The page tries its writes again every few seconds.
    await this.until(() => isFull || this.visits.every(({ page }) => !hasUnsavedWork(page)));
  }

  async setDatabaseSlow(isSlow: boolean): Promise<void> {
    this.browser.profile.isSlow = isSlow;
  }

  wait(seconds: number): Promise<void> {
    return this.browser.pass(seconds * 1000);
  }

  usePlainHttp(): Promise<void> {
    this.browser.profile.hasLocks = false;
    return this.reload();
  }

  async backUpAndRestore(): Promise<Received> {
    const file = await this.call(backupFile);
    return this.receive(async () => {
      await this.visit('?preset=bare');
      await this.act((page) => importCluster(page, file));
      if (this.figureEdits > 0) await this.visit('');
    }, true);
  }
}
