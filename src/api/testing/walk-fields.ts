// Walks the schema of the built-in kinds, for the test of their fields and for docs/limits.md.
import { isListed, structOf } from '../limits/find-fields.ts';
import { definitionOf } from '../meta/structure.ts';
import { kinds } from '../registry.ts';

/**
 * The names of the fields that a client can set, keyed by definition. Excludes the status and
 * anything below a listed field.
 */
export function settableFields(): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  const walk = (reference: string): void => {
    const { name: definition, fields, object } = definitionOf(reference);
    if (found.has(definition)) return;

    const isKind = object !== undefined && fields.has('metadata');
    const own = [...fields.values()].filter(
      ({ name }) => !isKind || !['apiVersion', 'kind', 'metadata', 'status'].includes(name),
    );
    found.set(
      definition,
      own.map(({ name }) => name),
    );

    for (const { name, shape } of own) {
      const inner = structOf(shape);
      if (inner !== undefined && !isListed(definition, name)) walk(inner);
    }
  };

  for (const { definition } of kinds) walk(definition);
  return found;
}
