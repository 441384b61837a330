import { expect, it } from 'vitest';
import { LiteralHistory, ownedBy } from '../../../model/closeups/testing/literal-history.ts';
import { say } from '../testing/words.ts';
import { nameOfView } from '../views.ts';
import { stateOf } from './states.ts';

/** The sentence, the term and the close-up's name. */
function describe(ref: string, history: LiteralHistory) {
  const state = stateOf(ref, history.snapshot());
  return (
    state && [
      say('en', state.sentence),
      state.about && say('en', state.about),
      state.closeUp && nameOfView(state.closeUp),
    ]
  );
}

const sentenceOf = (ref: string, history: LiteralHistory) => describe(ref, history)?.[0];
const cluster = () => new LiteralHistory();
const clusterWide = { namespace: '' };

const template = (image: string) => ({ spec: { containers: [{ name: 'app', image }] } });
const ready = { conditions: [{ type: 'Ready', status: 'True' }] };

it('tells a bare pod from one that a controller replaces', () => {
  const history = cluster()
    .pod('solo')
    .pod('db-0', { metadata: ownedBy('StatefulSet', 'db') });
  expect(describe('Pod/shop/solo', history)).toEqual([
    'solo is Ready on w1.',
    "This pod has no **owner**. Nothing replaces it if it's deleted or its node fails.",
    'life',
  ]);
  expect(describe('Pod/shop/db-0', history)?.[1]).toBe(
    'Its **owner**, StatefulSet db, replaces this pod if you delete it.',
  );
});

it.each([
  ['Running', "job is on w2 but isn't Ready."],
  ['Succeeded', 'job ran to completion on w2.'],
  ['Failed', "job failed on w2, and won't be restarted."],
])('describes a pod that is %s and not ready', (phase, expected) => {
  const spec = { nodeName: 'w2-k8s', containers: [] };
  expect(sentenceOf('Pod/shop/job', cluster().put('Pod', 'job', { spec, status: { phase } }))).toBe(
    expected,
  );
});

it('says nothing about an unscheduled, terminating or missing object', () => {
  const history = cluster()
    .put('Pod', 'pending', { spec: { containers: [] } })
    .pod('leaving', { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } });
  for (const name of ['pending', 'leaving', 'missing'])
    expect(describe(`Pod/shop/${name}`, history)).toBeUndefined();
});

it("counts a Deployment's ready pods through its ReplicaSets", () => {
  const history = cluster()
    .put('Deployment', 'web', { spec: { replicas: 3, template: template('nginx') } })
    .put('ReplicaSet', 'web-1', { metadata: ownedBy('Deployment', 'web'), spec: {} })
    .pod('a', { metadata: ownedBy('ReplicaSet', 'web-1') })
    .pod('b', { metadata: ownedBy('ReplicaSet', 'web-1'), waiting: 'ContainerCreating' })
    .pod('other');
  expect(sentenceOf('Deployment/shop/web', history)).toBe(
    'Deployment web has 1 ready pod, and should have 3.',
  );
});

it("says that an edited ReplicaSet's pods keep their image", () => {
  const spec = { replicas: 1, template: template('nginx:2') };
  const history = cluster()
    .put('ReplicaSet', 'web', { metadata: { generation: 2 }, spec })
    .pod('a', { metadata: ownedBy('ReplicaSet', 'web'), spec: template('nginx:1').spec });
  expect(sentenceOf('ReplicaSet/shop/web', history)).toBe(
    'The template of web has `nginx:2`, but another image is set in a.',
  );
});

it('counts the pods of an unfinished Job', () => {
  const status = { succeeded: 3, failed: 2, active: 4 };
  expect(sentenceOf('Job/shop/batch', cluster().put('Job', 'batch', { spec: {}, status }))).toBe(
    'Job batch has 3 succeeded, 2 failed and 4 active pods.',
  );
});

