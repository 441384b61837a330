// Installs the service worker that keeps the whole build on this device, and reports when a newer
// build is waiting.
import type { Page } from './page.ts';

/**
 * On a first visit the download waits this long after the cluster runs, so that the first command
 * has the network to itself.
 */
const headStartMs = 8000;

/** Never rejects. Does nothing in development and on a pinned page. */
export async function installServiceWorker(page: Page): Promise<void> {
  try {
    if (import.meta.env.DEV || page.address.isPinned) return;
    if (navigator.serviceWorker.controller === null) {
      await page.run.waitFor(({ phase, isRecorded }) => phase === 'live' && !isRecorded);
      await new Promise((resolve) => setTimeout(resolve, headStartMs));
    }
    const { Workbox } = await import('workbox-window');
    const workbox = new Workbox('./sw.js');
    workbox.addEventListener('waiting', () => {
      // Every open tab reloads, because the old build's lazy chunks are deleted.
      workbox.addEventListener('controlling', () => location.reload());
      page.notices.offerUpdate(() => workbox.messageSkipWaiting());
    });
    await workbox.register();
    await navigator.serviceWorker.ready;
    page.notices.showWorksOffline();
  } catch {
    // Plain HTTP and some private windows have no service workers. The page then works online only.
  }
}
