// Evaluates kubectl's JSONPath dialect (ranges, filters, unions, slices, recursion), as
// client-go/util/jsonpath does.
import { goNumber } from '#lang/go/go-value.ts';
import { compareBytes, goJson } from '#lang/go/go-text.ts';
import { messageOf } from '../errors.ts';
import {
  type Node,
  type ListNode,
  type SliceParam,
  JsonPathError,
  Parser,
} from './jsonpath-parser.ts';

/** Each `range` is a level of recursion, and a worker's stack is small. */
const maxRanges = 100;

export class JsonPath {
  private readonly root: ListNode;
  private beginRange = 0;
  private inRange = 0;
  private endRange = 0;
  private lastEnd: Node | undefined;
  private readonly allowMissingKeys: boolean;

  /** Throws JsonPathError. */
  constructor(template: string, allowMissingKeys = false) {
    this.root = new Parser(template).root;
    this.allowMissingKeys = allowMissingKeys;
  }

  /** One group of results for each part of the template. */
  findResults(data: unknown): unknown[][] {
    return this.find([data], this.root.nodes);
  }

  print(data: unknown): string {
    return this.findResults(data)
      .map((results) => results.map(printResult).join(' '))
      .join('');
  }

  private find(current: readonly unknown[], nodes: readonly Node[]): unknown[][] {
    const full: unknown[][] = [];
    for (let i = 0; i < nodes.length; i++) {
      const results = this.walk(current, nodes[i] as Node);
      if (this.endRange > 0 && this.endRange <= this.inRange) {
        this.endRange--;
        this.lastEnd = nodes[i];
        break;
      }

      if (this.beginRange > 0) {
        this.beginRange--;
        if (++this.inRange > maxRanges) throw new JsonPathError('the ranges are nested too deeply');

        const inside = nodes.slice(i + 1);
        if (results.length > 0)
          for (const value of results) full.push(...this.find([value], inside));
        else this.find([undefined], inside);
        this.inRange--;
        for (let k = i + 1; k < nodes.length; k++) {
          if (nodes[k] === this.lastEnd) {
            i = k;
            break;
          }
        }

        continue;
      }

      full.push(results);
    }

    return full;
  }

  private walk(values: readonly unknown[], node: Node): unknown[] {
    switch (node.type) {
      case 'list': {
        let current: readonly unknown[] = values;
        for (const each of node.nodes) current = this.walk(current, each);
        return [...current];
      }
      case 'text':
        return [node.text];
      case 'field':
        return this.field(values, node.name);
      case 'array':
        return values.flatMap((value) => slice(value, node.params));
      case 'filter':
        return this.filter(values, node);
      case 'number':
      case 'bool':
        return values.map(() => node.value);
      case 'wildcard':
        return values.flatMap(childrenOf);
      case 'recursive':
        return recurse(values);
      case 'union':
        return node.nodes.flatMap((each) => this.walk(values, each));
      case 'identifier':
        if (node.name === 'range') this.beginRange++;
        else if (node.name === 'end') {
          if (this.inRange === 0) throw new JsonPathError('not in range, nothing to end');
          this.endRange++;
        } else throw new JsonPathError(`unrecognized identifier ${node.name}`);
        return [...values];
    }
  }

  private field(values: readonly unknown[], name: string): unknown[] {
    const found: unknown[] = [];
    for (const value of values) {
      if (isMap(value) && Object.hasOwn(value, name) && value[name] !== undefined)
        found.push(value[name]);
    }

    if (found.length === 0 && !this.allowMissingKeys)
      throw new JsonPathError(`${name} is not found`);
    return found;
  }

