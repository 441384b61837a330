// Suggests the field names and values that are valid at a position in a manifest, for the editor.
import type { Sentence } from '#text/text.ts';
import { ascending } from '#lib/order.ts';
import { enumOf } from '#api/meta/structure-facts.ts';
import { findDefinition, findKindDefinition } from '#api/meta/structure.ts';
import type { Definition, Field, Shape } from '#api/meta/definition.ts';
import { fieldDescription } from '#scene/tell/story/reference/fields.ts';

export interface Offer {
  readonly label: string;
  readonly insert: string;
  readonly detail?: string;
  readonly description?: Sentence | undefined;
}

interface Line {
  readonly indent: number;
  /** The key's column, after any list dashes. */
  readonly keyColumn: number;
  readonly key: string;
  readonly isItem: boolean;
}

function readLine(text: string): Line | undefined {
  const match = /^(\s*)((?:-\s+)*)([^\s:#][^:]*)?(:.*)?$/.exec(text.replace(/\s+$/, ''));
  if (match === null || text.trim() === '' || text.trim().startsWith('#')) return undefined;

  const indent = (match[1] as string).length;
  const dashes = match[2] as string;
  return {
    indent,
    keyColumn: indent + dashes.length,
    key: match[4] === undefined ? '' : (match[3] ?? '').replace(/^["']|["']$/g, ''),
    isItem: dashes !== '',
  };
}

/**
 * Follows the braces and brackets that a line has opened. `path` has the keys that lead into them,
 * `used` the keys of the innermost, and `rest` the entry that is being typed.
 */
function readFlow(line: string) {
  const open: { readonly key: string; readonly isMap: boolean; readonly used: string[] }[] = [];
  let rest = '';
  for (const token of line.match(/"[^"]*"?|'[^']*'?|(?:^|\s)#.*|[{}[\],]|\s|[^\s"'{}[\],]+/g) ??
    []) {
    const opens = token === '{' || token === '[';
    if (!opens && (open.length === 0 || !/^[,}\]]$/.test(token))) {
      rest += token;
      continue;
    }

    const key = /^[\s-]*(\w[\w./-]*):/.exec(rest)?.[1] ?? '';
    open.at(-1)?.used.push(key);
    if (opens) open.push({ key, isMap: token === '{', used: [] });
    else if (token !== ',') open.pop();
    rest = opens || token === ',' ? '' : token;
  }

  return { path: open.flatMap(({ key }) => key || []), inner: open.at(-1), rest };
}

/**
 * Finds a 1-based position's place in the schema. Uses the indentation of the lines above, because
 * unfinished text may not parse.
 */
export function locate(text: string, lineNumber: number, column: number) {
  const all = text.split('\n');
  let first = lineNumber - 1;
  while (first > 0 && !(all[first - 1] as string).startsWith('---')) first--;
  let last = lineNumber;
  while (last < all.length && !(all[last] as string).startsWith('---')) last++;
  const lines = all.slice(first, last);
  const at = lineNumber - 1 - first;
  const current = (lines[at] ?? '').slice(0, column - 1);
  const whole = lines.join('\n');
  const apiVersion = /^apiVersion:\s*["']?([^\s"'#]+)/m.exec(whole)?.[1];
  const kind = /^kind:\s*["']?([^\s"'#]+)/m.exec(whole)?.[1];
  const dash = /^(\s*)((?:-\s+)*)/.exec(current) as RegExpExecArray;
  const keyColumn = (dash[1] as string).length + (dash[2] as string).length;
  const definition =
    apiVersion === undefined || kind === undefined
      ? undefined
      : findKindDefinition(apiVersion, kind);
  const { inner, rest, path: flowPath } = readFlow(current);
  const path = [...pathTo(lines, at, keyColumn, dash[2] !== ''), ...flowPath];
  return {
    definition,
    path,
    home: definition === undefined ? undefined : walk(definition, path),
    /** The column of the key, unless it's inside braces. */
    keyColumn: inner === undefined ? keyColumn : undefined,
    used: inner === undefined ? siblings(lines, at, keyColumn) : new Set(inner.used),
    /** The field whose value is being typed. */
    valueOf: /^\s*(?:-\s+)*([A-Za-z0-9_.$/-]+):\s+\S*$/.exec(rest)?.[1],
    // A field can't begin inside a comment or a value.
    isAtKey: inner?.isMap !== false && /^[\s-]*\w*$/.test(rest),
  };
}

export function descriptionOf(home: Definition, { name }: Field): Sentence | undefined {
  const text = fieldDescription(home.name, name);
  return text && { key: `field.${home.name}.${name}`, params: {}, text };
}

/** The completions at a 1-based position. */
export function completeYaml(text: string, line: number, column: number): readonly Offer[] {
  const { definition, path, home, keyColumn, used, valueOf, isAtKey } = locate(text, line, column);
  if (valueOf !== undefined) return offerValues(home, valueOf, path.length === 0);
  if (!isAtKey) return [];

  if (definition === undefined)
    return path.length > 0
      ? []
      : [
          { label: 'apiVersion', insert: 'apiVersion: ' },
          { label: 'kind', insert: 'kind: ' },
          { label: 'metadata', insert: 'metadata:\n  name: ' },
          { label: 'spec', insert: 'spec:\n  ' },
        ];
  if (home === undefined) return [];

  return [...home.fields.values()]
    .filter(
      (field) => !used.has(field.name) && field.name !== 'status' && field.name !== 'managedFields',
    )
    .sort((a, b) => Number(b.required) - Number(a.required) || ascending(a.name, b.name))
    .map((field) => ({
      label: field.name,
      insert: keyColumn === undefined ? `${field.name}: ` : insertOf(field, keyColumn),
      description: descriptionOf(home, field),
      detail: `${typeOf(field.shape)}${field.required ? ', required' : ''}`,
    }));
}

/** The keys from the document root down to the map that the column belongs to. */
function pathTo(
  lines: readonly string[],
  at: number,
  keyColumn: number,
  isItem: boolean,
): readonly string[] {
  const path: string[] = [];
  let limit = isItem
    ? ((/^\s*/.exec(lines[at] ?? '') as RegExpExecArray)[0] ?? '').length + 0.5
    : keyColumn;
  for (let n = at - 1; n >= 0 && limit > 0; n--) {
    const line = readLine(lines[n] as string);
    if (line === undefined) continue;
    if (line.isItem && line.indent < limit && line.keyColumn >= limit) {
      // The cursor is in this item, so look for its list's key next.
      limit = line.indent + 0.5;
      continue;
    }

    if (line.keyColumn < limit && line.key !== '') {
      path.unshift(line.key);
      limit = line.isItem ? line.indent + 0.5 : line.keyColumn;
    }
  }

  return path;
}

function siblings(lines: readonly string[], at: number, keyColumn: number): ReadonlySet<string> {
  const used = new Set<string>();
  for (const step of [-1, 1]) {
    for (let n = at + step; n >= 0 && n < lines.length; n += step) {
      const line = readLine(lines[n] as string);
      if (line === undefined) continue;
      if (line.keyColumn < keyColumn) break;
      if (step === 1 && line.isItem && line.indent < keyColumn) break;
      if (line.keyColumn === keyColumn) used.add(line.key);
      if (step === -1 && line.isItem && line.indent < keyColumn) break;
    }
  }

  return used;
}

function walk(root: Definition, path: readonly string[]): Definition | undefined {
  let definition: Definition | undefined = root;
  for (const name of path) {
    let shape: Shape | undefined = definition?.fields.get(name)?.shape;
    while (shape !== undefined && (shape.kind === 'list' || shape.kind === 'map'))
      shape = shape.kind === 'list' ? shape.items : shape.values;
    if (shape?.kind !== 'struct') return undefined;
    definition = findDefinition(shape.definition);
  }

  return definition;
}

function offerValues(
  home: Definition | undefined,
  name: string,
  atRoot: boolean,
): readonly Offer[] {
  if (atRoot && name === 'kind')
    return commonKinds.map(([kind]) => ({ label: kind, insert: kind }));
  if (atRoot && name === 'apiVersion')
    return [...new Set(commonKinds.map(([, version]) => version))].map((version) => ({
      label: version,
      insert: version,
    }));

  const field = home?.fields.get(name);
  const values = home === undefined || field === undefined ? undefined : enumOf(home, field);
  if (values !== undefined) return values.map((value) => ({ label: value, insert: value }));
  return field?.shape.kind === 'boolean'
    ? [
        { label: 'true', insert: 'true' },
        { label: 'false', insert: 'false' },
      ]
    : [];
}

const commonKinds: readonly (readonly [kind: string, apiVersion: string])[] = [
  ['Deployment', 'apps/v1'],
  ['Service', 'v1'],
  ['Pod', 'v1'],
  ['ConfigMap', 'v1'],
  ['Secret', 'v1'],
  ['Namespace', 'v1'],
  ['StatefulSet', 'apps/v1'],
  ['DaemonSet', 'apps/v1'],
  ['ReplicaSet', 'apps/v1'],
  ['Job', 'batch/v1'],
  ['CronJob', 'batch/v1'],
  ['Ingress', 'networking.k8s.io/v1'],
  ['NetworkPolicy', 'networking.k8s.io/v1'],
  ['ServiceAccount', 'v1'],
  ['Role', 'rbac.authorization.k8s.io/v1'],
  ['RoleBinding', 'rbac.authorization.k8s.io/v1'],
  ['ClusterRole', 'rbac.authorization.k8s.io/v1'],
  ['ClusterRoleBinding', 'rbac.authorization.k8s.io/v1'],
  ['PersistentVolumeClaim', 'v1'],
  ['HorizontalPodAutoscaler', 'autoscaling/v2'],
  ['PodDisruptionBudget', 'policy/v1'],
];

function insertOf(field: Field, keyColumn: number): string {
  const inner = ' '.repeat(keyColumn + 2);
  if (field.shape.kind === 'struct' || field.shape.kind === 'map')
    return `${field.name}:\n${inner}`;
  if (field.shape.kind === 'list') return `${field.name}:\n${' '.repeat(keyColumn)}- `;
  return `${field.name}: `;
}

export function typeOf(shape: Shape): string {
  switch (shape.kind) {
    case 'struct':
      return shape.definition.slice(shape.definition.lastIndexOf('.') + 1);
    case 'list':
      return `list of ${typeOf(shape.items)}`;
    case 'map':
      return `map of ${typeOf(shape.values)}`;
    default:
      return shape.kind;
  }
}
