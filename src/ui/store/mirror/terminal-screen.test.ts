import { describe, expect, it } from 'vitest';
import { pagerEnd, pagerStart } from '#api/meta/pager-codes.ts';
import { feedPager, openLine, type TerminalEntry, write } from './terminal-screen.ts';

type Written = readonly [TerminalEntry['kind'], string];
const after = (...parts: readonly Written[]): readonly TerminalEntry[] =>
  parts.reduce<readonly TerminalEntry[]>(
    (entries, [kind, text], id) => write(entries, kind, text, id),
    [],
  );
const texts = (...parts: readonly Written[]) => after(...parts).map(({ text }) => text);

describe('the screen of a terminal', () => {
  it('goes on with a line that was begun, also with what is typed behind it', () => {
    expect(texts(['stdout', 'a'], ['stdout', 'b\n'], ['stdout', 'c\n'])).toEqual(['ab\n', 'c\n']);
    expect(texts(['stdout', '/ # '], ['typed', 'ls\n'], ['stdout', 'bin\n'])).toEqual([
      '/ # ls\n',
      'bin\n',
    ]);
    expect(texts(['stdout', 'a\n'], ['typed', 'ls\n'])).toEqual(['a\n', 'ls\n']);
  });
  it('knows the line that is still open', () => {
    expect(openLine(after(['stdout', 'x\n/ # ']))).toBe('/ # ');
    expect(openLine(after(['stdout', 'x\n']))).toBe('');
    expect(openLine(undefined)).toBe('');
  });
  it('writes over a line after a carriage return', () => {
    expect(texts(['stdout', '10%\r20%'], ['stdout', '\r30%\n'])).toEqual(['30%\n']);
    expect(texts(['stdout', 'HTTP/1.1 200\r\n'])).toEqual(['HTTP/1.1 200\n']);
  });
  it('lets the oldest text of a flood scroll away', () => {
    const flood = [...'abc'].map((letter): Written => ['stdout', `${letter.repeat(1_000_000)}\n`]);
    expect(texts(...flood).map((text) => text[0])).toEqual(['b', 'c']);
  });
  it('is emptied by clear', () => {
    expect(
      texts(
        ['line', '# ls'],
        ['stdout', 'a\n'],
        ['line', '# clear'],
        ['stdout', '\u001b[H\u001b[2J\u001b[3J'],
      ),
    ).toEqual([]);
  });
  it('keeps what was there before watch', () => {
    const watch: Written = ['stdout', '\u001b[H\u001b[2JEvery 2s\n'];
    expect(texts(['stdout', 'a\n'], ['line', '# watch'], watch, watch)).toEqual([
      'a\n',
      '# watch',
      'Every 2s\n',
    ]);
  });
  it('leaves out bells and window titles, and keeps colours', () => {
    expect(texts(['stdout', '\u001b]0;title\u0007\u001b[31mred\u001b[0m\u0007\n'])).toEqual([
      '\u001b[31mred\u001b[0m\n',
    ]);
  });
});

it('pages only what less has marked, however it arrives', () => {
  const paged = (...outputs: string[]) => outputs.reduce(feedPager, undefined);
  expect(paged('a', `b${pagerStart}c`, `d${pagerEnd}e`, 'f')).toEqual({
    text: 'cd',
    isGrowing: false,
  });
  expect(paged(pagerStart, pagerEnd)).toBeUndefined();
});
