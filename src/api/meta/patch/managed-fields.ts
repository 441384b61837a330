// Field ownership: server-side apply with conflicts and force, and ownership tracking for all other
// writes.
import type { ApiObject, Json, ManagedFieldsEntry } from '../object.ts';
import { ascending } from '#lib/order.ts';
import { FieldSet, parseFields, pathText, printFields } from './field-set.ts';
import { appliedBefore } from './last-applied.ts';
import type { PatchSchema } from './schema.ts';
import { changedFields, fieldsOf, mergeTyped, removedFields, removeFields } from './typed.ts';
import { equal, type JsonObject } from '#lib/json.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export interface Writer {
  readonly manager: string;
  readonly subresource: string;
  /** RFC 3339. */
  readonly time: string;
  /** The strategy's reset fields, which this write ignores and therefore cannot own. */
  readonly reset?: FieldSet;
}

export interface Conflict {
  readonly manager: string;
  /** ` with subresource "status"` and ` using apps/v1` where they differ. */
  readonly message: string;
  readonly field: string;
}

export type ApplyResult =
  | { readonly object: ApiObject }
  | { readonly conflicts: readonly Conflict[]; readonly message: string };

/** Fields that no manager owns: the object's identity and server-set metadata. */
const unownable = parseFields({
  'f:apiVersion': {},
  'f:kind': {},
  'f:metadata': {
    'f:name': {},
    'f:namespace': {},
    'f:creationTimestamp': {},
    'f:deletionTimestamp': {},
    'f:deletionGracePeriodSeconds': {},
    'f:selfLink': {},
    'f:uid': {},
    'f:generation': {},
    'f:managedFields': {},
    'f:resourceVersion': {},
    'f:clusterName': {},
  },
});

interface Owned {
  readonly entry: ManagedFieldsEntry;
  readonly fields: FieldSet;
}

function ownable(fields: FieldSet, { reset }: Writer): FieldSet {
  const own = fields.recursiveDifference(unownable);
  const rest = reset === undefined ? own : own.recursiveDifference(reset);
  rest.member = false;

  const metadata = rest.children.get('f:metadata');
  if (metadata !== undefined) metadata.member = false;
  return rest;
}

/** Parses an object's managedFields. */
function read(object: ApiObject | undefined): readonly Owned[] {
  return (object?.metadata.managedFields ?? []).map((entry) => ({
    entry,
    fields: parseFields(entry.fieldsV1),
  }));
}

function write(object: ApiObject, owned: readonly Owned[]): ApiObject {
  const kept = owned.filter(({ fields }) => !fields.isEmpty);
  // Sort like the server: appliers first, then by time and name.
  const sorted = [...kept].sort((a, b) => {
    const applies = (each: Owned) => (each.entry.operation === 'Apply' ? 0 : 1);
    return (
      applies(a) - applies(b) ||
      ascending(a.entry.time ?? '', b.entry.time ?? '') ||
      ascending(a.entry.manager, b.entry.manager) ||
      ascending(a.entry.subresource ?? '', b.entry.subresource ?? '')
    );
  });
  const managedFields = sorted.map(({ entry, fields }) => ({
    ...entry,
    fieldsV1: printFields(fields) as Json,
  }));
  const { managedFields: _old, ...metadata } = object.metadata;
  return {
    ...object,
    metadata: managedFields.length === 0 ? metadata : { ...metadata, managedFields },
  };
}

function isOf(entry: ManagedFieldsEntry, writer: Writer, operation: 'Apply' | 'Update'): boolean {
  return (
    entry.manager === writer.manager &&
    entry.operation === operation &&
    (entry.subresource ?? '') === writer.subresource
  );
}

function withoutManagers(object: ApiObject): Json {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata } as unknown as Json;
}

function newEntry(
  writer: Writer,
  operation: 'Apply' | 'Update',
  apiVersion: string,
): Mutable<ManagedFieldsEntry> {
  return {
    manager: writer.manager,
    operation,
    apiVersion,
    time: writer.time,
    fieldsType: 'FieldsV1',
    fieldsV1: {},
    ...(writer.subresource === '' ? {} : { subresource: writer.subresource }),
  };
}

const asJson = (object: ApiObject): JsonObject => object as unknown as JsonObject;

