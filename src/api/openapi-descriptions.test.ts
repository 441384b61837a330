// Case F14: the texts that `kubectl explain` shows for enum, struct and IntOrString fields.
import { expect, it } from 'vitest';
import { descriptions } from './generated/descriptions.ts';
import { provideDescriptions } from './meta/descriptions.ts';
import { schemasOf } from './openapi-schemas.ts';
import { hasReference, readReference } from './testing/reference.ts';

type Schemas = Record<string, { properties?: Record<string, { description?: string }> }>;

provideDescriptions(descriptions);
const ours = schemasOf(Object.keys(descriptions), 'v2') as Schemas;
provideDescriptions({});
const textOf = (schemas: Schemas, name: string, field: string): string => schemas[name]?.properties?.[field]?.description ?? '';

it('a field has its own description, and an enum lists its values', () => {
  expect(textOf(ours, 'io.k8s.api.core.v1.PodSpec', 'dnsPolicy')).toContain('\n\nPossible enum values:\n - `"ClusterFirst"` indicates');
  expect(textOf(ours, 'io.k8s.api.core.v1.ServicePort', 'targetPort')).toMatch(/^Number or name of the port/);
});

it.skipIf(!hasReference)('every field of k8s.io/api has the words of a real server (skipped without ../shared)', () => {
  const theirs = readReference<{ definitions: Schemas }>('definitions.json').definitions;
  const differing = Object.keys(theirs)
    .filter((name) => name.startsWith('io.k8s.api.'))
    .flatMap((name) =>
      Object.keys(ours[name]?.properties ?? {})
        .map((field) => [`${name}.${field}`, ...[ours, theirs].map((schemas) => textOf(schemas, name, field).replace(/\W+/g, ' ').trim())])
        .filter(([, a, b]) => b !== '' && a !== b),
    );
  // The Go module's table of descriptions lacks this one.
  expect(differing.map(([field]) => field)).toEqual(['io.k8s.api.storage.v1.VolumeAttachmentSource.inlineVolumeSpec']);
});
