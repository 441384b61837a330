// A Vitest setup file for `npm run test:mutation`. It skips the tests that the current run doesn't
// need, and reports which of Stryker's mutants each test reaches.
import { appendFileSync, readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeEach, expect } from 'vitest';
import { relative } from 'node:path';
import type { Reach } from './mutants.ts';

type HitsByMutant = Record<string, number>;

/** Instrumented code counts hits here. Without a current test, a hit counts as `static`. */
interface StrykerState {
  currentTestId?: string | undefined;
  mutantCoverage?: { static: HitsByMutant; perTest: Record<string, HitsByMutant> };
}

const stryker = ((globalThis as { __stryker__?: StrykerState }).__stryker__ ??= {});
const coverage = (stryker.mutantCoverage ??= { static: {}, perTest: {} });
const selected = new Set(JSON.parse(readFileSync('selected-tests.json', 'utf8')) as string[]);
const file = relative('.', expect.getState().testPath as string);

beforeEach(({ task, skip }) => {
  if (!selected.has(file) && !selected.has(task.fullName)) skip();
  stryker.currentTestId = task.fullName;
});

afterEach(() => {
  stryker.currentTestId = undefined;
});

afterAll(() => {
  for (const [test, hits] of Object.entries({ [file]: coverage.static, ...coverage.perTest })) {
    const reach: Reach = { test, mutantIds: Object.keys(hits) };
    appendFileSync('reached.jsonl', `${JSON.stringify(reach)}\n`);
  }

  Object.assign(coverage, { static: {}, perTest: {} });
});
