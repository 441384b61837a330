// Tests that a screen reader gets what is on the screen, and no flood.
import { expect, test } from 'vitest';
import { Announcements } from './announcements.ts';

const caption = (text: string) => ({ source: 'caption', text, isAnswer: false, recurs: true });
const step = (text: string) => ({ source: 'step', text, isAnswer: true });

test('a caption that is gone before its turn is dropped', () => {
  const all = new Announcements();
  const spoken = ['a', 'b', 'c', 'd'].map((text, at) => all.next([caption(text)], at * 1000));
  expect(spoken).toEqual(['a', undefined, undefined, 'd']);
});

test('a countdown is spoken once for each machine', () => {
  const all = new Announcements();
  const texts = ['w1 has 40 s', 'w1 has 9 s', 'w2 has 9 s', 'w1 has 2 s'];
  expect(texts.map((text, at) => all.next([caption(text)], at * 10_000))).toEqual([
    texts[0],
    undefined,
    texts[2],
    undefined,
  ]);
});

test('a step is spoken at once, again when it is reopened, and not again as a caption', () => {
  const all = new Announcements();
  expect(all.next([step('a')], 0)).toBe('a');
  expect(all.next([step('b')], 1)).toBe('b');
  expect(all.next([step('b'), caption('b')], 10_000)).toBeUndefined();
  expect(all.next([], 10_001)).toBeUndefined();
  expect(all.next([step('b')], 10_002)).toBe('b');
});
