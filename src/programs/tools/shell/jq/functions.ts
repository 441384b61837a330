// jq's built-in functions and formats, by `name/number of arguments`.
import { parseJson } from '#lang/json/parse-json.ts';
import { decodeBase64, encodeBase64, encodeUtf8 } from '#lib/base64.ts';
import { formatTime, parseTime } from '#lib/time.ts';
import { compileRegex, type Match } from '#lang/regex/regex.ts';
import {
  childrenOf,
  compare,
  describe,
  descendantsOf,
  type Filter,
  isList,
  isMap,
  isTrue,
  JqError,
  type Json,
  keysOf,
} from './values.ts';
import {
  member,
  memberCost,
  operate,
  pathsOf,
  sizeOf,
  spend,
  textOf,
  typeOf,
  valuesOf,
  withoutPaths,
} from './values.ts';

export type JqFunction = (...args: Filter[]) => Filter;

function fail(message: string): never {
  throw new JqError(message);
}

const text = (value: Json): string =>
  typeof value === 'string' ? value : fail(`${describe(value)} is not a string`);
const number = (value: Json): number =>
  typeof value === 'number' ? value : fail(`${describe(value)} number required`);
const items = (value: Json): Json[] => valuesOf(childrenOf({ value }));
const keys = (value: Json) =>
  isList(value) || isMap(value) ? keysOf(value) : fail(`${describe(value)} has no keys`);

function parse(value: Json): Json {
  try {
    return parseJson(text(value)) as Json;
  } catch {
    return fail(`${describe(value)} is not valid JSON`);
  }
}

function contains(a: Json, b: Json): boolean {
  if (isMap(a) && isMap(b))
    return Object.keys(b).every(
      (key) => Object.hasOwn(a, key) && contains(member(a, key), member(b, key)),
    );
  if (isList(a) && isList(b)) return b.every((wanted) => a.some((each) => contains(each, wanted)));
  return typeof a === 'string' && typeof b === 'string' ? a.includes(b) : a === b;
}

function matches(value: Json, pattern: Json, flags: Json = '', most = 1): readonly Match[] {
  if (typeof value !== 'string')
    fail(`${describe(value)} cannot be matched, as it is not a string`);

  const regex = compileRegex((textOf(flags).includes('i') ? '(?i)' : '') + text(pattern));
  if ('problem' in regex) fail(`${text(pattern)} is not a valid regex: ${regex.problem}`);

  const found: Match[] = [];
  for (let from = 0; from <= value.length && found.length < most;) {
    const match = regex.find(value, from);
    if (match === undefined) break;
    found.push(match);
    // Each search may read the rest of the text.
    if (found.length * value.length > 100_000_000)
      fail('the text has too many matches for this simulation');
    from = Math.max(match.end, match.start + 1);
  }

  return found;
}

const replace = (value: Json, found: readonly Match[], by: Json): string =>
  found.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + text(by) + rest.slice(end),
    text(value),
  );

function lengthOf(value: Json): number {
  if (typeof value === 'boolean') fail(`${describe(value)} has no length`);
  if (typeof value === 'number') return Math.abs(value);
  return typeof value === 'string' ? [...value].length : Object.keys(value ?? []).length;
}

const cells = (row: Json, quote: (cell: string) => string, forNull = ''): string[] =>
  items(row).map((cell) => (typeof cell === 'string' ? quote(cell) : textOf(cell ?? forNull)));
const hex = (letter: string): string =>
  encodeUtf8(letter)
    .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
    .join('');
const toEntries = (value: Json): Json[] =>
  keys(value).map((key) => ({ key, value: member(value, key) }));
const fromEntries = (list: Json): Json =>
  Object.fromEntries(
    items(list).map((entry) => [
      textOf(member(entry, 'key') ?? member(entry, 'name')),
      member(entry, 'value'),
    ]),
  );
const flatten = (value: Json): Json[] => (isList(value) ? value.flatMap(flatten) : [value]);

