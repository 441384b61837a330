// Tests the stories of what the failure buttons reach. `EXPERIMENTS=180` runs both tables in full.
import { expect, it } from 'vitest';
import { seedsFrom } from '#test/testing/seeds.ts';
import { earlyRepairs, experiments } from './testing/experiments.ts';
import { runExperiment } from './testing/run-experiment.ts';

const always = [
  /^two masters off, (apply|worker after 5)/,
  /^a worker isolated, repair after 420/,
  /^one worker off, scale after (5 s, repaired 2|90 s$)/,
  /^the balancer off, (scale|get) after 5 s, repaired 2/,
];

const sample = [experiments, earlyRepairs].flatMap((table) => {
  // The stride is coprime with the size of each table, so even a few seeds give a varied sample.
  const picked = seedsFrom('EXPERIMENTS', 10).map((seed) => (seed * 19) % table.length);

  return table.filter(
    ({ title }, at) => picked.includes(at) || always.some((pattern) => pattern.test(title)),
  );
});

it.each(sample.map((each) => [each.title, each] as const))('%s', (_, experiment) =>
  expect(runExperiment(experiment).wrong).toEqual([]),
);
