// Builds objects of the built-in kinds for tests.
import type { ApiObject } from '../meta/object.ts';
import { findKind } from '../registry.ts';

export type Parts = {
  readonly metadata?: object;
  readonly spec?: unknown;
  readonly [field: string]: unknown;
};
export const make = (apiVersion: string, kind: string, parts: Parts): ApiObject => {
  const declaration = findKind(apiVersion, kind);
  if (declaration === undefined) throw new Error(`no ${kind}`);

  const object = declaration.defaults({
    apiVersion,
    kind,
    ...parts,
    metadata: {
      name: 'web',
      uid: 'u',
      ...(declaration.namespaced ? { namespace: 'default' } : {}),
      ...parts.metadata,
    },
  } as unknown as ApiObject);

  return declaration.prepareForCreate?.(object) ?? object;
};

export const template = (labels: object, spec: object = {}): object => ({
  metadata: { labels },
  spec: { containers: [{ name: 'a', image: 'nginx:1.27' }], ...spec },
});
export const workload = {
  selector: { matchLabels: { app: 'web' } },
  template: template({ app: 'web' }),
};
