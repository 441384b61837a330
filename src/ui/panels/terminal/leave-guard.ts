// Asks for confirmation before the tab closes while the user is typing in a terminal. Ctrl-W cuts a
// word in a shell, but in most browsers it closes the tab, and the page never receives the W key.

/** Returns a function that removes the guard. */
export function guardAgainstLeaving(): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let isCtrlDown = false;
  const noteCtrl = ({ ctrlKey }: KeyboardEvent) => (isCtrlDown = ctrlKey);
  addEventListener('keydown', noteCtrl, options);
  addEventListener('keyup', noteCtrl, options);
  addEventListener(
    'beforeunload',
    (event) => {
      const field = document.activeElement;
      if (!field?.closest('[data-terminal]')) return;

      const hasText = field instanceof HTMLTextAreaElement && field.value !== '';
      if (isCtrlDown || hasText) event.preventDefault();
    },
    options,
  );

  return () => listening.abort();
}
