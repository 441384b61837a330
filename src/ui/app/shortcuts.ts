// Keys of the whole page, by their place on the keyboard (event.code), so that they work while a
// Korean keyboard is on.
import { changeSpeed, togglePlay, undo } from '../store/controls.ts';
import { showPanel, type Panel } from '../store/show-panel.ts';
import { runStore } from '../store/run-store.ts';
import { session } from '../store/session-client.ts';
import { storyStore } from '../store/story-store.ts';
import { leaveStory, nextStep, previousStep } from '../store/telling.ts';
import {
  openSearch,
  viewStore,
  chooseMachines,
  openDialog,
  select,
  setCamera,
  setHover,
} from '../store/view-store.ts';

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable ||
      target.closest(
        'input:not([type="range"]), textarea, select, [role="menu"], [role="dialog"], .monaco-editor, .cm-editor',
      ) !== null)
  );
}

export function listenToKeys(): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented) return;
    if ((event.ctrlKey || event.metaKey) && event.code === 'KeyK') {
      event.preventDefault();
      return openSearch();
    }
    if (isTyping(event.target)) return;
    if ((event.ctrlKey || event.metaKey) && event.code === 'KeyZ' && !event.shiftKey) {
      event.preventDefault();
      undo();
      return;
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const onButton =
      event.target instanceof HTMLElement &&
      event.target.closest('button, a, summary, [role="slider"]') !== null;
    if (act(event.code, event.shiftKey, onButton)) event.preventDefault();
  };
  window.addEventListener('keydown', onKey);
  return () => window.removeEventListener('keydown', onKey);
}

function act(code: string, shift: boolean, onButton: boolean): boolean {
  const isTold = storyStore.getState().told !== undefined;
  const panels: Readonly<Record<string, Panel>> = { KeyT: 'terminal', KeyE: 'files' };
  const panel = panels[code];
  if (panel !== undefined) {
    showPanel(panel);
    return true;
  }
  switch (code) {
    case 'Space':
      if (onButton) return false;
      togglePlay();
      return true;
    case 'ArrowRight':
    case 'PageDown':
    case 'Enter':
      if (!isTold || (onButton && code === 'Enter')) return false;
      nextStep();
      return true;
    case 'ArrowLeft':
    case 'PageUp':
      if (!isTold) return false;
      previousStep();
      return true;
    case 'Period':
      session.control({ control: 'step' });
      return true;
    case 'KeyN':
      session.control({ control: 'next-moment' });
      return true;
    case 'KeyL':
      session.control({ control: 'live' });
      return true;
    case 'KeyF':
      session.control({ control: 'fold-idle', on: !runStore.getState().foldIdle });
      return true;
    case 'BracketLeft':
      changeSpeed(-1);
      return true;
    case 'BracketRight':
      changeSpeed(1);
      return true;
    case 'Digit0':
      setCamera(undefined);
      return true;
    case 'Escape':
      if (isTold && viewStore.getState().selected === undefined) leaveStory();
      select(undefined);
      chooseMachines([]);
      setHover(undefined);
      return true;
    case 'Slash':
      if (!shift) return false;
      openDialog('help');
      return true;
    default:
      return false;
  }
}
