// Tests the DaemonSet, StatefulSet, Job and namespace controllers against a fake API server.
import { describe, expect, test } from 'vitest';
import type { AnyObject } from './testing/fake-cluster.ts';
import { cluster, deployment } from './testing/start-controllers.ts';

describe('other workloads', () => {
  test('a DaemonSet runs on every node it fits, follows its template, and leaves nodes that repel it', () => {
    const fake = cluster();
    const set = (image: string): AnyObject => ({
      metadata: { name: 'agent' },
      spec: {
        selector: { matchLabels: { app: 'agent' } },
        updateStrategy: {
          type: 'RollingUpdate',
          rollingUpdate: { maxUnavailable: 1, maxSurge: 0 },
        },
        template: {
          metadata: { labels: { app: 'agent' } },
          spec: { containers: [{ name: 'a', image }] },
        },
      },
    });

    const place = (): void => {
      for (const pod of fake.list('pods', 'default'))
        if (pod.spec.nodeName === undefined)
          fake.put('pods', {
            ...pod,
            spec: {
              ...pod.spec,
              nodeName:
                pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution
                  .nodeSelectorTerms[0].matchFields[0].values[0],
            },
          });
    };

    const settle = (ms: number): void => {
      for (let passed = 0; passed < ms; passed += 100) {
        fake.run(100);
        place();
      }
    };

    fake.put('daemonsets', set('a:1'));
    settle(3000);
    expect(fake.list('pods', 'default').map(({ spec }: AnyObject) => spec.nodeName)).toEqual([
      'n1',
      'n2',
      'n3',
    ]);
    expect(fake.get('daemonsets', 'default/agent').status).toMatchObject({
      desiredNumberScheduled: 3,
      currentNumberScheduled: 3,
      numberReady: 3,
      numberAvailable: 3,
      updatedNumberScheduled: 3,
    });
    fake.put('daemonsets', set('a:2'));
    settle(10_000);
    expect(
      fake.list('pods', 'default').map(({ spec }: AnyObject) => spec.containers[0].image),
    ).toEqual(['a:2', 'a:2', 'a:2']);
    expect(
      fake.list('controllerrevisions', 'default').map(({ revision }: AnyObject) => revision),
    ).toEqual([1, 2]);
    fake.put('nodes', {
      ...fake.get('nodes', 'n3'),
      spec: {
        ...fake.get('nodes', 'n3').spec,
        taints: [{ key: 'dedicated', value: 'gpu', effect: 'NoExecute' }],
      },
    });
    settle(3000);
    expect(fake.get('daemonsets', 'default/agent').status).toMatchObject({
      desiredNumberScheduled: 2,
      numberReady: 2,
    });
  });

  test('a StatefulSet starts in order, replaces by name, updates from the top, shrinks from the top', () => {
    const fake = cluster();
    const set = (replicas: number, image: string): AnyObject => ({
      metadata: { name: 'db' },
      spec: {
        serviceName: 'db',
        replicas,
        podManagementPolicy: 'OrderedReady',
        selector: { matchLabels: { app: 'db' } },
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
        template: {
          metadata: { labels: { app: 'db' } },
          spec: { nodeName: 'n1', containers: [{ name: 'pg', image }] },
        },
      },
    });
    fake.put('statefulsets', set(3, 'pg:1'));

    const seen: string[] = [];
    for (let step = 0; step < 60; step++) {
      fake.run(50);

      const names = fake
        .list('pods', 'default')
        .map(({ metadata }: AnyObject) => metadata.name)
        .join(' ');
      if (seen.at(-1) !== names) seen.push(names);
    }

    expect(seen).toEqual(['', 'db-0', 'db-0 db-1', 'db-0 db-1 db-2'].slice(seen[0] === '' ? 0 : 1));
    expect(fake.get('statefulsets', 'default/db').status).toMatchObject({
      replicas: 3,
      readyReplicas: 3,
      availableReplicas: 3,
      updatedReplicas: 3,
      currentReplicas: 3,
    });
    fake.remove('pods', 'default/db-1');
    fake.run(3000);
    expect(
      fake
        .list('pods', 'default')
        .map(({ metadata }: AnyObject) => metadata.name)
        .sort(),
    ).toEqual(['db-0', 'db-1', 'db-2']);
    fake.put('statefulsets', set(3, 'pg:2'));
    fake.run(10_000);
    expect(
      fake.list('pods', 'default').map(({ spec }: AnyObject) => spec.containers[0].image),
    ).toEqual(['pg:2', 'pg:2', 'pg:2']);

    const { status } = fake.get('statefulsets', 'default/db');
    expect(status.currentRevision).toBe(status.updateRevision);
    fake.put('statefulsets', set(1, 'pg:2'));
    fake.run(5000);
    expect(fake.list('pods', 'default').map(({ metadata }: AnyObject) => metadata.name)).toEqual([
      'db-0',
    ]);
  });

  test('claims of a StatefulSet follow its retention policy on deletion and scale-down', () => {
    const fake = cluster();
    const set = (replicas: number, whenScaled: string): AnyObject => ({
      metadata: { name: 'db' },
      spec: {
        replicas,
        podManagementPolicy: 'Parallel',
        persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete', whenScaled },
        selector: { matchLabels: { app: 'db' } },
        template: {
          metadata: { labels: { app: 'db' } },
          spec: { nodeName: 'n1', containers: [{ name: 'pg', image: 'pg' }] },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
      },
    });
    const owners = (): string[] =>
      fake
        .list('persistentvolumeclaims', 'default')
        .map(
          ({ metadata }: AnyObject) =>
            `${metadata.name} ${metadata.ownerReferences[0].kind}/${metadata.ownerReferences[0].name}`,
        );
    fake.put('statefulsets', set(3, 'Retain'));
    fake.run(3000);
    expect(owners()).toEqual([
      'data-db-0 StatefulSet/db',
      'data-db-1 StatefulSet/db',
      'data-db-2 StatefulSet/db',
    ]);
    fake.put('statefulsets', set(2, 'Retain'));
    fake.run(3000);
    expect(owners()).toHaveLength(3);
    fake.put('statefulsets', set(1, 'Delete'));
    fake.run(3000);
    expect(owners()).toEqual(['data-db-0 StatefulSet/db', 'data-db-2 StatefulSet/db']);
    fake.remove('statefulsets', 'default/db');
    fake.run(3000);
    expect(fake.list('persistentvolumeclaims', 'default')).toEqual([]);
  });

  test('a Job runs until enough pods have succeeded, counts each once, and a CronJob makes Jobs on time', () => {
    const fake = cluster();
    fake.put('jobs', {
      metadata: { name: 'many' },
      spec: {
        completions: 3,
        parallelism: 2,
        completionMode: 'Indexed',
        backoffLimit: 6,
        selector: { matchLabels: { 'batch.kubernetes.io/job-name': 'many' } },
        template: {
          metadata: { labels: { 'batch.kubernetes.io/job-name': 'many' } },
          spec: {
            restartPolicy: 'Never',
            nodeName: 'n1',
            containers: [{ name: 'c', image: 'busybox' }],
          },
        },
      },
    });
    fake.run(3000);
    expect(
      fake
        .list('pods', 'default')
        .map(({ metadata }: AnyObject) => [
          metadata.annotations['batch.kubernetes.io/job-completion-index'],
          metadata.finalizers,
        ]),
    ).toEqual([
      ['0', ['batch.kubernetes.io/job-tracking']],
      ['1', ['batch.kubernetes.io/job-tracking']],
    ]);

    for (let round = 0; round < 3; round++) {
      for (const pod of fake.list('pods', 'default'))
        if (pod.status?.phase === 'Running')
          fake.setStatus(`pods/default/${pod.metadata.name}`, pod.metadata.uid, {
            phase: 'Succeeded',
            conditions: [],
          });
      fake.run(5000);
    }

    const { status } = fake.get('jobs', 'default/many');
    expect(status).toMatchObject({
      succeeded: 3,
      completedIndexes: '0-2',
      ready: 0,
      terminating: 0,
    });
    expect(status.conditions.map(({ type, reason }: AnyObject) => `${type} ${reason}`)).toEqual([
      'SuccessCriteriaMet CompletionsReached',
      'Complete CompletionsReached',
    ]);
    expect(
      fake
        .list('pods', 'default')
        .every(({ metadata }: AnyObject) => (metadata.finalizers ?? []).length === 0),
    ).toBe(true);
    fake.put('cronjobs', {
      metadata: { name: 'tick' },
      spec: {
        schedule: '*/5 * * * *',
        concurrencyPolicy: 'Allow',
        jobTemplate: {
          spec: {
            template: {
              spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] },
            },
          },
        },
      },
    });
    fake.run(301_000);
    expect(
      fake.list('jobs', 'default').map(({ metadata }: AnyObject) => metadata.name),
    ).toContainEqual(expect.stringMatching(/^tick-\d+$/));
    expect(fake.get('cronjobs', 'default/tick').status.lastScheduleTime).toMatch(/:\d[05]:00Z$/);
  });

  test('a Job that is over its deadline ends its pods and counts them as failed; a CronJob tells of Jobs that it did not make', () => {
    const fake = cluster();
    const template = {
      spec: {
        restartPolicy: 'Never',
        nodeName: 'n1',
        containers: [{ name: 'c', image: 'busybox' }],
      },
    };
    fake.put('cronjobs', {
      metadata: { name: 'tick', uid: 'u1' },
      spec: { schedule: '0 0 1 1 *', jobTemplate: { spec: { template } } },
    });

    const { uid } = fake.get('cronjobs', 'default/tick').metadata;
    const labels = { 'batch.kubernetes.io/job-name': 'late' };
    fake.put('jobs', {
      metadata: {
        name: 'late',
        ownerReferences: [
          { apiVersion: 'batch/v1', kind: 'CronJob', name: 'tick', uid, controller: true },
        ],
      },
      spec: {
        completions: 1,
        parallelism: 1,
        activeDeadlineSeconds: 5,
        selector: { matchLabels: labels },
        template: { ...template, metadata: { labels } },
      },
    });
    fake.run(4000);
    expect(fake.get('jobs', 'default/late').status).toMatchObject({ active: 1, ready: 1 });
    fake.run(4000);

    const { status } = fake.get('jobs', 'default/late');
    expect(status).toMatchObject({ failed: 1, ready: 0, terminating: 0 });
    expect(status.conditions.map(({ type, message }: AnyObject) => `${type}: ${message}`)).toEqual([
      'FailureTarget: Job was active longer than specified deadline',
      'Failed: Job was active longer than specified deadline',
    ]);
    expect(fake.recordedEvents).toContain(
      'UnexpectedJob: Saw a job that the controller did not create or forgot: late',
    );
    fake.put('jobs', {
      metadata: { name: 'foreign' },
      spec: {
        completions: 1,
        parallelism: 1,
        managedBy: 'example.com/mine',
        selector: { matchLabels: labels },
        template,
      },
    });
    fake.run(2000);
    expect(fake.get('jobs', 'default/foreign').status).toBeUndefined();
  });

  test('a namespace takes everything with it', () => {
    const fake = cluster();
    fake.put('namespaces', {
      metadata: { name: 'shop' },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
    fake.run(1000);
    expect(fake.get('serviceaccounts', 'shop/default')).toBeDefined();
    expect(fake.get('configmaps', 'shop/kube-root-ca.crt').data).toEqual({ 'ca.crt': 'CA' });
    fake.put('deployments', { ...deployment(2), metadata: { name: 'web', namespace: 'shop' } });
    fake.run(5000);
    fake.remove('namespaces', 'shop');
    fake.run(60_000);
    expect(fake.get('namespaces', 'shop')).toBeUndefined();
    expect(fake.list('pods', 'shop')).toEqual([]);
  });

  test('deletes many namespaces at once, with twenty times the usual rate limit', () => {
    const fake = cluster();
    const names = Array.from({ length: 40 }, (_, index) => `shop-${index}`);
    for (const name of names)
      fake.put('namespaces', {
        metadata: { name },
        spec: { finalizers: ['kubernetes'] },
        status: { phase: 'Active' },
      });
    fake.run(10_000);
    for (const name of names) fake.remove('namespaces', name);
    fake.run(25_000);
    expect(names.filter((name) => fake.get('namespaces', name) !== undefined)).toEqual([]);
  });
});
