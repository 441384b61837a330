// Our versions of the conformance tests for the API operations of each kind, and for admission
// policies.
import { beforeAll, describe, expect, it } from 'vitest';
import { foreignPairs, foreignRequest } from '#wire/testing/foreign-certificates.ts';
import type { Body } from '../testing/api-test-client.ts';
import { ConformanceBench, type Json } from '../testing/conformance-bench.ts';

let bench: ConformanceBench;
beforeAll(() => {
  bench = new ConformanceBench('conformance');
});

const ok: ConformanceBench['ok'] = (...question) => bench.ok(...question);
const merge = { 'content-type': 'application/merge-patch+json' };
const base64 = (text: string): string => Buffer.from(text).toString('base64');

interface Operated {
  readonly kind: string;
  readonly path: string;
  readonly spec: Json;
  /** The fields to patch in addition to an annotation, and then to update. */
  readonly patch?: Json;
  readonly update?: (spec: Body) => Body;
  readonly status?: Json;
  /** How to list the three objects. The default is by label. */
  readonly listed?: string;
}
const admission = '/apis/admissionregistration.k8s.io/v1';
const flow = '/apis/flowcontrol.apiserver.k8s.io/v1';
const rules = {
  matchConstraints: {
    resourceRules: [
      {
        apiGroups: ['apps'],
        apiVersions: ['v1'],
        operations: ['CREATE'],
        resources: ['deployments'],
      },
    ],
  },
};
const condition = {
  type: 'PatchStatusFailed',
  status: 'False',
  reason: 'e2e',
  message: 'Set from an e2e test',
  lastTransitionTime: '2024-01-01T00:00:00Z',
};
const failing = {
  patch: { failurePolicy: 'Ignore' },
  update: (spec: Body) => ({ ...spec, failurePolicy: 'Fail' }),
};
const kinds: readonly Operated[] = [
  {
    kind: 'ValidatingAdmissionPolicy',
    path: `${admission}/validatingadmissionpolicies`,
    spec: { ...rules, validations: [{ expression: 'object.spec.replicas <= 100' }] },
    ...failing,
    status: condition,
  },
  {
    kind: 'ValidatingAdmissionPolicyBinding',
    path: `${admission}/validatingadmissionpolicybindings`,
    spec: { policyName: 'replicalimit-policy.example.com', validationActions: ['Deny'] },
    patch: { validationActions: ['Warn'] },
  },
  {
    kind: 'MutatingAdmissionPolicy',
    path: `${admission}/mutatingadmissionpolicies`,
    spec: {
      ...rules,
      reinvocationPolicy: 'Never',
      mutations: [
        {
          patchType: 'ApplyConfiguration',
          applyConfiguration: {
            expression:
              '\n Object{\n metadata: Object.metadata{\n annotations: {\n "my-foo-annotation": "myAnnotationValue"\n }\n }\n }',
          },
        },
      ],
    },
    patch: { reinvocationPolicy: 'IfNeeded' },
    update: (spec) => ({ ...spec, reinvocationPolicy: 'Never' }),
  },
  {
    kind: 'MutatingAdmissionPolicyBinding',
    path: `${admission}/mutatingadmissionpolicybindings`,
    spec: { policyName: 'replicalimit-policy.example.com' },
    patch: { matchResources: { objectSelector: { matchLabels: { a: 'b' } } } },
  },
  {
    kind: 'FlowSchema',
    path: `${flow}/flowschemas`,
    spec: {
      matchingPrecedence: 10_000,
      priorityLevelConfiguration: { name: 'global-default' },
      distinguisherMethod: { type: 'ByUser' },
      rules: [
        {
          subjects: [{ kind: 'User', user: { name: 'example-e2e-non-existent-user' } }],
          nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
        },
      ],
    },
    patch: { matchingPrecedence: 9999 },
    update: (spec) => ({ ...spec, matchingPrecedence: 9998 }),
    status: condition,
  },
  {
    kind: 'PriorityLevelConfiguration',
    path: `${flow}/prioritylevelconfigurations`,
    spec: {
      type: 'Limited',
      limited: { nominalConcurrencyShares: 2, limitResponse: { type: 'Reject' } },
    },
    patch: { limited: { nominalConcurrencyShares: 4 } },
    update: (spec) => ({ ...spec, limited: { ...spec.limited, nominalConcurrencyShares: 6 } }),
    status: condition,
  },
  {
    kind: 'CertificateSigningRequest',
    path: '/apis/certificates.k8s.io/v1/certificatesigningrequests',
    spec: {
      request: base64(foreignRequest),
      signerName: 'example.com/e2e',
      expirationSeconds: 3600,
      usages: ['digital signature', 'key encipherment', 'server auth'],
    },
    status: condition,
    listed: 'fieldSelector=spec.signerName%3Dexample.com%2Fe2e',
  },
];

