// Case F14: the texts that `kubectl explain` shows for enum, struct and IntOrString fields.
import { expect, it } from 'vitest';
import { descriptions } from './generated/descriptions.ts';
import { provideDescriptions } from './meta/descriptions.ts';
import { openApiV2Document } from './openapi.ts';
import { kinds } from './registry.ts';
import { hasReference, readReference } from './testing/reference.ts';

type Schemas = Record<string, { description?: string; properties?: Record<string, { description?: string }> }>;

provideDescriptions(descriptions);
const ours = openApiV2Document(kinds, { title: 'Kubernetes', version: 'v1.36.2' })['definitions'] as Schemas;
provideDescriptions({});
const textOf = (schemas: Schemas, name: string, field: string): string => schemas[name]?.properties?.[field]?.description ?? '';

it('a field has its own description, and an enum lists its values', () => {
  expect(textOf(ours, 'io.k8s.api.core.v1.PodSpec', 'dnsPolicy')).toContain('\n\nPossible enum values:\n - `"ClusterFirst"` indicates');
  expect(textOf(ours, 'io.k8s.api.core.v1.ServicePort', 'targetPort')).toMatch(/^Number or name of the port/);
  expect(textOf(ours, 'io.k8s.api.batch.v1.JobSpec', 'completionMode')).toContain('.\n\n`NonIndexed` means');
});

it.skipIf(!hasReference)('every definition and field has the text of a real server (skipped without ../shared)', () => {
  const theirs = readReference<{ definitions: Schemas }>('definitions.json').definitions;
  const differing = Object.entries(theirs).flatMap(([name, { description, properties = {} }]) => [
    ...(ours[name]?.description === description ? [] : [name]),
    ...Object.keys(properties)
      .filter((field) => textOf(ours, name, field) !== textOf(theirs, name, field))
      .map((field) => `${name}.${field}`),
  ]);
  expect(differing).toEqual([]);
});
