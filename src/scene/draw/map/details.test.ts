// What each layer of the map says about a pod, a Service, a node and a row, on literals.
import { expect, it } from 'vitest';
import {
  condition,
  crashing,
  LiteralCluster,
  waiting,
  type WorkloadParts,
} from '../../judge/diagnosis/testing/literal-cluster.ts';
import { say } from '../../tell/story/testing/words.ts';
import { describeMap } from './details.ts';
import { rowId, type LayerName } from './focus.ts';
import type { Fact } from './layer.ts';

/** The map with the row of `web` open. */
function describeWeb(layer: LayerName, parts: WorkloadParts, cluster = new LiteralCluster()) {
  const id = rowId(parts.kind ?? 'Deployment', 'team', 'web');
  const details = describeMap(cluster.workload('web', parts).application(), {
    subject: [id],
    layer,
  });

  return { ...details, row: details.rows[id] };
}

/** A bad fact is marked with `!`. */
const read = (facts: readonly Fact[] = []) =>
  facts
    .map(
      ({ text, tone }) => say('en', text).replaceAll('\u00a0', ' ') + (tone === 'bad' ? '!' : ''),
    )
    .join('; ');

const volume = (source: object) => ({ template: { volumes: [{ name: 'data', ...source }] } });
const claim = (claimName: string) => volume({ persistentVolumeClaim: { claimName } });
const asking = (requests: object) => ({ container: { resources: { requests } } });

it.each<[LayerName, WorkloadParts, string]>([
  ['status', {}, ''],
  ['status', { app: waiting('ContainerCreating') }, ''],
  ['status', { app: crashing(2) }, 'app: exit 2, 3 restarts!'],
  ['status', { app: crashing(137, 'OOMKilled') }, 'app: OOMKilled, 3 restarts!'],
  [
    'status',
    { app: { ...waiting('ErrImagePull'), image: 'a.io/web:9' } },
    "app: can't pull web:9!",
  ],
  [
    'status',
    {
      app: waiting('PodInitializing'),
      status: { initContainerStatuses: [{ name: 'setup', ...crashing() }] },
    },
    'init setup: exit 1, 3 restarts!; app: waiting',
  ],
  ['status', { kind: 'Pod', app: { ready: true, image: 'a.io/web:1' } }, 'container web:1'],
  ['versions', {}, 'web:1'],
  ['network', {}, '10.0.0.1:80'],
  ['network', { labels: {}, container: { ports: [{ containerPort: 81 }] } }, '10.0.0.1:81'],
  ['network', { status: { phase: 'Succeeded' } }, 'no address'],
  ['labels', { labels: { app: 'web', tier: 'a', 'pod-template-hash': 'x' } }, 'app=web; tier=a'],
  ['labels', { labels: { app: 'wbe' } }, 'app=wbe, not web!'],
  ['labels', { labels: {} }, 'lacks app=web!'],
  ['labels', { labels: { app: 'web', 'kubernetes.io/role': 'db' } }, 'app=web; …/role=db'],
  ['storage', {}, 'no data volumes'],
  ['storage', volume({ downwardAPI: {} }), 'data'],
  ['storage', volume({ emptyDir: {} }), 'emptyDir, deleted with the pod'],
  ['storage', volume({ hostPath: { path: '/data' } }), 'hostPath /data'],
  ['storage', volume({ configMap: { name: 'settings' } }), 'ConfigMap settings'],
  ['storage', volume({ configMap: { name: 'gone' } }), 'ConfigMap gone is missing!'],
  ['storage', volume({ secret: { secretName: 'gone', optional: true } }), 'Secret gone is missing'],
  ['storage', claim('gone'), 'PVC gone is missing!'],
  ['storage', claim('new'), 'new is Pending'],
  ['storage', claim('bound'), 'bound, 1Gi'],
])('%s says of a pod with %j: %s', (layer, parts, expected) => {
  const cluster = new LiteralCluster()
    .service('web')
    .put('ConfigMap', 'settings')
    .put('PersistentVolumeClaim', 'new', { spec: {} })
    .put('PersistentVolumeClaim', 'bound', {
      spec: {},
      status: { phase: 'Bound', capacity: { storage: '1Gi' } },
    });
  expect(Object.values(describeWeb(layer, parts, cluster).pods).map(read)).toEqual([expected]);
});

it.each<[LayerName, object, string]>([
  ['network', {}, '10.96.0.1:80; Ingress example.com/api'],
  ['network', { clusterIP: 'None' }, 'headless: no address; Ingress example.com/api'],
  [
    'network',
    { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] },
    '10.96.0.1:80; NodePort 30080; Ingress example.com/api',
  ],
  ['labels', {}, 'selects app=web'],
  ['labels', { selector: { app: 'wbe' } }, 'selects app=wbe!'],
])('%s says of a Service with %j: %s', (layer, spec, expected) => {
  const cluster = new LiteralCluster().service('web', spec).ingress('web');
  expect(Object.values(describeWeb(layer, {}, cluster).services).map(read)).toEqual([expected]);
});

const unschedulable = {
  spec: { nodeName: undefined },
  status: { phase: 'Pending', conditions: [condition('PodScheduled', 'False', 'Unschedulable')] },
};

/** The node w1 has a taint, and another pod has requested a quarter of it. */
const withBusyNode = () =>
  new LiteralCluster()
    .node('w1', {
      labels: { disk: 'ssd' },
      taints: [{ key: 'gpu', effect: 'NoSchedule' }],
      allocatable: { cpu: '2', memory: '1Gi', pods: '110' },
    })
    .workload('db', asking({ cpu: '500m', memory: '256Mi' }));

