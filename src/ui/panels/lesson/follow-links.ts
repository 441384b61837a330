// Watches the address for links into the course. The code that opens them loads only when there is
// one.
import type { Page } from '../../store/page.ts';

/** Opens the lesson or the progress in the page's address, now and whenever it changes. */
export function followLessonLinks(page: Page): void {
  const look = (): void => {
    const [, kind, value = ''] =
      /^#(lesson|task|lesson-files|progress|replay)=(.*)$/.exec(location.hash) ?? [];
    if (kind !== undefined)
      page.errors.catch(import('./links.ts').then(({ openLink }) => openLink(page, kind, value)));
  };
  addEventListener('hashchange', look);
  look();
}
