// Plays the story scripts and the experiments beside the shop and an app of the user's, and checks
// whose pods their sentences name. `SUBJECTS=300` runs them all.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { seedsFrom } from '#test/testing/seeds.ts';
import { experiments, followUps } from './testing/experiments.ts';
import { findMisranked } from './testing/misranked.ts';
import { playActions } from './testing/play.ts';

const folder = join(import.meta.dirname, 'testdata');
const company = [
  '50s kubectl apply -f - < demo-shop.yaml',
  '55s kubectl create namespace tools && kubectl -n tools create deployment wiki --image=nginx --replicas=6 && kubectl -n tools expose deployment wiki --port=80',
];

/** The script's own lines wait this long for those. */
const delaySeconds = 30;
const delayed = (line: string) =>
  line.replace(/^[\d.]+/, (at) => String(Number(at) + delaySeconds));

const scripts = readdirSync(folder)
  .filter((name) => name.endsWith('.txt'))
  .map((name) => {
    const [script = ''] = readFileSync(join(folder, name), 'utf8').split('----\n');
    return { name, lines: script.split('\n').filter((line) => !line.startsWith('#')) };
  });

const ofExperiments = experiments.map(({ title, fault, followUp, seconds }) => ({
  name: title,
  lines: [
    fault.hasOneMaster ? 'default seed 1' : 'ha seed 1',
    ...fault.actions.map((action) => `60s ${action}`),
    followUp ? `${60 + seconds}s ${followUps[followUp].replace('POD', '-l app=web')}` : '',
  ],
  repairMs: (delaySeconds + 80 + seconds) * 1000,
}));

const always = /^(worker-returns|drain-cordoned)\.txt/;
const sample = [scripts, ofExperiments].flatMap<{
  name: string;
  lines: string[];
  repairMs?: number;
}>((table) => {
  const picked = seedsFrom('SUBJECTS', 1).map((seed) => (seed * 1009) % table.length);
  return table.filter(({ name }, at) => picked.includes(at) || always.test(name));
});

it.each(sample)('$name', ({ lines: [cluster, ...actions], repairMs }) => {
  const { live, root } = playActions([cluster, ...company, ...actions.map(delayed)].join('\n'));
  const { scene } = live;
  for (const namespace of ['shop', 'tools'])
    expect(scene.snapshot(60_000).list('Pod', namespace)).toHaveLength(6);

  if (repairMs === undefined) {
    live.advance(live.nowMs + 420_000, () => scene.story(root)?.isOver !== false);
  } else {
    live.advance(repairMs);
    for (const { remedy } of scene.faults.active) if (remedy) live.perform(remedy);
    live.advance(repairMs + 20_000);
  }

  const inputs = scene.moments.all.filter(({ lane }) => lane === 'input' || lane === 'fault');
  const stories = inputs.slice(company.length).flatMap(({ id }) => scene.story(id) ?? []);
  expect(stories.flatMap((story) => findMisranked(story, scene, live.nowMs))).toEqual([]);
  expect(stories.flatMap(({ errors = [] }) => errors)).toEqual([]);
});
