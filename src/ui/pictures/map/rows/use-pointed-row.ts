// A closed row of the user's shows the buttons that scale it, while it has the mouse or the keyboard.
import { useState } from 'react';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import type { Row } from '../content/rows.ts';

/** `object` is the row's workload while its buttons should show. `handlers` are for the whole row. */
export function usePointedRow(row: Row, isClosed: boolean) {
  const { runCommands, showActivity } = usePage().can;
  const [isHovered, setHovered] = useState(false);
  const [isFocused, setFocused] = useState(false);
  const isFreePlay = useLesson(({ phase }) => phase === 'list') && runCommands && showActivity;
  const isOwn = (isHovered || isFocused) && !isSystem(row);

  const handlers = {
    onPointerEnter: ({ pointerType }) => setHovered(pointerType !== 'touch'),
    onPointerLeave: () => setHovered(false),
    onFocus: ({ target }) => setFocused(target.matches(':focus-visible')),
    onBlur: ({ currentTarget, relatedTarget }) => setFocused(currentTarget.contains(relatedTarget)),
  } satisfies React.HTMLAttributes<HTMLElement>;

  return { object: isClosed && isFreePlay && isOwn ? row.object : undefined, handlers };
}
