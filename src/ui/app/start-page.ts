// Starts the regular page: opens the first cluster and adds the window listeners. Embeds and pages
// for real clusters have their own startup code in their own folders.
import { say } from '../i18n/say.ts';
import { shop, startsEmpty } from '../clusters/first-visit.ts';
import { importCluster } from '../panels/clusters/cluster-file.ts';
import { startUpload } from '../panels/editor/start-upload.ts';
import { linkedRun, openingRun } from '../clusters/opening.ts';
import { OfflineCopy } from '../store/offline.ts';
import { pauseWhenUnattended, restDotsWhenUntouched } from '../store/commands/unattended.ts';
import { startRun } from '../clusters/boot.ts';
import { hasCoreToSpare, showFirstScene, showOpening } from '../clusters/first-scene.ts';
import { startAutosave } from '../clusters/autosave.ts';
import { openCluster } from '../clusters/open-cluster.ts';
import { loadSchemas } from '../storage/database.ts';
import { followLessonLink } from '../panels/lesson/follow-links.ts';
import { AddressBar } from './address-bar.ts';
import { followNotes } from './notes-address.ts';
import { examMark } from '../store/lesson/lesson-store.ts';
import type { Page } from '../store/page.ts';
import { rememberTabs } from './remember-tabs.ts';
import { FocusKeeper } from './keep-focus.ts';
import { prefetchWhenIdle } from './prefetch.ts';
import { deskLabels } from '../labels/desk.ts';
import { retryFailedStyles } from '../design/load-error.ts';
import { gradeWhenDue } from './grade-when-due.ts';
import { followSlowMotion } from '../store/reactions/slow-motion.ts';
import { stored } from '../storage/registry.ts';
import type { ClusterTarget } from '../storage/saved-cluster.ts';

/**
 * Resolves once the first run has been requested, so that no user action can come first, and once a
 * linked lesson is open, so that the workspace doesn't show before it. `texts` resolves when the
 * translations have loaded.
 */
export function startPage(page: Page, texts: Promise<void>): Promise<void> {
  followNotes(page);
  retryFailedStyles();

  const bar = page.part(AddressBar);
  const continues = continuesAfterReload(page);
  const started = openFirstCluster(page, texts, continues);
  const followLink = async () => {
    await Promise.allSettled([started, texts]);
    if (!continues && page.address.notes === undefined)
      await followLessonLink(page, page.address.hash);
  };

  const arrived = bar.arrive(followLink);
  page.errors.catch(arrived);
  window.addEventListener('popstate', ({ state }) =>
    page.errors.catch(bar.arrive(() => goToEntry(page, state))),
  );
  rememberTabs(page, isReload());
  pauseWhenUnattended(page);
  restDotsWhenUntouched(page);
  followSlowMotion(page);
  gradeWhenDue(page);
  page.part(FocusKeeper);
  page.apiProxy.join();
  openDroppedFiles(page);
  page.errors.catch(showHandedInReport(page));
  window.addEventListener('storage', ({ key }) => page.storage.changedElsewhere(key));
  page.errors.catch(page.part(OfflineCopy).resume());
  page.errors.catch(prefetchWhenIdle(page));
  return page.address.namesLesson ? Promise.allSettled([arrived]).then(() => started) : started;
}

/** Requests a linked lesson's files together rather than one after another. Whoever uses them reports a failure. */
const preloadLesson = (page: Page, texts: Promise<void>): Promise<void> =>
  Promise.allSettled([
    texts.then(() => page.lesson.loadLibrary()),
    import('../panels/lesson/links.ts'),
  ]).then(() => undefined);

/** Whether startup has to read the database. */
export const hasWorkToRestore = (page: Page): boolean =>
  page.saver.hasSavedWork || page.lesson.state.progress.current !== '';

/** Whether one of the page's first files took more than a second to download. */
const isConnectionSlow = (): boolean =>
  performance.getEntriesByType('resource').some(({ duration }) => duration > 1000);

const isReload = (): boolean =>
  performance
    .getEntriesByType('navigation')
    .some((entry) => 'type' in entry && entry.type === 'reload');

/**
 * Whether this is a reload in the middle of the story or lesson in the URL. If so, the page resumes
 * it instead of restarting it.
 */
