// Breaks text into lines without a browser, so that the layout knows every height in advance.
import type { Sentence } from '#text/text.ts';
import type { Fact } from '#scene/draw/map/layer.ts';
import type { Text } from './plan.ts';

export const lineHeight = 15;
const barHeight = 14;
const iconWidth = 16;
/** In less room than this, an icon would cut the names beside it to pieces. */
const minWidthForIcon = 80;

function letterWidth(letter: string): number {
  if (/[ijl.,:;'|!\s]/.test(letter)) return 3.5;
  if (/[tfr/()1*-]/.test(letter)) return 5;
  if (/[mwMW%]/.test(letter)) return 10.8;
  return /[A-Z0-9=]/.test(letter) ? 8 : 7;
}

/** The layout measures every name, so the widths of ASCII are looked up. */
const asciiWidths = Array.from({ length: 128 }, (_, code) =>
  letterWidth(String.fromCharCode(code)),
);
/** That of a Korean syllable. */
const otherWidth = 11;

/** A slightly generous estimate for the map's 12.5-pixel text. */
export function measure(text: string, isBold = false): number {
  let width = 0;
  for (let at = 0; at < text.length; at++) width += asciiWidths[text.charCodeAt(at)] ?? otherWidth;
  return Math.ceil(width * (isBold ? 1.05 : 1));
}

/** Where a word may break, best first. An address, a tag or a label's value is read as one piece, and an address that can't be breaks in the middle. */
const breaks = [/(?<=[/:=])/, /(?<=^\d+\.\d+\.)(?=\d+\.\d)/, /(?<=[.-])|(?<=[a-z])(?=[A-Z])/];

/** A word stays whole if it can. Otherwise it breaks between its parts, or else anywhere. */
function piecesOf(word: string, fits: (text: string) => boolean, level = 0): readonly string[] {
  if (fits(word)) return [word];

  const pattern = breaks[level];
  if (pattern === undefined) return [...word];
  return word.split(pattern).flatMap((part) => piecesOf(part, fits, level + 1));
}

/** The lines of a text in `width` pixels. Joined, they are the text again. */
export function wrap(text: string, width: number, isBold = false): readonly string[] {
  const fits = (line: string) => measure(line.trimEnd(), isBold) <= width;
  if (fits(text)) return [text];

  const lines = [''];
  for (const piece of text.split(/(?<= )/).flatMap((word) => piecesOf(word, fits))) {
    const last = lines.at(-1) as string;
    if (last === '' || fits(last + piece)) lines[lines.length - 1] = last + piece;
    else lines.push(piece);
  }

  return lines;
}

/** More lines than this are a message for the inspector. The whole text is then its tooltip. */
const maxLines = 4;

export function wrapFacts(
  facts: readonly Fact[],
  width: number,
  say: (sentence: Sentence) => string,
): readonly Text[] {
  return facts.map(({ text, ...look }) => {
    const showsIcon = look.icon !== undefined && width >= minWidthForIcon;
    const room = width - (showsIcon ? iconWidth : 0);
    const whole = say(text);
    const lines = wrap(whole, room, look.tone === 'title');
    const kept = lines.length > maxLines ? [...lines.slice(0, maxLines - 1), '…'] : lines;
    return { ...look, showsIcon, whole, lines: kept };
  });
}

export const heightOfTexts = (texts: readonly Text[]): number =>
  texts.reduce((sum, { lines, bar }) => sum + lines.length * lineHeight + (bar ? barHeight : 0), 0);
