// Our versions of the conformance tests for Endpoints and EndpointSlices (sig-network).
import { beforeAll, describe, expect, it } from 'vitest';
import { ConformanceBench, type Json, podOf } from '../testing/conformance-bench.ts';

const service = (name: string, spec: Json): Json => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec,
});

for (const preset of ['default', 'conformance'] as const) {
  describe(`endpoints, ${preset}`, () => {
    let bench: ConformanceBench;

    beforeAll(() => {
      bench = new ConformanceBench(preset);
      bench.create(
        podOf(
          'netserver',
          { webserver: { args: ['netexec'] } },
          {},
          { labels: { app: 'netserver' } },
        ),
      );
      bench.ready('netserver');
    });

    it('list the pods that match, are recreated after deletion, and are mirrored into slices', () => {
      const nginx = 'registry.k8s.io/e2e-test-images/nginx:1.14-4';
      const ported = (name: string, labels: Json, ports: readonly Json[]): Json =>
        podOf(name, { container1: { image: nginx, ports } }, {}, { labels });
      const open = (
        name: string,
        selector: Json,
        targetPort: number | string,
        port = 'http',
      ): Json =>
        service(name, {
          selector,
          publishNotReadyAddresses: true,
          ports: [{ name: port, port: 80, targetPort, protocol: 'TCP' }],
        });
      bench.create(
        ported('sliced-1', { one: 'on', shared: 'on' }, [
          { name: 'example-name', containerPort: 3000 },
        ]),
        ported('sliced-2', { two: 'on', shared: 'on' }, [
          { name: 'example-name', containerPort: 3001 },
          { name: 'other-port', containerPort: 3002 },
        ]),
        open('example-int-port', { one: 'on' }, 3000),
        open('example-named-port', { shared: 'on' }, 'example-name'),
        open('example-no-match', { three: 'on' }, 8080),
        service('example-custom-endpoints', { ports: [{ name: 'example', port: 80 }] }),
      );
      interface Slice {
        readonly metadata: { readonly labels: Readonly<Record<string, string>> };
        readonly endpoints?: readonly {
          readonly addresses: readonly string[];
          readonly targetRef?: { readonly kind: string; readonly name: string };
          readonly nodeName?: string;
        }[];
        readonly ports?: readonly {
          readonly name: string;
          readonly port: number;
          readonly protocol: string;
        }[];
      }
      const slices = (name: string): readonly Slice[] =>
        bench.get<{ readonly items: readonly Slice[] }>(
          `endpointslices -l kubernetes.io/service-name=${name}`,
        ).items;
      const targetsOf = (name: string): string =>
        slices(name)
          .flatMap(({ endpoints, ports }) =>
            (endpoints ?? []).map(
              (each) =>
                `${each.targetRef?.name ?? each.addresses[0] ?? ''}:${ports?.map(({ port }) => port).join() ?? ''}`,
            ),
          )
          .sort()
          .join(' ');
      bench.until(() => targetsOf('example-int-port'), 'sliced-1:3000');
      bench.until(() => targetsOf('example-named-port'), 'sliced-1:3000 sliced-2:3001');
      expect(slices('example-named-port')).toHaveLength(2);
      expect(
        slices('example-no-match').map(({ endpoints, metadata }) => [
          endpoints ?? [],
          metadata.labels['endpointslice.kubernetes.io/managed-by'],
        ]),
      ).toEqual([[[], 'endpointslice-controller.k8s.io']]);
      interface Subset {
        readonly addresses: readonly {
          readonly ip: string;
          readonly targetRef: { readonly name: string };
        }[];
        readonly ports: readonly { readonly port: number }[];
      }
      const subsets = (name: string): readonly Subset[] =>
        (bench.done('GET', `/api/v1/namespaces/default/endpoints/${name}`)['subsets'] ??
          []) as readonly Subset[];
      bench.until(
        () =>
          subsets('example-named-port')
            .map(
              ({ addresses, ports }) =>
                `${addresses.map(({ targetRef }) => targetRef.name).join()}:${ports.map(({ port }) => port).join()}`,
            )
            .sort()
            .join(' '),
        'sliced-1:3000 sliced-2:3001',
      );
      expect(subsets('example-no-match')).toEqual([]);
      bench.kubectl('delete endpointslices -l kubernetes.io/service-name=example-named-port');
      bench.until(() => targetsOf('example-named-port'), 'sliced-1:3000 sliced-2:3001');
      bench.kubectl('delete service example-no-match');
      bench.until(
        () =>
          `${bench.kubectl('get endpoints example-no-match').code ?? ''} ${slices('example-no-match').length}`,
        '1 0',
        90_000,
      );

      const custom = '/api/v1/namespaces/default/endpoints';
      const endpoints = (ip: string): Json => ({
        apiVersion: 'v1',
        kind: 'Endpoints',
        metadata: { name: 'example-custom-endpoints' },
        subsets: [{ ports: [{ port: 80 }], addresses: [{ ip }] }],
      });
      bench.done('POST', custom, endpoints('10.1.2.3'));
      bench.until(() => targetsOf('example-custom-endpoints'), '10.1.2.3:80', 12_000);
      bench.done('PUT', `${custom}/example-custom-endpoints`, endpoints('10.2.3.4'));
      bench.until(() => targetsOf('example-custom-endpoints'), '10.2.3.4:80', 12_000);
      bench.done('DELETE', `${custom}/example-custom-endpoints`);
      bench.until(() => String(slices('example-custom-endpoints').length), '0', 12_000);
    });

    it('thirty new Services all get their endpoints soon', () => {
      const names = Array.from({ length: 30 }, (_, n) => `latency-svc-${n}`);
      bench.create(
        ...names.map((name) =>
          service(name, {
            selector: { app: 'netserver' },
            ports: [{ port: 9376, protocol: 'TCP' }],
          }),
        ),
      );

      const servicesWithEndpoints = (): string =>
        String(
          names.filter(
            (name) =>
              (
                (bench.done('GET', `/api/v1/namespaces/default/endpoints/${name}`)['subsets'] ??
                  []) as readonly unknown[]
              ).length > 0,
          ).length,
        );
      bench.sleep(3000);
      bench.until(servicesWithEndpoints, '30', 20_000);
    });
  });
}