function continuesAfterReload(page: Page): boolean {
  if (!isReload() || history.state === null) return false;

  const { story, hash } = page.address;
  const { current } = page.lesson.state.progress;
  const named = hash.startsWith('#exam=') ? examMark : /^#(?:lesson|task)=([\w-]+)/.exec(hash)?.[1];
  return named === current || (story !== undefined && story !== 'apply');
}

const savedIn = (hash: string): string | undefined => /^#saved=([\d-]+)$/.exec(hash)?.[1];

/** Handles Back, Forward, and a link that is pasted into the address bar of the open page. */
async function goToEntry(page: Page, state: unknown): Promise<void> {
  page.view.closeDialog();

  const { phase, drill } = page.lesson.state;
  if (phase === 'list' || state === null) return openEntry(page, state);
  // Within a lesson, only a dialog adds an entry.
  if (page.part(AddressBar).placeInVisit !== undefined) return;
  if (drill?.source !== 'notes') return openEntry(page, state);

  // A drill that is over returns to its notes.
  const { openDrill } = await import('../panels/lesson/lesson-player.ts');
  openDrill(page, { ...drill, at: drill.steps.length });
}

async function openEntry(page: Page, state: unknown): Promise<void> {
  const place = page.part(AddressBar).placeInVisit;
  if (place !== undefined && page.lesson.state.phase === 'list') {
    const { openCourse, openNotes, returnToWorkspace } =
      await import('../panels/lesson/lesson-player.ts');
    if (place === 'cluster') return returnToWorkspace(page);

    const id = new URLSearchParams(location.search).get('notes');
    return id === null ? openCourse(page) : openNotes(page, { id });
  }

  const { hash } = location;
  // A manifest in the URL is read only when the page loads.
  if (state === null && hash.startsWith('#yaml=')) return location.reload();
  await showHandedInReport(page);
  if (await followLessonLink(page, hash)) return;

  const entry = (await loadSchemas()).readEntry(state);
  const target = entry?.target ?? savedIn(hash);
  const linked = target === undefined ? await linkedRun(page, hash, false) : undefined;
  // A link that cannot be opened leaves the cluster as it is.
  if (linked === undefined && (target === undefined || target === page.saver.sourceRecord)) return;
  if (page.lesson.state.phase !== 'list') {
    (await import('../panels/lesson/lesson-player.ts')).leaveLesson(page, false);
    page.view.report({ type: 'clusterOpened' });
  }

  if (linked !== undefined) startRun(page, linked.run, linked.options);
  else if (target !== undefined)
    await openCluster(page, target, entry?.purpose === 'practice' ? 'practice' : 'own', {
      mayBeForeign: entry?.target === undefined,
    });
}

async function openFirstCluster(
  page: Page,
  texts: Promise<void>,
  continues: boolean,
): Promise<void> {
  // A link that can't be opened gets a notice, which needs the translations.
  const opening = texts.then(() => openingRun(page));
  // A first visit shows the recorded cluster. The worker waits for that paint only if it would
  // compete with it for a core. On a slow connection it wouldn't, because it's still downloading.
  const isFirstVisit = !page.address.namesCluster && !hasWorkToRestore(page);
  const waitsForPaint = isFirstVisit && !hasCoreToSpare() && !isConnectionSlow();
  // A lesson's outline needs its files, which the worker's download would hold up.
  const lesson = page.address.namesLesson ? preloadLesson(page, texts) : undefined;
  try {
    page.connect(waitsForPaint ? page.firstPaint.done : lesson);
  } catch {
    page.run.markUnsupported();
    return;
  }

  const { run, options } = await opening;
  if (await returnToWork(page, texts, continues)) return;
  // A user who connects a real kubectl will deploy their own application.
  if (!page.address.namesCluster && !startsEmpty(page) && !page.apiProxy.isPresent()) {
    showOpening(page, shop);
    return startRun(page, shop.run, { untilMs: shop.nowMs, defersDownload: true });
  }

  // A lesson brings its own cluster.
  if (options.untilMs === undefined && !page.address.namesLesson)
    page.errors.catch(showFirstScene(page, run));
  if (!page.address.namesScene) return startRun(page, run, options);
  await texts;

  const { openAddress } = await import('./open-address.ts');
  const opened = openAddress(page, { run, options }).catch((error: Error) => {
    page.notices.showProblem(error.message);
    startRun(page, run, options);
  });
  if (page.address.namesLesson) await opened;
  else page.errors.catch(opened);
}

