// CEL's built-in operators: field selection, indexing, logic and comparison.
import { runtimeTypeName } from './types.ts';
import type { Frame, Step } from './budget.ts';
import {
  CelError,
  CelList,
  compare,
  equals,
  isMap,
  noSuchKey,
  noSuchOverload,
  none,
  Optional,
  typeOfValue,
  Uint,
  type CelMap,
  type CelValue,
} from './values.ts';

export function selectField(value: CelValue, field: string, optional: boolean): CelValue {
  if (value instanceof Optional) {
    if (value.value === undefined) return none;

    const inner = value.value !== null && isMap(value.value) ? value.value.get(field) : undefined;
    return inner === undefined ? none : new Optional(inner);
  }

  if (value === null || !isMap(value)) {
    if (optional) return none;
    throw noSuchOverload();
  }

  const found = value.get(field);
  if (optional) return found === undefined ? none : new Optional(found);
  if (found === undefined) throw noSuchKey(field);
  return found;
}

export function indexed(value: CelValue, index: CelValue, optional: boolean): CelValue {
  if (value instanceof Optional) {
    if (value.value === undefined) return none;
    return indexed(value.value, index, true);
  }

  if (value instanceof CelList) {
    const at = toListIndex(index);
    if (typeof at !== 'bigint')
      throw new CelError(`unsupported index type '${runtimeTypeName(typeOfValue(index))}' in list`);

    const found = at < 0n ? undefined : value.items[Number(at)];
    if (optional) return found === undefined ? none : new Optional(found);
    if (found === undefined) throw new CelError(`index out of bounds: ${at}`);
    return found;
  }

  if (value === null || !isMap(value)) throw noSuchOverload();

  const found = (value as CelMap).get(index);
  if (optional) return found === undefined ? none : new Optional(found);
  if (found === undefined) throw noSuchKey(keyName(index));
  return found;
}

const keyName = (key: CelValue): string => (key instanceof Uint ? String(key.value) : String(key));

export function orElse(target: Step, other: Step, unwrap: boolean): Step {
  return (frame) => {
    const value = target(frame);
    if (!(value instanceof Optional)) throw noSuchOverload();
    if (value.value === undefined) return other(frame);
    return unwrap ? value.value : value;
  };
}

/** Either operand can determine the result, regardless of the other. */
export function logic(decides: boolean, left: Step, right: Step): Step {
  const read = (step: Step, frame: Frame): boolean => {
    const value = step(frame);
    if (typeof value !== 'boolean') throw noSuchOverload();
    return value;
  };

  return (frame) => {
    let first: boolean;
    try {
      first = read(left, frame);
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      if (read(right, frame) === decides) return decides;
      throw error;
    }

    return first === decides ? decides : read(right, frame);
  };
}

const ordered =
  (fits: (order: number) => boolean) =>
  (a: CelValue, b: CelValue): boolean => {
    const order = compare(a, b);
    if (order === undefined) throw noSuchOverload();
    return fits(order);
  };

export const operators: Readonly<Record<string, (a: CelValue, b: CelValue) => CelValue>> = {
  '_==_': equals,
  '_!=_': (a, b) => !equals(a, b),
  '_<_': ordered((order) => order < 0),
  '_<=_': ordered((order) => order <= 0),
  '_>_': ordered((order) => order > 0),
  '_>=_': ordered((order) => order >= 0),
  '@in': (item, within) => {
    if (within instanceof CelList) return within.items.some((each) => equals(each, item));
    if (within === null || !isMap(within)) throw noSuchOverload();
    return within.get(item) !== undefined;
  },
};

/** A uint or an integral double may also index a list. */
function toListIndex(index: CelValue): CelValue {
  if (index instanceof Uint) return index.value;
  if (typeof index === 'number' && Number.isInteger(index)) return BigInt(index);
  return index;
}
