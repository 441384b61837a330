// Loads the code of the main journey while the page is idle, so that a visit survives a lost
// connection or a new deployment. `e2e/download.spec.ts` limits its size.
import type { Page } from '../store/page.ts';
import { OfflineCopy } from '../store/offline.ts';

/** The worker's own second download, and the user's first click, come first. */
const afterLiveMs = 5000;

/** In the order in which a visit needs them. Monaco is left out, because the light editor does its job. */
const parts = [
  () => import('../panels/story/own-faults.ts'),
  () => import('../panels/editor/Annotator.tsx'),
  () => import('#api/add-ons/add-ons.ts'),
  () => import('../storage/read-saved.ts'),
  () => import('../pictures/closeups/CloseUpView.tsx'),
  () => import('../pictures/diagram/LiveDiagram.tsx'),
  () => import('../panels/closeup/CloseUpPanel.tsx'),
  () => import('../design/Menu.tsx'),
  () => import('../pictures/ElementMenu.tsx'),
  () => import('../pictures/map/rows/RowButtons.tsx'),
  () => import('../store/commands/browser-requests.ts'),
  () => import('../panels/browser/BrowserPanel.tsx'),
  () => import('../panels/story/Problems.tsx'),
  () => import('../panels/story/BreakMenu.tsx'),
  () => import('../pictures/apps/AppsCanvas.tsx'),
  () => import('../pictures/timeline/TimelinePicture.tsx'),
  () => import('../panels/inspector/InspectorPanel.tsx'),
  () => import('../panels/etcd/EtcdPanel.tsx'),
  () => import('../panels/editor/snippets.ts'),
  () => import('./QuestionDialog.tsx'),
  () => import('../panels/share/ShareDialog.tsx'),
  () => import('../panels/share/PostTab.tsx'),
  () => import('./LearnPage.tsx'),
  () => import('../panels/lesson/lesson-player.ts'),
  () => import('../panels/lesson/LessonPanel.tsx'),
  () => import('../panels/lesson/steps/Reminder.tsx'),
  () => import('./frame/LessonFrame.tsx'),
  () => import('../pictures/HeldMoment.tsx'),
];

/** Safari has no idle callbacks. */
const whenIdle = () =>
  new Promise((resolve) => {
    if (typeof requestIdleCallback === 'function') requestIdleCallback(resolve, { timeout: 300 });
    else setTimeout(resolve, 100);
  });

const whenOnline = () =>
  new Promise((resolve) => addEventListener('online', resolve, { once: true }));

export async function prefetchWhenIdle(page: Page): Promise<void> {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
  if (connection?.saveData === true) return;

  await page.run.waitFor(({ phase, isRecorded }) => phase === 'live' && !isRecorded);
  await new Promise((resolve) => setTimeout(resolve, afterLiveMs));
  performance.mark('prefetch-start');

  try {
    for (const load of [...parts, () => page.lesson.loadLibrary()]) {
      await whenIdle();
      if (!navigator.onLine) await whenOnline();

      // The offline copy has every part. And if its service worker gets a request just as an update is
      // accepted, Chromium starts it again, and the update waits until it has gone idle.
      if (page.part(OfflineCopy).state.status === 'saved') return;
      await load();
    }

    performance.mark('prefetch-end');
  } catch {
    // Chromium never retries a failed import, so the rest is better left for when it's needed. The
    // part that failed says so then.
  }
}
