// Tells the workspace what has happened in the cluster.
import { isStepping } from '../mirror/story-store.ts';
import type { Stores } from './stores.ts';

export function reportToWorkspace({ lesson, run, story, terminal, view }: Stores): void {
  story.subscribe((now, before) => {
    if (now.openStory === undefined && before.openStory !== undefined)
      view.report({ type: 'sequenceChosen', isSequence: false });
    if (isStepping(now) !== isStepping(before))
      view.report({ type: isStepping(now) ? 'storyOpened' : 'storyEnded' });
  });
  run.subscribe((now, before) => now.run !== before.run && view.report({ type: 'runReplaced' }));
  terminal.subscribe(({ edits, active }) => {
    const isOpen = edits[active] !== undefined;
    const wasOpen = view.state.beforeEditor !== undefined;
    if (wasOpen && !isOpen) view.report({ type: 'editorClosed' });
    // The diff of "Show me" is on the lesson's card, which the terminal covers on a phone.
    if (isOpen && !wasOpen && !lesson.state.isShowing) view.report({ type: 'editorOpened' });
  });
}
