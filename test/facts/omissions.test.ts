// Tests that the health line names the one input without which the requests wouldn't fail.
// `OMISSION_SEEDS=150 FIRST_SEED=5000` draws more sequences, of which about a third qualify.
import { expect, it } from 'vitest';
import { say } from '#scene/tell/story/testing/words.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import { findOnlyCause, namesCause } from './omissions.ts';
import { drawSequence } from './sequences.ts';

function check(seed: number): boolean {
  const { inputs } = drawSequence(seed);
  const found = findOnlyCause(inputs);
  if (found === undefined) return false;

  const line = found.line.map((each) => say('en', each)).join('. ');
  expect(namesCause(found.line, found.cause), `"${line}" should name ${found.cause}`).toBe(true);
  return true;
}

it.each([
  [5077, 'a scale to 0 beside a lost master'],
  [5141, 'a wrong selector without a quorum'],
  [5048, 'a cut between two workers'],
])('sequence %i has one cause, which the health line names: %s', (seed) =>
  expect(check(seed)).toBe(true),
);

it.each(seedsFrom('OMISSION_SEEDS', 1))(
  'if sequence %i has one cause, the line names it',
  (seed) => {
    check(seed);
  },
);
