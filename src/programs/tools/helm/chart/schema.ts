// Checks values against a chart's values.schema.json, with Helm's messages. It supports the
// keywords in `Schema`, and warns about the others.
import { notSimulated } from '#lib/not-simulated.ts';
import { sameJson } from '#lib/equality.ts';
import { compileRegex } from '#lang/regex/regex.ts';
import { isDict, toJson, type Dict } from '#lang/template/values.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import * as v from 'valibot';
import type { Host } from '#kernel/host.ts';
import { HelmError } from '../errors.ts';
import type { Chart } from './chart.ts';

const maybeNumber = v.optional(v.number());
const maybeList = v.optional(v.array(v.unknown()));
const maybeSchema = v.optional(v.unknown());
const keywords = v.object({
  $ref: v.optional(v.string()),
  type: v.optional(v.union([v.string(), v.array(v.string())])),
  enum: maybeList,
  const: v.optional(v.unknown()),
  minimum: maybeNumber,
  maximum: maybeNumber,
  exclusiveMinimum: maybeNumber,
  exclusiveMaximum: maybeNumber,
  minLength: maybeNumber,
  maxLength: maybeNumber,
  minItems: maybeNumber,
  maxItems: maybeNumber,
  pattern: v.optional(v.string()),
  required: v.optional(v.array(v.string())),
  properties: v.optional(v.record(v.string(), v.unknown())),
  patternProperties: v.optional(v.record(v.string(), v.unknown())),
  additionalProperties: maybeSchema,
  items: maybeSchema,
  allOf: maybeList,
  anyOf: maybeList,
  oneOf: maybeList,
});
type Schema = v.InferOutput<typeof keywords>;

/** The other JSON Schema keywords that can reject a value. */
const uncheckedKeywords =
  `$dynamicRef additionalItems contains dependencies dependentRequired dependentSchemas format if maxProperties
  minProperties multipleOf not prefixItems propertyNames unevaluatedItems unevaluatedProperties uniqueItems`.split(
    /\s+/,
  );

interface Walk {
  readonly root: unknown;
  /** The schema's constraints on the given values that we don't check. */
  readonly gaps: Set<string>;
}

/** References can be circular. */
const maxDepth = 100;
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeOf(value) === 'object';
const written = (value: unknown): string =>
  typeof value === 'string' ? `'${value}'` : JSON.stringify(value);
const listed = (values: readonly unknown[]): string => values.map(written).join(', ');

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

function matches(pattern: string, text: string): boolean {
  const regex = compileRegex(pattern);
  return 'problem' in regex || regex.test(text);
}

function findBoundProblem(schema: Schema, value: unknown): string | undefined {
  const number = typeof value === 'number' ? value : NaN;
  const length = typeof value === 'string' ? [...value].length : NaN;
  const items = Array.isArray(value) ? value.length : NaN;
  const bounds = [
    ['minimum', number, (limit) => number < limit],
    ['maximum', number, (limit) => number > limit],
    ['exclusiveMinimum', number, (limit) => number <= limit],
    ['exclusiveMaximum', number, (limit) => number >= limit],
    ['minLength', length, (limit) => length < limit],
    ['maxLength', length, (limit) => length > limit],
    ['minItems', items, (limit) => items < limit],
    ['maxItems', items, (limit) => items > limit],
  ] as const satisfies readonly (readonly [keyof Schema, number, (limit: number) => boolean])[];
  const broken = bounds.find(([keyword, , isBeyond]) => isBeyond(schema[keyword] ?? NaN));
  return broken && `${broken[0]}: got ${broken[1]}, want ${schema[broken[0]]}`;
}

function findOwnProblem(schema: Schema, value: unknown): string | undefined {
  const { pattern = '' } = schema;
  const types = [schema.type ?? []].flat();
  if (
    types.length > 0 &&
    !types.includes(typeOf(value)) &&
    !(types.includes('integer') && Number.isInteger(value))
  )
    return `got ${typeOf(value)}, want ${types.join(' or ')}`;

  const allowed = schema.const === undefined ? schema.enum : [schema.const];
  if (allowed?.some((each) => sameJson(each, value)) === false)
    return `value must be ${allowed.length > 1 ? 'one of ' : ''}${listed(allowed)}`;

  const beyond = findBoundProblem(schema, value);
  if (beyond !== undefined) return beyond;
  if (typeof value === 'string' && !matches(pattern, value))
    return `'${value}' does not match pattern '${pattern}'`;

  const missing =
    schema.required?.filter((key) => isRecord(value) && !Object.hasOwn(value, key)) ?? [];

  return missing.length === 0
    ? undefined
    : `missing ${missing.length > 1 ? 'properties' : 'property'} ${listed(missing)}`;
}

