// Tests which lesson comes next.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { SavedStep } from '#lesson/attempt.ts';
import { importLibrary, lessonAfterTask, nextLessonId } from './lesson-library.ts';

const library = await importLibrary('en');
const at = (step: number): SavedStep => ({ place: { step, answers: {} }, stepId: '', attempt: {} });
const done = ['tour', 'first-pod'];

it.each([
  ['a later lesson was finished', { done: [...done, 'dns'], left: {}, last: 'dns' }, 'look-around'],
  ['a later lesson was only opened', { done, left: { dns: at(0) }, last: 'dns' }, 'look-around'],
  ['one was left halfway', { done, left: { labels: at(2), dns: at(0) }, last: 'dns' }, 'labels'],
  ['two were left halfway', { done, left: { labels: at(2), dns: at(1) }, last: 'dns' }, 'dns'],
])('continues with the right lesson after %s', (_, progress, id) => {
  expect(nextLessonId(library, progress)).toBe(id);
});

it('doesn’t return to a lesson that was finished before it gained a step', () => {
  const { localStorage } = JSON.parse(readFileSync('test/stored/format-1/profile.json', 'utf8'));
  const old = JSON.parse(localStorage['terrarium.lessons']) as { done: string[] };
  const progress = { done: [...old.done, 'tour'], left: {}, last: 'first-pod' };
  expect(nextLessonId(library, progress)).toBe('look-around');
  expect(nextLessonId(library, { ...progress, done: [...progress.done, 'look-around'] })).toBe(
    'first-manifest',
  );
});

it('goes from a lesson’s task to the following lesson, and from no other task', () => {
  const progress = { done: ['first-pod'], left: {}, last: 'start-two-pods' };
  expect(lessonAfterTask(library, progress, 'start-two-pods')).toBe('look-around');
  expect(lessonAfterTask(library, progress, 'write-a-pod')).toBeUndefined();
});
