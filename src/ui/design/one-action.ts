// Makes one gesture one action: a control ignores the second click of a double click, and a key's
// auto-repeat. It applies to every control, so a new one is safe without any code of its own.

const controls =
  'button, [role="button"], [role^="menuitem"], [type="checkbox"], label:has([type="checkbox"])';

/** Navigation, the player and steppers are meant to be pressed many times. Give others, or their container, `data-repeats`. */
const repeating = `[data-repeats], [data-next], [data-step-back], [data-step-forward],
  [data-playhead], [aria-expanded], [data-row-action="fewer"], [data-row-action="more"], .monaco-editor`;

/** `root` is a window, or a shadow root in a page that isn't ours. */
export function ignoreRepeatedGestures(root: EventTarget): void {
  let pressedOn: Element | undefined;

  const onClick = (event: MouseEvent, target: Element): boolean =>
    event.detail > 1 && target.closest(controls) !== null && target.closest(repeating) === null;

  const onKey = (event: KeyboardEvent, target: Element): boolean => {
    if (!event.repeat) pressedOn = target;
    if (!event.repeat) return false;

    // Apply and Save, in an editor.
    if (event.ctrlKey || event.metaKey) return event.key === 'Enter' || event.code === 'KeyS';
    if (target.closest(repeating) !== null) return false;
    if (event.key === ' ') return target.closest(controls) !== null;

    // In a one-line field, Enter submits. A control may also have moved the focus to the terminal.
    const isAction = target.closest(`${controls}, input`) !== null || target !== pressedOn;
    return event.key === 'Enter' && isAction;
  };

  const ignoreIf =
    <E extends Event>(isRepeat: (event: E, target: Element) => boolean) =>
    (event: Event) => {
      const [target] = event.composedPath();
      if (!(target instanceof Element) || !isRepeat(event as E, target)) return;

      event.preventDefault();
      event.stopImmediatePropagation();
    };

  root.addEventListener('click', ignoreIf(onClick), { capture: true });
  root.addEventListener('keydown', ignoreIf(onKey), { capture: true });
}
