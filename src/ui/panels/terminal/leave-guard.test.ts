// Tests that Ctrl-W, which the browser reserves, doesn't close the tab without confirmation.
import { afterEach, expect, test, vi } from 'vitest';
import { guardAgainstLeaving } from './leave-guard.ts';

afterEach(() => vi.unstubAllGlobals());

test.each([
  { isInTerminal: true, ctrlKey: true, value: '', asks: true },
  { isInTerminal: true, ctrlKey: false, value: 'kubectl get', asks: true },
  { isInTerminal: true, ctrlKey: false, value: '', asks: false },
  { isInTerminal: false, ctrlKey: true, value: 'text', asks: false },
])('%j', ({ isInTerminal, ctrlKey, value, asks }) => {
  class Field {
    readonly value = value;
    closest = () => (isInTerminal ? this : null);
  }
  const tab = new EventTarget();
  vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
  vi.stubGlobal('HTMLTextAreaElement', Field);
  vi.stubGlobal('document', { activeElement: new Field() });
  guardAgainstLeaving();
  tab.dispatchEvent(Object.assign(new Event('keydown'), { ctrlKey }));

  const leaving = new Event('beforeunload', { cancelable: true });
  tab.dispatchEvent(leaving);
  expect(leaving.defaultPrevented).toBe(asks);
});
