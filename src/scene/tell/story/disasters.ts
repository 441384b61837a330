// Predefined failure scenarios. Each has a run that sets everything up, and the commands that cause
// the fault. Leaders are looked up in the scene when the fault begins.
import { defineTexts } from '#text/text.ts';
import {
  defaultEpochMs,
  protocolVersion,
  type PresetName,
  type RecordedInput,
  type Run,
} from '#actions/run.ts';
import type { Command } from '#actions/command.ts';
import type { Sentence } from '../../record/sentences.ts';
import type { SceneRecord } from '../../record/records.ts';
import { followersOf, leaderOf, type LeaderProgram } from '../../model/leaders.ts';

const disasterTexts = defineTexts('disaster', {
  'worker-dies': 'A worker dies',
  'master-cut-off': 'One master is cut off',
  'scheduler-freezes': 'The scheduler leader freezes',
  'majority-lost': 'etcd loses quorum',
  'all-masters-die': 'All masters die, but traffic continues',
  'bad-image': 'A bad image rolls out',
  'registry-down': 'A registry is down',
  'certificate-expires': 'A certificate expires',
});

/** A predefined failure scenario. `atMs` is a virtual time. */
export interface Disaster {
  readonly id: string;
  readonly title: Sentence;
  /** Played up to `atMs` before anything breaks. */
  readonly run: Run;
  readonly atMs: number;
  /** Builds the fault from the scene at `atMs`. The commands all run at once, in this order. */
  readonly faults: (scene: Iterable<SceneRecord>) => readonly Command[];
  /**
   * The index of the command in `faults` whose story is narrated. Faults share the first one's
   * story.
   */
  readonly tells: number;
}

/** In every preset used here, a running cluster has its nodes and system pods by this time. */
const clusterReadyMs = 60_000;
const readyMs = 90_000;

const line = (text: string): Command => ({ do: 'run', machine: 'laptop', line: text });
const off = (machine: string): Command => ({ do: 'power', machine, on: false });

/** Six replicas of a web server, their Service, and a traffic client. */
const visitedSite: readonly RecordedInput[] = [
  {
    atMs: clusterReadyMs,
    command: line('kubectl create deployment web --image=nginx:1.27 --replicas=6'),
  },
  { atMs: clusterReadyMs + 10_000, command: line('kubectl expose deployment web --port=80') },
  {
    atMs: clusterReadyMs + 15_000,
    command: { do: 'traffic', name: 'client', target: 'web.default', ratePerSecond: 10 },
  },
];

function disaster(
  id: keyof typeof disasterTexts,
  preset: PresetName,
  faults: Disaster['faults'],
  tells = 0,
): Disaster {
  const run: Run = {
    version: protocolVersion,
    preset,
    seed: 1,
    epochMs: defaultEpochMs,
    start: 'stored',
    inputs: visitedSite,
  };

  return { id, title: disasterTexts[id](), run, atMs: readyMs, faults, tells };
}

const leader = (records: Iterable<SceneRecord>, program: LeaderProgram): string =>
  leaderOf(records, program) ?? 'm1-k8s';

export const disasters: readonly Disaster[] = [
  disaster('worker-dies', 'default', () => [off('w2-k8s')]),
  disaster('master-cut-off', 'ha', (records) => {
    const machine = leader(records, 'etcd');
    return [
      { do: 'fault', name: `cut-${machine}`, rule: { kind: 'cut', from: [machine], to: ['*'] } },
    ];
  }),
  disaster('scheduler-freezes', 'ha', (records) => [
    { do: 'freeze', machine: leader(records, 'kube-scheduler'), process: 'kube-scheduler' },
  ]),
  disaster('majority-lost', 'ha', (records) => followersOf(records, 'etcd').slice(0, 2).map(off)),
  disaster('all-masters-die', 'ha', () => ['m1-k8s', 'm2-k8s', 'm3-k8s'].map(off)),
  disaster('bad-image', 'default', () => [
    line('kubectl set image deployment/web nginx=nginx:9.99'),
  ]),
  disaster(
    'registry-down',
    'default',
    () => [off('docker.io'), line('kubectl create deployment shop  --image=httpd:2.4')],
    1,
  ),
  disaster('certificate-expires', 'default', () => [
    { do: 'skew', machine: 'm-k8s', ms: 400 * 86_400_000 },
  ]),
];
