// Ten experiments under visitors. Each does something to an unsafe app, changes one thing, and does
// it again. The manifests are the editor's examples, and the changes are those that they suggest.
import { readFileSync } from 'node:fs';
import type { PresetName } from '#actions/run.ts';
import { metrics } from '#api/add-ons/metrics.ts';

/** In virtual seconds. */
export type Span = readonly [from: number, to: number];

export interface Experiment {
  /** Also the name of its manifest. */
  readonly name: string;
  readonly contrast: string;
  readonly preset: PresetName;
  /** Lines for `story/testing/play.ts`. */
  readonly actions: readonly string[];
  /** The two attempts, each from its first action. The experiment ends with the second. */
  readonly before: Span;
  readonly after: Span;
}

export const scriptOf = ({ preset, actions }: Experiment, seed = 1): string =>
  [`${preset} seed ${seed}`, ...actions].join('\n');

const manifestOf = (name: string): string =>
  readFileSync(`src/ui/panels/editor/examples/experiments/${name}.yaml`, 'utf8').replace(
    /^(#.*\n)+/,
    '',
  );

const applyFile = (name: string, text: string): string =>
  JSON.stringify({
    do: 'run',
    machine: 'laptop',
    line: `kubectl apply -f ${name}`,
    file: { name, text },
  });

const applyUnsafe = (name: string): string => applyFile('hello.yaml', manifestOf(name));

/** By default, the change is to uncomment the manifest's lines. */
const applyChanged = (name: string, from = '# ', to = ''): string =>
  applyFile(`hello-${name}.yaml`, manifestOf(name).replaceAll(from, to));

const visitors = (ratePerSecond: number): string => `traffic hello.default:80 ${ratePerSecond}`;
const rollOut = 'kubectl rollout restart deployment hello';
const drain = 'kubectl drain {worker} --ignore-daemonsets';

function workerFailure(name: string, contrast: string, from?: string, to?: string): Experiment {
  const actions = [
    `60s ${applyUnsafe(name)}`,
    `75s ${visitors(5)}`,
    '90s off {worker}',
    '470s on {off}',
    `510s ${applyChanged(name, from, to)}`,
    '540s off {worker}',
  ];

  return { name, contrast, preset: 'default', actions, before: [90, 470], after: [540, 630] };
}

function slowRollout(name: string, contrast: string, from?: string, to?: string): Experiment {
  const actions = [
    `60s ${applyUnsafe(name)}`,
    `85s ${visitors(10)}`,
    `95s ${rollOut}`,
    `130s ${applyChanged(name, from, to)}`,
    `185s ${rollOut}`,
  ];

  return { name, contrast, preset: 'default', actions, before: [95, 130], after: [185, 240] };
}

export const experiments: readonly Experiment[] = [
  workerFailure(
    'replicas',
    'One replica is down for almost six minutes; three lose a third of their requests for under a minute.',
    'replicas: 1',
    'replicas: 3',
  ),
  workerFailure(
    'toleration',
    'The only replica is down for almost six minutes; with a toleration of 10 seconds, for about one.',
  ),
  workerFailure(
    'spread',
    'Three replicas on one worker are down for almost six minutes; spread out, they lose a third of their requests for under a minute.',
    'podAffinity:',
    'podAntiAffinity:',
  ),
  {
    name: 'pre-stop',
    contrast:
      'A rollout loses a few requests, and so does the one that adds preStop; the next loses none.',
    preset: 'default',
    actions: [
      `60s ${applyUnsafe('pre-stop')}`,
      `75s ${visitors(30)}`,
      `80s ${rollOut}`,
      `100s ${applyChanged('pre-stop')}`,
      `120s ${rollOut}`,
    ],
    before: [80, 100],
    after: [120, 140],
  },
  slowRollout(
    'readiness-probe',
    'A rollout takes the app down for about as long as it needs to start; with a readiness probe, it takes longer and loses nothing.',
  ),
  slowRollout(
    'strategy',
    'Recreate takes the app down until the new pods have started; RollingUpdate loses nothing.',
    'Recreate',
    'RollingUpdate',
  ),
  {
    name: 'disruption-budget',
    contrast:
      'Two drains in a row leave no ready pod for a while; with a budget, the second waits and nothing is lost.',
    preset: 'default',
    actions: [
      `60s ${applyUnsafe('disruption-budget')}`,
      `105s ${visitors(10)}`,
      `110s ${drain}`,
      `120s ${drain}`,
      '170s kubectl uncordon w1-k8s w2-k8s w3-k8s',
      // Both pods have ended up on the third worker.
      `175s ${rollOut}`,
      `255s ${applyChanged('disruption-budget')}`,
      `265s ${drain}`,
      `275s ${drain}`,
    ],
    before: [110, 170],
    after: [265, 350],
  },
  {
    name: 'autoscaler',
    contrast:
      'Three times the visitors overload the pod for as long as they stay; an autoscaler ends that within a minute.',
    preset: 'default',
    actions: [
      `55s ${applyFile('metrics-server.yaml', metrics)}`,
      `60s ${applyUnsafe('autoscaler')}`,
      `75s ${visitors(10)}`,
      `90s ${visitors(30)}`,
      `210s ${visitors(10)}`,
      `260s ${applyChanged('autoscaler')}`,
      `280s ${visitors(30)}`,
    ],
    before: [90, 210],
    after: [280, 400],
  },
  {
    name: 'startup-probe',
    contrast:
      'The liveness probe kills the app before it ever answers; with a startup probe, it answers after its 45 seconds.',
    preset: 'default',
    actions: [
      `60s ${applyUnsafe('startup-probe')}`,
      `62s ${visitors(5)}`,
      `180s ${applyChanged('startup-probe')}`,
    ],
    before: [60, 180],
    after: [180, 300],
  },
  {
    name: 'quorum',
    contrast:
      'Losing two masters costs no request; if a worker goes too, a third of them fail and nothing ends that.',
    preset: 'ha',
    actions: [
      `60s ${applyUnsafe('quorum')}`,
      `75s ${visitors(5)}`,
      '90s off m1-k8s',
      '90s off m2-k8s',
      '210s on m1-k8s',
      '210s on m2-k8s',
      '300s off m1-k8s',
      '300s off m2-k8s',
      '310s off {worker}',
    ],
    before: [90, 210],
    after: [300, 430],
  },
];
