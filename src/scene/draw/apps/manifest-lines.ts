// Maps between the lines of a manifest and the objects and fields that they describe.
import type { ApiObject } from '#api/meta/object.ts';
import {
  keyText,
  parseYamlNodes,
  toValue,
  YamlError,
  type YamlNode,
} from '#lang/yaml/parse-yaml.ts';
import { contains } from './plan.ts';
import { type Field } from '../../model/relations.ts';
import { valueAt } from '#lib/value-at.ts';

/** An object in a manifest, with its position in the text. */
export interface WrittenObject {
  readonly kind: string;
  /** Undefined if the file omits it. */
  readonly namespace: string | undefined;
  readonly name: string;
  /** The object as written, so any field but its kind and name may be missing or wrong. */
  readonly value: ApiObject;
  readonly node: YamlNode;
}

/** The value of a field or an item, and the node that begins its line. */
export function stepInto(
  node: YamlNode | undefined,
  step: string | number,
): { readonly key: YamlNode; readonly value: YamlNode } | undefined {
  if (node?.kind === 'mapping')
    return node.entries.find(({ key }) => key.kind === 'scalar' && keyText(key) === String(step));

  const item = node?.kind === 'sequence' ? node.items[Number(step)] : undefined;
  return item && { key: item, value: item };
}

function textAt(node: YamlNode, ...field: Field): string | undefined {
  const found = field.reduce<YamlNode | undefined>((at, step) => stepInto(at, step)?.value, node);
  return found?.kind === 'scalar' ? found.text : undefined;
}

function objectsOf(node: YamlNode): readonly WrittenObject[] {
  const [kind, name] = [textAt(node, 'kind'), textAt(node, 'metadata', 'name')];
  const items = stepInto(node, 'items')?.value;
  if (kind === 'List' && items?.kind === 'sequence') return items.items.flatMap(objectsOf);
  if (kind === undefined || name === undefined) return [];
  return [
    {
      kind,
      name,
      namespace: textAt(node, 'metadata', 'namespace'),
      value: toValue(node) as object as ApiObject,
      node,
    },
  ];
}

/** The objects of a file, in order. Invalid YAML has none. */
export function objectsIn(text: string): readonly WrittenObject[] {
  try {
    // kubectl ends the last line, which is part of a block scalar's value.
    return parseYamlNodes(text.endsWith('\n') ? text : `${text}\n`).flatMap(objectsOf);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}

/**
 * `key` is `Kind/namespace/name`. An object that specifies no namespace may have been applied to
 * any.
 */
export function findObject(
  objects: readonly WrittenObject[],
  key: string,
): WrittenObject | undefined {
  const [kind, namespace, name] = key.split('/');
  const named = objects.filter((object) => object.kind === kind && object.name === name);
  return (
    named.find((object) => object.namespace === namespace) ??
    named.find((object) => object.namespace === undefined)
  );
}

/**
 * A field's 1-based line number. If the file lacks the field, the line of the nearest field that
 * would contain it.
 */
export function lineOf({ node }: WrittenObject, field: Field): number {
  let at = { key: node, value: node };
  for (const step of field) {
    const next = stepInto(at.value, step);
    if (next === undefined) break;
    at = next;
  }

  return at.key.start.line + 1;
}

/** The object that a line belongs to. Line numbers are 1-based. */
export const objectAt = (
  objects: readonly WrittenObject[],
  line: number,
): WrittenObject | undefined => objects.findLast((object) => lineOf(object, []) <= line);

function linesThatDiffer(node: YamlNode, stored: unknown): readonly number[] {
  if (node.kind === 'scalar') return contains(stored, toValue(node)) ? [] : [node.start.line + 1];
  if (node.kind === 'sequence')
    return node.items.flatMap((item, index) => linesThatDiffer(item, valueAt(stored, [index])));

  // The server does not store `stringData` as written, and a file's `status` has no effect.
  const entries = node.entries.filter(
    ({ key }) => key.kind === 'scalar' && !['stringData', 'status', '<<'].includes(keyText(key)),
  );

  return entries.flatMap(({ key, value }) =>
    linesThatDiffer(value, valueAt(stored, [keyText(key)])),
  );
}

/**
 * The lines whose values differ from the stored object. Empty if the object isn't stored at all.
 */
export function differingLines(
  { kind, namespace, name, node }: WrittenObject,
  stored: readonly ApiObject[],
): readonly number[] {
  const isSame = ({ metadata }: ApiObject): boolean =>
    metadata.name === name && (metadata.namespace ?? 'default') === (namespace ?? 'default');
  const object = stored.find((each) => each.kind === kind && isSame(each));
  return object === undefined ? [] : [...new Set(linesThatDiffer(node, object))];
}
