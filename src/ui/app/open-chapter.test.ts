import { expect, it } from 'vitest';
import { chapterOfStep } from './open-chapter.ts';

const chapters = [
  { kind: 'controllers', step: 2 },
  { kind: 'scheduler', step: 4 },
  { kind: 'kubelet', step: 4 },
];

it.each([
  ['scheduler', 4, 'scheduler'],
  ['ready', 6, 'kubelet'],
  ['controllers', 7, 'controllers'],
  ['request', 5, undefined],
  ['kubelet', 3, undefined],
])('a step of the beat %s, as number %i, is in the chapter %s', (beat, number, kind) => {
  expect(chapterOfStep(chapters, { beat }, number)?.kind).toBe(kind);
});
