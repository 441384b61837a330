// Keeps Skip from turning into another button under the pointer, where the next click would hit that one.
import { useEffect, useState } from 'react';

export type JumpKind = 'countdown' | 'ahead' | 'live';

/** A finger leaves after each tap, so it counts as still there for the time of a second one. */
const nextTapMs = 700;

/** `stale` is the Skip that the button must stay, without an effect, until the pointer leaves or it applies again. */
export function usePointedSkip(kind: JumpKind) {
  const [pointed, setPointed] = useState<JumpKind>();
  const [isLifted, setLifted] = useState(false);
  useEffect(() => {
    const timer = isLifted ? setTimeout(() => setPointed(undefined), nextTapMs) : undefined;
    return () => clearTimeout(timer);
  }, [isLifted]);

  const isOther =
    pointed === 'countdown' ? kind !== pointed : pointed === 'ahead' && kind === 'live';
  if (pointed !== undefined && pointed !== kind && !isOther) setPointed(kind);

  const handlers = {
    onPointerEnter: () => {
      setLifted(false);
      setPointed(pointed ?? kind);
    },
    onPointerLeave: ({ pointerType }: React.PointerEvent) =>
      pointerType === 'touch' ? setLifted(true) : setPointed(undefined),
  };

  return { stale: isOther ? pointed : undefined, handlers };
}