describe('API operations', () => {
  it.each(kinds)(
    '$kind',
    ({ kind, path, spec, patch, update, status, listed = 'labelSelector=e2e%3Doperations' }) => {
      const apiVersion = path.slice('/apis/'.length, path.lastIndexOf('/'));
      const resource = path.slice(path.lastIndexOf('/') + 1);
      expect(ok('GET', `/apis/${apiVersion}`).resources.map((each: Body) => each.name)).toEqual(
        expect.arrayContaining([resource, ...(status === undefined ? [] : [`${resource}/status`])]),
      );

      const object = {
        apiVersion,
        kind,
        metadata: { generateName: 'e2e-example-', labels: { e2e: 'operations' } },
        spec,
      };
      const [, , made] = [0, 1, 2].map(() => ok('POST', path, object));
      const one = `${path}/${made.metadata.name}`;
      expect(ok('GET', one).metadata.uid).toBe(made.metadata.uid);

      const list = ok('GET', `${path}?${listed}`);
      expect(list.items).toHaveLength(3);

      const watch = bench.watch(
        `${path}?watch=true&resourceVersion=${list.metadata.resourceVersion}&fieldSelector=metadata.name%3D${made.metadata.name}`,
      );
      const patched = ok(
        'PATCH',
        one,
        {
          metadata: { annotations: { patched: 'true' } },
          ...(patch === undefined ? {} : { spec: patch }),
        },
        merge,
      );
      expect(patched).toMatchObject({
        metadata: { annotations: { patched: 'true' } },
        ...(patch === undefined ? {} : { spec: patch }),
      });

      const found = ok('GET', one);
      const updated = ok('PUT', one, {
        ...found,
        metadata: {
          ...found.metadata,
          annotations: { ...found.metadata.annotations, updated: 'true' },
        },
        spec: update?.(found.spec) ?? found.spec,
      });
      expect([updated.metadata.annotations['updated'], updated.spec]).toEqual([
        'true',
        update?.(found.spec) ?? found.spec,
      ]);
      bench.sleep(300);
      expect(
        watch.events.map(
          ({ type, object: seen }) => `${type} ${seen.metadata.annotations?.patched}`,
        ),
      ).toContain('MODIFIED true');
      expect(watch.events.every(({ type }) => type === 'MODIFIED')).toBe(true);
      watch.stop();
      if (status !== undefined) {
        const read = ok('GET', `${one}/status`);
        expect([read.kind, read.apiVersion, read.metadata.uid]).toEqual([
          kind,
          apiVersion,
          made.metadata.uid,
        ]);
        expect(
          ok(
            'PATCH',
            `${one}/status`,
            { status: { conditions: [status] } },
            merge,
          ).status.conditions.map((each: Body) => each.type),
        ).toContain('PatchStatusFailed');

        const now = ok('GET', `${one}/status`);
        expect(
          ok('PUT', `${one}/status`, {
            ...now,
            status: {
              ...now.status,
              conditions: [...now.status.conditions, { ...status, type: 'StatusUpdateFailed' }],
            },
          }).status.conditions.map((each: Body) => each.type),
        ).toEqual(expect.arrayContaining(['PatchStatusFailed', 'StatusUpdateFailed']));
      }

      ok('DELETE', one);
      expect(bench.ask('GET', one).status).toBe(404);
      expect(ok('GET', `${path}?${listed}`).items).toHaveLength(2);
      ok('DELETE', `${path}?${listed}`);
      expect(ok('GET', `${path}?${listed}`).items).toHaveLength(0);
    },
  );

  it('CertificateSigningRequest: approval and certificate', () => {
    const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
    const { metadata } = ok('POST', path, {
      metadata: { generateName: 'e2e-approved-' },
      spec: {
        request: base64(foreignRequest),
        signerName: 'example.com/e2e',
        usages: ['server auth'],
      },
    });
    const one = `${path}/${metadata.name}`;
    expect(ok('GET', `${one}/approval`)).toMatchObject({
      kind: 'CertificateSigningRequest',
      metadata: { uid: metadata.uid },
    });

    const patched = ok(
      'PATCH',
      `${one}/approval`,
      {
        metadata: { annotations: { patchedapproval: 'true' } },
        status: { conditions: [{ type: 'ApprovalPatch', status: 'True', reason: 'e2e' }] },
      },
      merge,
    );
    expect([
      patched.status.conditions.map((each: Body) => each.type),
      patched.metadata.annotations.patchedapproval,
    ]).toEqual([['ApprovalPatch'], 'true']);

    const approved = ok('PUT', `${one}/approval`, {
      ...patched,
      status: {
        ...patched.status,
        conditions: [
          ...patched.status.conditions,
          { type: 'Approved', status: 'True', reason: 'E2E', message: 'Set from an e2e test' },
        ],
      },
    });
    expect(approved.status.conditions.map((each: Body) => each.type)).toEqual([
      'ApprovalPatch',
      'Approved',
    ]);

    const signed = ok(
      'PATCH',
      `${one}/status`,
      {
        metadata: { annotations: { patchedstatus: 'true' } },
        status: { certificate: base64(foreignPairs.ec.certificate) },
      },
      merge,
    );
    expect([signed.status.certificate, signed.metadata.annotations.patchedstatus]).toEqual([
      base64(foreignPairs.ec.certificate),
      'true',
    ]);

    const updated = ok('PUT', `${one}/status`, {
      ...signed,
      status: {
        ...signed.status,
        conditions: [
          ...signed.status.conditions,
          { type: 'StatusUpdate', status: 'True', reason: 'E2E', message: 'Set from an e2e test' },
        ],
      },
    });
    expect(updated.status.conditions.map((each: Body) => each.type)).toEqual([
      'ApprovalPatch',
      'Approved',
      'StatusUpdate',
    ]);
    ok('DELETE', one);
  });
});

