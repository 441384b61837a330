// Global keyboard shortcuts. They use the physical key (`event.code`), so that they work with a
// Korean keyboard layout.
import { changeSpeed, goLive, redo, togglePlay, undo } from '../store/commands/player-controls.ts';
import { leaveStory, nextStep, previousStep } from '../store/commands/story-navigation.ts';
import type { Page } from '../store/page.ts';
import { focusTerminal } from '../store/commands/show-panel.ts';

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

    // Behind Learn, a key would change a cluster that the user can't see.
    if (isTyping(event.target) || document.querySelector('[data-learn]') !== null) return;
    if ((event.ctrlKey || event.metaKey) && event.code === 'KeyZ') {
      event.preventDefault();
      (event.shiftKey ? redo : undo)(page);
      return;
    }

    if (event.ctrlKey || event.metaKey || event.altKey) return;

    const act = actionOf(page, event);
    if (act === undefined) return;

    act(page);
    event.preventDefault();
  };

  window.addEventListener('keydown', onKey);
  return () => window.removeEventListener('keydown', onKey);
}

type Action = (page: Page) => void;

/** The keys that mean the same everywhere. */
const plainKeys: Readonly<Record<string, Action>> = {
  KeyT: (page) => focusTerminal(page),
  KeyE: (page) => page.view.report({ type: 'fileOpened' }),
  Space: togglePlay,
  Period: ({ session }) => session.control({ control: 'step' }),
  KeyN: ({ session }) => session.control({ control: 'next-moment' }),
  KeyL: goLive,
  KeyF: ({ session, run }) => session.control({ control: 'fold-idle', on: !run.state.foldIdle }),
  BracketLeft: (page) => changeSpeed(page, -1),
  BracketRight: (page) => changeSpeed(page, 1),
  Escape: dismiss,
};

/** Page Up and Page Down are what a presenter's remote control sends. */
const storyKeys: Readonly<Record<string, Action>> = {
  ArrowRight: nextStep,
  PageDown: nextStep,
  Enter: nextStep,
  ArrowLeft: previousStep,
  PageUp: previousStep,
};

/** Clears the selection. If nothing is selected, it closes the story. */
function dismiss(page: Page): void {
  const hasStory = page.story.state.openStory !== undefined;
  if (hasStory && page.view.state.selected === undefined) leaveStory(page);

  page.view.report({ type: 'escaped' });
  page.view.chooseMachines([]);
}

/** What a key without Ctrl, Alt or Meta does, or undefined if it's left to the browser. */
function actionOf(page: Page, { code, key, shiftKey, target }: KeyboardEvent): Action | undefined {
  // These two keys press the button that has the focus.
  const isOnButton =
    target instanceof HTMLElement && target.closest('button, a, summary, [role="slider"]') !== null;
  if (isOnButton && (code === 'Space' || code === 'Enter')) return undefined;

  const isCharacter = key.length === 1 || code.startsWith('Key');
  if (isCharacter && page.settings.state.hasSingleKeys === false) return undefined;

  if (shiftKey && code === 'Slash') return ({ view }) => view.openDialog('help');
  if (code in storyKeys && page.story.state.openStory !== undefined) return storyKeys[code];
  return plainKeys[code];
}
