// What an open or a finished lesson means for the rest of the page.
import type { Stores } from './stores.ts';

export function followLesson({ lesson, saver, session, story, view }: Stores): void {
  lesson.subscribe(({ phase }, before) => {
    if (phase !== 'finished' || before.phase === 'finished') return;
    session.release('lesson');
    view.report({ type: 'lessonFinished' });
    saver.saveStep(undefined);
    saver.endLesson();
    saver.keepDrafts();
  });

  // An offer to open a story would compete with the lesson's own buttons.
  story.subscribe(({ offered }) => {
    if (offered !== undefined && lesson.state.phase !== 'list') story.offerStory(undefined);
  });
}
