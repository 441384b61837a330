// Reads resources and patches as kustomize does. Its YAML library follows YAML 1.2 where kubectl's
// follows 1.1, so the same file can have other values with `-k` than with `-f`.
import type { Json } from '#api/meta/object.ts';
import { parseFirstNode, splitDocuments, toValue, type YamlNode } from '#lang/yaml/parse-yaml.ts';
import { InputError } from '../errors.ts';

type Scalar = YamlNode & { readonly kind: 'scalar' };
type Mapping = YamlNode & { readonly kind: 'mapping' };
/** A resource can't repeat a key, and in a patch the first one counts. */
type Role = 'resource' | 'patch';

const oldBoolean = /^(y|n|yes|no|on|off)$/i;
const timestamp =
  /^(\d{4})-(0?[1-9]|1[0-2])-(0?[1-9]|[12]\d|3[01])(?:[Tt ](\d\d?):(\d\d):(\d\d)(\.\d+)?(Z|[-+]\d\d:\d\d)?)?$/;

const asString = (node: Scalar, text = node.text): Scalar => ({ ...node, text, tag: '!!str' });
const nameOf = (key: YamlNode): string => (key.kind === 'scalar' ? key.text : '');

/** Kustomize parses a date, and prints it as a time. */
function asTime(text: string): string | undefined {
  const [, year, month, day, hour = '0', minute = '00', second = '00', fraction = '', zone] =
    timestamp.exec(text) ?? [];
  // A time has a zone after a `T`, and none after a space.
  if (year === undefined || /t/i.test(text) !== (zone !== undefined)) return undefined;

  const two = (digits = '') => digits.padStart(2, '0');
  const rest = fraction.replace(/\.?0*$/, '') + (zone ?? 'Z');
  return `${year}-${two(month)}-${two(day)}T${two(hour)}:${minute}:${second}${rest}`;
}

function readScalar(node: Scalar): Scalar {
  if (node.style !== 'plain' || node.tag !== '') return node;

  const text = oldBoolean.test(node.text) ? node.text : asTime(node.text);
  return text === undefined ? node : asString(node, text);
}

function withoutRepeats({ entries }: Mapping, role: Role): Mapping['entries'] {
  const seen = new Map<string, YamlNode>();
  return entries.filter(({ key }) => {
    const name = nameOf(key);
    const first = seen.get(name);
    if (first !== undefined && name === '<<') throw new InputError('duplicate merge key');
    if (first !== undefined && role === 'resource')
      throw new InputError(
        `map[string]interface {}(nil): yaml: unmarshal errors:\n  line ${key.start.line + 1}: mapping key "${name}" already defined at line ${first.start.line + 1}`,
      );

    seen.set(name, first ?? key);
    return first === undefined;
  });
}

/** The node that gives kustomize's value when it's read by kubectl's rules. `path` has the keys above it. */
function convert(node: YamlNode, role: Role, path: string): YamlNode {
  if (node.kind === 'sequence')
    return { ...node, items: node.items.map((item) => convert(item, role, `${path}[]`)) };
  if (node.kind === 'scalar') {
    const isAnnotation = role === 'resource' && path.startsWith('.metadata.annotations.');
    return isAnnotation ? asString(node) : readScalar(node);
  }

  // A mapping's own keys win over merged ones, wherever they are.
  const isMerge = ({ key }: Mapping['entries'][number]) => Number(nameOf(key) === '<<');
  const entries = withoutRepeats(node, role).toSorted((a, b) => isMerge(b) - isMerge(a));
  return {
    ...node,
    entries: entries.map(({ key, value }) => ({
      key: key.kind === 'scalar' && oldBoolean.test(key.text) ? asString(key) : key,
      value: convert(value, role, `${path}.${nameOf(key)}`),
    })),
  };
}

/** The documents that aren't empty. Throws YamlError or InputError. */
export function readYaml(text: string, role: Role): readonly Json[] {
  return splitDocuments(text).flatMap((part) => {
    const [separator] = /^---[ \t]*[^\s#].*/m.exec(part.text.slice(part.line === 0 ? 1 : 0)) ?? [];
    if (separator !== undefined) throw new InputError(`invalid document separator: ${separator}`);

    const node = parseFirstNode(part.text);
    // A JSON patch is a list, and goes through kubectl's library.
    const value = node && toValue(node.kind === 'mapping' ? convert(node, role, '') : node);
    return value === undefined || value === null ? [] : [value];
  });
}