it.each<[LayerName, WorkloadParts, string]>([
  ['resources', asking({ cpu: '1500m', memory: '768Mi' }), 'has room for it'],
  ['resources', asking({ cpu: '2' }), 'needs 2 CPU, 1.5 free, 0.5 short!'],
  ['resources', asking({ memory: '1Gi' }), 'needs 1Gi, 768Mi free, 256Mi short!'],
  [
    'labels',
    { template: { nodeSelector: { disk: 'hdd' }, tolerations: [{ operator: 'Exists' }] } },
    'disk=ssd, not hdd!',
  ],
  ['labels', {}, "doesn't tolerate gpu:NoSchedule!"],
])('%s compares a waiting pod with %j with a node: %s', (layer, parts, expected) => {
  const { row } = describeWeb(layer, { ...parts, ...unschedulable }, withBusyNode());
  expect(read(row?.waiting?.cells['w1'])).toBe(expected);
});

it.each([
  ['Running', 'CPU 1.5 of 2; Memory 256Mi of 1Gi'],
  ['Succeeded', 'CPU 0.5 of 2; Memory 256Mi of 1Gi'],
])("with a %s pod that requests a core, the node's requests are %s", (phase, expected) => {
  const { nodes } = describeWeb(
    'resources',
    { ...asking({ cpu: '1' }), status: { phase } },
    withBusyNode(),
  );
  expect(read(nodes['w1'])).toBe(expected);
});

it.each([
  [{ schedule: '2 * * * *' }, 'next due in 120 s'],
  [{ schedule: '3 * * * *' }, 'next due in 3 min'],
  [{ schedule: '0 13 * * *' }, 'next due at 2026-01-01 13:00 UTC'],
  [{ schedule: '2 * * * *', suspend: true }, 'suspended'],
])('at 12:00, a CronJob with %j says: %s', (spec, expected) => {
  const { row } = describeWeb('status', { kind: 'CronJob', own: { spec }, pods: [] });
  expect(read(row?.open?.summary[0])).toBe(`Schedule ${spec.schedule}; ${expected}`);
});

it.each([
  [{ succeeded: 1 }, '1 of 2 done'],
  [{ failed: 2 }, '0 of 2 done; 2 failures, 6 allowed!'],
  [{ succeeded: 2, conditions: [condition('Complete', 'True')] }, 'Complete; 2 of 2 done'],
  [{ conditions: [condition('Failed', 'True', 'DeadlineExceeded')] }, 'Failed: DeadlineExceeded!'],
])('a Job with the status %j says: %s', (status, expected) => {
  const { row } = describeWeb('status', { kind: 'Job', own: { spec: { completions: 2 }, status } });
  expect(read(row?.open?.jobs['Job/web'])).toBe(expected);
});

it.each([
  [80, 4, [], '2 × 80 ÷ 50 rounds up to 4'],
  [52, 2, [], 'wants 2 pods'],
  [10, 2, [condition('AbleToScale', 'True', 'ScaleDownStabilized')], 'waiting to scale down'],
  [200, 5, [condition('ScalingLimited', 'True', 'TooManyReplicas')], 'held at its maximum'],
])(
  'an autoscaler that measures %i percent and wants %i pods',
  (used, desiredReplicas, conditions, expected) => {
    const cpu = (fields: object) => [{ type: 'Resource', resource: { name: 'cpu', ...fields } }];
    const cluster = new LiteralCluster().put('HorizontalPodAutoscaler', 'web', {
      spec: {
        scaleTargetRef: { kind: 'Deployment', name: 'web' },
        maxReplicas: 5,
        metrics: cpu({ target: { averageUtilization: 50 } }),
      },
      status: {
        currentReplicas: 2,
        desiredReplicas,
        conditions,
        currentMetrics: cpu({ current: { averageUtilization: used } }),
      },
    });

    expect(read(describeWeb('status', {}, cluster).row?.open?.summary[0])).toBe(
      `Autoscaler, 1 to 5 pods; CPU is at ${used}%, target 50%; ${expected}`,
    );
  },
);

it("doesn't count a work queue's pods against one completion", () => {
  const own = { spec: { parallelism: 3 }, status: { succeeded: 2 } };
  const { row } = describeWeb('status', { kind: 'Job', own });
  expect(read(row?.open?.jobs['Job/web'])).toBe('2 of 3 done');
});

it.each([
  [[], 'no metrics'],
  [[{ type: 'ContainerResource' }], 'wants 2 pods'],
])('an autoscaler with the metrics %j says: %s', (currentMetrics, expected) => {
  const cluster = new LiteralCluster().put('HorizontalPodAutoscaler', 'web', {
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 5 },
    status: { desiredReplicas: 2, currentMetrics },
  });
  expect(read(describeWeb('status', {}, cluster).row?.open?.summary[0])).toContain(expected);
});

it.each([
  [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }, 'only from 10.0.0.0/8'],
  [{ ports: [{ port: 80 }] }, ''],
])('a row whose policy has the rule %j says: %s', (rule, expected) => {
  const cluster = new LiteralCluster().policy('web', { policyTypes: ['Ingress'], ingress: [rule] });
  expect(read(describeWeb('network', {}, cluster).row?.facts)).toBe(expected);
});

it('tells a pod with only standard labels from one with none', () => {
  const { pods } = describeWeb('labels', { labels: { 'pod-template-hash': 'x' } });
  expect(Object.values(pods).map(read)).toEqual(['standard labels only']);
});
