// Tests that what a workload's row predicts after a lost worker comes true. `PREDICTION_SEEDS=40` draws more apps.
import { expect, it } from 'vitest';
import { createRandom } from '#kernel/random.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { Outcomes } from '#session/playback/outcomes.ts';
import { newRun } from '#session/run/opening.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import { pick } from './sequences.ts';

const node = 'w2-k8s';
const hostname = 'kubernetes.io/hostname';
const unreachable = {
  key: 'node.kubernetes.io/unreachable',
  operator: 'Exists',
  effect: 'NoExecute',
};

/** Eight workloads that prefer w2, each with up to two of the things that may hold a pod there. */
function drawApp(seed: number): readonly object[] {
  const random = createRandom(seed, 'predictions');
  const preference = { matchExpressions: [{ key: hostname, operator: 'In', values: [node] }] };
  const nodeAffinity = {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }],
  };

  return [...'abcdefgh'].flatMap((name) => {
    const traits = [
      {},
      {},
      {},
      { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }] },
      { volumes: [{ name: 'data', hostPath: { path: `/srv/${name}` } }] },
      {
        nodeSelector: pick<object>(random, [{ [hostname]: node }, { 'kubernetes.io/os': 'linux' }]),
      },
      { tolerations: [{ ...unreachable, tolerationSeconds: pick(random, [undefined, 60, 600]) }] },
    ];
    const containers = [{ name: 'app', image: 'nginx' }];
    const metadata = { name, labels: { app: name } };
    const template = {
      metadata,
      spec: {
        containers,
        affinity: { nodeAffinity },
        ...pick(random, traits),
        ...pick(random, traits),
      },
    };

    const kind = pick(random, [
      'Deployment',
      'Deployment',
      'Deployment',
      'Deployment',
      'StatefulSet',
      'Pod',
    ]);
    const spec = {
      replicas: pick(random, [1, 1, 2]),
      selector: { matchLabels: metadata.labels },
      template,
    };
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    return [
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
      kind === 'Pod'
        ? { apiVersion: 'v1', kind, ...template }
        : { apiVersion: 'apps/v1', kind, metadata, spec },
    ];
  });
}

const checked = new Set<string>();

it.each(seedsFrom('PREDICTION_SEEDS', 2))('the rows of app %i come true', (seed) => {
  const bench = new Workbench({ ...newRun('default', seed), equipped: true });
  const { live } = bench;
  bench.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: drawApp(seed) }));
  bench.wait(40);

  const { event: root, atMs } = live.perform(parseAction(`${seed % 2 ? 'off' : 'cut'} ${node}`));
  const now = () => live.scene.snapshot(live.nowMs);
  const readRows = () => new Outcomes(live.scene).describe({ root, atMs }, now())?.workloads ?? [];
  bench.wait(70);

  const rows = readRows();
  bench.wait(20 * 60);

  const { problems } = bench.apps();
  for (const { ref, name, kind } of rows) {
    const pods = now()
      .records('pod')
      .filter(({ labels }) => labels['app'] === name);
    checked.add(kind);

    if (kind === 'evictedIn') {
      expect(readRows().find((row) => row.ref === ref)?.kind, ref).toBe('recovered');
    } else {
      expect(
        pods.filter(({ mark }) => mark === 'ready'),
        `${ref}: ${kind}`,
      ).toEqual([]);
    }

    const isRed = problems.some(
      ({ level, object, affects }) => level === 'broken' && [object, ...affects].includes(ref),
    );
    if (kind === 'untilNode') expect(isRed, `${ref} has a problem`).toBe(true);
  }
});

it('has checked both predictions', () => {
  expect([...checked]).toEqual(expect.arrayContaining(['untilNode', 'evictedIn']));
});
