// Validation of the built-in kinds, on create and on update.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from './meta/object.ts';
import { findKind } from './registry.ts';
import { formatFieldError } from './validation/field-error.ts';
import { type Parts, make, template, workload } from './testing/kind-objects.ts';

const refusals = (apiVersion: string, kind: string, parts: Parts): readonly string[] =>
  findKind(apiVersion, kind)
    ?.validate(make(apiVersion, kind, parts))
    .map(formatFieldError) ?? [];

const updates = (
  apiVersion: string,
  kind: string,
  old: Parts,
  next: (object: ApiObject & { readonly spec: Record<string, unknown> }) => object,
): readonly string[] => {
  const declaration = findKind(apiVersion, kind);
  const before = make(apiVersion, kind, old);
  let after = declaration?.defaults(
    next(before as ApiObject & { readonly spec: Record<string, unknown> }) as ApiObject,
  ) as ApiObject;
  after = declaration?.prepareForUpdate?.(after, before) ?? after;
  return declaration?.validateUpdate?.(after, before).map(formatFieldError) ?? [];
};

describe('refusals in Kubernetes’ words', () => {
  const rows: readonly [string, string, string, Parts, readonly string[]][] = [
    ['a good deployment', 'apps/v1', 'Deployment', { spec: workload }, []],
    [
      'labels that the selector misses',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, template: template({ app: 'b' }) } },
      [
        'spec.template.metadata.labels: Invalid value: {"app":"b"}: `selector` does not match template `labels`',
      ],
    ],
    [
      'no selector',
      'apps/v1',
      'Deployment',
      { spec: { template: template({ app: 'b' }) } },
      [
        'spec.selector: Required value',
        'spec.template.metadata.labels: Invalid value: {"app":"b"}: `selector` does not match template `labels`',
      ],
    ],
    [
      'no room to roll',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 0 } } } },
      [
        'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: 0: may not be 0 when `maxSurge` is 0',
      ],
    ],
    [
      'fewer than none',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, replicas: -1 } },
      ['spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
    ],
    [
      'pods that end',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, template: template({ app: 'web' }, { restartPolicy: 'Never' }) } },
      ['spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"'],
    ],
    [
      'a port too high',
      'v1',
      'Service',
      { spec: { ports: [{ port: 99_999 }] } },
      Array.from(
        { length: 2 },
        (_, at) =>
          `spec.ports[0].${at === 0 ? 'port' : 'targetPort'}: Invalid value: 99999: must be between 1 and 65535, inclusive`,
      ),
    ],
    [
      'ports without names',
      'v1',
      'Service',
      { spec: { ports: [{ port: 80 }, { port: 81 }] } },
      ['spec.ports[0].name: Required value', 'spec.ports[1].name: Required value'],
    ],
    [
      'a service’s name',
      'v1',
      'Service',
      { metadata: { name: 'Bad_Name' }, spec: { ports: [{ port: 80 }] } },
      [
        "metadata.name: Invalid value: \"Bad_Name\": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')",
      ],
    ],
    [
      'a job for ever',
      'batch/v1',
      'Job',
      { spec: { template: template({}) } },
      ['spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'],
    ],
    [
      'a bad minute',
      'batch/v1',
      'CronJob',
      {
        spec: {
          schedule: '61 * * * *',
          jobTemplate: { spec: { template: template({}, { restartPolicy: 'Never' }) } },
        },
      },
      ['spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61'],
    ],
    [
      'three fields of five',
      'batch/v1',
      'CronJob',
      {
        spec: {
          schedule: '* * *',
          jobTemplate: { spec: { template: template({}, { restartPolicy: 'Never' }) } },
        },
      },
      ['spec.schedule: Invalid value: "* * *": expected exactly 5 fields, found 3: [* * *]'],
    ],
    [
      'a role without verbs',
      'rbac.authorization.k8s.io/v1',
      'Role',
      { rules: [{ apiGroups: [''], resources: ['pods'] }] },
      ['rules[0].verbs: Required value: verbs must contain at least one value'],
    ],
    [
      'a binding to nothing',
      'rbac.authorization.k8s.io/v1',
      'RoleBinding',
      { roleRef: { kind: 'Thing', name: 'x' } },
      ['roleRef.kind: Unsupported value: "Thing": supported values: "Role", "ClusterRole"'],
    ],
    [
      'an ingress without a path type',
      'networking.k8s.io/v1',
      'Ingress',
      {
        spec: {
          rules: [
            {
              http: {
                paths: [{ path: '/', backend: { service: { name: 'web', port: { number: 80 } } } }],
              },
            },
          ],
        },
      },
      ['spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified'],
    ],
    [
      'both sides of a budget',
      'policy/v1',
      'PodDisruptionBudget',
      { spec: { minAvailable: 1, maxUnavailable: 1 } },
      [
        'spec: Invalid value: {"MinAvailable":1,"Selector":null,"MaxUnavailable":1,"UnhealthyPodEvictionPolicy":null}: minAvailable and maxUnavailable cannot be both set',
      ],
    ],
    [
      'a claim without size',
      'v1',
      'PersistentVolumeClaim',
      { spec: { accessModes: ['ReadWriteOnce'] } },
      ['spec.resources[storage]: Required value'],
    ],
    [
      'a bad key',
      'v1',
      'ConfigMap',
      { data: { 'a b': 'c' } },
      [
        "data[a b]: Invalid value: \"a b\": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')",
      ],
    ],
  ];
  it.each(rows)('%s', (_, apiVersion, kind, parts, expected) =>
    expect(refusals(apiVersion, kind, parts)).toEqual(expected),
  );
});

