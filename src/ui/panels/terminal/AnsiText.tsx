// Renders a program's output with its ANSI colors, always as text and never as HTML. The colors
// come from the theme, so they're readable in light and dark mode.
import Anser, { type AnserJsonEntry } from 'anser';
import type { CSSProperties } from 'react';

export function AnsiText({ text }: { readonly text: string }) {
  if (!text.includes('\u001b')) return text;
  return Anser.ansiToJson(text, { use_classes: true, remove_empty: true }).map((part, index) => {
    const style = styleOf(part);
    return style === undefined ? (
      part.content
    ) : (
      <span key={index} style={style}>
        {part.content}
      </span>
    );
  });
}

/**
 * `ansi-red` is a theme variable. Any other color is mixed with the theme's text color, which keeps
 * it readable.
 */
function colorOf(name: string | null, trueColor: string | null): string | undefined {
  if (name === null || name === '') return undefined;
  if (name === 'ansi-truecolor')
    return `color-mix(in oklab, rgb(${trueColor ?? '128,128,128'}) 55%, var(--text))`;

  const palette = /^ansi-palette-(\d+)$/.exec(name);
  return palette === null
    ? `var(--${name})`
    : `color-mix(in oklab, rgb(${paletteColor(Number(palette[1]))}) 55%, var(--text))`;
}

/** Terminal colors 16 to 255: a color cube with 6 steps per channel, then grays. */
function paletteColor(index: number): string {
  if (index >= 232) {
    const grey = 8 + (index - 232) * 10;
    return `${grey},${grey},${grey}`;
  }

  const step = (value: number): number => (value === 0 ? 0 : 55 + value * 40);
  const at = index - 16;
  return [Math.floor(at / 36), Math.floor(at / 6) % 6, at % 6].map(step).join(',');
}

function styleOf(part: AnserJsonEntry): CSSProperties | undefined {
  const has = new Set(part.decorations);
  const isReverse = has.has('reverse');
  const front = colorOf(part.fg, part.fg_truecolor);
  const back = colorOf(part.bg, part.bg_truecolor);
  const paint = isReverse ? (front ?? 'var(--text)') : back;
  if (has.size === 0 && front === undefined && paint === undefined) return undefined;

  const lines = [
    has.has('underline') ? 'underline' : '',
    has.has('strikethrough') ? 'line-through' : '',
  ].filter((each) => each !== '');

  return {
    color: isReverse ? back : front,
    // Backgrounds are faint, so that any text is readable on them.
    background: paint === undefined ? undefined : `color-mix(in srgb, ${paint} 24%, transparent)`,
    fontWeight: has.has('bold') ? 700 : undefined,
    fontStyle: has.has('italic') ? 'italic' : undefined,
    opacity: has.has('dim') ? 0.75 : undefined,
    visibility: has.has('hidden') ? 'hidden' : undefined,
    textDecoration: lines.length > 0 ? lines.join(' ') : undefined,
  };
}
