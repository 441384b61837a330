// Opt-in offline support. A service worker saves the whole build on this device (decision 5).
import type { Page } from './page.ts';
import { Store } from './base/store.ts';

type OfflineStatus = 'unsupported' | 'unsaved' | 'saving' | 'saved' | 'failed';

interface OfflineState {
  readonly status: OfflineStatus;
  /** The progress of the download. */
  readonly savedFiles: number;
}

const progressMs = 500;
const scriptPath = './sw.js';

/** A site that hosts the page in a folder may have a service worker of its own, which controls it too. */
function ourController(): string | undefined {
  const url = navigator.serviceWorker.controller?.scriptURL;
  return url?.split('?')[0] === new URL(scriptPath, location.href).href ? url : undefined;
}

/** `page.part(OfflineCopy)`. */
export class OfflineCopy extends Store<OfflineState> {
  private readonly page: Page;

  constructor(page: Page) {
    const isSupported =
      hasServiceWorkers() && !import.meta.env.DEV && page.address.pinnedFolder === '';
    super({ status: isSupported ? 'unsaved' : 'unsupported', savedFiles: 0 });
    this.page = page;
  }

  /** If an earlier visit saved a copy, checks for a newer build. */
  async resume(): Promise<void> {
    if (this.state.status !== 'unsaved' || ourController() === undefined) return;

    // That other service worker may also have deleted every cache but its own.
    if ((await this.countFiles()) > 0) await this.save();
  }

  /** Starts the download. Never rejects: `status` has the outcome. */
  async save(): Promise<void> {
    this.setState({ status: 'saving' });

    const timer = setInterval(() => this.page.errors.catch(this.countFiles()), progressMs);
    let hadCopy = false;
    try {
      const controller = ourController();
      hadCopy = controller !== undefined && (await this.countFiles()) > 0;

      // Only an installation fills the cache, and the same script installs again only from another URL.
      const isEmptied = controller !== undefined && !hadCopy;
      await this.download(
        isEmptied ? `${scriptPath}?${Date.now()}` : (controller ?? scriptPath),
        hadCopy,
      );
      this.setState({ status: 'saved' });
    } catch {
      // A failed update leaves the earlier copy in place.
      this.setState({ status: hadCopy ? 'saved' : 'failed' });
    } finally {
      clearInterval(timer);
    }
  }

  /**
   * A browser may stop a service worker that takes too long to install. The files that it saved stay
   * in the cache, so another attempt resumes from there, for as long as each one makes progress.
   */
  private async download(script: string, hadCopy: boolean): Promise<void> {
    for (;;) {
      const before = await this.countFiles();
      try {
        return await this.register(script, hadCopy);
      } catch (error) {
        if ((await this.countFiles()) <= before) throw error;
      }
    }
  }

  private async countFiles(): Promise<number> {
    // Workbox names its cache after the service worker's scope.
    const scope = new URL('./', location.href).href;
    const name = (await caches.keys()).find((each) => each.endsWith(scope));
    const savedFiles = name === undefined ? 0 : (await (await caches.open(name)).keys()).length;

    this.setState({ savedFiles });
    return savedFiles;
  }

  /** Resolves once there is a whole copy. An update continues in the background. */
  private async register(script: string, hadCopy: boolean): Promise<void> {
    const { Workbox } = await import('workbox-window');
    const workbox = new Workbox(script);
    workbox.addEventListener('waiting', () => {
      // Every open tab reloads, because the old build's lazy chunks are deleted.
      workbox.addEventListener('controlling', () => location.reload());
      this.page.notices.offerUpdate(() => workbox.messageSkipWaiting());
    });
    await new Promise((resolve, reject) => {
      // The browser discards a service worker whose download fails.
      workbox.addEventListener('redundant', reject);
      workbox.addEventListener('waiting', resolve);
      workbox.addEventListener('activated', resolve);
      workbox.register().then((registration) => {
        // A forced reload bypasses the service worker, which is then installed already.
        if (hadCopy || !registration?.installing) resolve(undefined);
      }, reject);
    });
  }
}

/**
 * Service workers aren't available over plain HTTP or in some private windows, and in a sandboxed
 * frame even checking throws.
 */
function hasServiceWorkers(): boolean {
  try {
    return navigator.serviceWorker !== undefined;
  } catch {
    return false;
  }
}
