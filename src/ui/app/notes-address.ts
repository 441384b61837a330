// Opens the notes that `?notes=` names, and keeps that parameter up to date.
import type { Page } from '../store/page.ts';

export function followNotes({ address, lesson, view }: Page): void {
  if (address.notes !== undefined) {
    lesson.showNotes({ id: address.notes });
    view.report({ type: 'learnOpened' });
  }

  let written = address.notes;
  const write = (): void => {
    const id = view.state.mode === 'learn' ? lesson.state.notes?.id : undefined;
    if (id === written) return;
    written = id;

    const url = new URL(location.href);
    if (id === undefined) url.searchParams.delete('notes');
    else url.searchParams.set('notes', id);

    // Inside Learn, Back returns to the course or to the previous notes.
    const isNewPage =
      id !== undefined && history.state?.learn === 'open' && url.href !== location.href;
    history[isNewPage ? 'pushState' : 'replaceState'](history.state, '', url);
  };

  lesson.subscribe(write);
  view.subscribe(write);
}
