// The structure of every API object, built from the generated text and the accompanying facts.
// Definitions are looked up by name, parsed lazily, and immutable.
import { ascending } from '#lib/order.ts';
import { structureText } from '../generated/structure-text.ts';
import { structTypes } from '../vendor/field-facts.ts';
import { wardleStructure } from '../wardle/structure.ts';
import { factsOf } from './structure-facts.ts';
import type { Definition, Field, Shape, ScalarKind } from './definition.ts';

const scalarKinds: Readonly<Record<string, ScalarKind>> = {
  s: 'string',
  b: 'boolean',
  i: 'int32',
  l: 'int64',
  d: 'double',
  y: 'bytes',
  t: 'time',
  T: 'micro-time',
  q: 'quantity',
  I: 'int-or-string',
  a: 'any',
  r: 'raw-extension',
  f: 'fields',
};
const scalarShapes = new Map<string, Shape>(
  Object.entries(scalarKinds).map(([code, kind]) => [code, { kind }]),
);

/** Packages whose group name isn't simply their first segment. */
const groupNames: Readonly<Record<string, string>> = {
  core: '',
  meta: '',
  rbac: 'rbac.authorization.k8s.io',
  networking: 'networking.k8s.io',
  discovery: 'discovery.k8s.io',
  coordination: 'coordination.k8s.io',
  events: 'events.k8s.io',
  storage: 'storage.k8s.io',
  scheduling: 'scheduling.k8s.io',
  node: 'node.k8s.io',
  authentication: 'authentication.k8s.io',
  authorization: 'authorization.k8s.io',
  certificates: 'certificates.k8s.io',
  admissionregistration: 'admissionregistration.k8s.io',
  flowcontrol: 'flowcontrol.apiserver.k8s.io',
  resource: 'resource.k8s.io',
  apiextensions: 'apiextensions.k8s.io',
  apiregistration: 'apiregistration.k8s.io',
  wardle: 'wardle.example.com',
};

const prefixes: readonly (readonly [start: string, full: string])[] = [
  ['meta.', 'io.k8s.apimachinery.pkg.apis.meta.'],
  ['apiextensions.', 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.'],
  ['apiregistration.', 'io.k8s.kube-aggregator.pkg.apis.apiregistration.'],
  ['wardle.', 'io.k8s.sample-apiserver.pkg.apis.wardle.'],
];

/** Expands `apps.v1.Deployment` to `io.k8s.api.apps.v1.Deployment`. */
export function fullDefinitionName(name: string): string {
  for (const [start, full] of prefixes)
    if (name.startsWith(start)) return full + name.slice(start.length);
  return `io.k8s.api.${name}`;
}

/** The inverse. A short name is returned unchanged. */
export function shortDefinitionName(name: string): string {
  for (const [start, full] of prefixes)
    if (name.startsWith(full)) return start + name.slice(full.length);
  return name.startsWith('io.k8s.api.') ? name.slice('io.k8s.api.'.length) : name;
}

const texts = readTexts(structureText);
/** Definitions of extension servers' kinds. They are found by name but are not built-in kinds. */
const otherTexts = readTexts(wardleStructure);
const definitions = new Map<string, Definition>();

/** Everything below only memoizes constant text. */
function readTexts(text: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const line of text.split('\n')) {
    const space = line.indexOf(' ');
    found.set(space < 0 ? line : line.slice(0, space), space < 0 ? '' : line.slice(space + 1));
  }

  return found;
}

export function definitionNames(): readonly string[] {
  return [...texts.keys()].sort((a, b) => ascending(a, b));
}

/** Looks up a definition by short or full name. */
export function findDefinition(name: string): Definition | undefined {
  const known = definitions.get(name);
  if (known !== undefined) return known;

  const short = shortDefinitionName(name);
  const text = texts.get(short) ?? otherTexts.get(short);
  if (text === undefined) return undefined;

  const definition = definitions.get(short) ?? readDefinition(short, text);
  definitions.set(short, definition);
  definitions.set(name, definition);
  return definition;
}

