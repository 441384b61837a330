// Looks up a manifest's unknown field in the schema of its kind, so that the tutor only suggests
// names and places that are valid.
import type { Definition, Shape } from '#api/meta/definition.ts';
import { findDefinition, findKindDefinition } from '#api/meta/structure.ts';
import { parseYamlNodes, toValue } from '#lang/yaml/parse-yaml.ts';
import type { UnknownField } from '../protocol.ts';
import { checkYaml } from './yaml-check.ts';

/** A struct in an object. The path has no list indexes. */
interface Place {
  readonly path: readonly string[];
  readonly definition: Definition;
}

/** Deep enough for a container's probe in a CronJob. Some schemas are recursive. */
const maxDepth = 8;

function structOf(shape: Shape): Definition | undefined {
  if (shape.kind === 'list') return structOf(shape.items);
  return shape.kind === 'struct' ? findDefinition(shape.definition) : undefined;
}

function placesIn(definition: Definition, path: readonly string[] = []): readonly Place[] {
  const inner = [...definition.fields.values()].flatMap(({ name, shape }) => {
    const struct = name === 'status' || path.length === maxDepth ? undefined : structOf(shape);
    return struct === undefined ? [] : placesIn(struct, [...path, name]);
  });

  return [{ path, definition }, ...inner];
}

const startsWith = (path: readonly string[], prefix: readonly string[]): boolean =>
  prefix.every((key, at) => path[at] === key);

/**
 * The place that has this field and is easy to confuse with `parent`: one with the same name, one
 * level further in, or one further out. Elsewhere, a field of that name means something else.
 */
function findHome(name: string, parent: readonly string[], places: readonly Place[]) {
  const paths = places
    .flatMap(({ path, definition }) => (definition.fields.has(name) ? [path] : []))
    .filter((path) => !startsWith(parent, [...path, name]))
    .sort((a, b) => a.length - b.length);

  return (
    paths.find((path) => path.at(-1) === parent.at(-1)) ??
    paths.find((path) => path.length === parent.length + 1 && startsWith(path, parent)) ??
    paths.findLast((path) => path.length > 0 && startsWith(parent, path))
  );
}

/** The first unknown field. Undefined if there is none, or if the manifest can't be parsed. */
export function findUnknownField(manifest: string): UnknownField | undefined {
  const { problems } = checkYaml(manifest);
  const problem = problems.find(
    ({ kind }) => kind === 'unknown-field' || kind === 'unknown-field-near',
  );
  // Only a syntax error quotes the parser's own message.
  const hasSyntaxError = problems.some(({ params }) => 'problem' in params);
  if (problem === undefined || hasSyntaxError) return undefined;

  const document = [...parseYamlNodes(manifest)].findLast(({ start }) => start.line < problem.line);
  const object = document && (toValue(document) as { apiVersion: string; kind: string });
  const root = object && findKindDefinition(object.apiVersion, object.kind);
  if (root === undefined) return undefined;

  const { field } = problem.params;
  const parent = String(field)
    .replaceAll(/\[\d+]/g, '')
    .split('.');
  const name = parent.pop() ?? '';
  const places = placesIn(root);
  const here = places.find(({ path }) => path.join('.') === parent.join('.'));
  if (here === undefined) return undefined;
  return {
    name,
    parent: parent.join('.'),
    validNames: [...here.definition.fields.keys()],
    home: findHome(name, parent, places)?.join('.'),
  };
}
