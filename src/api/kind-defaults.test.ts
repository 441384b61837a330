// Defaults and table columns of the built-in kinds.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from './meta/object.ts';
import { findKind } from './registry.ts';
import { type Parts, make, template, workload } from './testing/kind-objects.ts';

describe('defaults', () => {
  it('of a deployment', () => {
    expect(make('apps/v1', 'Deployment', { spec: workload })).toMatchObject({
      metadata: { generation: 1 },
      spec: {
        replicas: 1,
        revisionHistoryLimit: 10,
        progressDeadlineSeconds: 600,
        strategy: {
          type: 'RollingUpdate',
          rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' },
        },
        template: {
          spec: { restartPolicy: 'Always', containers: [{ imagePullPolicy: 'IfNotPresent' }] },
        },
      },
      status: {},
    });
    expect(make('apps/v1', 'Deployment', { spec: workload })).not.toHaveProperty(
      'spec.template.spec.enableServiceLinks',
    );
  });
  it('of a service', () => {
    expect(
      make('v1', 'Service', { spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } }),
    ).toMatchObject({
      spec: {
        sessionAffinity: 'None',
        internalTrafficPolicy: 'Cluster',
        externalTrafficPolicy: 'Cluster',
        allocateLoadBalancerNodePorts: true,
        ports: [{ port: 80, targetPort: 80, protocol: 'TCP' }],
      },
      status: { loadBalancer: {} },
    });
  });
  it('of a job: its pods carry its uid', () => {
    expect(
      make('batch/v1', 'Job', { spec: { template: template({}, { restartPolicy: 'Never' }) } }),
    ).toMatchObject({
      spec: {
        completions: 1,
        parallelism: 1,
        backoffLimit: 6,
        completionMode: 'NonIndexed',
        suspend: false,
        selector: { matchLabels: { 'batch.kubernetes.io/controller-uid': 'u' } },
        template: {
          metadata: {
            labels: {
              'job-name': 'web',
              'batch.kubernetes.io/job-name': 'web',
              'controller-uid': 'u',
            },
          },
        },
      },
    });
  });
  it('of a job without labels: it gets the labels of its pod template', () => {
    const spec = { template: template({ app: 'a' }, { restartPolicy: 'Never' }) };
    expect(make('batch/v1', 'Job', { spec }).metadata.labels).toEqual({
      app: 'a',
      'controller-uid': 'u',
      'job-name': 'web',
      'batch.kubernetes.io/controller-uid': 'u',
      'batch.kubernetes.io/job-name': 'web',
    });
    expect(
      make('batch/v1', 'Job', { metadata: { labels: { app: 'a' } }, spec }).metadata.labels,
    ).toEqual({ app: 'a' });
  });
  it('of a daemon set: how often its template changed is counted in an annotation', () => {
    const name = 'deprecated.daemonset.template.generation';
    const set = make('apps/v1', 'DaemonSet', { spec: workload });
    const next = (spec: object): unknown =>
      findKind('apps/v1', 'DaemonSet')?.prepareForUpdate?.(
        {
          ...set,
          metadata: { name: 'web' },
          spec: { ...(set as unknown as { spec: object }).spec, ...spec },
        } as unknown as ApiObject,
        set,
      ).metadata.annotations?.[name];
    expect([
      set.metadata.annotations?.[name],
      next({ minReadySeconds: 1 }),
      next({ template: template({ app: 'web' }, { hostPID: true }) }),
    ]).toEqual(['1', '1', '2']);
  });
  it('of secrets: stringData becomes data', () => {
    expect(make('v1', 'Secret', { stringData: { a: 'b' } })).toMatchObject({
      type: 'Opaque',
      data: { a: 'Yg==' },
    });
  });
  it('are idempotent', () => {
    for (const [apiVersion, kind, spec] of [
      ['apps/v1', 'Deployment', workload],
      ['apps/v1', 'StatefulSet', workload],
      ['apps/v1', 'DaemonSet', workload],
      ['apps/v1', 'ReplicaSet', workload],
      ['v1', 'Service', { ports: [{ port: 80 }] }],
    ] as const) {
      const object = make(apiVersion, kind, { spec });
      expect(findKind(apiVersion, kind)?.defaults(object), kind).toBe(object);
    }
  });
});