describe('counters that the server maintains', () => {
  it('the changes of a daemon set’s template, in an annotation', () => {
    const declaration = findKind('apps/v1', 'DaemonSet');
    const annotation = 'deprecated.daemonset.template.generation';
    const first = make('apps/v1', 'DaemonSet', { spec: workload });
    const scaled = declaration?.prepareForUpdate?.(
      {
        ...first,
        metadata: { name: 'web' },
        spec: {
          ...workload,
          template: (first as unknown as { readonly spec: { readonly template: object } }).spec
            .template,
          minReadySeconds: 5,
        },
      } as ApiObject,
      first,
    );
    const rolled = declaration?.prepareForUpdate?.(
      { ...first, spec: { ...workload, template: template({ app: 'web', b: 'c' }) } } as ApiObject,
      first,
    );
    expect([first, scaled, rolled].map((set) => set?.metadata.annotations?.[annotation])).toEqual([
      '1',
      '1',
      '2',
    ]);
  });
});

describe('immutable fields', () => {
  it('selector of a deployment', () => {
    expect(
      updates('apps/v1', 'Deployment', { spec: workload }, (old) => ({
        ...old,
        spec: { ...old.spec, selector: { matchLabels: { app: 'other' } } },
      })),
    ).toEqual([
      'spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
      'spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: field is immutable',
    ]);
  });
  it('a stateful set', () => {
    expect(
      updates('apps/v1', 'StatefulSet', { spec: { ...workload, serviceName: 'db' } }, (old) => ({
        ...old,
        spec: { ...old.spec, serviceName: 'x' },
      })),
    ).toEqual([
      "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    ]);
  });
  it('the role of a binding', () => {
    const ref = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'a' };
    expect(
      updates('rbac.authorization.k8s.io/v1', 'RoleBinding', { roleRef: ref }, (old) => ({
        ...old,
        roleRef: { ...ref, name: 'b' },
      })),
    ).toEqual([
      'roleRef: Invalid value: {"APIGroup":"rbac.authorization.k8s.io","Kind":"Role","Name":"b"}: cannot change roleRef',
    ]);
  });
  it('a job’s mode', () => {
    const spec = {
      completions: 5,
      completionMode: 'Indexed',
      template: template({}, { restartPolicy: 'Never' }),
    };
    expect(
      updates('batch/v1', 'Job', { spec }, (old) => ({
        ...old,
        spec: { ...old.spec, completionMode: 'NonIndexed' },
      })),
    ).toEqual(['spec.completionMode: Invalid value: "NonIndexed": field is immutable']);
  });
  it('a frozen config map', () => {
    expect(
      updates('v1', 'ConfigMap', { immutable: true, data: { a: 'b' } }, (old) => ({
        ...old,
        data: { a: 'c' },
      })),
    ).toEqual(['data: Forbidden: field is immutable when `immutable` is set']);
  });
  it('a service may change its type, which drops the fields of the old type', () => {
    const spec = {
      type: 'NodePort',
      ports: [{ port: 80, nodePort: 30_080 }],
      clusterIP: '10.96.0.5',
      clusterIPs: ['10.96.0.5'],
    };
    expect(
      updates('v1', 'Service', { spec }, (old) => ({
        ...old,
        spec: { ...old.spec, type: 'ClusterIP' },
      })),
    ).toEqual([]);
    expect(
      updates('v1', 'Service', { spec }, (old) => ({
        ...old,
        spec: { ...old.spec, type: 'ClusterIP', ports: [{ port: 80, nodePort: 30_081 }] },
      })),
    ).toEqual(["spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'"]);
  });
  it('an update may omit allocated values', () => {
    const spec = { ports: [{ port: 80 }], clusterIP: 'None', clusterIPs: ['None'] };
    expect(
      updates('v1', 'Service', { spec }, (old) => ({
        ...old,
        spec: { ports: [{ port: 81 }], clusterIP: 'None' },
      })),
    ).toEqual([]);
    expect(
      updates('v1', 'Service', { spec }, (old) => ({ ...old, spec: { ports: [{ port: 81 }] } })),
    ).toEqual([]);
    expect(
      updates('v1', 'Service', { spec }, (old) => ({
        ...old,
        spec: { ports: [{ port: 81 }], clusterIP: '10.96.0.5' },
      })),
    ).toEqual(['spec.clusterIPs[0]: Invalid value: ["10.96.0.5"]: may not change once set']);
  });
  it('an address', () => {
    const spec = { ports: [{ port: 80 }], clusterIP: '10.96.0.5', clusterIPs: ['10.96.0.5'] };
    expect(
      updates('v1', 'Service', { spec }, (old) => ({
        ...old,
        spec: { ...old.spec, clusterIP: '10.96.77.77' },
      })),
    ).toEqual(['spec.clusterIPs[0]: Invalid value: ["10.96.77.77"]: may not change once set']);
  });
  it('finalizers of a terminating object', () => {
    const metadata = { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['example.com/one'] };
    expect(
      updates('v1', 'ConfigMap', { metadata }, (old) => ({
        ...old,
        metadata: { ...old.metadata, finalizers: ['example.com/one', 'example.com/more'] },
      })),
    ).toEqual([
      'metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"example.com/more"}',
    ]);
  });
});
