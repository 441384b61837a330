// Reads a single- or double-quoted YAML scalar, with its escapes and folded lines.
import { TextCursor } from './text-cursor.ts';

/** Starts at the opening quote and ends after the closing one. */
export function readQuoted(cursor: TextCursor, style: 'single' | 'double'): string {
  const quote = style === 'single' ? "'" : '"';
  cursor.skip();

  let text = '';
  for (;;) {
    if (
      cursor.column === 0 &&
      (cursor.text.startsWith('---', cursor.index) ||
        cursor.text.startsWith('...', cursor.index)) &&
      cursor.isBlankOrEnd(3)
    )
      cursor.fail('found unexpected document indicator');
    if (cursor.isEnd()) {
      // libyaml reports the line after the last one.
      if (cursor.column !== 0) cursor.line++;
      cursor.column = 0;
      cursor.fail('found unexpected end of stream');
    }

    const character = cursor.at();
    if (style === 'single' && character === "'" && cursor.at(1) === "'") {
      text += "'";
      cursor.skip(2);
    } else if (character === quote) {
      cursor.skip();
      return text;
    } else if (style === 'double' && character === '\\')
      text += cursor.isBreak(1) ? readEscapedBreak(cursor) : readEscape(cursor);
    else if (cursor.isBlank() || cursor.isBreak()) text += readFoldedSpace(cursor);
    else {
      text += character;
      cursor.skip();
    }
  }
}

/**
 * Reads the whitespace between two words. Blanks within a line are kept; a single line break
 * becomes a space.
 */
export function readFoldedSpace(cursor: TextCursor, indent = 0): string {
  let blanks = '';
  for (; cursor.isBlank(); cursor.skip()) blanks += cursor.at();
  if (!cursor.isBreak()) return blanks;

  const firstBreak = cursor.readLine();
  const emptyLines = readEmptyLines(cursor, indent);
  return firstBreak.startsWith('\n') ? emptyLines || ' ' : firstBreak + emptyLines;
}

/**
 * Skips to the next word and returns the skipped line breaks. A tab before column `indent` is an
 * error.
 */
function readEmptyLines(cursor: TextCursor, indent: number): string {
  let breaks = '';
  while (cursor.isBlank() || cursor.isBreak()) {
    if (cursor.column < indent && cursor.at() === '\t')
      cursor.fail('found a tab character that violates indentation');
    if (cursor.isBlank()) cursor.skip();
    else breaks += cursor.readLine();
  }

  return breaks;
}

/** A backslash at the end of a line joins it to the next without a space. */
function readEscapedBreak(cursor: TextCursor): string {
  cursor.skip();
  cursor.skipLine();
  return readEmptyLines(cursor, 0);
}

function readEscape(cursor: TextCursor): string {
  const simple: Record<string, string> = {
    '0': '\0',
    a: '\x07',
    b: '\b',
    t: '\t',
    '\t': '\t',
    n: '\n',
    v: '\v',
    f: '\f',
    r: '\r',
    e: '\x1b',
    ' ': ' ',
    '"': '"',
    "'": "'",
    '\\': '\\',
    N: '\u0085',
    _: '\u00a0',
    L: '\u2028',
    P: '\u2029',
  };
  const c = cursor.at(1);
  // go-yaml lacks JSON's `\/`, but the tools pass JSON to another parser.
  const plain = c === '/' && /^\s*[[{"]/.test(cursor.text) ? c : simple[c];
  if (plain !== undefined) {
    cursor.skip(2);
    return plain;
  }

  const digits = { x: 2, u: 4, U: 8 }[c] ?? 0;
  if (digits === 0) cursor.fail('found unknown escape character');

  const hex = cursor.text.slice(cursor.index + 2, cursor.index + 2 + digits);
  if (hex.length < digits || !/^[0-9a-fA-F]+$/.test(hex))
    cursor.fail('did not find expected hexdecimal number');

  const code = parseInt(hex, 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff))
    cursor.fail('found invalid Unicode character escape code');
  cursor.skip(2 + digits);
  return String.fromCodePoint(code);
}
