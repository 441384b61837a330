// The workspace's events that need more than `view.report`: the focus, or leaving a story.
import type { Page } from '../page.ts';
import type { Tab } from '../workspace/tabs.ts';
import { leaveStory } from './story-navigation.ts';

/** For a control that names a tab. The terminal also receives focus. */
export function chooseTab(page: Page, tab: Tab): void {
  page.view.report({ type: 'tabChosen', tab });
  if (tab === 'terminal') focusWhenMounted('#terminal-line');
}

/** For when the user is about to type or to read there. */
export const focusTerminal = (page: Page): void => chooseTab(page, 'terminal');

/** Gets ready for what a button is about to do, which an open story would hide. */
export function showResult(page: Page): void {
  if (page.story.state.openStory !== undefined) leaveStory(page);
  page.view.report({ type: 'actionStarted' });
}

const maxWaitFrames = 120;

/** Retries on each paint, because the panel may still be hidden or loading. */
function focusWhenMounted(selector: string, frames = maxWaitFrames): void {
  const element = document.querySelector<HTMLElement>(selector);
  if (element !== null && element.closest('[inert]') === null) element.focus();
  else if (frames > 0) requestAnimationFrame(() => focusWhenMounted(selector, frames - 1));
}
