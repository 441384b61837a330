import { expect, test } from 'vitest';
import { memoryStorage } from '../saved/testing/browser.ts';
import { progressKey, readProgress } from './lesson-progress.ts';

const step = { place: { step: 1, answers: {} }, stepId: 'scale', attempt: { seed: 1 } };

test.each([
  ['{"done":["a"],"left":null}', { done: ['a'], left: {} }, true],
  [
    JSON.stringify({ left: { good: step, bad: { place: 7 } }, days: 'x' }),
    { left: { good: step }, days: [] },
    true,
  ],
  [
    '{"done":["a",7,"b"],"due":{"a/q":3,"b":"x"},"passes":{"a/q":1,"b":null}}',
    { done: ['a', 'b'], due: { 'a/q': 3 }, passes: { 'a/q': 1 } },
    true,
  ],
  ['{"done":', { done: [], current: '' }, true],
  ['{"done":["a","b"]}', { done: ['a', 'b'] }, false],
])(
  'progress %s keeps what can be read, and sets a damaged text aside',
  (text, expected, isDamaged) => {
    const storage = memoryStorage(new Map([[progressKey, text]]));
    expect(readProgress(storage)).toEqual(expect.objectContaining(expected));
    expect(storage.read(`${progressKey}.damaged`)).toBe(isDamaged ? text : undefined);
  },
);
