// Tests that an exam follows the weights, and that marks bring missed tasks back for review.
import { expect, it } from 'vitest';
import { countPoints, drawQuestions, type ExamPlan } from './exam.ts';
import type { Curriculum, TaskHead } from './lesson.ts';
import { findDue, mark, type Marks } from './marks.ts';
import { readCurricula } from './testing/folders.ts';

const cka = readCurricula()[0] as Curriculum;
const tasks = cka.domains.flatMap(({ items }) =>
  items.flatMap(({ id }) =>
    [1, 2].map((n): TaskHead => ({
      id: `${id}-${n}`,
      kind: 'build',
      items: [id],
      minutes: 5,
      needs: [],
      title: {},
    })),
  ),
);
const draw = (size: ExamPlan['size'], seed: number, from = tasks) =>
  drawQuestions({ curriculum: 'cka', size, seed }, cka, from);

it('gives each domain its share, and no task twice', () => {
  const seeds = Array.from({ length: 200 }, (_, seed) => seed);
  const [full, short] = [
    seeds.map((seed) => draw('full', seed)),
    seeds.flatMap((seed) => draw('short', seed)),
  ];
  for (const questions of full) expect(new Set(questions.map(({ id }) => id)).size).toBe(16);
  for (const { id, weight } of cka.domains) {
    for (const questions of full)
      expect(
        Math.abs(questions.filter(({ domain }) => domain === id).length - 0.16 * weight),
      ).toBeLessThan(1);
    expect(
      Math.abs((100 * short.filter(({ domain }) => domain === id).length) / short.length - weight),
    ).toBeLessThan(3);
  }
});

it('is the same for the same seed, and makes do with few tasks', () => {
  expect(draw('full', 7, tasks.toReversed())).toEqual(draw('full', 7));
  expect(draw('full', 8)).not.toEqual(draw('full', 7));
  expect(draw('full', 7, tasks.slice(0, 3))).toHaveLength(3);
});

it('gives points by goal, and none for goals that are met by doing nothing', () => {
  // The first goal is met from the start.
  const pointsFor = (...goals: readonly boolean[]) => {
    const verdict = Object.fromEntries(goals.map((met, at) => [at, { met, now: undefined }]));
    return countPoints([{ id: '', seed: 0, domain: '', verdict, given: ['0'] }]).points;
  };

  expect(pointsFor(true, true, true, true, true)).toBe(1);
  expect(pointsFor(true, true, true, true, false)).toBe(0.75);
  expect(pointsFor(true, false, false)).toBe(0);
  expect(pointsFor(false, true, true)).toBe(0.5);
  expect(pointsFor()).toBe(0);
});

it('brings a task back until it was done alone twice', () => {
  let marks: Marks = mark({ done: [], alone: [], due: {} }, 'a', 'missed', 10);
  expect([marks.done, findDue(marks, 10), findDue(marks, 11)]).toEqual([[], [], ['a']]);
  marks = mark(marks, 'a', 'helped', 11);
  expect(marks).toEqual({ done: ['a'], alone: [], due: { a: 12 } });
  marks = mark(marks, 'a', 'alone', 12);
  expect(marks).toEqual({ done: ['a'], alone: ['a'], due: { a: 19 } });
  expect(mark(marks, 'a', 'alone', 19).due).toEqual({});
  expect(mark(marks, 'a', 'missed', 19)).toEqual({ done: ['a'], alone: ['a'], due: { a: 20 } });
});
