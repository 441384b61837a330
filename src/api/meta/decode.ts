// Decodes JSON according to the API's structure. It reports wrong types and unknown fields, drops
// the nulls and zero values that Go omits, and canonicalizes quantities. Unchanged values are not
// copied.
import { quote } from '#lang/go/go-text.ts';
import { IdentityCache } from '#lib/memoize.ts';
import { decodeBase64Bytes } from '#lib/base64.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import { canonicalQuantity, quantityFormatProblem, quantityProblem } from './quantity.ts';
import { definitionOf } from './structure.ts';
import { goTypeFacts } from './structure-facts.ts';
import { formatMicroTime, formatTime, parseTime } from '#lib/time.ts';
import type { Definition, Field, Shape } from './definition.ts';

export interface Decoded<T> {
  readonly object: T;
  /** Errors such as `unknown field "spec.foo"`, in source order. */
  readonly strict: readonly string[];
  /**
   * Set if the object cannot be decoded at all: `json: cannot unmarshal string into Go struct field
   * ...`.
   */
  readonly error?: string;
}

interface Pass {
  readonly strict: string[];
  /** The first type error. As in Go, decoding continues after it. */
  error: string | undefined;
  /** The number of fields decoded so far. */
  fields: number;
}

/** An error that aborts decoding immediately, like those from Go's custom UnmarshalJSON methods. */
class DecodeProblem extends Error {}

export function decodeObject<T>(value: unknown, definition: string): Decoded<T> {
  const pass: Pass = { strict: [], error: undefined, fields: 0 };
  try {
    const object = readStruct(value, definition.replace('io.k8s.api.', ''), undefined, pass);
    return {
      object: (object ?? {}) as T,
      strict: pass.strict,
      ...(pass.error === undefined ? {} : { error: pass.error }),
    };
  } catch (problem) {
    if (problem instanceof DecodeProblem)
      return { object: value as T, strict: pass.strict, error: problem.message };
    throw problem;
  }
}

const dropped = Symbol('dropped');

const scalarGoNames: Readonly<Record<string, string>> = {
  string: 'string',
  boolean: 'bool',
  int32: 'int32',
  int64: 'int64',
  double: 'float64',
  bytes: '[]uint8',
  time: 'v1.Time',
  'micro-time': 'v1.MicroTime',
  quantity: 'resource.Quantity',
  'int-or-string': 'intstr.IntOrString',
  any: 'interface {}',
  'raw-extension': 'runtime.RawExtension',
  fields: 'v1.FieldsV1',
};

function goTypeName(shape: Shape): string {
  if (shape.kind === 'struct') {
    const parts = shape.definition.split('.');
    return `${parts[1] ?? 'v1'}.${parts[2] ?? ''}`;
  }

  if (shape.kind === 'list') return `[]${goTypeName(shape.items)}`;
  if (shape.kind === 'map')
    return shape.values.kind === 'quantity'
      ? 'v1.ResourceList'
      : `map[string]${goTypeName(shape.values)}`;
  return scalarGoNames[shape.kind] ?? 'string';
}

/** The path to a value. It's converted to a string only for an error. */
interface Place {
  readonly parent: Place | undefined;
  /** A field's name, a map's key or a list's index. */
  readonly step: string | number;
  /** For a field: the definition of its struct. */
  readonly definition: string | undefined;
}

const stepsTo = (place: Place | undefined): readonly Place[] =>
  place === undefined ? [] : [...stepsTo(place.parent), place];
const structName = (definition: string): string =>
  definition.slice(definition.lastIndexOf('.') + 1);

/** `spec.containers[0].image` */
function pathOf(place: Place): string {
  const steps = stepsTo(place).map(({ step }) =>
    typeof step === 'number' ? `[${step}]` : `.${step}`,
  );

  return steps.join('').slice(1);
}

/**
 * The innermost field, as Go names it (`Container.spec.containers.image`) and as the facts do
 * (`core.v1.Container.image`).
 */
function fieldAt(place: Place | undefined): { readonly goName: string; readonly fact: string } {
  const fields = stepsTo(place).filter((each) => each.definition !== undefined);
  const { definition = '', step = '' } = fields.at(-1) ?? {};
  return {
    goName: [structName(definition), ...fields.map((each) => each.step)].join('.'),
    fact: `${definition}.${step}`,
  };
}

