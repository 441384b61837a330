// Our versions of the conformance tests for conversion webhooks (sig-api-machinery).
import { beforeAll, describe, expect, it } from 'vitest';
import { foreignPairs } from '#wire/testing/foreign-certificates.ts';
import { agnhost, ConformanceBench, type Json } from '../testing/conformance-bench.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');

for (const [preset, kind] of [
  ['default', 'rsa'],
  ['conformance', 'ec'],
] as const) {
  describe(`conversion, ${preset}`, () => {
    let bench: ConformanceBench;
    const pair = foreignPairs[kind];

    beforeAll(() => {
      bench = new ConformanceBench(preset);
      bench.create({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'certs' },
        stringData: { 'tls.crt': pair.certificate, 'tls.key': pair.key },
      });
    });

    it('custom resources are converted one by one and as lists, and selected by their fields in either version', () => {
      bench.create(
        {
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { name: 'sample-crd-conversion-webhook-deployment' },
          spec: {
            selector: { matchLabels: { app: 'sample-crd-conversion-webhook' } },
            template: {
              metadata: { labels: { app: 'sample-crd-conversion-webhook' } },
              spec: {
                volumes: [{ name: 'certs', secret: { secretName: 'certs' } }],
                containers: [
                  {
                    name: 'sample',
                    image: agnhost,
                    args: [
                      'crd-conversion-webhook',
                      '--tls-cert-file=/webhook.local.config/certificates/tls.crt',
                      '--tls-private-key-file=/webhook.local.config/certificates/tls.key',
                      '--alsologtostderr',
                      '-v=4',
                      '2>&1',
                      '--port=9444',
                    ],
                    ports: [{ containerPort: 9444 }],
                    volumeMounts: [
                      {
                        name: 'certs',
                        mountPath: '/webhook.local.config/certificates',
                        readOnly: true,
                      },
                    ],
                    readinessProbe: {
                      httpGet: { scheme: 'HTTPS', port: 9444, path: '/readyz' },
                      periodSeconds: 1,
                    },
                  },
                ],
              },
            },
          },
        },
        {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'e2e-test-crd-conversion-webhook' },
          spec: {
            selector: { app: 'sample-crd-conversion-webhook' },
            ports: [{ port: 9443, targetPort: 9444 }],
          },
        },
      );
      bench.until(
        () =>
          bench.value(
            'deployment sample-crd-conversion-webhook-deployment',
            '.status.readyReplicas',
          ),
        '1',
      );

      const text = { type: 'string' };
      const version = (name: string, storage: boolean, fields: readonly string[]): Json => ({
        name,
        served: true,
        storage,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: Object.fromEntries(fields.map((each) => [each, text])),
          },
        },
        selectableFields: fields.map((each) => ({ jsonPath: `.${each}` })),
      });
      const definition =
        '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/hosts.stable.example.com';
      // The test certificate is valid only for this Service name.
      const service = {
        namespace: 'default',
        name: 'e2e-test-webhook',
        path: '/crdconvert',
        port: 9443,
      };
      bench.create({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: service.name },
        spec: {
          selector: { app: 'sample-crd-conversion-webhook' },
          ports: [{ port: 9443, targetPort: 9444 }],
        },
      });
      bench.create({
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'hosts.stable.example.com' },
        spec: {
          group: 'stable.example.com',
          scope: 'Namespaced',
          names: { plural: 'hosts', singular: 'host', kind: 'Host' },
          preserveUnknownFields: false,
          versions: [version('v1', true, ['hostPort']), version('v2', false, ['host', 'port'])],
          conversion: {
            strategy: 'Webhook',
            webhook: {
              conversionReviewVersions: ['v1', 'v1beta1'],
              clientConfig: { service, caBundle: base64(pair.ca) },
            },
          },
        },
      });

      const [v1, v2] = ['v1', 'v2'].map(
        (each) => `/apis/stable.example.com/${each}/namespaces/default/hosts`,
      ) as [string, string];
      bench.until(() => String(bench.ask('GET', v2).status), '200', 20_000);

      const hostOf = (path: string, name: string, fields: Json): Json => ({
        apiVersion: path.split('/').slice(2, 4).join('/'),
        kind: 'Host',
        metadata: { name },
        ...fields,
      });
      bench.until(
        () =>
          String(
            bench.ask('POST', `${v2}?dryRun=All`, hostOf(v2, 'marker', { host: 'h', port: '1' }))
              .status,
          ),
        '201',
        30_000,
      );

      const names = (list: string): readonly string[] =>
        bench
          .ok('GET', list)
          .items.map(
            (each: { readonly metadata: { readonly name: string } }) => each.metadata.name,
          );
      const host1 = bench.watch(`${v2}?watch=true&fieldSelector=host%3Dhost1`);
      const port80 = bench.watch(`${v2}?watch=true&fieldSelector=host%3Dhost1%2Cport%3D80`);
      const old80 = bench.watch(`${v1}?watch=true&fieldSelector=hostPort%3Dhost1%3A80`);
      for (const [name, fields] of [
        ['cr-a', { host: 'host1', port: '80' }],
        ['cr-b', { host: 'host1', port: '8080' }],
        ['cr-c', { host: 'host2' }],
      ] as const)
        bench.ok('POST', v2, hostOf(v2, name, fields));
      expect(names(`${v2}?fieldSelector=host%3Dhost1`)).toEqual(['cr-a', 'cr-b']);
      expect(names(`${v2}?fieldSelector=host%3Dhost1%2Cport%3D80`)).toEqual(['cr-a']);
      expect(names(`${v1}?fieldSelector=hostPort%3Dhost1%3A80`)).toEqual(['cr-a']);
      expect(names(`${v1}?fieldSelector=hostPort%3Dhost1%3A8080`)).toEqual(['cr-b']);
      bench.sleep(500);
      expect([host1.said(), port80.said(), old80.said()]).toEqual([
        ['ADDED cr-a', 'ADDED cr-b'],
        ['ADDED cr-a'],
        ['ADDED cr-a'],
      ]);
      bench.ok('DELETE', `${v2}?fieldSelector=host%3Dhost1%2Cport%3D80`, { gracePeriodSeconds: 0 });
      bench.ok('PUT', `${v2}/cr-b`, { ...bench.ok('GET', `${v2}/cr-b`), host: 'host2' });
      expect(names(`${v2}?fieldSelector=host%3Dhost1`)).toEqual([]);
      bench.sleep(500);
      expect([host1.said().slice(2), port80.said().slice(1), old80.said().slice(1)]).toEqual([
        ['DELETED cr-a', 'DELETED cr-b'],
        ['DELETED cr-a'],
        ['DELETED cr-a'],
      ]);

      // A list of objects stored in both versions, because the storage version was changed in
      // between.
      bench.ok('POST', v1, hostOf(v1, 'name1', { hostPort: 'localhost:8080' }));
      expect(bench.ok('GET', `${v2}/name1`)).toMatchObject({
        apiVersion: 'stable.example.com/v2',
        host: 'localhost',
        port: '8080',
      });

      const found = bench.ok('GET', definition);
      bench.ok('PUT', definition, {
        ...found,
        spec: {
          ...found.spec,
          versions: [version('v1', false, ['hostPort']), version('v2', true, ['host', 'port'])],
        },
      });
      bench.ok('POST', v2, hostOf(v2, 'name2', { host: 'localhost', port: '9090' }));
      bench.sleep(1000);

      const shapes = (list: string, ...fields: string[]): unknown =>
        bench
          .ok('GET', list)
          .items.filter((each: Json) => /^name/.test(String((each['metadata'] as Json)['name'])))
          .map((each: Json) => [each['apiVersion'], ...fields.map((field) => each[field])]);
      expect(shapes(v1, 'hostPort')).toEqual([
        ['stable.example.com/v1', 'localhost:8080'],
        ['stable.example.com/v1', 'localhost:9090'],
      ]);
      expect(shapes(v2, 'host', 'port')).toEqual([
        ['stable.example.com/v2', 'localhost', '8080'],
        ['stable.example.com/v2', 'localhost', '9090'],
      ]);
      for (const each of [host1, port80, old80]) each.stop();
      bench.ok('DELETE', definition);
      bench.until(() => String(bench.ask('GET', definition).status), '404', 30_000);
    });
  });
}
