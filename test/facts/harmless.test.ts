// Tests that a harmless input isn't blamed for another input's outage. `HARMLESS_SEEDS=14` draws more.
import { expect, it } from 'vitest';
import { seedsFrom } from '#test/testing/seeds.ts';
import { tryAdditions } from './harmless.ts';

const additionsPerOutage = process.env['HARMLESS_SEEDS'] ? 6 : 2;

it.each(seedsFrom('HARMLESS_SEEDS', 2))('no harmless input is blamed for outage %i', (seed) => {
  const harmless = tryAdditions(seed, additionsPerOutage).filter(({ isHarmless }) => isHarmless);

  expect(harmless).not.toEqual([]);
  expect(harmless.filter(({ blame }) => blame.length > 0)).toEqual([]);
});
