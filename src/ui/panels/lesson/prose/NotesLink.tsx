// A link to a page of notes. A plain click opens it in this page.
import type { ComponentProps, MouseEvent } from 'react';
import type { NotesPlace } from '../../../store/lesson/lesson-store.ts';
import { usePage } from '../../../store/hooks/use-page.ts';
import { openNotes } from '../lesson-player.ts';

interface Props extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly place: NotesPlace;
}

export function NotesLink({ place, children, ...rest }: Props) {
  const page = usePage();
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openNotes(page, { ...place });
  };

  return (
    <a href={`?notes=${place.id}`} onClick={open} data-open-notes={place.id} {...rest}>
      {children}
    </a>
  );
}
