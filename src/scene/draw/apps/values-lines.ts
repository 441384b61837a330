// Finds the key in a chart's values.yaml that probably sets a field of one of its objects.
import { keyText, parseYamlNodes, YamlError, type YamlNode } from '#lang/yaml/parse-yaml.ts';
import type { Field } from '../../model/relations.ts';

interface Key {
  readonly path: readonly string[];
  readonly line: number;
}

function keysIn(node: YamlNode | undefined, parents: readonly string[] = []): readonly Key[] {
  if (node?.kind !== 'mapping') return [];

  return node.entries.flatMap(({ key, value }) => {
    const path = [...parents, key.kind === 'scalar' ? keyText(key) : ''];
    return [{ path, line: key.start.line + 1 }, ...keysIn(value, path)];
  });
}

function readKeys(text: string): readonly Key[] {
  try {
    return keysIn(parseYamlNodes(text)[0]);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}

/** The 1-based line of the key with the field's name. Undefined if there is none, or it's unclear which is meant. */
export function lineInValues(text: string, objectName: string, field: Field): number | undefined {
  // `helm create` calls it `replicaCount`, and most charts have kept that.
  const names = field.at(-1) === 'replicas' ? ['replicas', 'replicaCount'] : [field.at(-1)];
  const named = readKeys(text).filter(({ path }) => names.includes(path.at(-1)));

  // A chart with several workloads has a section for each, and another's key must not be taken.
  const words = objectName.split('-');
  const own = named.filter(({ path }) => path.slice(0, -1).some((key) => words.includes(key)));
  const [only, ...others] = own.length > 0 ? own : named.filter(({ path }) => path.length === 1);
  return others.length === 0 ? only?.line : undefined;
}