/**
 * Opens what this tab showed before it was reloaded, or else the lesson that was left open, or else
 * the most recently used cluster.
 */
async function returnToWork(
  page: Page,
  texts: Promise<void>,
  continues: boolean,
): Promise<boolean> {
  const recalled = await page.saver.findLastCluster(isReload());
  startAutosave(page);

  const isStoryLost = page.address.story !== undefined && recalled?.isThisTabs !== true;
  if (page.address.namesCluster && (!continues || isStoryLost)) return false;
  await texts;

  const options = { skipsIdleTail: true };
  const saved = savedIn(page.address.hash);
  if (saved !== undefined) {
    const isRecalled = saved === recalled?.target;
    const purpose = isRecalled ? recalled.purpose : 'own';
    if (await openCluster(page, saved, purpose, { ...options, mayBeForeign: !isRecalled }))
      return true;
    if (isRecalled) return openLastInstead(page, saved);
  }

  if (recalled?.isThisTabs !== true && (await returnToLesson(page))) return true;
  if (recalled === undefined) return false;

  const isOpen = await openCluster(page, recalled.target, recalled.purpose, options);
  return isOpen || openLastInstead(page, recalled.target);
}

/** If this tab's cluster can't be opened, it shows what a new tab would. */
async function openLastInstead(page: Page, failed: ClusterTarget): Promise<boolean> {
  const last = page.storage.read(stored.lastCluster);
  if (last === undefined || last === failed) return false;
  return openCluster(page, last, 'own', { skipsIdleTail: true });
}

async function returnToLesson(page: Page): Promise<boolean> {
  const { current } = page.lesson.state.progress;
  if (current === '' || page.address.notes !== undefined || page.saver.isPracticeSuspect)
    return false;
  if (current === examMark)
    return (await import('../panels/lesson/practice/take-exam.ts')).continueExam(page);
  return (await import('../panels/lesson/lesson-player.ts')).continueAfterReload(page);
}

/**
 * Handles files dropped on the page. An image opens the run embedded in it, an exported cluster
 * goes to "Clusters", a Markdown file opens as a tutorial, and other files go to the laptop.
 */
function openDroppedFiles(page: Page): void {
  window.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  window.addEventListener('drop', (event) => {
    const dropped = [...(event.dataTransfer?.files ?? [])];
    const [file] = dropped;
    if (file === undefined) return;
    event.preventDefault();
    // Learners' reports must not end up in the teacher's cluster, and so in their next link.
    if (page.view.state.dialog === 'class')
      return page.errors.catch(
        import('../panels/class/collect.ts').then(({ collectFiles }) =>
          collectFiles(page, dropped),
        ),
      );
    if (dropped.length === 1 && file.type.startsWith('image/'))
      return page.errors.catch(
        import('../panels/share/open-picture.ts').then(({ openPicture }) =>
          openPicture(page, file),
        ),
      );
    if (dropped.length === 1 && file.name.endsWith('.md'))
      return page.errors.catch(openTutorial(file));
    if (file.name.endsWith('.terrarium.json'))
      return page.errors.catch(
        importCluster(page, file).then((isCluster) =>
          isCluster
            ? page.view.openDialog('clusters')
            : page.notices.showProblem(say(deskLabels['bring.noCluster']())),
        ),
      );

    // Folders can only be read through their entries, which the browser provides only during the
    // event.
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap(
      (item) => item.webkitGetAsEntry() ?? [],
    );
    startUpload(page, dropped, entries);
  });
}

async function openTutorial(file: File): Promise<void> {
  location.assign(`?tutorial#markdown=${encodeURIComponent(await file.text())}`);
}

async function showHandedInReport(page: Page): Promise<void> {
  const { hash } = location;
  if (!hash.startsWith('#report=')) return;

  page.view.openDialog('class');
  (await import('../panels/class/collect.ts')).collectReports(page, hash);
}
