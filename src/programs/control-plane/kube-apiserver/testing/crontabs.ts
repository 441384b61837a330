// The custom kind CronTab, for tests.
import type { ApiClient, ResourceRef } from '#client/contract.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Any } from './any.ts';

export const definitions: ResourceRef = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  resource: 'customresourcedefinitions',
};
export const crontabs = (version = 'v1'): ResourceRef => ({
  group: 'stable.example.com',
  version,
  resource: 'crontabs',
});

const schema = {
  type: 'object',
  required: ['spec'],
  properties: {
    spec: {
      type: 'object',
      required: ['cronSpec'],
      properties: {
        cronSpec: { type: 'string', pattern: '^(\\d+|\\*)( (\\d+|\\*)){4}$' },
        image: { type: 'string', default: 'busybox', maxLength: 20 },
        replicas: { type: 'integer', minimum: 1, maximum: 10 },
        mode: { type: 'string', enum: ['fast', 'slow'] },
        port: { 'x-kubernetes-int-or-string': true },
        ports: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['port'],
          items: {
            type: 'object',
            required: ['port'],
            properties: { port: { type: 'integer' }, name: { type: 'string', default: 'http' } },
          },
        },
        tags: { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
        labels: { type: 'object', additionalProperties: { type: 'string' } },
        anything: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        fixed: {
          type: 'string',
          'x-kubernetes-validations': [{ rule: 'self == oldSelf', message: 'is fixed' }],
        },
      },
      'x-kubernetes-validations': [
        { rule: '!has(self.replicas) || self.replicas != 7', message: 'seven is unlucky' },
        {
          rule: "!has(self.mode) || self.mode != 'fast' || (has(self.replicas) && self.replicas > 1)",
          messageExpression:
            "'fast needs two, not %d'.format([has(self.replicas) ? self.replicas : 0])",
          fieldPath: '.replicas',
          reason: 'FieldValueRequired',
        },
      ],
    },
    status: {
      type: 'object',
      properties: { replicas: { type: 'integer' }, phase: { type: 'string', maxLength: 5 } },
    },
  },
};
export const version = (name: string, more: object = {}): object => ({
  name,
  served: true,
  storage: false,
  schema: { openAPIV3Schema: schema },
  subresources: {
    status: {},
    scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' },
  },
  ...more,
});
export const definition = (more: object = {}, names: object = {}): Any => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'crontabs.stable.example.com' },
  spec: {
    group: 'stable.example.com',
    scope: 'Namespaced',
    names: {
      plural: 'crontabs',
      kind: 'CronTab',
      shortNames: ['ct'],
      categories: ['all'],
      ...names,
    },
    versions: [version('v1', { storage: true }), version('v2')],
    ...more,
  },
});
export const ofSpec = (spec: object): Any =>
  definition({
    versions: [
      version('v1', {
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
      }),
    ],
  });
export const crontab = (name: string, spec: object, more: object = {}): Any => ({
  apiVersion: 'stable.example.com/v1',
  kind: 'CronTab',
  metadata: { name },
  spec: { cronSpec: '* * * * *', ...spec },
  ...more,
});

export function* establish(client: ApiClient, host: Host, object: Any = definition()): Task<Any> {
  yield* client.create(definitions, '', object);
  for (let i = 0; i < 50; i++) {
    const found = yield* client.get<Any>(definitions, '', object.metadata.name);
    if (
      (found['status'].conditions as { type: string; status: string }[] | null)?.some(
        (each) => each.type === 'Established' && each.status === 'True',
      ) === true
    )
      return found;
    yield* host.clock.sleep(100);
  }

  throw new Error('never established');
}
