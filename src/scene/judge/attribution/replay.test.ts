// Lets the simulator judge who pays for an outage, and who gets the credit for its end. If leaving an
// input out removes either, it has to go to such an input. `REPLAYS=100` draws more sequences.
import { expect, it } from 'vitest';
import { seedsFrom } from '#test/testing/seeds.ts';
import { judgeSequence } from './testing/judge.ts';
import { parseAction } from '../../tell/story/testing/play.ts';
import { drawSequence, firstInputMs, sequenceOf, setKey } from './testing/sequences.ts';
import type { Options } from './testing/sequences.ts';

const plain: Options = {
  target: 'site',
  replicas: 1,
  siteProbe: 'shallow',
  isSlowToStart: false,
  hasPageProbes: true,
};
const exec = (name: string, line: string) => `kubectl exec deploy/${name} -- ${line}`;
const scale = (name: string, count: number) => `kubectl scale deploy/${name} --replicas=${count}`;

it.each<[string, Partial<Options>, readonly string[], readonly string[]]>([
  [
    'a file that a probe looks for, and not one that nothing reads',
    {},
    [
      exec('cache', 'touch /tmp/busy'),
      exec('cache', 'touch /tmp/note'),
      '',
      '',
      exec('cache', 'rm /tmp/busy'),
    ],
    ['outage', 'recovery'],
  ],
  [
    'the key of a mounted ConfigMap that is read, and not a later one',
    { target: 'pages' },
    [setKey('page', 'index.html', null), setKey('page', 'about.html', 'about')],
    ['outage'],
  ],
  [
    'a server that a readiness probe checks',
    { siteProbe: 'deep' },
    [scale('cache', 0), '', '', '', scale('cache', 1)],
    ['outage', 'recovery'],
  ],
  [
    'a variable that a new container starts with',
    {},
    [setKey('settings', 'CACHE_ADDR', 'cache:6380'), 'kubectl rollout restart deploy/site'],
    ['outage'],
  ],
  [
    'the scale-up of an app that is slow to start',
    { siteProbe: 'none', isSlowToStart: true },
    [scale('site', 4)],
    ['outage'],
  ],
  [
    'a wrong port, and then a server that a readiness probe checks',
    { siteProbe: 'deep' },
    [
      `kubectl patch service site -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`,
      scale('cache', 0),
    ],
    ['outage', 'outage'],
  ],
])('blames %s', (_, options, lines, judged) => {
  const inputs = lines
    .map((name, at) => ({ name, atMs: firstInputMs + at * 8000, commands: [parseAction(name)] }))
    .filter(({ name }) => name !== '');
  const verdicts = judgeSequence(sequenceOf({ ...plain, ...options }, inputs));

  expect(
    verdicts.filter(({ result }) => result === 'right').map(({ about }) => about),
    JSON.stringify(verdicts),
  ).toEqual(judged);
  expect(verdicts.filter(({ result }) => result === 'wrong')).toEqual([]);
});

/** It breaks a server again four seconds after its fix. */
const relapseSeed = 208_230_006;

it.each([...new Set([...seedsFrom('REPLAYS', 4), relapseSeed])])(
  'sequence %i has no wrong owner',
  (seed) => {
    const sequence = drawSequence(seed);
    const wrong = judgeSequence(sequence).filter(({ result }) => result === 'wrong');
    const inputs = sequence.inputs.map(({ atMs, name }) => `${atMs / 1000}s ${name}`);

    expect(
      wrong.map(({ explanation }) => explanation),
      [sequence.summary, ...inputs].join('\n'),
    ).toEqual([]);
  },
);
