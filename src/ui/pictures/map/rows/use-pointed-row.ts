// A closed row shows the buttons that scale it: always if there is room below its name, and otherwise
// while it has the mouse or the keyboard.
import { useState } from 'react';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import { useActivity, useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { bottom, overlap } from '../layout/geometry.ts';
import { useLayout } from '../map-context.ts';
import type { PlacedRow } from '../layout/plan.ts';

/** As in the style sheet, with the space to their left and above them. */
const buttonsSize = { w: 90, h: 26 };

function hasRoomForButtons(placed: PlacedRow, side: number): boolean {
  const { label, marks, notes, lines } = placed;
  const place = { x: 0, y: bottom(label), ...buttonsSize };
  const others = [...marks, ...notes, ...lines.map(({ handle }) => handle)];

  return (
    !label.isCountBelow &&
    side >= place.w &&
    bottom(place) <= bottom(placed) &&
    others.every((each) => overlap(each, place) === 0)
  );
}

/** `object` is the row's workload while its buttons should show. `handlers` are for the whole row. */
export function usePointedRow(placed: PlacedRow, isClosed: boolean) {
  const { row } = placed;
  const { side } = useLayout().fit;
  const { runCommands, showActivity } = usePage().can;
  const [isHovered, setHovered] = useState(false);
  const [isFocused, setFocused] = useState(false);
  const isFreePlay = useLesson(({ phase }) => phase === 'list') && runCommands && showActivity;
  // A picture that nobody has touched yet stays quiet.
  const hasActed = useActivity(({ entries }) => entries.length > 0);

  const handlers = {
    onPointerEnter: ({ pointerType }) => setHovered(pointerType !== 'touch'),
    onPointerLeave: () => setHovered(false),
    onFocus: ({ target }) => setFocused(target.matches(':focus-visible')),
    onBlur: ({ currentTarget, relatedTarget }) => setFocused(currentTarget.contains(relatedTarget)),
  } satisfies React.HTMLAttributes<HTMLElement>;

  const isPointed = isHovered || isFocused;
  const isShown =
    isClosed &&
    isFreePlay &&
    !isSystem(row) &&
    (isPointed || (hasActed && hasRoomForButtons(placed, side)));

  return { object: isShown ? row.object : undefined, isPointed: isShown && isPointed, handlers };
}
