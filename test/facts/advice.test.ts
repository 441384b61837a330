// Tests advice by following it: each change that a row advises is made, and the fault is repeated.
// `ADVICE_SEEDS=30` draws more apps.
import { expect, it } from 'vitest';
import { createRandom } from '#kernel/random.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { sumOf } from '#scene/record/request-counts.ts';
import type { Advice } from '#scene/judge/settings/advice.ts';
import { Outcomes } from '#session/playback/outcomes.ts';
import { newRun } from '#session/run/opening.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import { pick } from './sequences.ts';

const node = 'w2-k8s';
const hostname = 'kubernetes.io/hostname';

/** A Deployment with its Service. */
interface Part {
  readonly name: string;
  readonly replicas: number;
  readonly isDatabase?: boolean;
  /** Where its data is. */
  readonly volume?: 'emptyDir' | 'hostPath' | 'claim' | undefined;
  readonly isSpread?: boolean;
}

function drawApp(seed: number): readonly Part[] {
  const random = createRandom(seed, 'advice');
  return [
    { name: 'front', replicas: 1 + (seed % 2) },
    { name: 'api', replicas: pick(random, [1, 2, 3]), volume: pick(random, [undefined, 'claim']) },
    { name: 'admin', replicas: 2 - (seed % 2) },
    { name: 'db', replicas: 1, isDatabase: true, volume: pick(random, [undefined, 'emptyDir']) },
    { name: 'store', replicas: 1, isDatabase: true, volume: pick(random, [undefined, 'claim']) },
    { name: 'local', replicas: 1, isDatabase: true, volume: 'hostPath' },
  ];
}

function objectsOf({ name, replicas, isDatabase, volume, isSpread }: Part): readonly object[] {
  const labels = { app: name };
  const metadata = { name, labels };
  const [image, port, mountPath] = isDatabase
    ? ['postgres:16', 5432, '/var/lib/postgresql/data']
    : ['nginx', 80, '/data'];
  const source = {
    claim: { persistentVolumeClaim: { claimName: name } },
    hostPath: { hostPath: { path: `/srv/${name}` } },
    emptyDir: { emptyDir: {} },
  }[volume ?? 'emptyDir'];
  const spread = { maxSkew: 1, topologyKey: hostname, whenUnsatisfiable: 'ScheduleAnyway' };
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'example' }];

  const spec = {
    containers: [{ name, image, env, volumeMounts: volume && [{ name: 'data', mountPath }] }],
    volumes: volume && [{ name: 'data', ...source }],
    topologySpreadConstraints: isSpread && [{ ...spread, labelSelector: { matchLabels: labels } }],
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return [
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port }] } },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
      },
    },
  ];
}

const changes: Record<Advice['kind'], Partial<Part>> = {
  replicas: { replicas: 2 },
  spread: { isSpread: true },
  volume: { volume: 'claim' },
};

/** Starts the app on one node, changes it to `changed`, and lets that node fail until its pods are replaced. */
function loseNode(seed: number, app: readonly Part[], changed = app) {
  const bench = new Workbench({ ...newRun('default', seed), equipped: true });
  const { live } = bench;
  const apply = (parts: readonly Part[]) => {
    bench.apply(
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: parts.flatMap(objectsOf) }),
    );
    bench.wait(30);
  };

  // The databases are changed from the start, so that they too are on the node that fails.
  bench.run('kubectl cordon w1-k8s w3-k8s');
  apply(app.map((part, at) => (part.isDatabase && changed[at]) || part));
  bench.run('kubectl uncordon w1-k8s w3-k8s');
  apply(changed);

  const databases = app.filter(({ isDatabase }) => isDatabase);
  const psql = (name: string, sql: string) =>
    bench.attempt(`kubectl exec deploy/${name} -- psql -U postgres -c '${sql}'`).exitCode === 0;
  for (const { name } of databases)
    expect(psql(name, 'create table t (a int)') && psql(name, 'insert into t values (1)')).toBe(
      true,
    );
  for (const { name } of app.filter((part) => !part.isDatabase))
    live.perform({ do: 'traffic', name, target: `${name}.default:80`, ratePerSecond: 1 });
  bench.wait(5);

  const { event: root, atMs } = live.perform({ do: 'power', machine: node, on: false });
  bench.wait(380);
  live.perform({ do: 'power', machine: node, on: true });
  bench.wait(60);

  const now = live.scene.snapshot(live.nowMs);
  return {
    rows: new Outcomes(live.scene).describe({ root, atMs }, now)?.workloads ?? [],
    keptRows: databases.map(({ name }) => name).filter((name) => psql(name, 'select * from t')),
    failuresOf: (name: string) =>
      sumOf(live.scene.visits.of(name)?.counts.losses ?? [], ({ failed }) => failed),
  };
}

it.each(seedsFrom('ADVICE_SEEDS', 1))('the advice for app %i helps', (seed) => {
  const app = drawApp(seed);
  const first = loseNode(seed, app);
  const rowOf = ({ name }: Part) => first.rows.find((row) => row.name === name);
  const changed = app.map((part) => {
    const kind = rowOf(part)?.advice?.kind;
    return { ...part, ...(kind && changes[kind]) };
  });
  const second = loseNode(seed, app, changed);

  for (const part of app) {
    const { name, isDatabase } = part;
    const { kind, advice } = rowOf(part) ?? {};
    if (isDatabase) {
      expect(kind === 'emptied', `${name} is said to be empty`).toBe(
        !first.keptRows.includes(name),
      );
      // Its data is still on the old node, so the row only says that.
      if (part.volume === 'hostPath') continue;

      expect(advice?.kind, name).toBe(kind === 'emptied' ? 'volume' : undefined);
      expect(second.keptRows, 'with a volume').toContain(name);
    } else if (advice !== undefined)
      expect(second.failuresOf(name), `${advice.kind} for ${name}`).toBeLessThan(
        first.failuresOf(name) / 2,
      );
  }

  expect(new Set(first.rows.flatMap(({ advice }) => advice?.kind ?? []))).toEqual(
    new Set(Object.keys(changes)),
  );
});