function wrongType(
  value: unknown,
  shape: Shape,
  place: Place | undefined,
  pass: Pass,
): typeof dropped {
  if (pass.error === undefined) {
    const what = jsonKindOf(value);
    const type =
      goTypeFacts[fieldAt(place).fact] !== undefined && shape.kind === 'string'
        ? goTypeFacts[fieldAt(place).fact]
        : goTypeName(shape);
    const number =
      what === 'number' && (shape.kind === 'int32' || shape.kind === 'int64')
        ? `number ${String(value)}`
        : what;
    pass.error =
      place === undefined
        ? `json: cannot unmarshal ${number} into Go value of type ${type}`
        : `json: cannot unmarshal ${number} into Go struct field ${fieldAt(place).goName} of type ${type}`;
  }

  return dropped;
}

/**
 * Values that already decoded without changes, with their definition. Objects are immutable, so
 * shared parts (a template of a thousand pods, the unchanged parts of a patched object) are checked
 * only once.
 */
const alreadyDecoded = new IdentityCache<string>();

/**
 * Copies the fields before `end`. This avoids `delete`, which turns an object into a slow, larger
 * dictionary in V8.
 */
function partBefore(
  end: string,
  object: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const part: Record<string, unknown> = {};
  for (const key in object) {
    if (key === end) break;
    part[key] = object[key];
  }

  return part;
}

/**
 * Fields that Go writes even when they are unset. It never omits a struct, and a time is a struct.
 */
const alwaysWrittenNames: ReadonlySet<string> = new Set(
  `PodCondition.lastProbeTime PersistentVolumeClaimCondition.lastProbeTime TypedLocalObjectReference.apiGroup
  TypedObjectReference.apiGroup ResourceFieldSelector.divisor Event.eventTime Event.firstTimestamp Event.lastTimestamp
  Event.source Event.deprecatedFirstTimestamp Event.deprecatedLastTimestamp Event.deprecatedSource Event.regarding Node.status
  NodeStatus.daemonEndpoints NodeStatus.nodeInfo NodeDaemonEndpoints.kubeletEndpoint`.split(/\s+/),
);
const zeros: Readonly<Record<string, unknown>> = {
  string: '',
  int32: 0,
  int64: 0,
  boolean: false,
  'int-or-string': 0,
  quantity: '0',
};
const alwaysWrittenCache = new Map<string, readonly Field[]>();

/** The fields of a definition that are always written. */
function alwaysWrittenFields(definition: Definition, of: string): readonly Field[] {
  let found = alwaysWrittenCache.get(of);
  if (found === undefined) {
    found = [...definition.fields.values()].filter(
      ({ name, required, pointer, shape }) =>
        alwaysWrittenNames.has(`${structName(of)}.${name}`) ||
        (required &&
          !pointer &&
          (shape.kind in zeros ||
            (shape.kind === 'struct' && shape.definition !== 'meta.v1.LabelSelector'))),
    );
    alwaysWrittenCache.set(of, found);
  }

  return found;
}

/** Go's zero value, as JSON. */
function zeroValue(shape: Shape): unknown {
  if (shape.kind === 'struct')
    return readStruct({}, shape.definition, undefined, { strict: [], error: undefined, fields: 0 });
  return zeros[shape.kind] ?? null;
}

/** The value of an unset field. */
const zeroOf = ({ shape, pointer }: Field): unknown => (pointer ? null : zeroValue(shape));

/** What a null in a list or a map decodes to. To Go, a nil slice is as good as an empty one. */
function emptyItem(shape: Shape): unknown {
  if (shape.kind === 'list') return [];
  return shape.kind === 'bytes' ? '' : zeroValue(shape);
}

/**
 * A struct with fewer fields than this, including nested ones, is faster to decode again than to
 * cache.
 */
const minRemembered = 12;

