// Plans the commands of `npm run test:long` for a given day and scale.

/** At this scale, everything runs instead of a sample. The nightly workflow uses it. */
export const fullScale = 40;

/** Parts of the paths of slow test files. CI runs a third of their tests. */
export const sampledFiles = [
  'lesson/tutor/tutor.test',
  'lesson/tutor/tested-advice',
  'lesson/tutor/causes',
  'ui/figures/figures.test',
  'scripted/drafts.test',
  'tell/story/truth.test',
  'judge/attribution/replay.test',
  // Each experiment has three seeds, so that is one seed of each.
  'scene/draw/timeline/experiments.test',
];

export interface LongRun {
  /** Days since 1970. Determines the seeds and the samples. */
  readonly day: number;
  /** From 1 to `fullScale`. */
  readonly scale: number;
  readonly lessons: readonly string[];
  readonly tasks: readonly string[];
}

/** Returns shell commands, keyed by part name. */
export function planLongRun({ day, scale, lessons, tasks }: LongRun): Record<string, string[]> {
  // A day uses at most 10,000 seeds, so no two days share one.
  const firstSeed = day * 10_000;
  const seeds = (count: number) => `--seeds ${firstSeed}..${firstSeed + count - 1}`;
  // Consecutive days take consecutive shards, so everything is eventually covered.
  const shards = Math.ceil(12 / scale);
  const shard = day % shards;
  const sample = (ids: readonly string[]) => ids.filter((_, at) => at % shards === shard).join(' ');
  const simulate = 'npm run -s simulate --';
  const playwright = 'LONG_TESTS=1 npx playwright test';
  return {
    cluster: [
      'LONG_TESTS=1 npx vitest run manifests diagnosis/problems large-cluster transcripts bundle/package pictures/map store/modes editor/snippets',
      `npx vitest run ${sampledFiles.join(' ')}`,
    ],
    install: ['LONG_TESTS=1 npx vitest run bundle/install'],
    stories: [
      `FIRST_SEED=${firstSeed} STORY_SEEDS=${25 * scale} npx vitest run story/truth story/evidence reducers/waits`,
      'EXPERIMENTS=180 npx vitest run story/experiments',
      `FIRST_SEED=${firstSeed} REPLAYS=${10 * scale} npx vitest run attribution/replay`,
      'BYSTANDERS=250 npx vitest run bystanders',
      'LONG_TESTS=1 npx vitest run scripted/drafts',
    ],
    health: [
      `FIRST_SEED=${firstSeed} HEALTH_SEEDS=${25 * scale} npx vitest run health-truth`,
      `FIRST_SEED=${firstSeed} FACTS_SEEDS=${25 * scale} PREDICTION_SEEDS=${4 * scale} OMISSION_SEEDS=${20 * scale} ABILITY_SEEDS=${10 * scale} ABILITY_LOOKS=2 ADVICE_SEEDS=${2 * scale} HARMLESS_SEEDS=${7 * scale} npx vitest run test/facts`,
    ],
    input: [
      'LONG_TESTS=1 npx vitest run test/verdicts',
      // The property tests get a new seed, and the workflow adds TERRARIUM_OPENAPI.
      `FIRST_SEED=${firstSeed} npx vitest run --project unit`,
      `npm run -s fuzz:manifests -- --shard ${shard + 1}/${shards}`,
      `FIRST_SEED=${firstSeed} UNDO_SEEDS=${3 * scale} npx vitest run undo-and-reload`,
      `FIRST_SEED=${firstSeed} SKIP_SEEDS=${3 * scale} npx vitest run session/skip`,
    ],
    user: [`FIRST_SEED=${firstSeed} USER_SEEDS=${200 * scale} npx vitest run test/user`],
    engines: [`${playwright} --project firefox --project webkit --workers 1`],
    browser: [
      `${playwright} --project 'desktop-*' --project 'phone-*' --fully-parallel --shard ${shard + 1}/${shards}`,
    ],
    course: [
      `npm run -s lessons -- --thorough ${sample(lessons)}`,
      `npm run -s tasks -- --thorough --seeds ${day}..${day + Math.ceil(scale / 8) - 1} ${sample(tasks)}`,
    ],
    tutor: [
      `npm run -s lessons -- --once ${sample(lessons)}`,
      `npm run -s lessons -- --mistakes ${sample(lessons)}`,
      `npm run -s tutor -- --seed ${day} --percent ${Math.min(100, 10 * scale)}`,
      `npm run -s tutor -- --ticks ${sample(lessons)}`,
      'npm run -s tutor -- --slow',
    ],
    seeds: [`${simulate} --mixed ${seeds(250 * scale)}`],
    presets: [
      `${simulate} --mixed --stored ${seeds(25 * scale)}`,
      `${simulate} --preset ha ${seeds(5 * scale)}`,
      `${simulate} --preset gke ${seeds(scale)}`,
    ],
    // These use fixed seeds, because another day's seeds might miss a rare bug.
    injected: [`${simulate} --injected`, `${simulate} --injected --stored`],
  };
}
