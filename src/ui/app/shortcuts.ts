// Global keyboard shortcuts. They use the physical key (`event.code`), so that they work with a
// Korean keyboard layout.
import { changeSpeed, redo, togglePlay, undo } from '../store/controls.ts';
import { showPanel, type Panel } from '../store/show-panel.ts';
import { leaveStory, nextStep, previousStep } from '../store/story-navigation.ts';
import type { Page } from '../store/page.ts';

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable ||
      target.closest(
        'input:not([type="range"]), textarea, select, [role="menu"], [role="dialog"], .monaco-editor, .cm-editor',
      ) !== null)
  );
}

export function listenToKeys(page: Page): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented) return;
    if ((event.ctrlKey || event.metaKey) && event.code === 'KeyK') {
      event.preventDefault();
      return page.view.openSearch();
    }

    if (isTyping(event.target)) return;
    if ((event.ctrlKey || event.metaKey) && event.code === 'KeyZ') {
      event.preventDefault();
      (event.shiftKey ? redo : undo)(page);
      return;
    }

    if (event.ctrlKey || event.metaKey || event.altKey) return;

    const onButton =
      event.target instanceof HTMLElement &&
      event.target.closest('button, a, summary, [role="slider"]') !== null;
    if (act(page, event.code, event.shiftKey, onButton)) event.preventDefault();
  };

  window.addEventListener('keydown', onKey);
  return () => window.removeEventListener('keydown', onKey);
}

function act(page: Page, code: string, shift: boolean, onButton: boolean): boolean {
  const hasStory = page.story.state.openStory !== undefined;
  const panels: Readonly<Record<string, Panel>> = { KeyT: 'terminal', KeyE: 'files' };
  const panel = panels[code];
  if (panel !== undefined) {
    showPanel(page, panel);
    return true;
  }

  switch (code) {
    case 'Space':
      if (onButton) return false;
      togglePlay(page);
      return true;
    case 'ArrowRight':
    case 'PageDown':
    case 'Enter':
      if (!hasStory || (onButton && code === 'Enter')) return false;
      nextStep(page);
      return true;
    case 'ArrowLeft':
    case 'PageUp':
      if (!hasStory) return false;
      previousStep(page);
      return true;
    case 'Period':
      page.session.control({ control: 'step' });
      return true;
    case 'KeyN':
      page.session.control({ control: 'next-moment' });
      return true;
    case 'KeyL':
      page.session.control({ control: 'live' });
      return true;
    case 'KeyF':
      page.session.control({ control: 'fold-idle', on: !page.run.state.foldIdle });
      return true;
    case 'BracketLeft':
      changeSpeed(page, -1);
      return true;
    case 'BracketRight':
      changeSpeed(page, 1);
      return true;
    case 'Escape':
      if (hasStory && page.view.state.selected === undefined) leaveStory(page);
      page.view.select(undefined);
      page.view.chooseMachines([]);
      return true;
    case 'Slash':
      if (!shift) return false;
      page.view.openDialog('help');
      return true;
    default:
      return false;
  }
}
