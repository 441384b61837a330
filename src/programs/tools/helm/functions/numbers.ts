// Sprig's arithmetic. It accepts any value, and treats non-numbers as 0.
import { parseGoInteger } from '#lang/template/parse.ts';
import { templateLimits } from '#lang/template/template.ts';
import {
  CallError,
  func,
  variadic,
  type Func,
  type Funcs,
  type Value,
} from '#lang/template/values.ts';

export function toInteger(value: Value): bigint {
  if (typeof value === 'string') return parseGoInteger(value.replace(/\.0+$/, '')) ?? 0n;
  return typeof value === 'bigint' ? value : BigInt(Math.trunc(toFloat(value)));
}

const toFloat = (value: Value): number =>
  typeof value !== 'object' && Number.isFinite(Number(value)) ? Number(value) : 0;

const ofIntegers = (operation: (a: bigint, b: bigint) => bigint): Func =>
  variadic(['any'], 'any', (first, rest) =>
    rest.map(toInteger).reduce((a, b) => BigInt.asIntN(64, operation(a, b)), toInteger(first)),
  );

/**
 * Sprig uses decimal arithmetic, so 0.1 + 0.2 is 0.3. Rounding to 15 digits gives the same result.
 */
const ofFloats = (operation: (a: number, b: number) => number): Func =>
  variadic(['any'], 'any', (first, rest) =>
    Number(rest.map(toFloat).reduce(operation, toFloat(first)).toPrecision(15)),
  );

function divisor<T extends bigint | number>(value: T): T {
  if (Number(value) === 0)
    throw new CallError(
      typeof value === 'bigint' ? 'runtime error: integer divide by zero' : 'decimal division by 0',
    );
  return value;
}

/** From `from` up to, but not including, `to`. */
function steps(from: bigint, to: bigint, step: bigint): bigint[] {
  const length = step === 0n ? 0 : Math.ceil(Number(to - from) / Number(step));
  if (length > templateLimits.steps) throw new RangeError();
  return Array.from({ length }, (_, at) => from + BigInt(at) * step);
}

export const numberFunctions: Funcs = {
  int: func(['any'], toInteger),
  int64: func(['any'], toInteger),
  float64: func(['any'], toFloat),
  atoi: func(['string'], (text) => (/^[+-]?\d+$/.test(text) ? BigInt(text) : 0n)),
  toDecimal: func(['any'], (octal) => parseGoInteger(`0o${String(octal)}`) ?? 0n),
  add1: func(['any'], (value) => toInteger(value) + 1n),
  add: ofIntegers((a, b) => a + b),
  sub: ofIntegers((a, b) => a - b),
  mul: ofIntegers((a, b) => a * b),
  div: ofIntegers((a, b) => a / divisor(b)),
  mod: ofIntegers((a, b) => a % divisor(b)),
  max: ofIntegers((a, b) => (a > b ? a : b)),
  min: ofIntegers((a, b) => (a < b ? a : b)),
  addf: ofFloats((a, b) => a + b),
  subf: ofFloats((a, b) => a - b),
  mulf: ofFloats((a, b) => a * b),
  divf: ofFloats((a, b) => a / divisor(b)),
  maxf: ofFloats((a, b) => Math.max(a, b)),
  minf: ofFloats((a, b) => Math.min(a, b)),
  floor: func(['any'], (value) => Math.floor(toFloat(value))),
  ceil: func(['any'], (value) => Math.ceil(toFloat(value))),
  round: func(
    ['any', 'int'],
    (value, digits) => Math.round(toFloat(value) * Number(`1e${digits}`)) / Number(`1e${digits}`),
  ),
  until: func(['int'], (count) => steps(0n, count, count < 0 ? -1n : 1n)),
  untilStep: func(['int', 'int', 'int'], steps),
};
