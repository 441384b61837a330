// Keeps an editor or a terminal, which have their own use for Tab, from trapping the focus.
import { useState, type HTMLAttributes } from 'react';
import { defineText } from '#text/text.ts';

export const tabHint = defineText('keys.leave', 'Esc, then Tab moves the focus out.');

const modifiers = ['Shift', 'Control', 'Alt', 'Meta'];

/**
 * Spread `handlers` on an element around the field. The field gets Tab only after the user has typed
 * or clicked there, and until they press Esc or leave. `hasTakenTab`: that was the latest key.
 */
export function useTabKey() {
  const [state, setState] = useState<'passing' | 'holding' | 'taken'>('passing');
  const hold = () => setState('holding');

  const handlers: HTMLAttributes<HTMLElement> = {
    onPointerUpCapture: hold,
    onInput: hold,
    onBlur({ currentTarget, relatedTarget }) {
      if (state === 'taken' || !currentTarget.contains(relatedTarget)) setState('passing');
    },
    onKeyDownCapture(event) {
      if (modifiers.includes(event.key)) return;
      if (event.key !== 'Tab') return setState(event.key === 'Escape' ? 'passing' : 'holding');

      // The field never sees the key, so the browser moves the focus.
      if (state === 'passing') event.stopPropagation();
      else setState('taken');
    },
  };

  return { holdsTab: state !== 'passing', hasTakenTab: state === 'taken', handlers };
}
