// An incorrectly applied mutant would fail every test and inflate the score.
import { expect, it } from 'vitest';
import {
  applyMutant,
  areas,
  drawSample,
  instrument,
  sourcesOf,
  testsReaching,
  type Mutant,
} from './mutants.ts';

it('replaces exactly the mutated expression, and keeps its precedence', async () => {
  const content = '// 한글\nlet x = a ?? b ?? c + 1;';
  const { mutants } = await instrument([{ name: 'a.ts', content }]);
  expect(mutants.map((mutant) => applyMutant(content, mutant).split('\n')[1])).toEqual([
    'let x = ((a ?? b) && c + 1);',
    'let x = (a && b) ?? c + 1;',
    'let x = a ?? b ?? c - 1;',
  ]);
});

it('draws the same sample for the same seed, without repeats', () => {
  const items = [...'abcdefghij'];
  expect(drawSample(items, 3, 1)).toEqual(drawSample(items, 5, 1).slice(0, 3));
  expect(drawSample(items, 5, 1)).not.toEqual(drawSample(items, 5, 2));
  expect(drawSample(items, 99, 1).sort()).toEqual(items);
});

it.each([
  ['in a function', 'function', ['a.test.ts > calls it']],
  ['in a constant', 'constant', ['a.test.ts', 'a.test.ts > calls it']],
  ['in code that no test runs', 'unused', []],
])('selects the tests for a mutant %s', (_, id, tests) => {
  const all = ['function', 'constant', 'unused'].map(
    (each) => ({ id: each, fileName: 'a.ts' }) as Mutant,
  );
  const reaches = [
    { test: 'a.test.ts', mutantIds: ['constant'] },
    { test: 'a.test.ts > calls it', mutantIds: ['function'] },
    { test: 'b.test.ts > calls another file', mutantIds: ['elsewhere'] },
  ];
  expect(testsReaching({ id, fileName: 'a.ts' } as Mutant, all, reaches)).toEqual(tests);
});

it.each([...areas])('finds the sources of %s', (_name, folders) => {
  expect(sourcesOf(folders)).not.toEqual([]);
});
