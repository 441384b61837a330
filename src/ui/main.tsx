// The page's first script: it starts the simulation and renders the page. The first paint shows the
// cluster as the build recorded it.
import './design/base.css';
import { t } from 'i18next';
import { startTransition } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app/App.tsx';
import { shop, startsEmpty } from './store/first-visit.ts';
import { followApps, showPicture } from './store/apps-store.ts';
import { isAttached } from './store/attach-mode.ts';
import { embedOptions } from './store/embed-options.ts';
import { importCluster } from './panels/clusters/cluster-file.ts';
import { followLessonLinks } from './panels/lesson/follow-links.ts';
import { followAddress, openingRun } from './store/opening.ts';
import { startTexts } from './i18n/i18n.ts';
import { namesCluster, namesScene } from './store/address.ts';
import { showProblem } from './store/notices.ts';
import { keepOffline } from './store/offline.ts';
import { pauseWhenUnattended } from './store/unattended.ts';
import { openDialog } from './store/view-store.ts';
import { startRun } from './store/boot.ts';
import { hasApiProxy, joinApiProxy } from './store/api-proxy.ts';
import { firstPaint, showFirstScene, showOpening } from './store/first-scene.ts';
import { keepWork } from './store/kept/keep-work.ts';
import { openCluster } from './store/kept/open-cluster.ts';
import { keeper } from './store/kept/this-tab.ts';
import { markUnsupported } from './store/run-store.ts';
import { connect, workerPort } from './store/session-client.ts';
import { lessonStore, examMark } from './store/lesson-state.ts';

const texts = startTexts();
followApps();

async function start(): Promise<void> {
  const opening = openingRun();
  // A first visit shows the recorded cluster, and a starting worker would only compete with that
  // paint.
  const isFirstVisit =
    !namesCluster && !keeper.remembersSomething && lessonStore.getState().progress.current === '';
  try {
    connect(isFirstVisit ? firstPaint.then(workerPort) : workerPort());
  } catch {
    markUnsupported();
    return;
  }
  const { run, options } = await opening;
  if (await returnToWork()) return;
  // Whoever comes with a real kubectl brings their own application.
  if (!namesCluster && !startsEmpty() && !hasApiProxy()) {
    showOpening(shop);
    if (!new URLSearchParams(location.search).has('view')) showPicture('apps');
    return startRun(shop.run, { untilMs: shop.nowMs });
  }
  if (options.untilMs === undefined) void showFirstScene(run);
  if (!namesScene) return startRun(run, options);
  await texts;
  const { openAddress } = await import('./app/open-address.ts');
  void openAddress({ run, options }).catch((error: Error) => {
    showProblem(error.message);
    startRun(run, options);
  });
}

/**
 * Opens what this tab showed before its reload, or else the lesson that was left open, or else the
 * cluster that was worked on last.
 */
async function returnToWork(): Promise<boolean> {
  const isReload = performance
    .getEntriesByType('navigation')
    .some((entry) => 'type' in entry && entry.type === 'reload');
  const recalled = await keeper.recall(isReload);
  keepWork();
  if (namesCluster) return false;
  await texts;
  if (recalled?.isThisTabs !== true && (await returnToLesson())) return true;
  return recalled !== undefined && openCluster(recalled.target, recalled.purpose);
}

async function returnToLesson(): Promise<boolean> {
  const { current } = lessonStore.getState().progress;
  if (current === '' || keeper.isPracticeSuspect) return false;
  if (current === examMark) return (await import('./panels/lesson/exam-store.ts')).continueExam();
  return (await import('./panels/lesson/lesson-store.ts')).continueAfterReload();
}

/**
 * A picture reopens the run that it carries, and a saved cluster joins the others. Everything else
 * lands on the laptop.
 */
function openDroppedFiles(): void {
  addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  addEventListener('drop', (event) => {
    const dropped = [...(event.dataTransfer?.files ?? [])];
    const [file] = dropped;
    if (file === undefined) return;
    event.preventDefault();
    if (dropped.length === 1 && file.type.startsWith('image/'))
      return void import('./panels/share/open-picture.ts').then(({ openPicture }) =>
        openPicture(file),
      );
    if (file.name.endsWith('.terrarium.json'))
      return void importCluster(file).then((isCluster) =>
        isCluster ? openDialog('clusters') : showProblem(t('bring.noCluster', { ns: 'desk' })),
      );
    // Folders can be read only by their entries, which the browser hands out only during the event.
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap(
      (item) => item.webkitGetAsEntry() ?? [],
    );
    void import('./panels/editor/bring-files.ts').then(({ bringEntries, bringFiles }) =>
      entries.length > 0 ? bringEntries(entries) : bringFiles(dropped),
    );
  });
}

function showHandedInReport(): void {
  if (location.hash.startsWith('#report=')) openDialog('class');
}

// A page that holds somebody's rights to a real cluster opens no links, lessons or files, and takes
// no messages.
const isOrdinary = embedOptions === undefined && !isAttached;
// The page appears after its run was requested, so that no press comes before the run.
const started = isOrdinary ? start() : undefined;
if (isOrdinary) {
  followAddress(({ run, options }) => startRun(run, options));
  pauseWhenUnattended();
  joinApiProxy();
  openDroppedFiles();
  showHandedInReport();
  addEventListener('hashchange', showHandedInReport);
  void keepOffline();
}
void Promise.all([texts, started]).finally(async () => {
  const page = isAttached ? (await import('./app/attach/start.tsx')).startAttached() : <App />;
  const root = document.getElementById('root');
  // In a transition React renders in short slices.
  if (root !== null) startTransition(() => createRoot(root).render(page));
  if (isOrdinary) followLessonLinks();
  // Type faces come last: the system's serve until then.
  await firstPaint;
  void import('./design/fonts.ts');
});