export function definitionOf(name: string): Definition {
  const definition = findDefinition(name);
  if (definition === undefined) throw new Error(`no definition ${name}`);
  return definition;
}

function readShape(code: string, home: string): Shape {
  const scalar = scalarShapes.get(code);
  if (scalar !== undefined) return scalar;
  if (code.startsWith('[')) return { kind: 'list', items: readShape(code.slice(1), home) };
  if (code.startsWith('{')) return { kind: 'map', values: readShape(code.slice(1), home) };

  const name = code.slice(1);
  return { kind: 'struct', definition: name.includes('.') ? name : `${home}.${name}` };
}

function readDefinition(name: string, text: string): Definition {
  const home = name.slice(0, name.lastIndexOf('.'));
  const kind = name.slice(home.length + 1);
  const fields = new Map<string, Field>();
  for (const part of text === '' ? [] : text.split(' ')) {
    const colon = part.indexOf(':');
    const required = part.charAt(colon - 1) === '!';
    const fieldName = part.slice(0, required ? colon - 1 : colon);
    const shape = readShape(part.slice(colon + 1), home);
    fields.set(fieldName, readField(name, fieldName, required, shape));
  }

  const isObject = fields.has('apiVersion') && fields.has('kind');
  const dot = home.lastIndexOf('.');
  const packageName = home.slice(0, dot);
  const object = isObject
    ? { group: groupNames[packageName] ?? packageName, version: home.slice(dot + 1), kind }
    : undefined;

  return { name, fields, atomic: structTypes[name] === 'atomic', object };
}

function readField(definition: string, name: string, required: boolean, shape: Shape): Field {
  const facts = factsOf(definition, name);
  const strategies = facts.patchStrategy?.split(',') ?? [];
  return {
    name,
    required,
    shape,
    merge: facts.listType ?? facts.mapType ?? defaultMerge(shape),
    keys: facts.listMapKeys ?? [],
    patchKey: strategies.includes('merge') ? (facts.patchMergeKey ?? '') : undefined,
    retainKeys: strategies.includes('retainKeys'),
    patchReplace: strategies.includes('replace'),
    pointer: facts.pointer ?? facts.alwaysWritten ?? false,
  };
}

function defaultMerge(shape: Shape): 'atomic' | 'granular' {
  if (shape.kind === 'struct') return structTypes[shape.definition] ?? 'granular';
  return shape.kind === 'map' ? 'granular' : 'atomic';
}

let byKind: Map<string, string> | undefined;

/** The definition of a served kind: `findKindDefinition('apps/v1', 'Deployment')`. */
export function findKindDefinition(apiVersion: string, kind: string): Definition | undefined {
  if (byKind === undefined) {
    byKind = new Map();
    for (const [name, text] of texts) {
      if (!text.includes('apiVersion:s') || !text.includes('kind:s')) continue;

      const home = name.slice(0, name.lastIndexOf('.'));
      const dot = home.lastIndexOf('.');
      const group = groupNames[home.slice(0, dot)] ?? home.slice(0, dot);
      const version = home.slice(dot + 1);
      byKind.set(
        `${group === '' ? version : `${group}/${version}`} ${name.slice(home.length + 1)}`,
        name,
      );
    }
  }

  const name = byKind.get(`${apiVersion} ${kind}`);
  return name === undefined ? undefined : findDefinition(name);
}

/** The field's `patchStrategy` tags, in the order in which OpenAPI lists them. */
export function patchStrategiesOf(field: Field): string[] {
  const strategies: string[] = [];
  if (field.patchReplace) strategies.push('replace');
  if (field.patchKey !== undefined) strategies.push('merge');
  if (field.retainKeys) strategies.push('retainKeys');
  return strategies;
}
