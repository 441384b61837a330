import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { fullScale, planLongRun } from './long-plan.ts';
import { findTests } from './sort-tests.ts';

const lessons = Array.from({ length: 30 }, (_, at) => `lesson-${at}`);
const plan = (day: number, scale: number) => planLongRun({ day, scale, lessons, tasks: [] });
const lessonsOn = (day: number, scale: number) =>
  String(plan(day, scale)['course']).match(/lesson-\d+/g);

it('runs every part at night, at full scale', () => {
  const workflow = readFileSync('.github/workflows/long.yml', 'utf8');
  expect(parse(workflow).jobs.long.strategy.matrix.part).toEqual(Object.keys(plan(1, 1)));
  expect(workflow).toContain(`--scale ${fullScale}`);
});

it('runs every file that has tests only for the long run', () => {
  const commands = Object.values(plan(1, 1)).flat();
  const filters = commands.flatMap(
    (each) => /^LONG_TESTS=1 npx vitest run (.*)/.exec(each)?.[1]?.split(' ') ?? [],
  );
  const gate =
    /env\['(LONG_TESTS|TERRARIUM_MANIFESTS)|(tries|describe)Published|manifest(sFolder|Sources)/;

  const others = findTests().filter((file) => !filters.some((each) => file.includes(each)));
  expect(others.filter((file) => gate.test(readFileSync(file, 'utf8')))).toEqual([]);
});

it('names only test files that exist', () => {
  const filters = Object.values(plan(1, 1))
    .flat()
    .flatMap((each) => /npx vitest run (?!--)(.*)/.exec(each)?.[1]?.split(' ') ?? []);

  const files = findTests();
  expect(filters.filter((each) => !files.some((file) => file.includes(each)))).toEqual([]);
});

it('takes new seeds every day', () => {
  expect(String(plan(2, fullScale)['seeds'])).toContain('--seeds 20000..29999');
  expect(String(plan(3, 1)['seeds'])).toContain('--seeds 30000..30249');
});

it('plays every lesson once in twelve days, and every day at full scale', () => {
  const played = Array.from({ length: 12 }, (_, day) => lessonsOn(100 + day, 1)).flat();
  expect(played.toSorted()).toEqual(lessons.toSorted());
  expect(lessonsOn(100, fullScale)).toEqual(lessons);
});
