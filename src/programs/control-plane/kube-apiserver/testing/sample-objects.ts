// Paths and objects for tests that run a full API server.
import type { ApiObject } from '#api/meta/object.ts';
import type { ApiClient, ResourceRef } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import type { Any } from './any.ts';

// Responses are loosely typed here, to test what is actually sent.
export const core = (resource: string): ResourceRef => ({ group: '', version: 'v1', resource });
export const pods = core('pods');
export const pod = (name: string, spec: object = {}, metadata: object = {}): Any => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name }, ...metadata },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27' }], ...spec },
});

export function* prepare(client: ApiClient): Task<void> {
  yield* client.create(core('serviceaccounts'), 'default', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default' },
  } as ApiObject);
  yield* client.create(core('nodes'), '', {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'n1', labels: { 'topology.kubernetes.io/zone': 'z1' } },
  } as ApiObject);
}

export const bind = (client: ApiClient, name: string, node = 'n1') =>
  client.subresource('POST', pods, 'default', name, 'binding', {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name },
    target: { kind: 'Node', name: node },
  });
