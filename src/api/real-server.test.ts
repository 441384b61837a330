// Regression tests for requests where the simulator's response once differed from a real
// kube-apiserver's. The expected messages come from that server (v1.34.3).
import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '#lib/base64.ts';
import type { ApiObject } from './meta/object.ts';
import { findKind } from './registry.ts';
import { make, template, workload, type Parts } from './testing/kind-objects.ts';
import { formatFieldError } from './validation/field-error.ts';
import { computeWarnings } from './warnings/warnings.ts';
import { dropGatedFields } from './limits/find-fields.ts';
import { saysNotSimulated } from '#lib/not-simulated.ts';

const create = (type: string, parts: Parts): ApiObject =>
  dropGatedFields(make(...(type.split(' ') as [string, string]), parts));
const kindOf = (type: string) => findKind(...(type.split(' ') as [string, string]));
const pod = (container: object, spec: object = {}): Parts => ({
  spec: { containers: [{ name: 'a', image: 'x', ...container }], ...spec },
});
const job = (spec: object): Parts => ({
  spec: { template: template({ a: 'b' }, { restartPolicy: 'Never' }), ...spec },
});
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const mounting = (name: string): Parts => ({
  spec: {
    ...workload,
    template: template(
      { app: 'web' },
      pod({ volumeMounts: [{ name, mountPath: '/d' }] }).spec as object,
    ),
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
  },
});
const event = {
  regarding: { kind: 'Pod', namespace: 'default', name: 'a' },
  eventTime: '2026-01-01T00:00:00.000000Z',
  type: 'Normal',
  reason: 'Pulled',
  action: 'Pull',
  reportingController: 'a',
  reportingInstance: 'a-1',
};
const windows = (windowsOptions: object): Parts => pod({ securityContext: { windowsOptions } });
const windowsField = 'spec.containers[0].securityContext.windowsOptions';
const flow = (serviceAccount: object): Parts => ({
  spec: {
    priorityLevelConfiguration: { name: 'a' },
    rules: [
      {
        subjects: [{ kind: 'ServiceAccount', serviceAccount }],
        nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
      },
    ],
  },
});
const pem = (type: string): string =>
  encodeBase64(`-----BEGIN ${type}-----\nYQ==\n-----END ${type}-----\n`);

