// The state of a running awk program: the current line, its fields, variables and arrays.
import { compilePattern, type Pattern, splitAt } from '../coreutils/pattern.ts';
import { expandClasses } from '../coreutils/grep.ts';
import { checkSize } from '../limits.ts';
import { AwkError } from './tokens.ts';

/** undefined is the value of a variable that was never set. */
export type Value = string | number | undefined;

const maxSteps = 2_000_000;

export const toNumber = (value: Value): number =>
  typeof value === 'number' ? value : Number.parseFloat(value ?? '') || 0;
export const isNumeric = (value: Value): boolean =>
  typeof value !== 'string' || /^\s*[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?\s*$/.test(value);
export const isTrue = (value: Value): boolean =>
  isNumeric(value) ? toNumber(value) !== 0 : value !== '';

export function toText(value: Value): string {
  return typeof value === 'number' && !Number.isInteger(value)
    ? `${Number(value.toPrecision(6))}`
    : `${value ?? ''}`;
}

export class State {
  readonly #variables = new Map<string, Value>(
    Object.entries({ FS: ' ', OFS: ' ', ORS: '\n', RS: '\n', NR: 0, FNR: 0 }),
  );
  readonly #arrays = new Map<string, Map<string, Value>>();
  readonly #patterns = new Map<string, Pattern>();
  #line = '';
  #fields: string[] = [];
  #steps = 0;

  /** Counts a unit of work, because an infinite loop would freeze the simulation. */
  step(count = 1): void {
    if ((this.#steps += count) > maxSteps)
      throw new AwkError(`Terrarium stops a program after ${maxSteps} steps`);
  }

  get(name: string): Value {
    return name === 'NF' ? this.#fields.length : this.#variables.get(name);
  }

  set(name: string, value: Value): void {
    if (name === 'NF') this.#resize(toNumber(value));
    else this.#variables.set(name, value);
  }

  hasArray(name: string): boolean {
    return this.#arrays.has(name);
  }

  array(name: string): Map<string, Value> {
    const array = this.#arrays.get(name) ?? new Map<string, Value>();
    this.#arrays.set(name, array);
    return array;
  }

  field(number: number): string {
    return number === 0 ? this.#line : (this.#fields[number - 1] ?? '');
  }

  setField(number: number, text: string): void {
    if (number === 0) {
      this.#line = text;
      this.#fields = this.split(text);
      return;
    }

    this.#fields[number - 1] = text;
    this.#resize(this.#fields.length);
  }

  #resize(length: number): void {
    this.step(Math.max(0, length));
    this.#fields = Array.from({ length }, (_, at) => this.#fields[at] ?? '');
    this.#line = this.#fields.join(toText(this.get('OFS')));
    checkSize(this.#line.length);
  }

  split(text: string, separator = toText(this.get('FS'))): string[] {
    if (separator === ' ') return text.match(/\S+/g) ?? [];
    if (text === '') return [];
    return separator.length <= 1
      ? text.split(separator)
      : splitAt(text, this.pattern(separator).findAll(text));
  }

  pattern(source: string): Pattern {
    const pattern = this.#patterns.get(source) ?? compilePattern(expandClasses(source));
    this.#patterns.set(source, pattern);
    return pattern;
  }
}
