// The pool of mutants: valid manifests, each with one of the slips that people make.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { ApiObject } from '#api/meta/object.ts';
import { kinds } from '#api/registry.ts';

type Path = readonly (string | number)[];
type Fields = Record<string | number, unknown>;

export interface Mutation {
  readonly path: Path;
  /** `lift` indents a field too little, and `repeat` duplicates the item at index `to`. */
  readonly how: 'set' | 'delete' | 'rename' | 'lift' | 'merge' | 'repeat';
  readonly to?: unknown;
}

export interface Original {
  /** `<kind>/<name>` */
  readonly id: string;
  readonly object: ApiObject;
  readonly companions: readonly ApiObject[];
  readonly mutations: readonly Mutation[];
}

const read = <T>(name: string): T =>
  parse(readFileSync(`src/chaos/fuzz/manifests/${name}.yaml`, 'utf8'));
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const conflicts = read<{ at: string; add: Fields[] }[]>('conflicts');
const companions = read<Record<string, ApiObject>>('companions');

/** The maps whose keys the user chooses. */
const freeMap =
  /^(labels|annotations|matchLabels|nodeSelector|data|binaryData|stringData|requests|limits|hard|capacity|min|max|default)$/;
const otherEnumValues: Readonly<Record<string, string>> = {
  Always: 'Never',
  IfNotPresent: 'Always',
  OnFailure: 'Never',
  TCP: 'UDP',
  OrderedReady: 'Parallel',
  Delete: 'Retain',
  Filesystem: 'Block',
  ReadWriteOnce: 'ReadWriteMany',
  WaitForFirstConsumer: 'Immediate',
  Prefix: 'Exact',
  In: 'NotIn',
  NoSchedule: 'NoExecute',
  Local: 'Cluster',
  IPv4: 'IPv6',
  Namespaced: 'Cluster',
  Forbid: 'Replace',
};

/** Slips for a quantity, a percentage, an address, a schedule, an enum or a name. */
function otherStrings(text: string): readonly string[] {
  if (/^\d+(m|Mi|Gi)?$/.test(text))
    return [`-${text}`, `1${text}`, '0', '9999Ti', '1GB', '0.5', '100m'];
  if (text.endsWith('%')) return ['-5%', '0%', '150%', '5'];
  if (/^\d+\.\d+\./.test(text))
    return ['10.0.0.300', '10.0.0.1/8', '10.0.0.1', '127.0.0.1', 'host', ''];
  if (text.endsWith('* *'))
    return ['* * * *', '0 0 * * * *', '61 * * * *', '*/0 * * * *', '@often', '0 0 * * 7', ''];
  if (/^[A-Z][A-Za-z0-9]+$/.test(text))
    return [text.toLowerCase(), 'Bogus', '', otherEnumValues[text] ?? []].flat();
  return ['My_Name', 'a b', 'a.b', '../x', 'x'.repeat(64), '', `${text}x`];
}

function otherValues(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return [value[0], []];
  if (typeof value === 'string') return [5, true, ...otherStrings(value)];
  if (typeof value === 'number') return [String(value), 1.5, -1, 0, 70_000, 3e9, value + 1];
  if (typeof value === 'boolean') return [String(value), !value];
  return [[value], 'text', {}];
}

function* mutationsOfField(value: unknown, path: Path): Iterable<Mutation> {
  yield { path, how: 'delete' };
  for (const to of [null, ...otherValues(value)]) yield { path, how: 'set', to };

  const key = path.at(-1);
  if (typeof key !== 'string') return yield { path: path.slice(0, -1), how: 'repeat', to: key };
  if (path.length > 1) yield { path, how: 'lift' };

  const misspelled = key === key.toLowerCase() ? `${key}s` : key.toLowerCase();
  const isFree = freeMap.test(String(path.at(-2)));
  for (const to of isFree ? ['bad key', key.toUpperCase(), 'a/b/c'] : [misspelled])
    yield { path, how: 'rename', to };
}

function* mutationsInside(kind: string, value: unknown, path: Path = []): Iterable<Mutation> {
  if (typeof value !== 'object' || value === null) return;

  for (const { at, add } of isFields(value) ? conflicts : [])
    if (new RegExp(at).test(`${kind} ${path.join('.')}`))
      for (const to of add) yield { path, how: 'merge', to };

  for (const [key, child] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
    if (path.length === 0 && (key === 'apiVersion' || key === 'kind')) continue;

    yield* mutationsOfField(child, [...path, key]);
    yield* mutationsInside(kind, child, [...path, key]);
  }
}

export const originals: readonly Original[] = read<{ object: ApiObject; with?: string[] }[]>(
  'originals',
).map(({ object, with: names = [] }) => ({
  id: `${object.kind}/${object.metadata.name}`,
  object,
  companions: names.map((name) => companions[name] as ApiObject),
  mutations: [...mutationsInside(object.kind ?? '', object)],
}));

export const describeMutant = ({ id }: Original, { path, how, to }: Mutation): string =>
  `${id} ${path.join('.')} ${how} ${JSON.stringify(to) ?? ''}`.trim();

/** kubectl sorts keys, and their order decides which of two errors is reported. */
function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (!isFields(value)) return value;

  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sortKeys(value[key])]));
}

/** Returns a changed copy, or undefined if the object lacks the path. */
export function mutate(object: ApiObject, { path, how, to }: Mutation): ApiObject | undefined {
  const copy = sortKeys(object) as Fields;
  const at = (steps: Path) =>
    steps.reduce<Fields | undefined>((inner, step) => inner?.[step] as Fields, copy);
  const [parent, key, value] = [at(path.slice(0, -1)), path.at(-1) ?? '', at(path)];
  if (parent === undefined || (value === undefined && how !== 'set')) return undefined;

  if (how === 'set') parent[key] = to;
  else if (how === 'merge') Object.assign(value ?? {}, to);
  else if (how === 'repeat' && Array.isArray(value)) value.push(value[Number(to)]);
  else if (Array.isArray(parent)) parent.splice(Number(key), 1);
  else delete parent[key];

  const outer = at(path.slice(0, typeof path.at(-2) === 'number' ? -3 : -2)) ?? {};
  if (how === 'rename') parent[String(to)] = value;
  if (how === 'lift') outer[key] = value;
  return sortKeys(copy) as ApiObject;
}

export const namespaceOf = (slot: number): string => `slot${slot}`;

/**
 * Many mutants share a cluster, so each gets a slot from 0 to 99: its own namespace, cluster-wide
 * names, host ports and node ports.
 */
export function inSlot<T>(slot: number, value: T): T {
  return JSON.parse(
    JSON.stringify(value)
      .replaceAll('slot0', namespaceOf(slot))
      .replace(/\b(808|300[78])\d\b/g, (port) => String(Number(port) + 20 * slot)),
  );
}

/** The URL path of the object's collection. */
export function collectionOf({ apiVersion, kind }: ApiObject, slot: number): string {
  const { resource = 'cakes', namespaced = true } = kinds.find((each) => each.kind === kind) ?? {};
  const scope = namespaced ? `/namespaces/${namespaceOf(slot)}` : '';
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${resource}`;
}

const definition = originals.find(({ object }) => object.kind === 'CustomResourceDefinition');
/** Defines the kind of the one custom resource among the originals. */
export const cakeDefinition: ApiObject = JSON.parse(
  JSON.stringify(definition?.object).replaceAll('slot0.io', 'a.io'),
);