describe('a new object', () => {
  it.each<[string, Parts, string]>([
    ['apps/v1 StatefulSet', mounting('data'), ''],
    [
      'apps/v1 StatefulSet',
      mounting('date'),
      'spec.template.spec.containers[0].volumeMounts[0].name: Not found: "date"',
    ],
    [
      'apps/v1 StatefulSet',
      { spec: { ...workload, serviceName: 'a.b' } },
      'spec.serviceName: Invalid value: "a.b": must not contain dots',
    ],
    [
      'batch/v1 Job',
      job({ selector: { matchLabels: { a: 'b' } } }),
      'spec.selector: Invalid value: {"matchLabels":{"a":"b","batch.kubernetes.io/controller-uid":"u"}}: `selector` not auto-generated',
    ],
    [
      'batch/v1 Job',
      job({
        podFailurePolicy: {
          rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [2, 1] } }],
        },
      }),
      'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [2,1]: must be ordered',
    ],
    [
      'batch/v1 Job',
      job({
        completionMode: 'Indexed',
        completions: 5,
        successPolicy: { rules: [{ succeededIndexes: '0,2-3', succeededCount: 4 }] },
      }),
      'spec.successPolicy.rules[0].succeededCount: Invalid value: 4: must be less than or equal to 3 (the number of indexes in the specified succeededIndexes field)',
    ],
    [
      'v1 Pod',
      {
        ...pod({}),
        metadata: { annotations: { 'controller.kubernetes.io/pod-deletion-cost': 'x' } },
      },
      'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "x": must be a 32bit integer',
    ],
    [
      'v1 PersistentVolumeClaim',
      {
        spec: {
          ...claim,
          dataSource: { kind: 'PersistentVolumeClaim', name: 'a' },
          dataSourceRef: { kind: 'PersistentVolumeClaim', name: 'b' },
        },
      },
      'spec: Invalid value: {}: must match dataSourceRef',
    ],
    ['events.k8s.io/v1 Event', event, ''],
    ['events.k8s.io/v1 Event', { ...event, action: '' }, 'action: Required value'],
    [
      'storage.k8s.io/v1 VolumeAttributesClass',
      { driverName: 'a' },
      'parameters: Required value: must contain at least one key/value pair',
    ],
    [
      'storage.k8s.io/v1 CSINode',
      { spec: { drivers: [{ name: 'a' }] } },
      'spec.drivers[0].nodeID: Required value',
    ],
    [
      'node.k8s.io/v1 RuntimeClass',
      { handler: 'a', overhead: { podFixed: { cpu: '-1' } } },
      'overhead.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0',
    ],
    [
      'networking.k8s.io/v1 IPAddress',
      { metadata: { name: '10.0.0.1' }, spec: { parentRef: { resource: 'services' } } },
      'spec.parentRef.name: Required value',
    ],
    [
      'v1 Pod',
      windows({ runAsUserName: 'NT AUTHORITY\\NETWORK SERVICE', gmsaCredentialSpecName: 'a' }),
      '',
    ],
    [
      'v1 Pod',
      windows({ runAsUserName: 'a\\' }),
      `${windowsField}.runAsUserName: Invalid value: "a\\\\": runAsUserName's User cannot be empty`,
    ],
    [
      'v1 Pod',
      windows({ hostProcess: true }),
      'spec.hostNetwork: Invalid value: false: hostNetwork must be true if pod contains any hostProcess containers',
    ],
    [
      'batch/v1 Job',
      {
        ...job({ template: template({}, { restartPolicy: 'Never' }) }),
        metadata: { name: 'a'.repeat(64) },
      },
      Array(2)
        .fill(
          `spec.template.labels: Invalid value: "${'a'.repeat(64)}": must be no more than 63 bytes`,
        )
        .join('\n'),
    ],
    [
      'v1 ConfigMap',
      { metadata: { generation: -1 } },
      'metadata.generation: Invalid value: -1: must be greater than or equal to 0',
    ],
    ['v1 LimitRange', { metadata: { name: '' } }, ''],
    [
      'node.k8s.io/v1 RuntimeClass',
      { handler: 'a', scheduling: { tolerations: [{ key: 'a' }, { key: 'b' }, { key: 'a' }] } },
      'scheduling.tolerations[2]: Duplicate value: {"Key":"a","Operator":"","Value":"","Effect":"","TolerationSeconds":null}',
    ],
    [
      'flowcontrol.apiserver.k8s.io/v1 FlowSchema',
      flow({ name: '*', namespace: 'a.b' }),
      'spec.rules[0].subjects[0].serviceAccount.namespace: Invalid value: "a.b": must not contain dots',
    ],
    [
      'resource.k8s.io/v1 ResourceClaim',
      { spec: { devices: { constraints: [{ matchAttribute: `a.io/${'b'.repeat(33)}` }] } } },
      'spec.devices.constraints[0].matchAttribute: Too long: may not be more than 32 bytes',
    ],
    [
      'authorization.k8s.io/v1 SubjectAccessReview',
      { metadata: { name: '' }, spec: { user: 'a', resourceAttributes: { labelSelector: {} } } },
      'spec.resourceAttributes.labelSelector.requirements: Required value: when spec.resourceAttributes.labelSelector is specified, requirements or rawSelector is required',
    ],
  ])('%# is validated: %s', (type, parts, expected) => {
    expect(kindOf(type)?.validate(create(type, parts)).map(formatFieldError).join('\n')).toBe(
      expected,
    );
  });

  it.each<[string, Parts, string]>([
    [
      'v1 Pod',
      pod({ ports: [{ containerPort: 80 }, { containerPort: 80, hostPort: 80 }] }),
      'spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]',
    ],
    [
      'v1 Pod',
      pod(
        {},
        {
          volumes: [
            {
              name: 'v',
              secret: {
                secretName: 's',
                items: ['a', 'ab', 'a/b'].map((path) => ({ key: 'k', path })),
              },
            },
          ],
        },
      ),
      'volume "v" (Secret "s"): overlapping paths: "a/b" with "a"',
    ],
    [
      'v1 Secret',
      {
        type: 'kubernetes.io/tls',
        data: { 'tls.crt': pem('CERTIFICATE'), 'tls.key': pem('EC PRIVATE KEY') },
      },
      '',
    ],
    [
      'v1 Secret',
      { type: 'kubernetes.io/tls', data: { 'tls.crt': pem('CERTIFICATE'), 'tls.key': '' } },
      'tls: failed to find any PEM data in key input',
    ],
    [
      'v1 Endpoints',
      { subsets: [{ addresses: [{ ip: 'fd00:0::A' }] }] },
      'subsets[0].addresses[0].ip: IPv6 address "fd00:0::A" should be in RFC 5952 canonical format ("fd00::a")',
    ],
    [
      'discovery.k8s.io/v1 EndpointSlice',
      { addressType: 'FQDN' },
      'spec.addressType: FQDN endpoints are deprecated',
    ],
    [
      'apiextensions.k8s.io/v1 CustomResourceDefinition',
      {
        spec: {
          versions: [
            {
              schema: {
                openAPIV3Schema: { properties: { a: { type: 'string', format: 'colour' } } },
              },
            },
          ],
        },
      },
      'unrecognized format "colour"',
    ],
    [
      'storage.k8s.io/v1 CSIDriver',
      { spec: { tokenRequests: [{ audience: 'a' }], serviceAccountTokenInSecrets: false } },
      '',
    ],
    [
      'storage.k8s.io/v1 CSIDriver',
      { spec: { tokenRequests: [{ audience: 'a' }] } },
      'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
    ],
  ])('%# gets its warnings: %s', (type, parts, expected) => {
    const object = create(type, parts);
    const upstreams = computeWarnings(object.kind ?? '', object, undefined).filter(
      (text) => !saysNotSimulated(text),
    );
    expect(upstreams.join('\n')).toBe(expected);
  });

  it('requests what its containers request, and gets its class from the resources of the whole pod', () => {
    const limits = { cpu: '2', memory: '1Gi' };
    expect(create('v1 Pod', pod({}, { resources: { limits } }))).toMatchObject({
      status: { qosClass: 'Guaranteed' },
    });

    const sharing = create(
      'v1 Pod',
      pod({ resources: { requests: { cpu: '1' } } }, { resources: { limits } }),
    );
    expect(sharing).toMatchObject({
      spec: { resources: { requests: { cpu: '1', memory: '1Gi' } } },
    });
  });

  it.each<[string, Parts, string]>([
    [
      'apps/v1 DaemonSet',
      {
        spec: {
          ...workload,
          template: pod({ ports: [{ containerPort: 80 }] }, { hostNetwork: true }),
        },
      },
      'hostPort',
    ],
    [
      'apps/v1 StatefulSet',
      { spec: { ...workload, updateStrategy: { type: 'RollingUpdate' } } },
      'partition',
    ],
    [
      'v1 PersistentVolumeClaim',
      { spec: { ...claim, dataSource: { kind: 'Backup', name: 'a' } } },
      'dataSource',
    ],
    [
      'rbac.authorization.k8s.io/v1 RoleBinding',
      { subjects: [{ kind: 'ServiceAccount', name: 'a' }] },
      'namespace',
    ],
    ['coordination.k8s.io/v1 Lease', { spec: { strategy: 'OldestEmulationVersion' } }, 'strategy'],
    ['v1 Node', { spec: { configSource: {} } }, 'configSource'],
  ])('%# %s is stored without a field', (type, parts, field) => {
    expect(JSON.stringify({ ...create(type, parts), metadata: {} })).not.toContain(field);
  });

  it.each<[string, Parts, object]>([
    ['rbac.authorization.k8s.io/v1 Role', {}, { rules: null }],
    [
      'apiregistration.k8s.io/v1 APIService',
      { spec: {} },
      { status: { conditions: [{ status: 'True', reason: 'Local' }] } },
    ],
    [
      'v1 Pod',
      pod(
        { resources: { limits: { 'hugepages-2Mi': '2Mi' } } },
        { resources: { limits: { cpu: '1' } } },
      ),
      {
        spec: {
          resources: { limits: { 'hugepages-2Mi': '2Mi' }, requests: { 'hugepages-2Mi': '2Mi' } },
        },
      },
    ],
  ])('%# %s is stored with more', (type, parts, more) => {
    expect(create(type, parts)).toMatchObject(more);
  });
});

