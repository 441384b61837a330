// Tests that the caption says what nothing else on the page does, and contradicts nothing.
import { expect, it } from 'vitest';
import { subjectOfCaption, type Situation } from './caption-subject.ts';

const afterChange: Situation = {
  isPlayingChapter: false,
  isBetweenHops: false,
  keepsChapter: false,
  hasActivity: true,
  isInLesson: false,
  isToldByCard: false,
  hasCountdown: false,
  hasLostWorker: false,
  hasOutage: false,
  isTitle: false,
  hasResult: true,
  isAtRest: true,
  hasRoomForHint: true,
};
const embed = { hasActivity: false };
const lesson = { isInLesson: true };

it.each<[string, Partial<Situation>, string | undefined]>([
  ['a result that Activity has', {}, 'hint'],
  ['a change that is under way', { isAtRest: false }, undefined],
  ['the same in the title', { isAtRest: false, isTitle: true }, 'progress'],
  ['a countdown that Activity has', { hasCountdown: true, isAtRest: false }, undefined],
  ['a countdown without a story, as after a reload', { hasCountdown: true }, 'countdown'],
  ["a fault's chapter that goes on", { hasCountdown: true, keepsChapter: true }, 'chapter'],
  ['a countdown in the title', { hasCountdown: true, isTitle: true }, 'countdown'],
  ['a fault that has settled', { hasOutage: true, isAtRest: false }, 'outage'],
  ['a lost worker', { hasLostWorker: true, keepsChapter: true }, 'lost-worker'],
  ['slow motion about it', { hasLostWorker: true, isPlayingChapter: true }, 'chapter'],
  ['a result in an embed', embed, 'result'],
  ['a countdown in an embed', { ...embed, hasCountdown: true, keepsChapter: true }, 'countdown'],
  ['an untouched small embed', { ...embed, hasResult: false, hasRoomForHint: false }, undefined],
  ['a result in a lesson', lesson, 'result'],
  ['a new step of a lesson', { ...lesson, hasResult: false }, undefined],
  ["a lesson's question", { ...lesson, isToldByCard: true, hasCountdown: true }, undefined],
  ['slow motion in a lesson', { ...lesson, isToldByCard: true, isPlayingChapter: true }, 'chapter'],
  [
    "the end of that, below the lesson's result",
    { ...lesson, isToldByCard: true, isPlayingChapter: true, isBetweenHops: true },
    undefined,
  ],
])('%s', (_, situation, subject) => {
  expect(subjectOfCaption({ ...afterChange, ...situation })).toBe(subject);
});