it.each([
  ['10.96.0.7', 'Service web routes to a.'],
  ['None', 'Service web has no IP. DNS returns the addresses of a.'],
])('names only the ready endpoints of a Service with the IP %s', (clusterIP, expected) => {
  const endpoint = (name: string, isReady: boolean) => ({
    addresses: [],
    targetRef: { name },
    conditions: { ready: isReady },
  });
  const history = cluster()
    .put('Service', 'web', { spec: { clusterIP, selector: { app: 'web' } } })
    .put('EndpointSlice', 'web-x', {
      metadata: { labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: [endpoint('a', true), endpoint('b', false)],
    });
  for (const ref of ['Service/shop/web', 'Endpoints/shop/web', 'EndpointSlice/shop/web-x'])
    expect(sentenceOf(ref, history)).toBe(expected);
});

it.each([
  ['Retain', 'If the claim data is deleted, the volume disk and its data stay.'],
  [
    'Delete',
    'If the claim data is deleted, Kubernetes tries to delete the volume disk and its data.',
  ],
])('says what the reclaim policy %s does', (persistentVolumeReclaimPolicy, expected) => {
  const history = cluster().put('PersistentVolume', 'disk', {
    metadata: clusterWide,
    spec: { persistentVolumeReclaimPolicy, claimRef: { namespace: 'shop', name: 'data' } },
    status: { phase: 'Bound' },
  });
  expect(sentenceOf('PersistentVolume//disk', history)).toBe(expected);
});

it.each([
  [{}, 'Node w1 is Ready and schedulable.'],
  [{ taints: [{ key: 'slow', effect: 'PreferNoSchedule' }] }, 'Node w1 is Ready and schedulable.'],
  [
    { taints: [{ key: 'gpu', effect: 'NoSchedule' }] },
    'The scheduler gives w1 only pods that tolerate the taint `gpu`.',
  ],
  [{ unschedulable: true }, "Node w1 is cordoned, so the scheduler won't put ordinary pods on it."],
])('describes a node with the spec %j', (spec, expected) => {
  const history = cluster().put('Node', 'w1-k8s', { metadata: clusterWide, spec, status: ready });
  expect(sentenceOf('Node//w1-k8s', history)).toBe(expected);
});

it.each([
  [{}, 'The request ada is Pending. Someone has to approve or deny it.'],
  [
    { conditions: [{ type: 'Denied' }] },
    'The request ada was denied, so no certificate will be issued.',
  ],
  [
    { conditions: [{ type: 'Approved' }] },
    "The request ada is approved, but its signer hasn't issued a certificate.",
  ],
  [
    { conditions: [{ type: 'Approved' }, { type: 'Failed' }] },
    'The request ada has failed, and has no certificate.',
  ],
  [
    { conditions: [{ type: 'Approved' }], certificate: 'LS0t' },
    'The request ada has its certificate in `status.certificate`.',
  ],
])('describes a certificate request with the status %j', (status, expected) => {
  const history = cluster().put('CertificateSigningRequest', 'ada', {
    metadata: clusterWide,
    status,
  });
  expect(sentenceOf('CertificateSigningRequest//ada', history)).toBe(expected);
});

it("keeps a budget's three numbers apart", () => {
  const status = { currentHealthy: 5, desiredHealthy: 3, disruptionsAllowed: 2 };
  expect(
    sentenceOf(
      'PodDisruptionBudget/shop/web',
      cluster().put('PodDisruptionBudget', 'web', { status }),
    ),
  ).toBe('The budget allows 2 evictions: it has 5 healthy pods and needs 3.');
});

it("says nothing about a budget that its controller hasn't seen", () => {
  const history = cluster().put('PodDisruptionBudget', 'web', {
    metadata: { generation: 1 },
    status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0 },
  });
  expect(sentenceOf('PodDisruptionBudget/shop/web', history)).toBeUndefined();
});

it("blames a budget's selector only if no pod matches it", () => {
  const history = cluster().put('PodDisruptionBudget', 'web', {
    spec: { selector: { matchLabels: { app: 'web' } } },
    status: { expectedPods: 0 },
  });
  expect(sentenceOf('PodDisruptionBudget/shop/web', history)).toContain('matches no pods');

  history.pod('a', { metadata: { labels: { app: 'web' } }, waiting: 'ErrImagePull' });
  expect(sentenceOf('PodDisruptionBudget/shop/web', history)).toContain('allows 0 evictions');
});

it('calls only a mirror pod static', () => {
  const metadata = ownedBy('Node', 'w1-k8s');
  const annotations = { 'kubernetes.io/config.mirror': 'x' };
  const history = cluster()
    .pod('a', { metadata })
    .pod('b', { metadata: { ...metadata, annotations } });
  expect(describe('Pod/shop/a', history)?.[1]).toContain('A **Pod** is');
  expect(describe('Pod/shop/b', history)?.[1]).toContain('static pod');
});

it("blames a Service's selector only if no ready pod matches it", () => {
  const history = cluster().put('Service', 'web', { spec: { selector: { app: 'web' } } });
  expect(sentenceOf('Service/shop/web', history)).toContain('no ready pod matches');

  history.pod('a', { metadata: { labels: { app: 'web' } } });
  expect(sentenceOf('Service/shop/web', history)).toBeUndefined();
});

it("doesn't promise that a Job replaces its pod", () => {
  const history = cluster().pod('a', { metadata: ownedBy('Job', 'batch') });
  expect(describe('Pod/shop/a', history)?.[1]).toContain('A **Pod** is');
});

it("counts all of a claim's pods", () => {
  const history = cluster().put('PersistentVolumeClaim', 'data', {
    spec: { volumeName: 'disk' },
    status: { phase: 'Bound' },
  });
  const spec = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
  for (const name of 'abcde') history.pod(name, { spec });

  expect(sentenceOf('PersistentVolumeClaim/shop/data', history)).toContain('3 more');
});

it.each([
  ['a running pod', { data: { A: '1' } }, undefined, 'a sees ConfigMap settings as `A`.'],
  ["a pod that hasn't started", { data: { A: '1' } }, 'ErrImagePull', undefined],
  ['binary data', { binaryData: { A: 'MQ==' } }, undefined, undefined],
])('says who reads a ConfigMap only if that is known: %s', (_, fields, waiting, expected) => {
  const containers = [{ name: 'app', envFrom: [{ configMapRef: { name: 'settings' } }] }];
  const history = cluster()
    .put('ConfigMap', 'settings', fields)
    .pod('a', { spec: { containers }, ...(waiting && { waiting }) });
  expect(sentenceOf('ConfigMap/shop/settings', history)).toBe(expected);
});

it.each([
  ['kubernetes.io/kubelet-serving', 'kube-controller-manager signs'],
  ['kubernetes.io/made-up', "Kubernetes doesn't sign"],
])('knows who signs for %s', (signerName, expected) => {
  const history = cluster().put('CertificateSigningRequest', 'ada', {
    metadata: clusterWide,
    spec: { signerName },
  });
  const closeUp = stateOf('CertificateSigningRequest//ada', history.snapshot())?.closeUp;
  const lines = typeof closeUp === 'object' && 'lines' in closeUp ? closeUp.lines : [];

  expect(lines.map(({ note }) => note && say('en', note)).join()).toContain(expected);
});
