// Finds the fields of an object that Terrarium does not simulate, and drops those whose feature
// gate is off.
import { memoize } from '#lib/memoize.ts';
import { definitionOf, findKindDefinition } from '../meta/structure.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { gatedFields, unsimulatedFields } from './unsimulated-fields.ts';
import type { Field, Shape } from '../meta/definition.ts';

interface Typed {
  readonly apiVersion: string;
  readonly kind: string;
}

export interface UnsimulatedField {
  /** `spec.template.spec.hostUsers` */
  readonly path: string;
  readonly message: string;
}

/** Accepts any object, valid or not. Objects of custom or unknown kinds have no such fields. */
export function findUnsimulatedFields(object: Typed): readonly UnsimulatedField[] {
  const found: UnsimulatedField[] = [];
  keepListedFields(object, (definition, name, value, path) => {
    const gap = unsimulatedFields[definition]?.[name];
    if (gap !== undefined && ![value].flat().every((item) => gap.except?.includes(item)))
      found.push({ path, message: notSimulated(gap.what, gap.instead) });
    return true;
  });

  return found;
}

/** Returns the same object if it has no such field. */
export const dropGatedFields = <T extends Typed>(object: T): T =>
  keepListedFields(object, (definition, name) => gatedFields[definition]?.[name] === undefined);

/** Calls `keeps` for each field listed in either table, and copies only what changes. */
function keepListedFields<T extends Typed>(
  object: T,
  keeps: (definition: string, name: string, value: unknown, path: string) => boolean,
): T {
  const visit = (shape: Shape, value: unknown, path: string): unknown => {
    if (typeof value !== 'object' || value === null) return value;

    let result = value as Readonly<Record<string, unknown>>;
    if (shape.kind === 'list' && Array.isArray(value)) {
      const items = value.map((item, index) => visit(shape.items, item, `${path}[${index}]`));
      return items.every((item, index) => item === value[index]) ? value : items;
    }

    const visitMember = (name: string, inner: Shape, at: string): void => {
      const next = visit(inner, result[name], at);
      if (next !== result[name]) result = { ...result, [name]: next };
    };

    if (shape.kind === 'map')
      for (const name of Object.keys(result)) visitMember(name, shape.values, `${path}[${name}]`);
    if (shape.kind !== 'struct') return result;
    for (const { name, shape: inner } of fieldsTowardsListed(shape.definition)) {
      if (result[name] === undefined || result[name] === null) continue;

      const at = path === '' ? name : `${path}.${name}`;
      if (!isListed(shape.definition, name)) visitMember(name, inner, at);
      else if (!keeps(shape.definition, name, result[name], at))
        result = Object.fromEntries(Object.entries(result).filter(([key]) => key !== name));
    }

    return result;
  };

  const root = findKindDefinition(object.apiVersion, object.kind);
  return root === undefined
    ? object
    : (visit({ kind: 'struct', definition: root.name }, object, '') as T);
}

export const isListed = (definition: string, name: string): boolean =>
  (unsimulatedFields[definition]?.[name] ?? gatedFields[definition]?.[name]) !== undefined;

/** The definition of a struct, or of the structs in a list or a map. */
export function structOf(shape: Shape): string | undefined {
  if (shape.kind === 'list') return structOf(shape.items);
  if (shape.kind === 'map') return structOf(shape.values);
  return shape.kind === 'struct' ? shape.definition : undefined;
}

/**
 * The fields that are listed or contain listed fields. The search runs on every write, so it skips
 * all others.
 */
const fieldsTowardsListed = memoize((definition: string): readonly Field[] =>
  [...definitionOf(definition).fields.values()].filter((field) =>
    leadsToListed(definition, field, new Set()),
  ),
);

function leadsToListed(definition: string, { name, shape }: Field, seen: Set<string>): boolean {
  if (isListed(definition, name)) return true;

  const inner = structOf(shape);
  if (name === 'status' || inner === undefined || seen.has(inner)) return false;
  seen.add(inner);
  return [...definitionOf(inner).fields.values()].some((field) =>
    leadsToListed(inner, field, seen),
  );
}
