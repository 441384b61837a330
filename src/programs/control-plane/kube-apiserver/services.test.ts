// Tests how Services allocate, keep and release addresses and ports.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import type { ResourceRef } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import { verdict } from './testing/refusals.ts';
import { startTestApiserver } from './testing/test-apiserver.ts';
import type { Any } from './testing/any.ts';

// Responses are loosely typed here, to test what is actually sent.
const core = (resource: string): ResourceRef => ({ group: '', version: 'v1', resource });

describe('services', () => {
  const service = (name: string, spec: object): Any => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ports: [{ port: 80 }], selector: { app: 'x' }, ...spec },
  });

  it('keep their node ports when a replacement omits them, and must be named in the replacement', () => {
    const { run } = startTestApiserver();
    const named = (port: number, metadata: object): Any =>
      ({
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { type: 'NodePort', ports: [{ port }] },
      }) as unknown as Any;
    const result = run(function* (client) {
      const made = yield* client.create<Any>(core('services'), 'default', named(80, { name: 'a' }));
      const path = '/api/v1/namespaces/default/services/a';
      const next = (yield* client.raw('PUT', path, { body: named(81, { name: 'a' }) })).body as Any;
      const nameless = yield* verdict(() => client.raw('PUT', path, { body: named(81, {}) }));
      const node = yield* client.create(core('nodes'), '', {
        apiVersion: 'v1',
        kind: 'Node',
        metadata: { name: 'n', namespace: 'default' },
      } as ApiObject);

      return [
        next.spec['ports'][0].port,
        next.spec['ports'][0].nodePort === made.spec['ports'][0].nodePort,
        nameless,
        node.metadata.namespace,
      ];
    });
    expect(result).toEqual([
      81,
      true,
      'the name of the object (a based on URL) was undeterminable: name must be provided',
      undefined,
    ]);
  });

  it('get addresses and node ports, and give them back', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const services = core('services');
      const a = yield* client.create<Any>(services, 'default', service('a', { type: 'NodePort' }));
      const taken = yield* verdict(() =>
        client.create(services, 'default', service('b', { clusterIP: a.spec['clusterIP'] })),
      );
      const headless = yield* client.create<Any>(
        services,
        'default',
        service('h', { clusterIP: 'None' }),
      );
      const port = a.spec['ports'][0].nodePort;
      yield* client.delete(services, 'default', 'a');

      const again = yield* client.create<Any>(
        services,
        'default',
        service('c', {
          type: 'NodePort',
          clusterIP: a.spec['clusterIP'],
          ports: [{ port: 80, nodePort: port }],
        }),
      );
      const kubernetes = yield* client.get<Any>(services, 'default', 'kubernetes');
      const slices = yield* client.list<Any>(
        { group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' },
        'default',
      );

      return [
        /^10\.\d+\.\d+\.\d+$/.test(a.spec['clusterIP']),
        port >= 30000 && port <= 32767,
        String(taken).includes('provided IP is already allocated'),
        headless.spec['clusterIPs'],
        again.spec['ports'][0].nodePort === port,
        kubernetes.spec['clusterIP'],
        slices.items.flatMap((each) =>
          each['endpoints'].flatMap((endpoint: { addresses: string[] }) => endpoint.addresses),
        ),
      ];
    });
    expect(result).toEqual([true, true, true, ['None'], true, '10.96.0.1', ['10.0.0.1']]);
  });

  it('get addresses of ranges that were added, too, once those are ready', () => {
    const { run } = startTestApiserver();
    const ranges = { group: 'networking.k8s.io', version: 'v1', resource: 'servicecidrs' };
    const result = run(function* (client) {
      const ask = (name: string): Task<unknown> =>
        verdict(() =>
          client.create(core('services'), 'default', service(name, { clusterIP: '192.168.0.5' })),
        );
      const range = yield* client.create<Any>(ranges, '', {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'ServiceCIDR',
        metadata: { name: 'more' },
        spec: { cidrs: ['192.168.0.0/28'] },
      });
      const early = yield* ask('a');
      yield* client.updateStatus<Any>(ranges, '', {
        ...range,
        status: {
          conditions: [
            {
              type: 'Ready',
              status: 'True',
              reason: '',
              message: '',
              lastTransitionTime: '2026-01-01T00:00:00Z',
            },
          ],
        },
      });

      return [early, yield* ask('a'), yield* ask('b')];
    });
    const refused = (name: string, why: string): string =>
      `Service "${name}" is invalid: spec.clusterIPs: Invalid value: ["192.168.0.5"]: failed to allocate IP 192.168.0.5: ${why}`;
    expect(result).toEqual([
      refused('a', 'the provided network does not match the current range'),
      'fine',
      refused('b', 'provided IP is already allocated'),
    ]);
  });

  it('are IPv4 only, allow both families without a selector, and get a health check node port', () => {
    const { run } = startTestApiserver();
    const result = run(function* (client) {
      const services = core('services');
      const refusal = (spec: object) =>
        verdict(() => client.create(services, 'default', service('a', spec)));
      const refused = [
        yield* refusal({ ipFamilyPolicy: 'RequireDualStack' }),
        yield* refusal({ ipFamilies: ['IPv6'] }),
      ];
      const { spec: free } = yield* client.create<Any>(
        services,
        'default',
        service('free', { clusterIP: 'None', selector: undefined }),
      );
      const { spec: local } = yield* client.create<Any>(
        services,
        'default',
        service('local', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
      );

      return [
        ...refused,
        free['ipFamilyPolicy'],
        free['ipFamilies'],
        local['healthCheckNodePort'] >= 30000 &&
          local['healthCheckNodePort'] !== local['ports'][0].nodePort,
      ];
    });
    expect(result).toEqual([
      'Service "a" is invalid: spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
      'Service "a" is invalid: spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster',
      'RequireDualStack',
      ['IPv4', 'IPv6'],
      true,
    ]);
  });
});
