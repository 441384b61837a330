// Validates that the replica fields of a scale subresource are non-negative integers.
import type { CustomResourceSubresourceScale } from '../generated/apiextensions-v1.ts';
import { goValue } from '#lang/go/go-value.ts';
import type { Json } from '../meta/object.ts';
import { get, isList, isObject, type JsonObject } from '#lib/json.ts';
import { invalid, type FieldErrors } from '../validation/field-error.ts';

const largest = 2 ** 31 - 1;

export function validateScale(
  object: JsonObject,
  { specReplicasPath, statusReplicasPath, labelSelectorPath }: CustomResourceSubresourceScale,
  errors: FieldErrors,
  isStatus: boolean,
): void {
  if (!isStatus) checkCount(object, specReplicasPath, errors);
  checkCount(object, statusReplicasPath, errors);
  if (labelSelectorPath === undefined) return;

  const found = read(object, labelSelectorPath, 'string');
  if ('problem' in found) errors.push(invalid(labelSelectorPath, '', found.problem));
}

function checkCount(object: JsonObject, path: string, errors: FieldErrors): void {
  const found = read(object, path, 'int64');
  if ('problem' in found) errors.push(invalid(path, 0, found.problem));
  else if (Number(found.value ?? 0) < 0)
    errors.push(invalid(path, found.value, 'should be a non-negative integer'));
  else if (Number(found.value ?? 0) > largest)
    errors.push(invalid(path, found.value, `should be less than or equal to ${largest}`));
}

/** Reads a nested field like apimachinery's Nested functions, with their errors. */
function read(
  object: JsonObject,
  path: string,
  type: 'int64' | 'string',
): { readonly value: Json | undefined } | { readonly problem: string } {
  const names = path.replace(/^\./, '').split('.');
  const problem = (count: number, value: Json, expected: string) => ({
    problem: `.${names.slice(0, count).join('.')} accessor error: ${goValue(value)} is of the type ${goTypeOf(value)}, expected ${expected}`,
  });
  let value: Json | undefined = object;
  for (const [index, name] of names.entries()) {
    if (value === undefined || value === null) return { value: undefined };
    if (!isObject(value)) return problem(index + 1, value, 'map[string]interface{}');
    value = get(value, name);
  }

  return value === undefined || goTypeOf(value) === type
    ? { value }
    : problem(names.length, value, type);
}

function goTypeOf(value: Json): string {
  if (value === null) return '<nil>';
  if (isList(value)) return '[]interface {}';
  if (isObject(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}
