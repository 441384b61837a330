// Defines custom kinds for the conformance tests.
import type { Body } from '../../testing/api-test-client.ts';
import type { ConformanceBench, Json } from '../../testing/conformance-bench.ts';

export const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

interface CrdOptions {
  readonly scope?: string;
  readonly labels?: Json;
  readonly versions?: readonly string[];
}

/** Creates a definition like those of the official suite, and waits until it is served. */
export function define(
  bench: ConformanceBench,
  group: string,
  plural: string,
  schema: Json,
  { scope = 'Cluster', labels = {}, versions = ['v1'] }: CrdOptions = {},
): { readonly name: string; readonly path: string; readonly crd: Body } {
  const name = `${plural}.${group}`;
  bench.ok('POST', definitions, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name, labels },
    spec: {
      group,
      scope,
      names: {
        plural,
        singular: plural.slice(0, -1),
        kind: plural.slice(0, -1).replace(/^./, (letter) => letter.toUpperCase()),
      },
      versions: versions.map((each, n) => ({
        name: each,
        served: true,
        storage: n === 0,
        schema: { openAPIV3Schema: schema },
      })),
    },
  });
  bench.until(
    () => String(bench.ask('GET', `/apis/${group}/${versions[0] as string}/${plural}`).status),
    '200',
    30_000,
  );

  return {
    name,
    path: `/apis/${group}/${versions[0] as string}/${plural}`,
    crd: bench.ok('GET', `${definitions}/${name}`),
  };
}

export const anything: Json = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
