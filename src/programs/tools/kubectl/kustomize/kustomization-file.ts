// Finds, reads and checks a kustomization.yaml.
import * as v from 'valibot';
import { notSimulated } from '#lib/not-simulated.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import type { Json } from '#api/meta/object.ts';
import { isObject } from '#lib/json.ts';
import { normalizePath } from '#kernel/machine/path.ts';
import { InputError, messageOf } from '../errors.ts';
import { kustomization, type Kustomization } from './kustomization.ts';

export const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export type Read = (path: string) => string | undefined;
export type Warn = (text: string) => void;

export const noFolder = (path: string): string =>
  `must build at directory: not a valid directory: evalsymlink failure on '${path}' : lstat ${path}: no such file or directory`;

const unsimulated = [
  'crds',
  'openapi',
  'vars',
  'imageTags',
  'sortOptions',
  'buildMetadata',
  'generators',
  'transformers',
  'validators',
  'configurations',
  'helmCharts',
  'helmGlobals',
  'helmChartInflationGenerator',
];

const known = [
  ...Object.keys(kustomization.entries),
  ...unsimulated,
  'apiVersion',
  'kind',
  'metadata',
];

/** Go matches JSON field names case-insensitively. */
function fieldNamed(key: string): string {
  const field = known.find((each) => each.toLowerCase() === key.toLowerCase());
  if (field === undefined)
    throw new InputError(`invalid Kustomization: json: unknown field ${JSON.stringify(key)}`);
  return field;
}

const goTypes: Readonly<Record<string, string>> = {
  string: 'string',
  number: 'int64',
  boolean: 'bool',
  array: 'list',
};

/** Checks the fields' types. As in Go, null is treated as an absent field. */
export function decode<Schema extends v.GenericSchema>(
  schema: Schema,
  value: Json,
): v.InferOutput<Schema> {
  const result = v.safeParse(
    schema,
    JSON.parse(JSON.stringify(value), (_, inner: unknown) => inner ?? undefined),
  );
  if (result.success) return result.output;

  const [{ input, type, path = [] }] = result.issues;
  const field = [
    'Kustomization',
    ...path.filter((step) => step.type !== 'array').map((step) => step.key),
  ].join('.');
  throw new InputError(
    `invalid Kustomization: json: cannot unmarshal ${jsonKindOf(input ?? null)} into Go struct field ${field} of type ${goTypes[type] ?? 'map'}`,
  );
}

/** Deprecated fields and their replacements. */
const deprecated: Readonly<Record<string, string>> = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};

export function readKustomization(
  read: Read,
  root: string,
  exists: boolean,
  warn: Warn,
): Kustomization {
  const text = fileNames.map((name) => read(`${root}/${name}`)).find((each) => each !== undefined);
  if (text === undefined)
    throw new InputError(
      exists
        ? `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${root}'`
        : noFolder(root),
    );

  let parsed: Json;
  try {
    parsed = parseYaml(text);
  } catch (error) {
    throw new InputError(`invalid Kustomization: ${messageOf(error)}`);
  }

  if (!isObject(parsed) || Object.keys(parsed).length === 0)
    throw new InputError('kustomization.yaml is empty');

  const k = Object.fromEntries(
    Object.entries(parsed).map(([key, value]) => [fieldNamed(key), value]),
  );
  const gap = unsimulated.find((field) => Object.keys(k[field] ?? {}).length > 0);
  if (gap !== undefined)
    throw new InputError(
      notSimulated(
        `the field ${gap} of a kustomization`,
        gap === 'vars' ? 'Use replacements.' : undefined,
      ),
    );
  for (const [field, instead] of Object.entries(deprecated))
    if (k[field] !== undefined) {
      warn(
        `# Warning: '${field}' is deprecated. Please use '${instead}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
      );
    }

  return decode(kustomization, k);
}

/** Whether the folder exists, as far as `read` can tell. */
export function isFolder(read: Read, path: string): boolean {
  return (
    read(`${path}/`) !== undefined ||
    fileNames.some((name) => read(`${path}/${name}`) !== undefined)
  );
}

export function join(folder: string, path: string): string {
  return normalizePath(`${folder}/${path}`);
}
