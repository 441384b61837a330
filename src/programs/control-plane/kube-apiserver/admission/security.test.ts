// Tests the admission plugins that restrict kubelets and certificate requests, using handwritten
// requests.
import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '#lib/base64.ts';
import { admit, admitted } from '../testing/admit.ts';
import { grantToAda, user } from '../testing/literal-state.ts';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
} from './certificates.ts';
import { nodeRestriction } from './node-restriction.ts';

const object = (spec: object = {}, metadata: object = {}) => ({ metadata, spec });

describe('NodeRestriction for w1', () => {
  const own = object({ nodeName: 'w1' }, { uid: 'pod-1' });
  const foreign = object({ nodeName: 'w2' }, { uid: 'pod-2' });
  const state = {
    'minions/w1': object({}, { uid: 'node-1' }),
    'pods/shop/own': own,
    'pods/shop/foreign': foreign,
  };

  function ask(operation: string, path: string, fields: object): string {
    const [resource, subresource = ''] = path.split('/');
    const kubelet = user('system:node:w1', 'system:nodes');
    return admit(
      nodeRestriction,
      { user: kubelet, operation, resource, subresource, ...fields },
      state,
    );
  }

  const lease = { group: 'coordination.k8s.io', namespace: 'kube-node-lease' };
  const relabeled = object(own.spec, { labels: { app: 'db' } });
  const tainted = object({ taints: [{ key: 'quarantine' }] });
  const adopted = object({}, { ownerReferences: [{ kind: 'Namespace', name: 'gone' }] });
  const claiming = { ...own, status: { resourceClaimStatuses: [{ name: 'gpu' }] } };
  const [storage, devices] = [{ group: 'storage.k8s.io' }, { group: 'resource.k8s.io' }];
  const claimStatus = (change: object) => ({
    old: { ...object({}, { resourceVersion: '1' }), status: { phase: 'Bound' } },
    object: { ...object({}, { resourceVersion: '2' }), status: { phase: 'Bound', ...change } },
  });

  it.each([
    ['DELETE', 'pods', admitted, { old: own }],
    ['DELETE', 'pods', 'can only delete pods with', { old: foreign }],
    ['DELETE', 'pods', admitted, { old: foreign, user: user('ada') }],
    ['UPDATE', 'pods', 'unexpected operation', { old: own, object: own }],
    ['UPDATE', 'pods/status', admitted, { old: own, object: own }],
    ['UPDATE', 'pods/status', 'can only update pod status', { old: foreign, object: own }],
    ['UPDATE', 'pods/status', 'cannot update labels', { old: own, object: relabeled }],
    ['CREATE', 'pods/eviction', admitted, { name: 'own' }],
    ['CREATE', 'pods/eviction', 'can only evict', { name: 'foreign' }],
    ['CREATE', 'pods/binding', 'unexpected pod subresource', { name: 'own' }],
    ['UPDATE', 'nodes', 'modify node "w2"', { name: 'w2' }],
    ['CREATE', 'nodes', 'modify node "w2"', { object: object({}, { name: 'w2' }) }],
    ['UPDATE', 'nodes', 'modify taints', { name: 'w1', old: tainted, object: object() }],
    ['UPDATE', 'nodes', 'modify ownerReferences', { name: 'w1', old: object(), object: adopted }],
    ['UPDATE', 'nodes', admitted, { name: 'w1', old: adopted, object: adopted }],
    ['DELETE', 'nodes', admitted, { name: 'w1', old: tainted }],
    ['CREATE', 'pods/status', 'unexpected operation "CREATE"', { old: own, object: own }],
    ['UPDATE', 'pods/status', 'cannot update resource claim', { old: own, object: claiming }],
    ['CREATE', 'leases', admitted, { ...lease, object: object({}, { name: 'w1' }) }],
    ['CREATE', 'leases', 'the same name', { ...lease, object: object({}, { name: 'w2' }) }],
    ['CREATE', 'csinodes', admitted, { ...storage, object: object({}, { name: 'w1' }) }],
    ['CREATE', 'csinodes', 'the same name', { ...storage, object: object({}, { name: 'w2' }) }],
    ['DELETE', 'csinodes', admitted, { ...storage, name: 'w1' }],
    ['CREATE', 'resourceslices', admitted, { ...devices, object: own }],
    ['CREATE', 'resourceslices', 'can only create ResourceSlice', { ...devices, object: foreign }],
    ['DELETE', 'resourceslices', admitted, { ...devices, old: own }],
    ['DELETE', 'resourceslices', 'can only delete ResourceSlice', { ...devices, old: foreign }],
    ['CREATE', 'persistentvolumeclaims/status', 'unexpected operation "CREATE"', {}],
    ['UPDATE', 'persistentvolumeclaims/status', admitted, claimStatus({ capacity: {} })],
    ['UPDATE', 'persistentvolumeclaims/status', admitted, claimStatus({ conditions: [{}] })],
    ['UPDATE', 'persistentvolumeclaims/status', admitted, claimStatus({ allocatedResources: {} })],
    [
      'UPDATE',
      'persistentvolumeclaims/status',
      'fields other than',
      claimStatus({ phase: 'Lost' }),
    ],
    ['UPDATE', 'serviceaccounts', admitted, {}],
    ['UPDATE', 'leases', admitted, { ...lease, name: 'w1' }],
    ['UPDATE', 'leases', 'the same name', { ...lease, name: 'w2' }],
    ['UPDATE', 'leases', 'system namespace', { ...lease, name: 'w1', namespace: 'shop' }],
    ['UPDATE', 'csinodes', 'the same name', { group: 'storage.k8s.io', name: 'w2' }],
    ['UPDATE', 'persistentvolumeclaims', 'may only update PVC status', {}],
  ])('%s %s: %s', (operation, path, expected, fields) =>
    expect(ask(operation, path, fields)).toContain(expected),
  );

  it.each([
    ['disk', true],
    ['kubernetes.io/hostname', true],
    ['topology.kubernetes.io/zone', true],
    ['node.kubernetes.io/instance-type', true],
    ['node-role.kubernetes.io/control-plane', false],
    ['example.node-restriction.kubernetes.io/pci', false],
    ['k8s.io/trusted', false],
  ])('may register with, add and remove the label %s: %s', (label, allowed) => {
    const labeled = object({}, { name: 'w1', labels: { [label]: 'yes' } });
    for (const outcome of [
      ask('CREATE', 'nodes', { object: labeled }),
      ask('UPDATE', 'nodes', { name: 'w1', old: object(), object: labeled }),
      ask('UPDATE', 'nodes', { name: 'w1', old: labeled, object: object() }),
    ])
      expect(outcome).toContain(allowed ? admitted : `labels: ${label}`);
  });

  const owner = { apiVersion: 'v1', kind: 'Node', name: 'w1', uid: 'node-1', controller: true };
  const ownedBy = (change: object) => ({ ownerReferences: [{ ...owner, ...change }] });
  it.each([
    [{}, {}, admitted],
    [{}, { annotations: {} }, 'can only create mirror pods'],
    [{}, { ownerReferences: [owner, owner] }, 'a single owner'],
    [{}, ownedBy({ name: 'w2' }), 'an owner reference set to itself'],
    [{}, ownedBy({ kind: 'ReplicaSet' }), 'an owner reference set to itself'],
    [{}, ownedBy({ controller: false }), 'a controller owner'],
    [{}, ownedBy({ blockOwnerDeletion: true }), 'blockOwnerDeletion'],
    [{}, ownedBy({ uid: 'old' }), 'UID mismatch'],
    [{ nodeName: 'w2' }, {}, 'spec.nodeName set to itself'],
    [{ serviceAccountName: 'admin' }, {}, 'reference a service account'],
    [{ imagePullSecrets: [{}] }, {}, 'reference secrets'],
    [{ initContainers: [{ envFrom: [{ secretRef: {} }] }] }, {}, 'reference secrets'],
    [{ containers: [{ env: [{ valueFrom: { secretKeyRef: {} } }] }] }, {}, 'reference secrets'],
    [{ volumes: [{ projected: { sources: [{ configMap: {} }] } }] }, {}, 'reference configmaps'],
    [{ volumes: [{ secret: {} }] }, {}, 'reference secrets'],
    [{ ephemeralContainers: [{ envFrom: [{ configMapRef: {} }] }] }, {}, 'reference configmaps'],
    [{ containers: [{ env: [{ valueFrom: { configMapKeyRef: {} } }] }] }, {}, 'configmaps'],
    [{ volumes: [{ projected: { sources: [{ clusterTrustBundle: {} }] } }] }, {}, 'trustbundles'],
    [{ serviceAccountName: '', volumes: [{ hostPath: {} }] }, {}, admitted],
    [{}, { ownerReferences: [] }, 'an owner reference set to itself'],
    [{}, ownedBy({ apiVersion: 'v2' }), 'an owner reference set to itself'],
    [{ volumes: [{ persistentVolumeClaim: {} }] }, {}, 'reference persistentvolumeclaims'],
  ])('a mirror pod with %j and %j: %s', (spec, metadata, expected) => {
    const annotations = { 'kubernetes.io/config.mirror': 'hash' };
    const pod = object({ nodeName: 'w1', ...spec }, { annotations, ...ownedBy({}), ...metadata });
    expect(ask('CREATE', 'pods', { object: pod })).toContain(expected);
  });

  it.each([
    [{}, admitted],
    [{ kind: 'Secret' }, 'not bound to a pod'],
    [{ uid: '' }, 'without a uid'],
    [{ uid: 'pod-2' }, 'does not match'],
    [{ name: 'foreign', uid: 'pod-2' }, 'on a different node'],
  ])('a token bound to %j: %s', (change, expected) => {
    const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: 'own', uid: 'pod-1', ...change };
    expect(
      ask('CREATE', 'serviceaccounts/token', { object: object({ boundObjectRef }) }),
    ).toContain(expected);
  });
});

