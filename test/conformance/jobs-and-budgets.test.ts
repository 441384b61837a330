// Our versions of the conformance tests for Jobs, CronJobs and PodDisruptionBudgets (sig-apps).
import { beforeAll, describe, expect, it } from 'vitest';
import {
  agnhost,
  busybox,
  ConformanceBench,
  type Json,
  type TestObject,
} from '../testing/conformance-bench.ts';
import { apps, core, set, conditionsOf } from './testing/workloads.ts';

const batch = '/apis/batch/v1/namespaces/default';
const policy = '/apis/policy/v1/namespaces/default';

describe('workloads', () => {
  let bench: ConformanceBench;
  const get = (path: string): TestObject => bench.done('GET', path);
  const items = (path: string): readonly TestObject[] =>
    (bench.done('GET', path) as unknown as { readonly items: readonly TestObject[] }).items;
  const pods = (selector: string): readonly TestObject[] =>
    items(`${core}/pods?labelSelector=${selector}`);
  const running = (selector: string): number =>
    pods(selector).filter(
      ({ metadata, status }) =>
        metadata.deletionTimestamp === undefined && status['phase'] === 'Running',
    ).length;
  const field =
    (path: string, name: string): (() => string) =>
    () =>
      String(get(path).status[name] ?? 0);
  const gone = (path: string): void =>
    bench.until(() => String(bench.ask('GET', path).status), '404');
  beforeAll(() => {
    bench = new ConformanceBench();
  });

  describe('Job, CronJob', () => {
    const job = (name: string, spec: Json, pod: Json, restartPolicy = 'Never'): Json => ({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name, labels: { e2e: name } },
      spec: {
        parallelism: 2,
        completions: 4,
        ...spec,
        template: {
          metadata: { labels: { job: name } },
          spec: { restartPolicy, terminationGracePeriodSeconds: 1, ...pod },
        },
      },
    });
    const pause = { containers: [{ name: 'c', image: agnhost, args: ['pause'] }] };
    const until = (name: string, type: string): void =>
      bench.until(
        () =>
          conditionsOf(get(`${batch}/jobs/${name}`))
            .filter(({ status }) => status === 'True')
            .map((each) => each.type)
            .join(),
        new RegExp(`\\b${type}\\b`),
      );

    it('a pod failure policy ignores a disruption', () => {
      const node =
        items('/api/v1/nodes').find(({ spec }) => spec['taints'] === undefined)?.metadata.name ??
        '';
      const script =
        '\n\t\t\tif [[ -r /data/foo ]]\n\t\t\tthen\n\t\t\t\texit 0\n\t\t\telif [[ $JOB_COMPLETION_INDEX -eq 0 ]]\n' +
        '\t\t\tthen\n\t\t\t\ttouch /data/foo\n\t\t\t\tsleep 1000000\n\t\t\telse\n\t\t\t\texit 1\n\t\t\tfi\n\t\t';
      const pod = {
        nodeSelector: { 'kubernetes.io/hostname': node },
        volumes: [
          { name: 'data', hostPath: { path: '/tmp/job-e2e/abc', type: 'DirectoryOrCreate' } },
        ],
        containers: [
          {
            name: 'c',
            image: busybox,
            command: ['/bin/sh', '-c'],
            args: [script],
            securityContext: { privileged: true },
            volumeMounts: [{ name: 'data', mountPath: '/data' }],
          },
        ],
      };
      const rules = [
        { action: 'Ignore', onExitCodes: { operator: 'In', values: [1] } },
        { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
      ];
      bench.done(
        'POST',
        `${batch}/jobs`,
        job(
          'disrupted',
          { completionMode: 'Indexed', backoffLimit: 0, podFailurePolicy: { rules } },
          pod,
        ),
      );

      const phases = (): string =>
        pods('job=disrupted')
          .map(({ status }) => String(status['phase']))
          .filter((phase) => phase !== 'Failed')
          .sort()
          .join();
      bench.until(phases, 'Running,Succeeded,Succeeded,Succeeded');

      const victim =
        pods('job=disrupted').find(({ status }) => status['phase'] === 'Running')?.metadata.name ??
        '';
      bench.done('POST', `${core}/pods/${victim}/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: victim, namespace: 'default' },
      });
      gone(`${core}/pods/${victim}`);
      until('disrupted', 'Complete');
    });

    it('adopts orphans and releases pods; is deleted with its pods; carries names and indexes', () => {
      bench.done('POST', `${batch}/jobs`, job('adopt', { parallelism: 2, completions: 2 }, pause));
      bench.until(() => String(running('job=adopt')), '2');

      const pod = pods('job=adopt')[0] as TestObject;
      const owner = (): string =>
        (get(`${core}/pods/${pod.metadata.name}`).metadata.ownerReferences ?? [])
          .map((each) => each.name)
          .join();
      // Wait until the Job is idle, so that only the patch can trigger a check of its pods.
      bench.sleep(5000);
      bench.done(
        'PATCH',
        `${core}/pods/${pod.metadata.name}`,
        { metadata: { ownerReferences: null } },
        'merge',
      );
      bench.until(owner, 'adopt');
      bench.done(
        'PATCH',
        `${core}/pods/${pod.metadata.name}`,
        { metadata: { labels: null } },
        'merge',
      );
      bench.until(owner, '');
      expect(get(`${core}/pods/${pod.metadata.name}`).metadata.finalizers).toBeUndefined();
      bench.done('POST', `${batch}/jobs`, job('left', { parallelism: 1, completions: 1 }, pause));
      bench.until(() => String(running('job=left')), '1');
      // By default, a Job's pods are orphaned, and the server warns about it.
      expect(bench.ask('DELETE', `${batch}/jobs/left`).headers['warning']).toContain(
        'child pods are preserved by default when jobs are deleted',
      );
      gone(`${batch}/jobs/left`);
      bench.sleep(5000);
      expect([running('job=left'), pods('job=left')[0]?.metadata.ownerReferences]).toEqual([
        1,
        undefined,
      ]);
      bench.done('DELETE', `${core}/pods?labelSelector=job%3Dleft`);
      bench.done('DELETE', `${batch}/jobs/adopt`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        propagationPolicy: 'Foreground',
      });
      gone(`${batch}/jobs/adopt`);
      expect(pods('job=adopt')).toHaveLength(0);

      bench.done(
        'POST',
        `${batch}/jobs`,
        job(
          'indexed',
          { completionMode: 'Indexed', completions: 4, parallelism: 2 },
          { containers: [{ name: 'c', image: busybox, command: ['/bin/sh', '-c', 'exit 0'] }] },
        ),
      );
      until('indexed', 'Complete');
      expect(
        pods('job=indexed')
          .map(({ metadata, spec }) => [
            metadata.annotations?.['batch.kubernetes.io/job-completion-index'],
            spec['hostname'],
          ])
          .sort(),
      ).toEqual([0, 1, 2, 3].map((n) => [String(n), `indexed-${n}`]));
    });

    it('a suspended Job is patched, updated, resumed, listed and deleted; its status is written by hand', () => {
      const path = `${batch}/jobs/manage`;
      const seen = bench.watch(`${batch}/jobs?watch=true&labelSelector=e2e%3Dmanage`).events;
      bench.done(
        'POST',
        `${batch}/jobs`,
        job(
          'manage',
          { suspend: true, parallelism: 2, completions: 2 },
          { containers: [{ name: 'c', image: busybox, command: ['/bin/sh', '-c', 'exit 0'] }] },
        ),
      );
      until('manage', 'Suspended');
      expect(
        bench.done('PATCH', path, { metadata: { labels: { 'e2e-job-label': 'manage' } } }).metadata
          .labels,
      ).toMatchObject({
        'e2e-job-label': 'manage',
      });

      const made = get(path);
      expect(
        bench.done('PUT', path, {
          ...made,
          spec: { ...made.spec, suspend: false },
          metadata: {
            ...made.metadata,
            annotations: { ...made.metadata.annotations, updated: 'true' },
          },
        }).spec['suspend'],
      ).toBe(false);
      until('manage', 'Complete');
      expect(items('/apis/batch/v1/jobs?labelSelector=e2e-job-label%3Dmanage')).toHaveLength(1);
      bench.done('DELETE', `${batch}/jobs?labelSelector=e2e-job-label%3Dmanage`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        propagationPolicy: 'Background',
      });
      gone(path);
      expect([...new Set(seen.map(({ type }) => type))]).toEqual(['ADDED', 'MODIFIED', 'DELETED']);

      const status = `${batch}/jobs/by-hand/status`;
      bench.done(
        'POST',
        `${batch}/jobs`,
        job('by-hand', { parallelism: 1, completions: 1, backoffLimit: 2 }, pause),
      );
      bench.until(field(`${batch}/jobs/by-hand`, 'active'), '1');

      const patched = bench.done(
        'PATCH',
        status,
        {
          metadata: { annotations: { patchedstatus: 'true' } },
          status: {
            conditions: [
              {
                type: 'CustomConditionType',
                status: 'True',
                reason: 'E2E',
                lastTransitionTime: '2027-03-01T00:00:00Z',
              },
            ],
          },
        },
        'merge',
      );
      expect(patched.metadata.annotations).toMatchObject({ patchedstatus: 'true' });

      const now = get(status);
      const later = conditionsOf(now).map((condition) =>
        condition.type === 'CustomConditionType'
          ? { ...condition, lastTransitionTime: '2027-03-01T00:01:01Z' }
          : condition,
      );
      const updated = bench.done('PUT', status, {
        ...now,
        status: { ...now.status, conditions: later },
      });
      expect(conditionsOf(updated)).toContainEqual(
        expect.objectContaining({
          type: 'CustomConditionType',
          lastTransitionTime: '2027-03-01T00:01:01Z',
        }),
      );
      // A running Job doesn't restart.
      expect(
        bench.ask('PUT', status, {
          ...updated,
          status: { ...updated.status, startTime: '2027-03-01T00:01:01Z' },
        }).status,
      ).toBe(422);
      bench.done('DELETE', `${batch}/jobs/by-hand`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        propagationPolicy: 'Background',
      });
    });

    it('CronJobs are concurrent, suspended, forbidden, replaced', () => {
      const cron = (name: string, concurrencyPolicy: string, more: Json = {}): Json => ({
        apiVersion: 'batch/v1',
        kind: 'CronJob',
        metadata: { name },
        spec: {
          schedule: '*/1 * * * ?',
          concurrencyPolicy,
          ...more,
          jobTemplate: {
            spec: {
              parallelism: 1,
              completions: 1,
              template: {
                metadata: { labels: { cron: name } },
                spec: {
                  restartPolicy: 'OnFailure',
                  containers: [{ name: 'c', image: busybox, command: ['sleep', '300'] }],
                },
              },
            },
          },
        },
      });
      for (const [name, rule, more] of [
        ['concurrent', 'Allow', {}],
        ['suspended', 'Allow', { suspend: true }],
        ['forbid', 'Forbid', {}],
        ['replace', 'Replace', {}],
      ] as const)
        bench.done('POST', `${batch}/cronjobs`, cron(name, rule, more));
      const active = (name: string): readonly { readonly name: string }[] =>
        (get(`${batch}/cronjobs/${name}`).status['active'] ?? []) as readonly {
          readonly name: string;
        }[];
      const counts = (): string =>
        ['concurrent', 'suspended', 'forbid', 'replace'].map((name) => active(name).length).join();
      bench.until(counts, '1,0,1,1', 90_000);

      const [forbidden, replaced] = [active('forbid')[0]?.name, active('replace')[0]?.name];
      bench.until(counts, '2,0,1,1', 90_000);
      bench.until(
        () => String(bench.ask('GET', `${batch}/jobs/${replaced ?? ''}`).status),
        '404',
        30_000,
      );
      expect(active('forbid')[0]?.name).toBe(forbidden);
      for (const name of ['concurrent', 'suspended', 'forbid', 'replace'])
        bench.done('DELETE', `${batch}/cronjobs/${name}`, {
          kind: 'DeleteOptions',
          apiVersion: 'v1',
          propagationPolicy: 'Background',
        });
      bench.until(
        () =>
          String(
            items(`${batch}/jobs`).filter(({ metadata }) =>
              /^(concurrent|forbid|replace)-/.test(metadata.name),
            ).length,
          ),
        '0',
      );
    });
  });

  describe('DisruptionController', () => {
    const budget = (name: string, spec: Json, labels: Json = {}): Json => ({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name, labels },
      spec: { selector: { matchLabels: { pdb: name } }, ...spec },
    });
    const replicas = (name: string, count: number): Json =>
      set('ReplicaSet', `pdb-${name}`, { pdb: name }, { replicas: count });
    const evict = (name: string): ReturnType<ConformanceBench['ask']> =>
      bench.ask('POST', `${core}/pods/${name}/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name, namespace: 'default' },
      });

    it('budgets are created, changed, listed and deleted; their status is observed and written', () => {
      const path = `${policy}/poddisruptionbudgets`;
      bench.done('POST', path, budget('one', { minAvailable: '1%' }, { e2e: 'pdb' }));
      bench.until(field(`${path}/one`, 'observedGeneration'), '1');
      bench.done('PATCH', `${path}/one`, { spec: { minAvailable: '2%' } }, 'strategic-merge');

      const one = get(`${path}/one`);
      bench.done('PUT', `${path}/one`, { ...one, spec: { ...one.spec, minAvailable: '3%' } });
      bench.until(field(`${path}/one`, 'observedGeneration'), '3');
      expect(
        bench.done(
          'PATCH',
          `${path}/one/status`,
          {
            status: {
              conditions: [
                {
                  type: 'TestPatched',
                  status: 'True',
                  reason: 'E2E',
                  message: '',
                  lastTransitionTime: '2027-03-01T00:00:00Z',
                },
              ],
              disruptedPods: { one: '2027-03-01T00:00:00Z' },
            },
          },
          'merge',
        ).status['disruptedPods'],
      ).toEqual({ one: '2027-03-01T00:00:00Z' });

      const now = get(`${path}/one`);
      expect(
        bench.done('PUT', `${path}/one/status`, {
          ...now,
          status: { ...now.status, disruptedPods: { two: '2027-03-01T00:00:00Z' } },
        }).status['disruptedPods'],
      ).toEqual({ two: '2027-03-01T00:00:00Z' });
      bench.done('POST', path, budget('two', { maxUnavailable: 1 }, { e2e: 'pdb' }));
      expect(items('/apis/policy/v1/poddisruptionbudgets?labelSelector=e2e%3Dpdb')).toHaveLength(2);
      bench.done('DELETE', `${path}?labelSelector=e2e%3Dpdb`);
      bench.until(() => String(items(`${path}?labelSelector=e2e%3Dpdb`).length), '0');
    });

    it('an eviction is blocked until the budget allows it', () => {
      const path = `${policy}/poddisruptionbudgets/block`;
      bench.done('POST', `${apps}/replicasets`, replicas('block', 3));
      bench.done('POST', `${policy}/poddisruptionbudgets`, budget('block', { minAvailable: 3 }));
      bench.until(field(path, 'currentHealthy'), '3');

      const name = pods('pdb=block')[0]?.metadata.name ?? '';
      expect(evict(name)).toMatchObject({
        status: 429,
        body: { reason: 'TooManyRequests', details: { causes: [{ reason: 'DisruptionBudget' }] } },
      });
      bench.done('PATCH', path, { spec: { minAvailable: 2 } });
      bench.until(() => String(evict(name).status), '201', 30_000);
      bench.done('PATCH', path, { spec: { minAvailable: 3 } });
      bench.until(field(path, 'currentHealthy'), '3');

      const other =
        pods('pdb=block').find(({ metadata }) => metadata.deletionTimestamp === undefined)?.metadata
          .name ?? '';
      expect(evict(other).status).toBe(429);
      bench.done('DELETE', path);
      bench.until(() => String(evict(other).status), '201', 30_000);
      bench.done('DELETE', `${apps}/replicasets/pdb-block`);
    });
  });
});
