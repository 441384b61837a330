// --sort-by: rows or objects by a field.
import { compareQuantity, parseQuantity } from '#api/meta/quantity.ts';
import { CommandError, messageOf } from '../errors.ts';
import { goSort } from '../go-sort.ts';
import { compareBytes } from '#lang/go/go-text.ts';
import { JsonPath, relaxedExpression } from './jsonpath.ts';
import { fromJson, goType } from '#lang/template/values.ts';

/** Throws when no object has the field. */
export function sortBy<T>(items: readonly T[], field: string, objectOf: (item: T) => unknown): T[] {
  let path: JsonPath;
  let expression: string;
  try {
    expression = relaxedExpression(field);
    path = new JsonPath(expression, true);
  } catch (error) {
    throw new CommandError(messageOf(error));
  }

  const keyed = items.map((item) => ({ item, key: path.findResults(objectOf(item)).flat()[0] }));
  if (items.length > 0 && keyed.every((each) => each.key === undefined))
    throw new CommandError(
      `couldn't find any field with path "${expression}" in the list of objects`,
    );
  return goSort(keyed, (a, b) => isLess(a.key, b.key)).map((each) => each.item);
}

/**
 * Inconsistent, like kubectl's: a missing value is less than anything, even another missing value.
 */
function isLess(a: unknown, b: unknown): boolean {
  if (a === undefined) return true;
  if (b === undefined || b === null) return false;
  if (a === null) return true;
  if (typeof a !== typeof b || typeof a === 'object' || typeof a === 'boolean')
    throw new CommandError(`unsortable type: ${goType(fromJson(a, 'int64'))}`);
  if (typeof a === 'number') return a < (b as number);

  const [p, q] = [parseQuantity(a as string), parseQuantity(b as string)];
  return typeof p === 'string' || typeof q === 'string'
    ? compareBytes(a as string, b as string) < 0
    : compareQuantity(p, q) < 0;
}
