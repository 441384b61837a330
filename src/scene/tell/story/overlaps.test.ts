// Tests that, of several overlapping inputs, only the one that caused a timeout tells it.
import { expect, it } from 'vitest';
import { newRun, shopRun } from '#session/run/opening.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { parseAction } from './testing/play.ts';
import { say } from './testing/words.ts';
import type { Sentence } from '#text/text.ts';

const failsChecks = (machine: string) => new RegExp(`(stops using|checks fail on) .*${machine}`);

/** A sentence only counts its pods, so their names go before it. */
const withNames = (sentence: Sentence) =>
  `${sentence.params['names'] ?? ''} ${say('en', sentence)}`;

/** The inputs, two seconds apart, each with what only its story may tell. m1 has every leader. */
const cases: readonly (readonly [seconds: number, inputs: Record<string, readonly RegExp[]>])[] = [
  [
    20,
    {
      'off m1-k8s': [failsChecks('m1')],
      'off m2-k8s': [failsChecks('m2'), failsChecks('m3'), /m3 asks for votes/],
    },
  ],
  [
    20,
    {
      'off m2-k8s': [failsChecks('m2')],
      'off m3-k8s': [/m1 can't renew/],
      'freeze m1-k8s/kube-scheduler': [],
    },
  ],
  [
    370,
    {
      'off w1-k8s': [/marks .*w1/, /cart.* evicted/],
      'cut w2-k8s': [/marks .*w2/, /catalog.* evicted/],
    },
  ],
  [90, { 'off m1-k8s': [/marks .*m1/, /scheduler .* acquires/], 'off w2-k8s': [/marks .*w2/] }],
  [
    70,
    {
      'cut m3-k8s m1-k8s,m2-k8s,w1-k8s,w2-k8s,w3-k8s,load-balancer': [
        failsChecks('m3'),
        /marks .*m3/,
      ],
      'off w2-k8s': [/marks .*w2/],
    },
  ],
  [
    30,
    {
      'freeze m1-k8s/kube-scheduler': [/scheduler .* acquires/],
      'off m3-k8s': [failsChecks('m3')],
    },
  ],
  [
    40,
    {
      'off m1-k8s': [failsChecks('m1'), /manager .* acquires/],
      'kubectl -n shop scale deployment web --replicas=4': [/from 3 to 4/],
    },
  ],
  [15, { 'cut m2-k8s m3-k8s': [], 'off m2-k8s': [failsChecks('m2')] }],
  [70, { '{do: reboot, machine: w2-k8s}': [], 'off w2-k8s': [/marks .*w2/] }],
  [
    40,
    { 'off m1-k8s': [/becomes the leader/, /on m[23] acquires/], 'on m1-k8s': [/m1 .* rejoins/] },
  ],
  [20, { 'off m2-k8s': [], 'cut m1-k8s': [failsChecks('m3')] }],
  [20, { 'cut m1-k8s': [], 'off m2-k8s': [], heal: [/quorum again/, /election for term 5/] }],
  [70, { 'off w3-k8s': [/succeed again/], 'off docker.io': [] }],
];

for (const [seconds, inputs] of cases)
  it(Object.keys(inputs).join(', then '), () => {
    const bench = new Workbench(shopRun());
    const started = Object.keys(inputs).map((action) => {
      bench.wait(2);
      return { action, root: bench.live.perform(parseAction(action)).event };
    });
    bench.wait(seconds);

    const tellersOf = (pattern: RegExp) =>
      started
        .filter(({ root }) =>
          bench.live.scene
            .story(root)
            ?.steps.some(({ sentence }) => pattern.test(withNames(sentence))),
        )
        .map(({ action }) => action);

    for (const [action, patterns] of Object.entries(inputs))
      for (const pattern of patterns)
        expect.soft(tellersOf(pattern), String(pattern)).toEqual([action]);
  });

it.each([
  ['off m1-k8s', 'off m2-k8s', /m2 loses? power/],
  ['on m1-k8s', 'on m2-k8s', /m2 powers? on/],
  ['freeze w1-k8s/kubelet', 'freeze w2-k8s/kubelet', /froze kubelet on w2/],
])('the story of "%s" also tells "%s" half a second later', (first, second, pattern) => {
  const bench = new Workbench(shopRun());
  const { live } = bench;
  for (const action of [first, second].filter((each) => each.startsWith('on ')))
    live.perform(parseAction(action.replace('on ', 'off ')));
  bench.wait(5);

  const root = live.perform(parseAction(first)).event;
  live.advance(live.nowMs + 500);
  live.perform(parseAction(second));
  bench.wait(3);

  const steps = live.scene.story(root)?.steps ?? [];
  expect(steps.map(({ sentence }) => say('en', sentence)).join(' ')).toMatch(pattern);
});

it('a repair that lets a whole application go on repeats no sentence', () => {
  const bench = new Workbench(newRun(shopRun().preset));
  const actions = ['off load-balancer', 'kubectl apply -f - < demo-shop.yaml', 'on load-balancer'];
  const roots = actions.map((action) => {
    bench.wait(5);
    return bench.live.perform(parseAction(action)).event;
  });
  bench.wait(30);

  const { steps = [] } = bench.live.scene.story(roots.at(-1) ?? 0) ?? {};
  const sentences = steps.map(({ sentence }) => say('en', sentence));
  expect(sentences).toEqual([...new Set(sentences)]);
  expect(sentences.join(' ')).toMatch(/gets through.*creates ReplicaSets for .*cart/);
});
