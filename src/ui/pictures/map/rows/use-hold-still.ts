// Keeps the map from moving a row's buttons away from the pointer, between one click and the next.
import { useEffect, useState } from 'react';
import { usePage } from '../../../store/hooks/use-page.ts';

/** A finger doesn't hover, so it counts as gone after this long without a tap. */
const betweenTapsMs = 1500;

/** Returns the handlers for the element that has the buttons. */
export function useHoldStill() {
  const { focus } = usePage();
  const [pointer, setPointer] = useState<{ readonly on: Element; readonly isFinger: boolean }>();

  useEffect(() => {
    if (pointer === undefined) return;

    // A dialog counts as a child in React, so the element's own `pointerleave` may never come.
    const leave = () => setPointer(undefined);
    const follow = ({ target }: Event) => pointer.on.contains(target as Node) || leave();
    const timer = pointer.isFinger ? setTimeout(leave, betweenTapsMs) : undefined;
    document.addEventListener('pointerover', follow);
    focus.holdStill(true);

    return () => {
      clearTimeout(timer);
      document.removeEventListener('pointerover', follow);
      focus.holdStill(false);
    };
  }, [focus, pointer]);

  return {
    onPointerOver({ currentTarget: on, target, pointerType }: React.PointerEvent) {
      const isFinger = pointerType === 'touch';
      if (on.contains(target as Node) && (isFinger || !pointer)) setPointer({ on, isFinger });
    },
  };
}