describe('policies', () => {
  const deployment = (name: string, replicas: number): Json => ({
    metadata: { name, labels: { app: 'nginx' } },
    spec: {
      replicas,
      selector: { matchLabels: { app: 'nginx' } },
      template: {
        metadata: { labels: { app: 'nginx' } },
        spec: { containers: [{ name: 'nginx', image: 'nginx:latest' }] },
      },
    },
  });
  const matching = (name: string): Json => ({
    namespaceSelector: { matchLabels: { [name]: 'true' } },
    resourceRules: [
      {
        apiGroups: ['apps'],
        apiVersions: ['v1'],
        operations: ['CREATE', 'UPDATE'],
        resources: ['deployments'],
      },
    ],
  });
  const bind = (type: 'validating' | 'mutating', name: string): void =>
    void ok('POST', `${admission}/${type}admissionpolicybindings`, {
      metadata: { name: `${name}.binding.example.com` },
      spec: {
        policyName: `${name}.policy.example.com`,
        matchResources: { namespaceSelector: { matchLabels: { [name]: 'true' } } },
        ...(type === 'validating' ? { validationActions: ['Deny'] } : {}),
      },
    });

  const setUp = (type: 'validating' | 'mutating', name: string, spec: Json): string => {
    const path = bench.namespace(name, { [name]: 'true' }).replace('/api/v1', '/apis/apps/v1');
    ok('POST', `${admission}/${type}admissionpolicies`, {
      metadata: { name: `${name}.policy.example.com` },
      spec: { matchConstraints: matching(name), ...spec },
    });
    bind(type, name);
    return path;
  };

  const denied = (path: string, body: Json): void =>
    bench.until(
      () => {
        const answer = bench.ask('POST', `${path}/deployments`, body);
        if (answer.status === 201)
          ok('DELETE', `${path}/deployments/${String((body['metadata'] as Json)['name'])}`);
        return `${answer.status} ${answer.body.reason}`;
      },
      '422 Invalid',
      30_000,
    );

  it('validate a Deployment, with variables; mutate one', () => {
    const plain = setUp('validating', 'vap-plain', {
      validations: [
        {
          expression: 'object.spec.replicas > 1',
          messageExpression: "'wants replicas > 1, got ' + object.spec.replicas",
        },
      ],
    });
    denied(plain, deployment('marker-deployment', 1));
    ok('POST', `${plain}/deployments`, deployment('replicated', 2));
    ok('POST', `${plain}/replicasets`, deployment('non-replicated', 1));

    const variables = setUp('validating', 'vap-variables', {
      variables: [
        { name: 'replicas', expression: 'object.spec.replicas' },
        { name: 'oddReplicas', expression: 'variables.replicas % 2 == 1' },
      ],
      validations: [
        { expression: 'variables.replicas > 1' },
        { expression: 'variables.oddReplicas' },
      ],
    });
    denied(variables, deployment('marker-deployment', 1));
    ok('POST', `${variables}/deployments`, deployment('replicated', 3));
    expect(bench.refused('POST', `${variables}/deployments`, deployment('even', 2))).toMatch(
      /^422/,
    );

    const mutated = setUp('mutating', 'map-annotated', {
      failurePolicy: 'Fail',
      reinvocationPolicy: 'Never',
      mutations: [
        {
          patchType: 'ApplyConfiguration',
          applyConfiguration: {
            expression:
              '\n\tObject{\n\t\tmetadata: Object.metadata{\n\t\t\tannotations: {\n' +
              '\t\t\t\t"mutated-by": "admission-policy"\n\t\t\t}\n\t\t}\n\t}',
          },
        },
      ],
    });
    bench.until(
      () =>
        String(
          ok('POST', `${mutated}/deployments?dryRun=All`, deployment('probe', 2)).metadata
            .annotations?.['mutated-by'],
        ),
      'admission-policy',
      30_000,
    );

    const numbered = setUp('mutating', 'map-replicas', {
      failurePolicy: 'Fail',
      reinvocationPolicy: 'Never',
      mutations: [
        {
          patchType: 'ApplyConfiguration',
          applyConfiguration: { expression: 'Object{spec: Object.spec{replicas: 1337}}' },
        },
      ],
    });
    bench.until(
      () =>
        String(
          ok('POST', `${numbered}/deployments?dryRun=All`, deployment('probe', 1)).spec.replicas,
        ),
      '1337',
      30_000,
    );
  });
});
