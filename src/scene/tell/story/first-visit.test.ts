// On the first visit, any pair of power buttons and Break entries reports the true cause.
// `STORY_SEEDS=55 npx vitest run first-visit` tries every pair.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { Opening } from '#session/run/opening.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import { ownFaults } from '#ui/panels/story/own-faults.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { shortMachine } from '../../record/names.ts';
import { Witness } from './testing/false-claims.ts';

const { run } = JSON.parse(readFileSync('src/ui/generated/openings/shop.json', 'utf8')) as Opening;
const masters = ['m1-k8s', 'm2-k8s', 'm3-k8s'];
const workers = ['w1-k8s', 'w2-k8s', 'w3-k8s'];
const choices = [...workers, ...masters, 'worker', 'leader', 'cut', 'majority', 'freeze'];
const pairs = choices.flatMap((first, at) =>
  choices.slice(at + 1).map((second) => [first, second]),
);
// The stride is coprime with the number of pairs, so even a few seeds give a varied sample.
const sample = new Set(
  seedsFrom('STORY_SEEDS', 2).map((seed) => pairs[((seed - 1) * 8) % pairs.length] ?? []),
);

it.each([...sample])('%s, then %s', (...pair) => {
  const bench = new Workbench(run);
  const { live } = bench;
  const witness = new Witness(bench, masters);
  bench.wait(40);

  const roots = pair.flatMap((choice) => {
    bench.wait(12);

    const commands: readonly Command[] = choice.endsWith('-k8s')
      ? [{ do: 'power', machine: choice, on: false }]
      : (ownFaults([...live.scene.store.records()]).find(({ id }) => id === choice)?.commands ??
        []);

    for (const command of commands) {
      const atMs = live.nowMs;
      if (command.do === 'power')
        witness.faults.push({ machine: command.machine, isOff: true, atMs });
      if (command.do === 'fault')
        witness.faults.push({ machine: command.rule.from[0] ?? '', isOff: false, atMs });
    }

    return commands.map((command) => live.perform(command).event).slice(-1);
  });
  const stories = roots.flatMap((root) => bench.story(root) ?? []);
  expect(stories).toHaveLength(roots.length);
  expect(stories.flatMap((story) => [...witness.findFalse(story)])).toEqual([]);

  // Only losing a worker causes requests to fail, and the step must blame that worker.
  const lost = witness.faults
    .map(({ machine }) => machine)
    .filter((name) => workers.includes(name));
  const blamed = stories
    .flatMap(({ steps }) => steps.filter(({ id }) => id.startsWith('traffic:failing')))
    .flatMap(({ sentence }) => String(sentence.params['nodes']).split(', '));
  expect(blamed.length > 0).toBe(lost.length > 0);
  expect(lost.map(shortMachine)).toEqual(expect.arrayContaining(blamed));
});