describe('a certificate signing request', () => {
  const group = 'certificates.k8s.io';
  const csr = { user: user('ada'), group, resource: 'certificatesigningrequests' };
  const old = object({ signerName: 'example.com/web' });
  const update = { ...csr, operation: 'UPDATE', old };

  it.each([
    ['approve', 'approval', { conditions: [{ type: 'Approved' }] }, certificateApproval],
    ['sign', 'status', { certificate: 'eA==' }, certificateSigning],
    ['sign', 'status', { conditions: [{ type: 'Failed' }] }, certificateSigning],
  ])('needs "%s" on the stored signer to set %s to %j', (verb, subresource, status, plugin) => {
    const request = {
      ...update,
      subresource,
      object: { ...object({ signerName: 'mine.io/web' }), status },
    };
    const withGrant = (granted: string, signer: string) =>
      admit(
        plugin,
        request,
        grantToAda({
          verbs: [granted],
          apiGroups: [group],
          resources: ['signers'],
          resourceNames: [signer],
        }),
      );
    const rejection = `user not permitted to ${verb} requests with signerName "example.com/web"`;
    expect(withGrant(verb, 'example.com/web')).toBe(admitted);
    expect(withGrant(verb, 'example.com/*')).toBe(admitted);
    expect(withGrant(verb, 'mine.io/*')).toContain(rejection);
    expect(withGrant(verb === 'sign' ? 'approve' : 'sign', 'example.com/web')).toContain(rejection);
  });

  it('needs no permission for an unchanged status', () =>
    expect(admit(certificateSigning, { ...update, subresource: 'status', object: old })).toBe(
      admitted,
    ));

  it.each([
    ['kubernetes.io/kube-apiserver-client', 'system:masters', 'group is not allowed'],
    ['kubernetes.io/kube-apiserver-client', 'ops', admitted],
    ['example.com/web', 'system:masters', admitted],
  ])('to %s for the group %s: %s', (signerName, organization, expected) => {
    const body = encodeBase64(
      JSON.stringify({ commonName: 'ada', organizations: ['devs', organization] }),
    );
    const request = encodeBase64(
      `-----BEGIN CERTIFICATE REQUEST-----\n${body}\n-----END CERTIFICATE REQUEST-----`,
    );
    const create = { ...csr, operation: 'CREATE', object: object({ signerName, request }) };
    expect(admit(certificateSubjectRestriction, create)).toContain(expected);
  });
});