  private filter(values: readonly unknown[], node: Extract<Node, { type: 'filter' }>): unknown[] {
    const found: unknown[] = [];
    for (const value of values) {
      if (value === null || value === undefined) continue;
      if (!Array.isArray(value))
        throw new JsonPathError(`${goJson(value)} is not array or slice and cannot be filtered`);
      for (const item of value) {
        const leftValues = this.side([item], node.left, node.operator === 'exists');
        if (node.operator === 'exists') {
          if (leftValues.length > 0) found.push(item);
          continue;
        }

        if (leftValues.length === 0) continue;
        if (leftValues.length > 1)
          throw new JsonPathError('can only compare one element at a time');

        const rights = this.side([item], node.right, false);
        if (rights.length === 0) continue;
        if (rights.length > 1) throw new JsonPathError('can only compare one element at a time');
        if (compare(leftValues[0], rights[0], node.operator)) found.push(item);
      }
    }

    return found;
  }
  private side(values: readonly unknown[], node: ListNode, quiet: boolean): unknown[] {
    try {
      return this.walk(values, node);
    } catch (error) {
      if (quiet && error instanceof JsonPathError) return [];
      throw error;
    }
  }
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

function childrenOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return [...(value as unknown[])];
  if (isMap(value))
    return Object.keys(value)
      .sort(compareBytes)
      .map((key) => value[key]);
  return [];
}

function recurse(values: readonly unknown[]): unknown[] {
  return values.flatMap((value) => {
    const children = childrenOf(value);
    return children.length === 0 ? [] : [value, ...recurse(children)];
  });
}

function slice(value: unknown, params: readonly (SliceParam | undefined)[]): unknown[] {
  if (value === null || value === undefined) return [];
  if (!Array.isArray(value)) {
    const goTypes: Record<string, string> = {
      object: 'map[string]interface {}',
      number: 'int64',
      boolean: 'bool',
    };
    throw new JsonPathError(`${goTypes[typeof value] ?? 'string'} is not array or slice`);
  }

  const length = value.length;
  let from = params[0]?.value ?? 0;
  if (from < 0) from += length;

  let to = params[1]?.value ?? length;
  if (to < 0 || (to === 0 && params[1]?.derived === true)) to += length;
  if (from === to) return [];
  if (from >= length || from < 0)
    throw new JsonPathError(`array index out of bounds: index ${from}, length ${length}`);
  if (to > length || to < 0)
    throw new JsonPathError(`array index out of bounds: index ${to - 1}, length ${length}`);
  if (from > to)
    throw new JsonPathError(`starting index ${from} is greater than ending index ${to}`);

  const step = params[2]?.value ?? 1;
  if (step <= 0) throw new JsonPathError('step must be > 0');

  const found: unknown[] = [];
  for (let i = from; i < to; i += step) found.push(value[i]);
  return found;
}

function compare(left: unknown, right: unknown, operator: string): boolean {
  if (!['<', '<=', '>', '>=', '==', '!='].includes(operator))
    throw new JsonPathError(`unrecognized filter operator ${operator}`);
  if (typeof left !== typeof right || left === null || typeof left === 'object')
    throw new JsonPathError('incompatible types for comparison');

  const a = left as string | number | boolean;
  const b = right as string | number | boolean;
  if (operator === '==') return a === b;
  if (operator === '!=') return a !== b;
  if (operator === '<') return a < b;
  if (operator === '<=') return a <= b;
  return operator === '>' ? a > b : a >= b;
}

function printResult(value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'object') return goJson(value, false);
  if (typeof value === 'number') return goNumber(value);
  return String(value);
}

/** Normalizes `.a.b`, `a.b` and `{.a.b}` to `{.a.b}`, for custom-columns and --sort-by. */
export function relaxedExpression(text: string): string {
  if (text === '') return '';

  const match = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text);
  if (match === null)
    throw new JsonPathError(
      `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
    );
  return `{.${match[1] ?? match[2]}}`;
}

/** Runs `-o jsonpath`; throws an Error with kubectl's messages. */
export function printJsonPath(
  path: JsonPath,
  template: string,
  object: unknown,
  syntax: (value: unknown) => string,
): string {
  try {
    return path.print(object);
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error;
    throw new Error(
      `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${messageOf(error)}. Printing more information for debugging the template:\n\ttemplate was:\n` +
        `\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${syntax(object)}\n\n\n`,
    );
  }
}
