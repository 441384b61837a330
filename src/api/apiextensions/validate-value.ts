// Validates values against their schema, with kube-openapi's messages: types, required fields,
// ranges, patterns, formats and enums.
import type { FieldError } from '../contract.ts';
import { sameJson } from '#lib/equality.ts';
import type { Json } from '../meta/object.ts';
import { get, isList, isObject, type JsonObject } from '#lib/json.ts';
import {
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
  type FieldErrors,
} from '../validation/field-error.ts';
import { fitsFormat, isKnownFormat } from './formats.ts';
import { childPath, oldFieldsOf, type SchemaNode } from './schema-node.ts';

/** The previous value in an update. Unchanged values are not validated again. */
export interface Old {
  readonly value: Json | undefined;
}

function typeOfJson(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

const fitsType = (value: Json, type: string): boolean => {
  const actual = typeOfJson(value);
  return actual === type || (type === 'number' && actual === 'integer');
};

/** How Go prints a nil path. */
const nilPath = '<nil>';
const inBody = (path: string): string => (path === '' ? ' in body' : `${path} in body`);
const index = (path: string, at: number): string => `${path}[${at}]`;

/** With `old`, unchanged parts are skipped (ratcheting). */
export function validateValue(
  value: Json,
  schema: SchemaNode,
  path: string,
  old?: Old,
): FieldErrors {
  const errors: FieldErrors = [];
  check(value, schema, path, errors, old);
  return errors;
}

/** Validates one part, such as the status, against its own sub-schema. */
export function validatePart(
  value: Json,
  schema: SchemaNode,
  part: string,
  old?: Old,
): FieldErrors {
  return validateValue(value, schema, '', old).map((each) => ({
    ...each,
    field: each.field === '' || each.field === nilPath ? part : `${part}.${each.field}`,
  }));
}

/**
 * Runs every applicable validator, even if the type is wrong. Returns the number that passed, which
 * kube-openapi uses to pick the closest alternative.
 */
function check(
  value: Json,
  schema: SchemaNode,
  path: string,
  errors: FieldErrors,
  old: Old | undefined,
): number {
  if (old !== undefined && old.value !== undefined && sameExactly(value, old.value)) return 1;

  let count = checkType(value, schema, path, errors);
  if (value === null) {
    checkEnum(value, schema, path, errors);
    return count;
  }

  count += 4 + checkCombinations(value, schema, path, errors, old);
  if (typeof value === 'string') count += 1 + checkString(value, schema, path, errors);
  if (typeof value === 'number') {
    checkNumber(value, schema, path, errors);
    count += 2;
  }

  if (isList(value)) count += 2 + checkList(value, schema, path, errors, old);
  checkEnum(value, schema, path, errors);
  if (isObject(value)) count += 1 + checkObject(value, schema, path, errors, old);
  return count;
}

const sameExactly = (a: Json, b: Json): boolean =>
  a === b || (typeof a === typeof b && sameJson(a, b));

function checkType(value: Json, schema: SchemaNode, path: string, errors: FieldErrors): number {
  const type = schema.intOrString ? 'integer,string' : schema.type;
  if (type === undefined) return 0;
  if (
    (value === null && schema.props.nullable === true) ||
    type.split(',').some((each) => fitsType(value, each))
  )
    return 2;
  errors.push(typeError(path, value, type));
  return 1;
}

function typeError(path: string, value: Json, type: string): FieldError {
  const actual = typeOfJson(value);
  return {
    type: 'TypeInvalid',
    field: path === '' ? nilPath : path,
    value: actual,
    detail: `${inBody(path)} must be of type ${type}: ${JSON.stringify(actual)}`,
  };
}

/** Reports only the first length or pattern error. */
function checkString(
  value: string,
  { props, pattern }: SchemaNode,
  path: string,
  errors: FieldErrors,
): number {
  const length =
    props.minLength === undefined && props.maxLength === undefined ? 0 : [...value].length;
  if (props.maxLength !== undefined && length > props.maxLength)
    errors.push(tooLong(path, props.maxLength));
  else if (props.minLength !== undefined && length < props.minLength)
    errors.push(
      invalid(path, value, `${inBody(path)} should be at least ${props.minLength} chars long`),
    );
  else if (pattern !== undefined && !pattern.test(value))
    errors.push(invalid(path, value, `${inBody(path)} should match '${props.pattern ?? ''}'`));
  if (props.format === undefined || !isKnownFormat(props.format)) return 0;
  if (!fitsFormat(props.format, value))
    errors.push({
      type: 'TypeInvalid',
      field: path,
      value,
      detail: `${inBody(path)} must be of type ${props.format}: ${JSON.stringify(value)}`,
    });
  return 1;
}

function checkNumber(
  value: number,
  { props, type }: SchemaNode,
  path: string,
  errors: FieldErrors,
): void {
  const { minimum, maximum, multipleOf } = props;
  const inRange = (number: number, what: string): void => {
    const format = props.format === 'int32' || props.format === 'int64' ? props.format : undefined;
    if (
      type !== 'integer' ||
      (Number.isInteger(number) && (format !== 'int32' || Math.abs(number + 0.5) < 2 ** 31))
    )
      return;
    errors.push(
      invalid(
        nilPath,
        '',
        `${what} value must be of type integer ${format === undefined ? '(default format)' : `with format ${format}`} in ${path}`,
      ),
    );
  };

  inRange(value, 'Checked');
  if (multipleOf !== undefined) {
    inRange(multipleOf, 'MultipleOf');
    if (multipleOf > 0 && !Number.isInteger(value / multipleOf))
      errors.push(invalid(path, value, `${inBody(path)} should be a multiple of ${multipleOf}`));
  }

  if (minimum !== undefined) {
    inRange(minimum, 'Minimum boundary');
    if (props.exclusiveMinimum === true ? value <= minimum : value < minimum)
      errors.push(
        invalid(
          path,
          value,
          `${inBody(path)} should be greater than ${props.exclusiveMinimum === true ? '' : 'or equal to '}${minimum}`,
        ),
      );
  }

  if (maximum === undefined) return;
  inRange(maximum, 'Maximum boundary');
  if (props.exclusiveMaximum === true ? value >= maximum : value > maximum)
    errors.push(
      invalid(
        path,
        value,
        `${inBody(path)} should be less than ${props.exclusiveMaximum === true ? '' : 'or equal to '}${maximum}`,
      ),
    );
}

function checkEnum(value: Json, { props }: SchemaNode, path: string, errors: FieldErrors): void {
  // Null never matches an enum, even if it is listed.
  if (
    props.enum === undefined ||
    props.enum.length === 0 ||
    (value !== null && props.enum.some((each) => sameExactly(each, value)))
  )
    return;
  errors.push(
    notSupported(
      path,
      value,
      props.enum.map((each) => (typeof each === 'string' ? each : JSON.stringify(each))),
    ),
  );
}

function checkList(
  value: readonly Json[],
  schema: SchemaNode,
  path: string,
  errors: FieldErrors,
  old: Old | undefined,
): number {
  const { minItems, maxItems } = schema.props;
  let count = 0;
  const { items } = schema;
  if (items !== undefined) {
    const before = old === undefined ? undefined : oldItems(schema, old.value);
    value.forEach(
      (item, at) => (count += check(item, items, index(path, at), errors, before?.(item))),
    );
  }

  if (minItems !== undefined && value.length < minItems)
    errors.push(
      invalid(path, value.length, `${inBody(path)} should have at least ${minItems} items`),
    );
  if (maxItems !== undefined && value.length > maxItems)
    errors.push(tooMany(path, value.length, maxItems));
  return count;
}

/** Finds an item's previous version by its keys. Only list maps have one. */
export function oldItems(schema: SchemaNode, old: Json | undefined): (item: Json) => Old {
  const before = isList(old) ? old : undefined;
  if (before === undefined || schema.listType !== 'map') return () => ({ value: undefined });

  const keyOf = (item: Json): string =>
    JSON.stringify(
      schema.listKeys.map((key) =>
        isObject(item)
          ? (get(item, key) ?? schema.items?.properties.get(key)?.props.default ?? null)
          : null,
      ),
    );
  const known = new Map(before.map((item) => [keyOf(item), item]));
  return (item) => ({ value: known.get(keyOf(item)) });
}

function checkObject(
  value: JsonObject,
  schema: SchemaNode,
  path: string,
  errors: FieldErrors,
  old: Old | undefined,
): number {
  const { props } = schema;
  let found = 0;
  const before = oldFieldsOf(old);
  const count =
    props.minProperties === undefined && props.maxProperties === undefined
      ? 0
      : Object.keys(value).length;
  if (props.minProperties !== undefined && count < props.minProperties)
    errors.push(
      invalid(
        path,
        count,
        `${inBody(path)} should have at least ${props.minProperties} properties`,
      ),
    );
  if (props.maxProperties !== undefined && count > props.maxProperties)
    errors.push(tooMany(path, count, props.maxProperties));
  // Upstream visits fields in random map order. Here the order is fixed.
  for (const name of Object.keys(value).sort().reverse()) {
    const schemaOf = schema.field(name);
    if (schemaOf === undefined) continue;
    found += check(
      value[name] as Json,
      schemaOf,
      childPath(path, name),
      errors,
      before === undefined ? undefined : { value: get(before, name) },
    );
  }

  for (const name of props.required ?? [])
    if (get(value, name) === undefined) errors.push(required(childPath(path, name)));
  return found;
}

interface Attempt {
  readonly errors: FieldErrors;
  readonly count: number;
}

/**
 * A failed combination is reported without a path, followed by the errors of the closest
 * alternative.
 */
function checkCombinations(
  value: Json,
  schema: SchemaNode,
  path: string,
  errors: FieldErrors,
  old: Old | undefined,
): number {
  const { allOf, anyOf, oneOf, not } = schema;
  if (allOf.length + anyOf.length + oneOf.length === 0 && not === undefined) return 0;

  const quoted = JSON.stringify(path);
  const tell = (problem: string): void =>
    void errors.push(invalid(nilPath, '', `${quoted} must ${problem}`));

  const attempt = (each: SchemaNode): Attempt => {
    const found: FieldErrors = [];
    const { value: before } = old ?? {};
    return {
      count: check(value, each, path, found, before === undefined ? undefined : { value: before }),
      errors: found,
    };
  };

  let count = 0;
  const take = (found: Attempt): void => {
    errors.push(...found.errors);
    count += found.count;
  };

  const isFit = (each: Attempt): boolean => each.errors.length === 0;
  if (anyOf.length > 0) {
    const attempts = anyOf.map(attempt);
    const fit = attempts.find(isFit);
    if (fit === undefined) tell('validate at least one schema (anyOf)');
    take(fit ?? bestAttempt(attempts));
  }

  if (oneOf.length > 0) {
    const attempts = oneOf.map(attempt);
    const fits = attempts.filter(isFit);
    if (fits.length !== 1)
      tell(
        `validate one and only one schema (oneOf). ${fits.length === 0 ? 'Found none valid' : `Found ${fits.length} valid alternatives`}`,
      );
    if (fits.length < 2) take(fits[0] ?? bestAttempt(attempts));
  }

  const attempts = allOf.map(attempt);
  attempts.forEach(take);
  if (!attempts.every(isFit))
    tell(`validate all the schemas (allOf)${attempts.some(isFit) ? '' : '. None validated'}`);
  if (not !== undefined && isFit(attempt(not))) tell('not validate the schema (not)');
  return count;
}

const bestAttempt = (attempts: readonly Attempt[]): Attempt =>
  attempts.reduce((best, each) => (each.count > best.count ? each : best));