function readStruct(
  value: unknown,
  definitionName: string,
  place: Place | undefined,
  pass: Pass,
): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return wrongType(value, { kind: 'struct', definition: definitionName }, place, pass);
  if (alreadyDecoded.get(value) === definitionName) return value;

  const problems = pass.strict.length;
  const definition = definitionOf(definitionName);
  const source = value as Readonly<Record<string, unknown>>;
  let changed: Record<string, unknown> | undefined;
  let fewer: Record<string, unknown> | undefined;
  const fieldsBefore = pass.fields;
  for (const key in source) {
    pass.fields++;

    const field = definition.fields.get(key);
    if (field === undefined) {
      pass.strict.push(
        `unknown field ${quote(pathOf({ parent: place, step: key, definition: definitionName }))}`,
      );
      fewer ??= partBefore(key, changed ?? source);
      continue;
    }

    const old = source[key];
    const read = readField(old, field, definitionName, place, pass);
    if (read === dropped) fewer ??= partBefore(key, changed ?? source);
    else if (fewer !== undefined) fewer[key] = read;
    else if (read !== old) {
      changed ??= { ...source };
      changed[key] = read;
    }
  }

  for (const field of alwaysWrittenFields(definition, definitionName))
    if (
      (source[field.name] ?? undefined) === undefined &&
      !(source[field.name] === null && zeroOf(field) === null)
    )
      fewer = { ...(fewer ?? changed ?? source), [field.name]: zeroOf(field) };
  if (fewer !== undefined || changed !== undefined) return fewer ?? changed;
  if (
    place !== undefined &&
    pass.fields - fieldsBefore >= minRemembered &&
    pass.error === undefined &&
    pass.strict.length === problems
  )
    alreadyDecoded.set(source, definitionName);
  return source;
}

function readField(
  value: unknown,
  field: Field,
  definition: string,
  parent: Place | undefined,
  pass: Pass,
): unknown {
  if (value === null || value === undefined)
    return value === null &&
      alwaysWrittenFields(definitionOf(definition), definition).includes(field) &&
      zeroOf(field) === null
      ? null
      : dropped;

  const shape = field.shape;
  // Fast path for the common case: a string that needs no change.
  if (shape.kind === 'string' && typeof value === 'string')
    return value === '' && !field.required && !field.pointer ? dropped : value;

  const place: Place = { parent, step: field.name, definition };
  const read = readValue(value, shape, place, pass);
  if (field.required || field.pointer || read === dropped) return read;
  return isZero(read, shape) ? dropped : read;
}

function isZero(value: unknown, shape: Shape): boolean {
  switch (shape.kind) {
    case 'list':
      return Array.isArray(value) && value.length === 0;
    case 'map': {
      for (const _ in value as object) return false;
      return true;
    }
    case 'boolean':
      return value === false;
    case 'int32':
    case 'int64':
    case 'double':
      return value === 0;
    case 'bytes':
    case 'string':
      return value === '';
    default:
      return false;
  }
}

function readValue(value: unknown, shape: Shape, place: Place | undefined, pass: Pass): unknown {
  switch (shape.kind) {
    case 'struct':
      return readStruct(value, shape.definition, place, pass);
    case 'list':
      return readList(value, shape, place, pass);
    case 'map':
      return readMap(value, shape, place, pass);
    case 'string':
      return typeof value === 'string' ? value : wrongType(value, shape, place, pass);
    case 'boolean':
      return typeof value === 'boolean' ? value : wrongType(value, shape, place, pass);
    case 'int32':
    case 'int64':
      return readInteger(value, shape, place, pass);
    case 'double':
      return typeof value === 'number' ? value : wrongType(value, shape, place, pass);
    case 'bytes':
      if (typeof value !== 'string') return wrongType(value, shape, place, pass);
      if (decodeBase64Bytes(value) === undefined)
        throw new DecodeProblem(`illegal base64 data at input byte ${illegalBase64At(value)}`);
      return value;
    case 'time':
    case 'micro-time':
      return readTime(value, shape.kind);
    case 'quantity':
      return readQuantity(value);
    case 'int-or-string':
      return typeof value === 'string' ? value : readInteger(value, { kind: 'int32' }, place, pass);
    default:
      // The structure types these as any. They are either nested schemas or something else (true, a
      // list).
      if (
        place !== undefined &&
        schemasInside.has(fieldAt(place).fact) &&
        typeof value === 'object' &&
        value !== null &&
        !Array.isArray(value)
      )
        return readNestedSchema(value, place, pass);
      return value;
  }
}

/** Go decodes these with a method of their own, which drops unknown fields silently. */
function readNestedSchema(value: object, place: Place, pass: Pass): unknown {
  const reported = pass.strict.length;
  const schema = readStruct(value, 'apiextensions.v1.JSONSchemaProps', place, pass);
  pass.strict.length = reported;
  return schema;
}

const schemasInside = new Set([
  'apiextensions.v1.JSONSchemaProps.items',
  'apiextensions.v1.JSONSchemaProps.additionalProperties',
]);

