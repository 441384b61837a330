// Declares a kind, adding the behavior that most kinds share: metadata checks, a separate status,
// generation and columns.
import type { Column, FieldError, KindDeclaration } from './contract.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import type { NameRule } from './meta/names.ts';
import { findDefinition } from './meta/structure.ts';
import type { ApiObject, Json } from './meta/object.ts';
import { validateMetadata, validateMetadataUpdate } from './validation/metadata.ts';

const allVerbs = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
] as const;

export const column = (
  name: string,
  type: Column['type'] = 'string',
  priority: 0 | 1 = 0,
  format?: string,
): Column => ({
  name,
  type,
  ...(format === undefined ? {} : { format }),
  description: '',
  priority,
});

/**
 * `columns('Name Status Age', 'Selector')` declares the string columns that are always shown, then
 * those for -o wide. Underscores become spaces; `Data#` is an integer, `Suspend?` a boolean,
 * `Created_At@` a date.
 */
export function columns(always: string, wide = ''): readonly Column[] {
  const read = (word: string, priority: 0 | 1): Column => {
    const type =
      ({ '#': 'integer', '?': 'boolean', '@': 'date' } as const)[word.slice(-1)] ?? 'string';
    const name = (type === 'string' ? word : word.slice(0, -1)).replace(/_/g, ' ');
    return column(name, type, priority, name === 'Name' ? 'name' : undefined);
  };

  return [
    ...always.split(' ').map((word) => read(word, 0)),
    ...(wide === '' ? [] : wide.split(' ').map((word) => read(word, 1))),
  ];
}

export interface KindParts<T extends ApiObject> {
  readonly compareRows?: (a: T, b: T) => number;
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly resource: string;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly namespaced?: boolean;
  readonly verbs?: readonly string[];
  readonly subresources?: readonly string[];
  readonly storagePrefix: string;
  readonly definition: string;
  readonly nameRule?: NameRule;
  readonly defaults?: (object: T) => T;
  readonly validate?: (object: T) => readonly FieldError[];
  /** Receives the new and old objects. `validate` isn't called on the new one automatically. */
  readonly validateUpdate?: (object: T, old: T) => readonly FieldError[];
  readonly validateSubresourceUpdate?: (
    subresource: string,
    object: T,
    old: T,
  ) => readonly FieldError[];
  /** Validates a status update. Those are frequent, so keep the valid case fast. */
  readonly validateStatus?: (object: T, old: T) => readonly FieldError[];
  /** metadata.generation increments on any change outside metadata and status. */
  readonly generation?: boolean | 'and-annotations';
  /** The status of a new object. Defaults to {} for kinds with a status subresource. */
  readonly initialStatus?: (object: T) => object | undefined;
  readonly prepareForCreate?: (object: T, warn?: (text: string) => void) => T;
  readonly prepareForUpdate?: (object: T, old: T) => T;
  readonly prepareForStatusUpdate?: (object: T, old: T) => T;
  readonly columns?: readonly Column[];
  readonly row?: (object: T, nowMs: number) => readonly Json[];
  readonly selectableFields?: (object: T) => Readonly<Record<string, string>>;
}

type AnyObject = ApiObject & { readonly status?: unknown; readonly spec?: unknown };

/** Compares everything except identity, metadata and status. */
function sameContent(a: ApiObject, b: ApiObject): boolean {
  const left = a as unknown as Readonly<Record<string, unknown>>;
  const right = b as unknown as Readonly<Record<string, unknown>>;
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    if (key === 'metadata' || key === 'status' || key === 'apiVersion' || key === 'kind') continue;
    if (!sameJson(left[key], right[key])) return false;
  }

  return true;
}

export function withGeneration<T extends ApiObject>(object: T, generation: number): T {
  return object.metadata.generation === generation
    ? object
    : { ...object, metadata: { ...object.metadata, generation } };
}

const defaultColumns = columns('Name Created_At@');

/**
 * Whether the kind's spec is a Go struct rather than a pointer. Such a spec can be empty but never
 * absent.
 */
function hasSpec(definition: string): boolean {
  const field = findDefinition(definition)?.fields.get('spec');
  return field?.shape.kind === 'struct' && !field.pointer;
}

/** Groups whose metadata the real server validates without the core API's extra checks. */
const genericMetadata: ReadonlySet<string> = new Set([
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
]);

