// Brings a panel into view, on any screen size.
import type { Drawer } from './view-store.ts';
import type { Page } from './page.ts';

export type Panel = 'lesson' | 'story' | Drawer;

/** The terminal also receives focus. */
export function showPanel(page: Page, panel: Panel): void {
  switch (panel) {
    case 'lesson':
      page.view.showCard();
      return;

    case 'story':
      page.view.revealCard();
      return;

    case 'terminal':
      page.view.openDrawer('terminal');
      focusWhenMounted('#terminal-line');
      return;
    default:
      page.view.openDrawer(panel);
  }
}

const maxWaitFrames = 120;

/** Retries on each paint, because the panel may still be loading. */
function focusWhenMounted(selector: string, frames = maxWaitFrames): void {
  const element = document.querySelector<HTMLElement>(selector);
  if (element !== null) element.focus();
  else if (frames > 0) requestAnimationFrame(() => focusWhenMounted(selector, frames - 1));
}