/**
 * After a create, update or patch, makes the writer the sole owner of the fields that it changed.
 * `managedFields: []` from the client resets ownership.
 */
export function trackUpdate(
  live: ApiObject | undefined,
  object: ApiObject,
  schema: PatchSchema | undefined,
  writer: Writer,
): ApiObject {
  const before = live === undefined ? undefined : asJson(live);
  const changed = ownable(changedFields(before, asJson(object), schema), writer);
  const removed =
    live === undefined
      ? new FieldSet()
      : ownable(removedFields(before, asJson(object), schema), writer);
  const others: Owned[] = [];
  let mine: Owned = {
    entry: newEntry(writer, 'Update', object.apiVersion),
    fields: new FieldSet(),
  };
  for (const each of read(object)) {
    if (isOf(each.entry, writer, 'Update') && each.entry.apiVersion === object.apiVersion)
      mine = each;
    else
      others.push({
        entry: each.entry,
        fields: each.fields.difference(changed).difference(removed),
      });
  }

  const kept = mine.fields.difference(removed);
  const fields = kept.union(changed);
  const isSame = changed.isEmpty && removed.intersection(mine.fields).isEmpty;
  const entry = isSame ? mine.entry : { ...mine.entry, time: writer.time };
  return write(object, mergeOldestUpdates([...others, { entry, fields }]));
}

const maxUpdaters = 10;

/** If there are too many Update entries, merges the oldest ones per API version. */
function mergeOldestUpdates(owned: readonly Owned[]): readonly Owned[] {
  const updaters = owned.filter(
    ({ entry, fields }) => entry.operation === 'Update' && !fields.isEmpty,
  );
  let surplus = updaters.length - maxUpdaters;
  if (surplus <= 0) return owned;
  updaters.sort(
    (a, b) =>
      ascending(a.entry.time ?? '', b.entry.time ?? '') ||
      ascending(a.entry.manager, b.entry.manager),
  );

  const merged = new Map<string, Owned>();
  const gone = new Set<Owned>();
  for (const each of updaters) {
    if (surplus <= 0) break;

    const { apiVersion } = each.entry;
    const before = merged.get(apiVersion);
    gone.add(each);
    if (before !== undefined) surplus--;

    const { subresource: _, ...entry } = each.entry;
    merged.set(
      apiVersion,
      before === undefined
        ? each
        : {
            entry: { ...entry, manager: 'ancient-changes' },
            fields: before.fields.union(each.fields),
          },
    );
  }

  return [...owned.filter((each) => !gone.has(each)), ...merged.values()];
}

/**
 * Server-side apply. `applied` is what the client sent, including apiVersion, kind and name. Fields
 * that the manager applied before and now omits are removed, unless another manager owns them.
 * Fields that others own with a different value are conflicts; with `force` the manager takes
 * ownership.
 */