export function declareKind<T extends ApiObject>(parts: KindParts<T>): KindDeclaration<T> {
  const namespaced = parts.namespaced ?? true;
  const nameRule = parts.nameRule ?? 'subdomain';
  const subresources = parts.subresources ?? [];
  const hasStatus = subresources.includes('status');
  const own = parts.validate ?? (() => []);
  const counted = parts.generation ?? false;
  const ownDefaults = parts.defaults ?? ((object: T) => object);
  const defaults = (object: T): T =>
    ownDefaults(
      (object as AnyObject).spec === undefined && hasSpec(parts.definition)
        ? { ...object, spec: {} }
        : object,
    );
  const finalizers = genericMetadata.has(parts.group ?? '') ? 'any-name' : 'standard';
  const validate = (object: T): readonly FieldError[] => [
    ...validateMetadata(object.metadata, nameRule, namespaced, 'metadata', finalizers),
    ...own(object),
  ];
  const validateUpdate = (object: T, old: T): readonly FieldError[] => [
    ...validateMetadataUpdate(object.metadata, old.metadata, 'metadata', finalizers),
    ...(parts.validateUpdate === undefined ? own(object) : parts.validateUpdate(object, old)),
  ];
  const validateSubresourceUpdate = (part: string, object: T, old: T): readonly FieldError[] => [
    ...validateMetadataUpdate(object.metadata, old.metadata, 'metadata', finalizers),
    ...((part === 'status' ? parts.validateStatus?.(object, old) : undefined) ?? []),
    ...(parts.validateSubresourceUpdate?.(part, object, old) ?? []),
  ];

  const prepareForCreate = (object: T, warn?: (text: string) => void): T => {
    let next: T = object;
    if (hasStatus) {
      const status = parts.initialStatus === undefined ? {} : parts.initialStatus(object);
      if (status !== undefined) next = { ...next, status };
    }

    if (counted !== false) next = withGeneration(next, 1);
    return parts.prepareForCreate?.(next, warn) ?? next;
  };

  const prepareForUpdate = (object: T, old: T): T => {
    let next: T = object;
    const status = (old as AnyObject).status;
    if (hasStatus && (next as AnyObject).status !== status) {
      if (status === undefined) {
        const { status: _, ...rest } = next as AnyObject;
        next = rest as unknown as T;
      } else next = { ...next, status };
    }

    next = parts.prepareForUpdate?.(next, old) ?? next;
    if (counted === false) return next;

    const before = old.metadata.generation ?? 0;
    const changed =
      !sameContent(next, old) ||
      (counted === 'and-annotations' &&
        !sameJson(next.metadata.annotations, old.metadata.annotations));

    return withGeneration(next, changed ? before + 1 : before);
  };

  const prepareForStatusUpdate = (object: T, old: T): T => {
    // Take only the status, and the metadata that controllers may set with it.
    const next = {
      ...old,
      metadata: object.metadata,
      ...((object as AnyObject).status === undefined
        ? {}
        : { status: (object as AnyObject).status }),
    };

    return parts.prepareForStatusUpdate?.(next, old) ?? next;
  };

  return {
    group: parts.group ?? '',
    version: parts.version ?? 'v1',
    kind: parts.kind,
    resource: parts.resource,
    singular: parts.singular ?? parts.kind.toLowerCase(),
    shortNames: parts.shortNames ?? [],
    categories: parts.categories ?? [],
    compareRows: parts.compareRows,
    namespaced,
    verbs: parts.verbs ?? allVerbs,
    subresources,
    storagePrefix: parts.storagePrefix,
    definition: parts.definition,
    defaults,
    validate,
    validateUpdate,
    validateSubresourceUpdate,
    prepareForCreate,
    prepareForUpdate,
    ...definedFields({ prepareForStatusUpdate: hasStatus ? prepareForStatusUpdate : undefined }),
    columns: parts.columns ?? defaultColumns,
    row:
      parts.row ?? ((object) => [object.metadata.name, object.metadata.creationTimestamp ?? null]),
    ...definedFields({ selectableFields: parts.selectableFields }),
    nameRule,
  };
}

/** Fills in the missing fields. Returns the same object if none is missing. */
export function fill<T extends object>(object: T, defaults: Partial<T>): T {
  for (const key in defaults) if (object[key] === undefined) return { ...defaults, ...object };
  return object;
}

/** Maps a list. Returns the same list if no item changed. */
export function mapSame<T>(list: readonly T[], change: (item: T) => T): readonly T[] {
  let changed: T[] | undefined;
  for (let i = 0; i < list.length; i++) {
    const old = list[i] as T;
    const next = change(old);
    if (next === old) continue;
    changed ??= [...list];
    changed[i] = next;
  }

  return changed ?? list;
}

/**
 * Returns the object with one field mapped, or the same object if the field is absent or unchanged.
 */
export function mapField<T extends object, K extends keyof T>(
  object: T,
  key: K,
  change: (value: NonNullable<T[K]>) => NonNullable<T[K]>,
): T {
  const old = object[key];
  if (old === undefined || old === null) return object;

  const next = change(old);
  return next === old ? object : { ...object, [key]: next };
}

/** Returns the object without these fields, or the same object if it has none of them. */
export function withoutFields<T extends object>(object: T, ...keys: readonly (keyof T)[]): T {
  if (keys.every((key) => object[key] === undefined)) return object;
  return Object.fromEntries(
    Object.entries(object).filter(([key]) => !keys.includes(key as keyof T)),
  ) as T;
}
