// Handles pointer and keyboard events on the elements of both pictures: selecting, and opening a
// menu.
import { useRef } from 'react';
import { moveAmongElements } from './roving.ts';
import { usePage } from '../store/hooks/use-page.ts';

const longPressMs = 480;

/** The id of the element at an event's target. Empty areas of a card count as its machine. */
export function elementIdOf(target: EventTarget): string | undefined {
  if (!(target instanceof Element)) return undefined;

  const elementId = target.closest('[data-thing]')?.getAttribute('data-thing');
  if (elementId !== null && elementId !== undefined) return elementId || undefined;

  const machine = target.closest('[data-machine]')?.getAttribute('data-machine');
  return machine === null || machine === undefined ? undefined : `machine:${machine}`;
}

/**
 * Props for a picture's element, which is a single tab stop. A `quiet` picture takes no focus and
 * has no menu.
 */
export function useElementEvents(quiet: boolean) {
  const page = usePage();
  const press = useRef<{ timer: number; x: number; y: number } | undefined>(undefined);
  const endPress = () => {
    window.clearTimeout(press.current?.timer);
    press.current = undefined;
  };

  return {
    id: 'cluster',
    tabIndex: quiet ? -1 : 0,
    onKeyDown: (event) => moveAmongElements(page, event, event.currentTarget),
    onFocus(event) {
      if (event.target !== event.currentTarget) event.currentTarget.tabIndex = -1;
    },
    onBlur(event) {
      if (!quiet) event.currentTarget.tabIndex = 0;
    },
    onClick(event) {
      const elementId = elementIdOf(event.target);
      if (elementId !== undefined) page.view.select(elementId);
    },
    onContextMenu(event) {
      const elementId = elementIdOf(event.target);
      if (quiet || elementId === undefined) return;
      event.preventDefault();

      const rect = (event.target as Element).getBoundingClientRect();
      const byKey = event.clientX === 0 && event.clientY === 0;
      page.view.openMenu(
        elementId,
        byKey ? rect.left + rect.width / 2 : event.clientX,
        byKey ? rect.bottom : event.clientY,
      );
    },
    onPointerDown({ pointerType, target, clientX: x, clientY: y }) {
      const elementId = elementIdOf(target);
      if (pointerType === 'mouse' || quiet || elementId === undefined) return;
      endPress();
      press.current = {
        x,
        y,
        timer: window.setTimeout(() => page.view.openMenu(elementId, x, y), longPressMs),
      };
    },
    onPointerUp: endPress,
    onPointerCancel: endPress,
    onPointerMove(event) {
      if (
        press.current !== undefined &&
        Math.hypot(event.clientX - press.current.x, event.clientY - press.current.y) > 8
      )
        endPress();
    },
  } satisfies React.HTMLAttributes<HTMLDivElement>;
}