describe('lines of kubectl get', () => {
  const now = 1_700_000_600_000;
  const row = (apiVersion: string, kind: string, parts: Parts): unknown =>
    findKind(apiVersion, kind)?.row(
      {
        ...make(apiVersion, kind, {
          ...parts,
          metadata: { creationTimestamp: '2023-11-14T22:13:20Z', ...parts.metadata },
        }),
        ...(parts['status'] === undefined ? {} : { status: parts['status'] }),
      } as ApiObject,
      now,
    );
  const rows: readonly [string, string, Parts, readonly unknown[]][] = [
    [
      'apps/v1',
      'Deployment',
      {
        spec: { ...workload, replicas: 3 },
        status: { readyReplicas: 2, updatedReplicas: 3, availableReplicas: 2 },
      },
      ['web', '2/3', 3, 2, '10m', 'a', 'nginx:1.27', 'app=web'],
    ],
    [
      'v1',
      'Service',
      { spec: { type: 'ExternalName', externalName: 'db.example.com' } },
      ['web', 'ExternalName', '<none>', 'db.example.com', '<none>', '10m', '<none>'],
    ],
    [
      'v1',
      'Service',
      {
        spec: {
          type: 'NodePort',
          clusterIP: '10.96.0.1',
          clusterIPs: ['10.96.0.1'],
          selector: { app: 'web' },
          ports: [{ port: 80, nodePort: 30_080 }],
        },
      },
      ['web', 'NodePort', '10.96.0.1', '<none>', '80:30080/TCP', '10m', 'app=web'],
    ],
    [
      'v1',
      'Node',
      {
        metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } },
        spec: { unschedulable: true },
        status: {
          conditions: [{ type: 'Ready', status: 'True' }],
          addresses: [{ type: 'InternalIP', address: '1.2.3.4' }],
          nodeInfo: { kubeletVersion: 'v1.36.2' },
        },
      },
      [
        'web',
        'Ready,SchedulingDisabled',
        'control-plane',
        '10m',
        'v1.36.2',
        '1.2.3.4',
        '<none>',
        '<unknown>',
        '<unknown>',
        '<unknown>',
      ],
    ],
    [
      'batch/v1',
      'CronJob',
      {
        spec: {
          schedule: '*/5 * * * *',
          jobTemplate: { spec: { template: template({}, { restartPolicy: 'Never' }) } },
        },
      },
      ['web', '*/5 * * * *', '<none>', 'False', 0, '<none>', '10m', 'a', 'nginx:1.27', '<none>'],
    ],
    [
      'networking.k8s.io/v1',
      'Ingress',
      { spec: { rules: [{ host: 'example.com' }] } },
      ['web', '<none>', 'example.com', '', '80', '10m'],
    ],
    [
      'v1',
      'Event',
      {
        involvedObject: { kind: 'Pod', name: 'p', namespace: 'default' },
        type: 'Normal',
        reason: 'Pulled',
        message: 'x\n',
        source: { component: 'kubelet', host: 'n' },
        firstTimestamp: '2023-11-14T22:13:20Z',
        lastTimestamp: '2023-11-14T22:23:10Z',
        count: 3,
      },
      ['10s', 'Normal', 'Pulled', 'pod/p', '', 'kubelet, n', 'x', '10m', 3, 'web'],
    ],
    [
      'v1',
      'Endpoints',
      {
        subsets: [
          {
            addresses: [{ ip: '1' }, { ip: '2' }, { ip: '3' }, { ip: '4' }],
            ports: [{ port: 80 }],
          },
        ],
      },
      ['web', '1:80,2:80,3:80 + 1 more...', '10m'],
    ],
    [
      'v1',
      'ResourceQuota',
      { spec: {}, status: { hard: { pods: '2', 'limits.cpu': '1' }, used: { pods: '1' } } },
      ['web', 'pods: 1/2', 'limits.cpu: 0/1', '10m'],
    ],
  ];
  it.each(rows)('%s %s', (apiVersion, kind, parts, expected) =>
    expect(row(apiVersion, kind, parts)).toEqual(expected),
  );
});
