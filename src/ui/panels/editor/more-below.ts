// Either form of the editor casts a shadow at its bottom while there are more lines below.

/** The padding below the last line isn't worth a shadow. */
const paddingPx = 8;

/** `hiddenPx` is how much further the editor can scroll. */
export function markMoreBelow(editor: Element | null, hiddenPx: number): void {
  editor?.toggleAttribute('data-has-more', hiddenPx > paddingPx);
}
