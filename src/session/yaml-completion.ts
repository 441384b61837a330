// Suggests the field names and values that are valid at a position in a manifest, for the editor.
import { ascending } from '#api/meta/order.ts';
import { enumOf } from '#api/meta/structure-facts.ts';
import { findDefinition, findKindDefinition } from '#api/meta/structure.ts';
import type { Definition, Field, Shape } from '#api/meta/definition.ts';

export interface Offer {
  readonly label: string;
  readonly insert: string;
  readonly detail?: string;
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
 * Completions at a position. Uses the indentation of the lines above, because unfinished text may
 * not parse.
 */
export function completeYaml(text: string, lineNumber: number, column: number): readonly Offer[] {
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
  const valueOf = /^\s*(?:-\s+)*([A-Za-z0-9_.$/-]+):\s+\S*$/.exec(current);
  const dash = /^(\s*)((?:-\s+)*)/.exec(current) as RegExpExecArray;
  const keyColumn = (dash[1] as string).length + (dash[2] as string).length;
  const definition =
    apiVersion === undefined || kind === undefined
      ? undefined
      : findKindDefinition(apiVersion, kind);
  const path = pathTo(lines, at, keyColumn, dash[2] !== '');
  const home = definition === undefined ? undefined : walk(definition, path);
  if (valueOf !== null) return offerValues(home, valueOf[1] as string, path.length === 0);
  // A field can't begin inside a comment or a value.
  if (!/^[\s-]*\w*$/.test(current)) return [];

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

  const used = siblings(lines, at, keyColumn);
  return [...home.fields.values()]
    .filter(
      (field) => !used.has(field.name) && field.name !== 'status' && field.name !== 'managedFields',
    )
    .sort((a, b) => Number(b.required) - Number(a.required) || ascending(a.name, b.name))
    .map((field) => ({
      label: field.name,
      insert: insertOf(field, keyColumn),
      detail: `${describe(field.shape)}${field.required ? ', required' : ''}`,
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

function describe(shape: Shape): string {
  switch (shape.kind) {
    case 'struct':
      return shape.definition.slice(shape.definition.lastIndexOf('.') + 1);
    case 'list':
      return `list of ${describe(shape.items)}`;
    case 'map':
      return `map of ${describe(shape.values)}`;
    default:
      return shape.kind;
  }
}
