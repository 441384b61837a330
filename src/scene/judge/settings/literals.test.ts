// Tests the fields that are costly to play in a cluster, on literal objects.
import { expect, it } from 'vitest';
import { condition, withWeb } from '../diagnosis/testing/literal-cluster.ts';
import { say } from '../../tell/story/testing/words.ts';
import type { Application } from '../../model/application.ts';
import { ofAutoscaling } from './autoscaling.ts';
import { ofKubeletEviction } from './eviction.ts';
import { ofUnschedulable } from './scheduling.ts';
import { ofStoppedCall, ofUnevenLoad } from './services.ts';
import { sourceOfPod, type Setting } from './setting.ts';

const web = 'Deployment/team/web';

const told = (settings: readonly Setting[]): string =>
  settings.map(({ field, sentence }) => `${field.join('.')}: ${say('en', sentence)}`).join('\n');

const podOf = (app: Application) =>
  app.catalog.list('Pod').map(({ object }) => sourceOfPod(object, web));

it.each([
  [{ requests: { memory: '64Mi' } }, 'exceeded `requests.memory: 64Mi`'],
  [{}, 'has no `requests.memory`'],
])('names the request %j of a pod that was evicted under pressure', (resources, words) => {
  const message = 'The node was low on resource: memory. Container app was using 900000Ki, request';
  const app = withWeb({ container: { resources }, status: { message } }).application();

  expect(told(podOf(app).flatMap(ofKubeletEviction))).toContain(
    `spec.template.spec.containers.0.resources.requests.memory: Container \`app\` ${words}`,
  );
});

it.each([
  [['data'], '`persistentVolumeClaim.claimName: data` rules out 2 nodes.'],
  [['data', 'logs'], ''],
])('names a claim only if it is the sole one of %j', (claims, words) => {
  const volumes = claims.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const message =
    "0/3 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity.";
  const pods = podOf(withWeb({ template: { volumes } }).application());

  const settings = pods.flatMap((pod) => ofUnschedulable(pod, message));
  expect(settings.map(({ sentence }) => say('en', sentence)).join()).toBe(words);
});

it.each([
  ['no-local-endpoints', { externalTrafficPolicy: 'Local' }, '`externalTrafficPolicy: Local`'],
  ['source-range', { loadBalancerSourceRanges: ['10.0.0.0/8'] }, 'Ranges: [10.0.0.0/8]`'],
] as const)('names what stopped a call with %s', (kind, spec, words) => {
  const app = withWeb()
    .service('web', { type: 'LoadBalancer', ...spec })
    .application();
  const services = app.catalog.list('Service', 'team');

  expect(told(services.flatMap((each) => ofStoppedCall(app, each, { kind })))).toContain(words);
});

it.each([
  [true, ''],
  [false, 'trafficDistribution: PreferSameNode'],
])('names an uneven distribution unless every pod is overloaded (%s)', (isEveryPod, words) => {
  const app = withWeb({ pods: [{}, {}] })
    .service('web', { trafficDistribution: 'PreferSameNode' })
    .see({ wasOverloaded: (uid: string) => isEveryPod || uid === 'Pod/web-0' })
    .application();

  const settings = app.workloads.flatMap((workload) => ofUnevenLoad(app, workload));
  expect(settings.map(({ sentence }) => sentence.params['setting']).join()).toBe(words);
});

const policies = [{ type: 'Pods', value: 1, periodSeconds: 60 }];

it.each([
  ['TooFewReplicas', {}, 'minReplicas: 2'],
  [
    'ScaleDownLimit',
    { scaleDown: { policies } },
    'scaleDown.policies: [{type: Pods, value: 1, periodSeconds: 60}]',
  ],
  ['ScaleUpLimit', { scaleUp: { selectPolicy: 'Disabled' } }, 'scaleUp.selectPolicy: Disabled'],
  [
    'ScaleDownStabilized',
    { scaleDown: { stabilizationWindowSeconds: 900 } },
    'scaleDown.stabilizationWindowSeconds: 900',
  ],
  ['DesiredWithinRange', { scaleDown: { policies } }, ''],
])("names the field behind an autoscaler's %s", (reason, behavior, words) => {
  const scaleTargetRef = { kind: 'Deployment', name: 'web' };
  const app = withWeb()
    .put('HorizontalPodAutoscaler', 'web', {
      spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 9, behavior },
      status: { conditions: [condition('ScalingLimited', 'True', reason)] },
    })
    .application();

  expect(
    ofAutoscaling(app, web)
      .map(({ sentence }) => sentence.params['setting'])
      .join(),
  ).toBe(words);
});