function findProblems(
  walk: Walk,
  given: unknown,
  value: unknown,
  path: string,
  depth: number,
): string[] {
  if (depth > maxDepth) throw new HelmError('values.schema.json refers to itself without end');

  const { root, gaps } = walk;
  if (given === undefined || given === null || given === true) return [];

  const { success, output: schema, issues } = v.safeParse(keywords, given);
  if (!success || !isRecord(given)) {
    gaps.add(
      issues?.[0].path === undefined
        ? `the schema ${written(given)}`
        : `this form of ${v.getDotPath(issues[0])}`,
    );

    return [];
  }

  for (const keyword of uncheckedKeywords) if (Object.hasOwn(given, keyword)) gaps.add(keyword);
  const check = (inner: unknown, part = value, at = path): string[] =>
    findProblems(walk, inner, part, at, depth + 1);
  const own = [findOwnProblem(schema, value) ?? []].flat();
  const fitting = (choices: readonly unknown[]): number[] =>
    choices.flatMap((choice, at) => (check(choice).length === 0 ? at : []));
  if (schema.anyOf !== undefined && fitting(schema.anyOf).length === 0) own.push("'anyOf' failed");

  const chosen = schema.oneOf && fitting(schema.oneOf);
  if (chosen?.length === 0) own.push("'oneOf' failed, none matched");
  // Report multiple matches only if every keyword was checked, because an unchecked one might have
  // distinguished them.
  if (chosen?.[1] !== undefined && gaps.size === 0)
    own.push(`'oneOf' failed, subschemas ${chosen[0]}, ${chosen[1]} matched`);

  const steps = schema.$ref?.startsWith('#') ? schema.$ref.split('/').slice(1) : undefined;
  const referred = steps?.reduce((owner, key) => (isRecord(owner) ? owner[key] : undefined), root);
  if (schema.$ref !== undefined && referred === undefined) gaps.add(`$ref: ${schema.$ref}`);

  const inner = [referred, ...(schema.allOf ?? [])].flatMap((each) => check(each));
  if (Array.isArray(value))
    inner.push(...value.flatMap((item, at) => check(schema.items, item, `${path}/${at}`)));
  for (const [key, item] of Object.entries(isRecord(value) ? value : {})) {
    const byPattern = Object.entries(schema.patternProperties ?? {}).find(([pattern]) =>
      matches(pattern, key),
    )?.[1];
    const property = schema.properties?.[key] ?? byPattern ?? schema.additionalProperties;
    if (property === false) own.push(`additional properties '${key}' not allowed`);
    else inner.push(...check(property, item, `${path}/${key}`));
  }

  return [...own.map((problem) => `- at '${path}': ${problem}\n`), ...inner];
}

function report(chart: Chart, values: Dict, gaps: Set<string>): string {
  const { value: schema, problem } = tryParseYaml(chart.files.get('values.schema.json') ?? '');
  if (problem !== undefined)
    throw new HelmError(
      `cannot read values.schema.json of ${chart.metadata.name}: ${problem.message}`,
    );

  const problems = findProblems({ root: schema, gaps }, schema, toJson(values), '', 0);
  const ofSubcharts = chart.subcharts.map((subchart) => {
    const own = values.get(subchart.metadata.name);
    return isDict(own) ? report(subchart, own, gaps) : '';
  });

  return (
    (problems.length === 0 ? '' : `${chart.metadata.name}:\n${problems.join('')}`) +
    ofSubcharts.join('')
  );
}

export function checkSchemas({ output }: Host, chart: Chart, values: Dict): void {
  const gaps = new Set<string>();
  const problems = report(chart, values, gaps);
  if (gaps.size > 0)
    output.error(
      `WARNING: ${notSimulated(`these parts of values.schema.json: ${[...gaps].join(', ')}`, 'They are not checked.')}\n`,
    );
  if (problems !== '')
    throw new HelmError(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`,
    );
}
