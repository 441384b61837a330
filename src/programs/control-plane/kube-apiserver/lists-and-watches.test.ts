// Tests lists and watches against a full API server.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import type { ResourceRef, WatchEvent } from '#client/contract.ts';
import { startInformer } from '#client/informer.ts';
import type { Task } from '#kernel/task.ts';
import { startTestApiserver } from './testing/test-apiserver.ts';
import { core } from './testing/sample-objects.ts';
import type { Any } from './testing/any.ts';

const apps = (resource: string): ResourceRef => ({ group: 'apps', version: 'v1', resource });
const deployment = (name: string, replicas = 2): Any => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
    },
  },
});

describe('watches', () => {
  it('see objects come into their selection and leave it', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client, host) {
      const seen: string[] = [];
      const maps = core('configmaps');
      const list = yield* client.list(maps, 'default');
      const stream = yield* client.stream('GET', '/api/v1/namespaces/default/configmaps', {
        query: {
          watch: 'true',
          labelSelector: 'on=yes',
          resourceVersion: list.metadata.resourceVersion ?? '',
        },
      });
      host.tasks.spawn(
        'read',
        (function* (): Task<void> {
          for (;;) {
            const event = (yield* stream.receive()) as WatchEvent | undefined;
            if (event === undefined) return;
            seen.push(`${event.type} ${event.object.metadata.labels?.['on'] ?? ''}`);
          }
        })(),
      );
      yield* client.create(maps, 'default', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
      } as ApiObject);
      for (const on of ['yes', 'no', 'yes'])
        yield* client.patch(maps, 'default', 'a', 'application/merge-patch+json', {
          metadata: { labels: { on } },
        });
      yield* client.patch(maps, 'default', 'a', 'application/merge-patch+json', {
        data: { x: '1' },
      });
      yield* client.delete(maps, 'default', 'a');
      yield* host.clock.sleep(50);
      stream.close();
      return seen;
    });
    expect(result).toEqual([
      'ADDED yes',
      'DELETED yes',
      'ADDED yes',
      'MODIFIED yes',
      'DELETED yes',
    ]);
  });

  it('answer 410 for a resource version that is too old', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const stream = yield* client.stream('GET', '/api/v1/configmaps', {
        query: { watch: 'true', resourceVersion: '1' },
      });

      return yield* stream.receive();
    }) as unknown as { type: string; object: { code: number; reason: string; message: string } };
    expect(result).toMatchObject({ type: 'ERROR', object: { code: 410, reason: 'Expired' } });
    expect(result.object.message).toMatch(/^too old resource version: 1 \(\d+\)$/);
  });

  it('go on after the server was killed', () => {
    const { run, world } = startTestApiserver();
    const result = run(
      function* (client, host) {
        const informer = startInformer(host, client, core('configmaps'), { namespace: 'default' });
        yield* informer.waitForSync();

        const make = (name: string) =>
          client.create(core('configmaps'), 'default', {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name },
          } as ApiObject);
        yield* make('a');
        yield* host.clock.sleep(100);

        const before = informer.list().map((each) => each.metadata.name);
        world.machine('m1').kill('kube-apiserver');
        yield* host.clock.sleep(20_000);
        yield* make('b');
        yield* host.clock.sleep(20_000);

        const after = informer.list().map((each) => each.metadata.name);
        informer.stop();
        return [before, after];
      },
      { maxMs: 120_000 },
    );
    expect(result).toEqual([['a'], ['a', 'b']]);
  });
});

describe('lists', () => {
  it('come in pages of one revision', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const maps = core('configmaps');
      for (const name of ['a', 'b', 'c'])
        yield* client.create(maps, 'default', {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name },
        } as ApiObject);
      const first = yield* client.list(maps, 'default', { query: { limit: '2' } });
      yield* client.delete(maps, 'default', 'c');

      const second = yield* client.list(maps, 'default', {
        query: { limit: '2', continue: first.metadata.continue ?? '' },
      });

      return [
        first.items.map((each) => each.metadata.name),
        first.metadata.remainingItemCount,
        second.items.map((each) => each.metadata.name),
        second.metadata.resourceVersion === first.metadata.resourceVersion,
      ];
    });
    expect(result).toEqual([['a', 'b'], 1, ['c'], true]);
  });

  it('come as tables', () => {
    const { run } = startTestApiserver();
    const table = run(function* (client) {
      yield* client.create(apps('deployments'), 'default', deployment('web'));
      return (yield* client.raw('GET', '/apis/apps/v1/namespaces/default/deployments', {
        headers: { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' },
      })).body;
    }) as Any;
    expect(table.kind).toBe('Table');
    expect(
      table['columnDefinitions'].slice(0, 5).map((each: { name: string }) => each.name),
    ).toEqual(['Name', 'Ready', 'Up-to-date', 'Available', 'Age']);
    expect(table['rows'][0].cells.slice(0, 2)).toEqual(['web', '0/2']);
    expect(table['rows'][0].object.kind).toBe('PartialObjectMetadata');
  });
});