function readInteger(value: unknown, shape: Shape, place: Place | undefined, pass: Pass): unknown {
  if (typeof value !== 'number') {
    if (pass.error === undefined && place !== undefined) {
      pass.error = `json: cannot unmarshal ${jsonKindOf(value)} into Go struct field ${fieldAt(place).goName} of type ${goTypeName(shape)}`;
    }

    return dropped;
  }

  const limit = shape.kind === 'int32' ? 2_147_483_647 : 2 ** 63;
  return Number.isInteger(value) && value <= limit && value >= -limit - 1
    ? value
    : wrongType(value, shape, place, pass);
}

function readList(
  value: unknown,
  shape: Shape & { kind: 'list' },

  place: Place | undefined,
  pass: Pass,
): unknown {
  if (!Array.isArray(value)) return wrongType(value, shape, place, pass);

  let changed: unknown[] | undefined;
  for (let index = 0; index < value.length; index++) {
    const old: unknown = value[index];
    const read =
      old === null
        ? emptyItem(shape.items)
        : readValue(old, shape.items, { parent: place, step: index, definition: undefined }, pass);
    if (read === old) continue;
    changed ??= [...(value as unknown[])];
    changed[index] = read === dropped ? null : read;
  }

  return changed ?? value;
}

function readMap(
  value: unknown,
  shape: Shape & { kind: 'map' },

  place: Place | undefined,
  pass: Pass,
): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return wrongType(value, shape, place, pass);

  const source = value as Readonly<Record<string, unknown>>;
  let changed: Record<string, unknown> | undefined;
  let isSparse = false;
  for (const key in source) {
    const old = source[key];
    if (shape.values.kind === 'string' && typeof old === 'string') continue;

    const read =
      old === null
        ? emptyItem(shape.values)
        : readValue(old, shape.values, { parent: place, step: key, definition: undefined }, pass);
    if (read === old) continue;
    changed ??= { ...source };
    if (read === dropped || read === null) {
      // Keys are untrusted (`__proto__`), so change a copy instead of building by assignment. The
      // final copy leaves dictionary mode.
      delete changed[key];
      isSparse = true;
    } else changed[key] = read;
  }

  if (changed === undefined) return source;
  return isSparse ? { ...changed } : changed;
}

function readQuantity(value: unknown): unknown {
  if (typeof value !== 'string' && typeof value !== 'number')
    throw new DecodeProblem(quantityFormatProblem);
  if (value === '') throw new DecodeProblem(quantityFormatProblem);

  const problem = quantityProblem(value);
  if (problem !== undefined) throw new DecodeProblem(problem);
  return canonicalQuantity(value);
}

function readTime(value: unknown, kind: 'time' | 'micro-time'): unknown {
  if (typeof value !== 'string')
    throw new DecodeProblem(
      `json: cannot unmarshal ${jsonKindOf(value)} into Go value of type string`,
    );

  const ms = parseTime(value);
  if (ms === undefined) throw new DecodeProblem(timeProblem(value, kind));
  if (kind === 'time') return value.length === 20 && value.endsWith('Z') ? value : formatTime(ms);
  return value.length === 27 && value.endsWith('Z') ? value : formatMicroTime(ms);
}

function timeProblem(text: string, kind: 'time' | 'micro-time'): string {
  const layout = kind === 'time' ? '2006-01-02T15:04:05Z07:00' : '2006-01-02T15:04:05.000000Z07:00';
  const parts: readonly (readonly [RegExp, string])[] = [
    [/^\d{4}/, '2006'],
    [/^-/, '-'],
    [/^\d\d/, '01'],
    [/^-/, '-'],
    [/^\d\d/, '02'],
    [/^T/, 'T'],
    [/^\d\d/, '15'],
    [/^:/, ':'],
    [/^\d\d/, '04'],
    [/^:/, ':'],
    [/^\d\d(\.\d+)?/, '05'],
    [/^(Z|[+-]\d\d:\d\d)$/, 'Z07:00'],
  ];
  let rest = text;
  for (const [pattern, name] of parts) {
    const match = pattern.exec(rest);
    if (match === null)
      return `parsing time ${JSON.stringify(text)} as "${layout}": cannot parse ${JSON.stringify(rest)} as "${name}"`;
    rest = rest.slice(match[0].length);
  }

  return `parsing time ${JSON.stringify(text)}: day out of range`;
}

export function illegalBase64At(text: string): number {
  const clean = text.replace(/[\r\n]/g, '');
  const match = /[^A-Za-z0-9+/]/.exec(clean);
  if (match === null) return clean.length - (clean.length % 4);
  return match.index;
}