/** Functions of the input and of their arguments' values. */
const plainFunctions: Readonly<Record<string, (value: Json, a: Json, b: Json) => Json>> = {
  'length/0': lengthOf,
  'type/0': typeOf,
  'not/0': (value) => !isTrue(value),
  'keys/0': (value) => [...keys(value)].sort(compare),
  'keys_unsorted/0': keys,
  'has/1': (value, key) => value !== null && keys(value).includes(key as string),
  'contains/1': (a, b) =>
    typeOf(a) === typeOf(b)
      ? contains(a, b)
      : fail(`${describe(a)} and ${describe(b)} cannot have their containment checked`),
  'index/1': (value, wanted) => {
    const at =
      typeof value === 'string'
        ? value.indexOf(text(wanted))
        : items(value ?? []).findIndex((each) => compare(each, wanted) === 0);

    return at < 0 ? null : at;
  },
  'any/0': (value) => items(value).some(isTrue),
  'all/0': (value) => items(value).every(isTrue),
  'first/0': (value) => member(value, 0),
  'last/0': (value) => member(value, -1),
  'reverse/0': (value) => items(value ?? []).reverse(),
  'flatten/0': (value) => items(value).flatMap(flatten),
  'to_entries/0': toEntries,
  'from_entries/0': fromEntries,
  'getpath/1': (value, path) => items(path).reduce(member, value),
  'tostring/0': textOf,
  'tojson/0': (value) => JSON.stringify(value),
  'fromjson/0': parse,
  'tonumber/0': (value) =>
    /^-?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(textOf(value))
      ? Number(value)
      : fail(`${describe(value)} cannot be parsed as a number`),
  'floor/0': (value) => Math.floor(number(value)),
  'ceil/0': (value) => Math.ceil(number(value)),
  'round/0': (value) => Math.sign(number(value)) * Math.round(Math.abs(number(value))),
  'todate/0': (value) => formatTime(number(value) * 1000),
  'fromdate/0': (value) =>
    (parseTime(text(value)) ??
      fail(`date "${text(value)}" does not match format "%Y-%m-%dT%H:%M:%SZ"`)) / 1000,
  'ascii_downcase/0': (value) => text(value).replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  'ascii_upcase/0': (value) => text(value).replace(/[a-z]/g, (letter) => letter.toUpperCase()),
  'startswith/1': (value, part) => text(value).startsWith(text(part)),
  'endswith/1': (value, part) => text(value).endsWith(text(part)),
  'ltrimstr/1': (value, part) =>
    typeof value === 'string' && value.startsWith(text(part))
      ? value.slice(text(part).length)
      : value,
  'rtrimstr/1': (value, part) =>
    typeof value === 'string' && value.endsWith(text(part))
      ? value.slice(0, value.length - text(part).length)
      : value,
  'split/1': (value, separator) => (value === '' ? [] : text(value).split(text(separator))),
  'join/1': (value, separator) => cells(value, String).join(text(separator)),
  'test/1': (value, pattern) => matches(value, pattern).length > 0,
  'test/2': (value, pattern, flags) => matches(value, pattern, flags).length > 0,
  'sub/2': (value, pattern, by) => replace(value, matches(value, pattern), by),
  'gsub/2': (value, pattern, by) => replace(value, matches(value, pattern, '', Infinity), by),
  'error/1': (_, message) => fail(textOf(message)),
  '@text/0': textOf,
  '@json/0': (value) => JSON.stringify(value),
  '@base64/0': (value) => encodeBase64(textOf(value)),
  '@base64d/0': (value) =>
    decodeBase64(textOf(value).padEnd(Math.ceil(textOf(value).length / 4) * 4, '=')) ??
    fail(`${describe(value)} is not valid base64 data`),
  '@uri/0': (value) => textOf(value).replace(/[^\w.~-]/gu, hex),
  '@csv/0': (row) => cells(row, (cell) => `"${cell.replaceAll('"', '""')}"`).join(),
  '@tsv/0': (row) =>
    cells(row, (cell) =>
      cell.replace(/[\\\t\n\r]/g, (letter) => JSON.stringify(letter).slice(1, -1)),
    ).join('\t'),
  '@sh/0': (row) =>
    cells(isList(row) ? row : [row], (cell) => `'${cell.replaceAll("'", "'\\''")}'`, 'null').join(
      ' ',
    ),
};

/** Runs once for each combination of its arguments' values. */
const withValues =
  (run: (value: Json, a: Json, b: Json) => Json): JqFunction =>
  (first, second) =>
    function* (input, scope) {
      for (const a of first === undefined ? [null] : valuesOf(first(input, scope)))
        for (const b of second === undefined ? [null] : valuesOf(second(input, scope))) {
          spend(
            scope,
            sizeOf(input.value, scope) * Math.max(sizeOf(a, scope), sizeOf(b, scope)) * memberCost,
          );
          yield { value: run(input.value, a, b) };
        }
    };

type Apply = (value: Json) => Json[];
const identity: Filter = (input) => [input];

/** Functions that apply their argument to parts of the input. */
const withFilter =
  (run: (value: Json, apply: Apply) => Json): JqFunction =>
  (filter = identity) =>
  ({ value }, scope) => {
    spend(scope, sizeOf(value, scope) * memberCost);
    return [{ value: run(value, (part) => valuesOf(filter({ value: part }, scope))) }];
  };