describe('an update', () => {
  const gated = (nodeSelector: object): Parts =>
    pod({}, { schedulingGates: [{ name: 'a' }], nodeSelector });
  const indexed = (completions: number): Parts =>
    job({ completionMode: 'Indexed', completions, parallelism: 2 });
  const driver = (more: object): Parts => ({
    spec: { drivers: [{ name: 'a', nodeID: 'a', ...more }] },
  });
  const ranges = (...cidrs: string[]): Parts => ({ spec: { cidrs } });
  it.each<[string, Parts, Parts, string]>([
    ['storage.k8s.io/v1 CSINode', driver({}), driver({ allocatable: { count: 2 } }), ''],
    [
      'storage.k8s.io/v1 CSINode',
      driver({}),
      driver({ nodeID: 'b' }),
      'spec.drivers: Invalid value: {"Name":"a","NodeID":"b","TopologyKeys":null,"Allocatable":null}: field is immutable',
    ],
    [
      'networking.k8s.io/v1 ServiceCIDR',
      ranges('10.0.0.0/24'),
      ranges('10.0.0.0/24', 'fd00::/112'),
      '',
    ],
    [
      'networking.k8s.io/v1 ServiceCIDR',
      ranges('10.0.0.0/24'),
      ranges('10.0.0.0/23'),
      'spec.cidrs[0]: Invalid value: "10.0.0.0/23": field is immutable',
    ],
    [
      'v1 Node',
      {},
      { spec: { externalID: 'a' } },
      'spec.externalID: Forbidden: may not be updated',
    ],
    ['v1 Pod', gated({ a: 'b' }), gated({ a: 'b', c: 'd' }), ''],
    [
      'v1 Pod',
      gated({ a: 'b' }),
      gated({ a: 'c' }),
      'spec.nodeSelector: Invalid value: {"a":"c"}: only additions to spec.nodeSelector are allowed (no mutations or deletions)',
    ],
    [
      'batch/v1 Job',
      indexed(3),
      indexed(4),
      'spec.completions: Invalid value: 4: can only be modified in tandem with spec.parallelism',
    ],
    [
      'events.k8s.io/v1 Event',
      event,
      { ...event, note: 'new' },
      'message: Invalid value: "new": field is immutable',
    ],
    [
      'storage.k8s.io/v1 CSIDriver',
      {},
      { spec: { attachRequired: false } },
      'spec.attachedRequired: Invalid value: false: field is immutable',
    ],
    [
      'v1 Service',
      { spec: { ports: [{ port: 80 }], externalIPs: ['1.2.3.4'] } },
      { spec: { ports: [{ port: 80 }], externalTrafficPolicy: 'Cluster' } },
      '',
    ],
  ])('%# is validated: %s', (type, before, after, expected) => {
    const old = create(type, before);
    const next = kindOf(type)?.prepareForUpdate?.(create(type, after), old) ?? old;
    expect(kindOf(type)?.validateUpdate?.(next, old).map(formatFieldError).join('\n')).toBe(
      expected,
    );
  });
});
