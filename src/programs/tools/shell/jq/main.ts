// jq: its options, input and output. The existing pure JavaScript ports return wrong results for
// `keys`, `//` and `."a.b"`.
import { JsonTooDeep, parseJson } from '#lang/json/parse-json.ts';
import { isOverflow } from '#lib/stack-overflow.ts';
import { readOptions } from '#client/options.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ownPrefix } from '#images/image-facts.ts';
import { applet, inputs, linesOf } from '../coreutils/applet.ts';
import { compile } from './compile.ts';
import {
  type Filter,
  isList,
  isMap,
  isTrue,
  JqError,
  JqSyntaxError,
  type Json,
  member,
  sizeOf,
  spend,
} from './values.ts';

const knownOptions = `r|raw-output j|join-output c|compact-output e|exit-status s|slurp
  n|null-input R|raw-input S|sort-keys C|color-output M|monochrome-output version`;
/** A run may take this many steps, plus one for each character of its input. */
const maxSteps = 2_000_000;

/** Parses a sequence of values from text. Throws JqError. */
function parseValues(text: string): Json[] {
  const values: Json[] = [];
  const parse = (from: number, to?: number): void => {
    try {
      values.push(parseJson(text.slice(from, to)) as Json);
    } catch (error) {
      if (error instanceof JsonTooDeep)
        throw new JqError('parse error: Exceeds depth limit for parsing');
      throw new JqError(
        `parse error: Invalid literal at line ${text.slice(0, from).split('\n').length}`,
      );
    }
  };

  let [depth, start] = [0, 0];
  for (const { 0: token, index } of text.matchAll(
    /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[^\s[\]{}"]+/g,
  )) {
    if (depth === 0) start = index;
    depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}');
    if (depth <= 0) parse(start, index + token.length);
  }

  if (depth > 0) parse(start);
  return values;
}

function sortKeys(value: Json): Json {
  if (isList(value)) return value.map(sortKeys);
  if (!isMap(value)) return value;

  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sortKeys(member(value, key))]));
}

function format(value: Json, flags: ReadonlySet<string>): string {
  const isRaw = typeof value === 'string' && (flags.has('r') || flags.has('j'));
  const text = isRaw
    ? value
    : JSON.stringify(flags.has('S') ? sortKeys(value) : value, undefined, flags.has('c') ? 0 : 2);

  return flags.has('j') ? text : `${text}\n`;
}

/** An error aborts only the current input. */
function filterAll(
  { output }: Host,
  filter: Filter,
  values: readonly Json[],
  variables: Map<string, Json>,
  flags: ReadonlySet<string>,
  letters = 0,
): number {
  const scope = {
    variables,
    budget: { steps: maxSteps + letters },
    sizes: new WeakMap<object, number>(),
  };
  let code = flags.has('e') ? 4 : 0;
  for (const input of values)
    try {
      for (const { value } of filter({ value: input }, scope)) {
        spend(scope, sizeOf(value, scope));
        output.write(format(value, flags));
        if (flags.has('e')) code = Number(!isTrue(value));
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      output.error(`jq: error (at <stdin>:0): ${error.message}\n`);
      code = 5;
    }

  return code;
}

function* run(host: Host, args: readonly string[]): Task<number> {
  const env = Object.fromEntries(
    Object.entries(host.env).filter(([name]) => !name.startsWith(ownPrefix)),
  );
  const variables = new Map<string, Json>(
    Object.entries({ $ENV: env, env, now: host.clock.wallMs() / 1000 }),
  );
  const words = [...args];
  for (let at = 0; at < words.length; at++) {
    if (words[at] !== '--arg' && words[at] !== '--argjson') continue;

    const [option, name = '', value = ''] = words.splice(at--, 3);
    variables.set(`$${name}`, option === '--arg' ? value : (parseValues(value)[0] ?? null));
  }

  const { flags, operands } = readOptions(words, knownOptions);
  if (flags.has('version')) {
    host.output.write('jq-1.6\n');
    return 0;
  }

  const filter = compile(operands[0] ?? '.');
  if (flags.has('n')) return filterAll(host, filter, [null], variables, flags);

  const { texts, code } = yield* inputs(host, 'jq: error', operands.slice(1));
  const text = texts.map((each) => each.text).join('');
  const values = flags.has('R') ? linesOf(text) : parseValues(text);
  const whole = flags.has('R') ? text : values;
  return (
    filterAll(host, filter, flags.has('s') ? [whole] : values, variables, flags, text.length) ||
    code * 2
  );
}

export const jq = applet('jq', function* (host, args) {
  try {
    return yield* run(host, args);
  } catch (error) {
    if (error instanceof JqSyntaxError)
      host.output.error(`jq: error: ${error.message}\njq: 1 compile error\n`);
    else if (error instanceof JqError) host.output.error(`jq: ${error.message}\n`);
    else if (isOverflow(error))
      host.output.error(
        'jq: error: a value or the filter is too deep or too long for this simulation\n',
      );
    else throw error;
    return error instanceof JqSyntaxError ? 3 : 2;
  }
});