export function applyServerSide(
  stored: ApiObject | undefined,
  applied: ApiObject,
  schema: PatchSchema | undefined,
  writer: Writer,
  force: boolean,
): ApplyResult {
  // An object without managedFields gets the manager `before-first-apply`.
  const live =
    stored === undefined || (stored.metadata.managedFields ?? []).length > 0
      ? stored
      : trackUpdate(undefined, stored, schema, {
          ...writer,
          manager: 'before-first-apply',
          subresource: '',
        });
  const { managedFields: _none, ...appliedMetadata } = applied.metadata;
  const config: ApiObject = { ...applied, metadata: appliedMetadata };
  const wanted = ownable(fieldsOf(asJson(config), schema), writer);
  const owned = read(live);
  const mine = owned.find((each) => isOf(each.entry, writer, 'Apply'));
  const others = owned.filter((each) => each !== mine);
  if (live === undefined)
    return {
      object: write(config, [
        { entry: newEntry(writer, 'Apply', applied.apiVersion), fields: wanted },
      ]),
    };

  const differing = ownable(
    changedFields(asJson(live), mergeTyped(asJson(live), asJson(config), schema), schema),
    writer,
  );
  const clashes = others.map((other) => other.fields.intersection(wanted).intersection(differing));
  const allowedConflicts =
    !force && writer.manager === 'kubectl' && clashes.some((each) => !each.isEmpty)
      ? appliedBefore(live, schema)
      : new FieldSet();
  const conflicts: Conflict[] = [];
  for (const [index, other] of others.entries()) {
    for (const path of (clashes[index] as FieldSet).difference(allowedConflicts).paths())
      conflicts.push({
        manager: other.entry.manager,
        message: describeConflict(other.entry, applied.apiVersion),
        field: pathText(path),
      });
  }

  if (conflicts.length > 0 && !force) return { conflicts, message: conflictText(conflicts) };

  let merged: Json = mergeTyped(asJson(live), asJson(config), schema);
  // Remove the fields that this manager dropped and no other manager owns.
  const fieldsOfOthers = others.reduce((sum, each) => sum.union(each.fields), new FieldSet());
  const givenUp = (mine?.fields ?? new FieldSet()).difference(wanted).difference(fieldsOfOthers);
  const droppable = leavesOf(givenUp, wanted.union(fieldsOfOthers));
  merged = removeFields(merged, schema, droppable) ?? {};

  const object = merged as unknown as ApiObject;
  const rest = others.map((each, index) => ({
    entry: each.entry,
    fields: each.fields.difference(clashes[index] as FieldSet),
  }));
  // The timestamp changes only if the object did. A manager that only starts sharing fields gets no
  // timestamp.
  const entry = newEntry(writer, 'Apply', applied.apiVersion);
  if (equal(withoutManagers(object), withoutManagers(live))) {
    if (mine?.entry.time === undefined) delete entry.time;
    else entry.time = mine.entry.time;
  }

  return { object: write(object, [...rest, { entry, fields: wanted }]) };
}

/** The dropped fields that have no owned field below them. */
function leavesOf(fields: FieldSet, owned: FieldSet): FieldSet {
  const result = new FieldSet();
  result.member = fields.member && !hasChildren(owned);
  for (const [element, child] of fields.children) {
    const inner = leavesOf(child, owned.children.get(element) ?? new FieldSet());
    if (!inner.isEmpty) result.children.set(element, inner);
  }

  return result;
}

function hasChildren(fields: FieldSet): boolean {
  for (const child of fields.children.values()) if (!child.isEmpty) return true;
  return false;
}

function describeConflict(entry: ManagedFieldsEntry, apiVersion: string): string {
  let text = `conflict with ${JSON.stringify(entry.manager)}`;
  if (entry.subresource !== undefined && entry.subresource !== '')
    text += ` with subresource ${JSON.stringify(entry.subresource)}`;
  if (entry.operation === 'Update') text += ` using ${entry.apiVersion}`;
  else if (entry.apiVersion !== apiVersion) text += ` using ${entry.apiVersion}`;
  return text;
}

/** `Apply failed with 2 conflicts: conflicts with "alice":\n- .data.color\n...` */
function conflictText(conflicts: readonly Conflict[]): string {
  const first = conflicts[0] as Conflict;
  if (conflicts.length === 1)
    return `Apply failed with 1 conflict: ${first.message}: ${first.field}`;

  const groups = new Map<string, string[]>();
  for (const each of conflicts)
    groups.set(each.message, [...(groups.get(each.message) ?? []), each.field]);
  const text = [...groups]
    .sort(([a], [b]) => ascending(a, b))
    .map(
      ([message, fields]) =>
        `${message.replace(/^conflict /, 'conflicts ')}:\n${fields.map((field) => `- ${field}`).join('\n')}`,
    );

  return `Apply failed with ${conflicts.length} conflicts: ${text.join('\n')}`;
}

/** The reset fields of the main resource and of the status subresource. */
const resetByMain = parseFields({ 'f:status': {} });
const resetByStatus = parseFields({ 'f:spec': {}, 'f:metadata': { 'f:labels': {} } });
const resetByCustomStatus = parseFields({ 'f:spec': {}, 'f:metadata': {} });

export function resetFieldsOf(
  { subresources, custom }: { readonly subresources: readonly string[]; readonly custom?: unknown },
  subresource: string,
): FieldSet | undefined {
  if (!subresources.includes('status')) return undefined;
  if (subresource === 'status') return custom === undefined ? resetByStatus : resetByCustomStatus;
  return subresource === '' ? resetByMain : undefined;
}