/** Groups the items by key, in key order. */
function groups(value: Json, keyOf: Apply): Json[][] {
  const sorted = items(value)
    .map((item) => ({ item, key: keyOf(item) }))
    .sort((a, b) => compare(a.key, b.key));
  const found: Json[][] = [];
  for (const [at, { item, key }] of sorted.entries())
    if (compare(key, sorted[at - 1]?.key ?? null) === 0) found.at(-1)?.push(item);
    else found.push([item]);
  return found;
}

function mapValues(value: Json, apply: Apply): Json {
  const entries = keysOf(value).flatMap((key) =>
    apply(member(value, key))
      .slice(0, 1)
      .map((next) => [key, next] as const),
  );

  return isList(value) ? entries.map(([, next]) => next) : Object.fromEntries(entries);
}

const walk = (value: Json, apply: Apply): Json[] =>
  apply(isList(value) || isMap(value) ? mapValues(value, (part) => walk(part, apply)) : value);

/** Each also exists as `NAME_by(f)`. */
const orderFunctions: Readonly<Record<string, (found: Json[][]) => Json>> = {
  sort: (found) => found.flatMap((group) => group),
  unique: (found) => found.map(([first]) => first ?? null),
  min: (found) => found[0]?.[0] ?? null,
  max: (found) => found.at(-1)?.at(-1) ?? null,
};

const keepIf =
  (holds: (value: Json) => boolean): JqFunction =>
  () =>
  (input) =>
    holds(input.value) ? [input] : [];

const range: JqFunction = (...bounds) =>
  function* (input, scope) {
    const numbers = bounds.map((bound) => number(valuesOf(bound(input, scope))[0] ?? null));
    const [from = 0, to = 0] = numbers.length === 1 ? [0, ...numbers] : numbers;
    for (let value = from; value < to; value++) {
      spend(scope);
      yield { value };
    }
  };

const paths: JqFunction =
  (test = () => [{ value: true }]) =>
  ({ value }, scope) =>
    descendantsOf({ value, path: [] })
      .filter((item, at) => at > 0 && valuesOf(test(item, scope)).some(isTrue))
      .map(({ path = [] }) => ({ value: path }));

export const functions: ReadonlyMap<string, JqFunction> = new Map<string, JqFunction>([
  ...Object.entries(plainFunctions).map(([name, run]) => [name, withValues(run)] as const),
  ...Object.entries(orderFunctions).flatMap(([name, pick]) =>
    [`${name}/0`, `${name}_by/1`].map(
      (each) => [each, withFilter((value, keyOf) => pick(groups(value, keyOf)))] as const,
    ),
  ),
  ...['array', 'object', 'string', 'number', 'boolean', 'null'].map(
    (type) => [`${type}s/0`, keepIf((value) => typeOf(value) === type)] as const,
  ),
  ['values/0', keepIf((value) => value !== null)],
  ['scalars/0', keepIf((value) => !isList(value) && !isMap(value))],
  ['empty/0', keepIf(() => false)],
  [
    'add/0',
    () =>
      ({ value }, scope) => [
        { value: items(value).reduce((sum, each) => operate('+', sum, each, scope), null) },
      ],
  ],
  ['group_by/1', withFilter(groups)],
  ['map/1', withFilter((value, apply) => items(value).flatMap(apply))],
  ['map_values/1', withFilter(mapValues)],
  ['walk/1', withFilter((value, apply) => walk(value, apply)[0] ?? null)],
  ['with_entries/1', withFilter((value, apply) => fromEntries(toEntries(value).flatMap(apply)))],
  ['any/1', withFilter((value, apply) => items(value).flatMap(apply).some(isTrue))],
  ['all/1', withFilter((value, apply) => items(value).flatMap(apply).every(isTrue))],
  [
    'any/2',
    (each, test) => (input, scope) => [
      { value: [...each(input, scope)].some((item) => valuesOf(test(item, scope)).some(isTrue)) },
    ],
  ],
  [
    'select/1',
    (test) => (input, scope) =>
      valuesOf(test(input, scope))
        .filter(isTrue)
        .map(() => input),
  ],
  ['first/1', (each) => (input, scope) => [...each(input, scope)].slice(0, 1)],
  ['last/1', (each) => (input, scope) => [...each(input, scope)].slice(-1)],
  [
    'limit/2',
    (count, each) => (input, scope) =>
      [...each(input, scope)].slice(0, Number(valuesOf(count(input, scope))[0])),
  ],
  [
    'del/1',
    (places) => (input, scope) => [
      { value: withoutPaths(input.value, pathsOf(places, input.value, scope), scope) },
    ],
  ],
  [
    'path/1',
    (places) => (input, scope) => pathsOf(places, input.value, scope).map((value) => ({ value })),
  ],
  ['recurse/0', () => descendantsOf],
  ['paths/0', paths],
  ['paths/1', paths],
  ['range/1', range],
  ['range/2', range],
]);
