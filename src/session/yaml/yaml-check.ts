// Validates YAML against the API's structure for the editor. A problem's `kind` and `params` let the
// page translate it.
import type { CustomResourceDefinition } from '#api/generated/apiextensions-v1.ts';
import { distance } from '#lib/distance.ts';
import { definitionOf, findDefinition, findKindDefinition } from '#api/meta/structure.ts';
import { enumOf } from '#api/meta/structure-facts.ts';
import { kinds } from '#api/registry.ts';
import { parseYamlNodes, toValue, YamlError, type YamlNode } from '#lang/yaml/parse-yaml.ts';
import type { Definition, Shape } from '#api/meta/definition.ts';
import type { YamlRepair } from '../protocol.ts';

export interface YamlProblem {
  /** Positions are 1-based. */
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
  readonly kind:
    | 'syntax'
    | 'tab'
    | 'pasted'
    | 'not-an-object'
    | 'unknown-kind'
    | 'missing-field'
    | 'duplicate-field'
    | 'unknown-field'
    | 'unknown-field-near'
    | 'not-allowed'
    | 'wrong-type';
  readonly params: Readonly<Record<string, string | number>>;
  /** Only `checkAndRepair` sets it. Its line can differ from the one where the problem shows. */
  readonly repair?: YamlRepair;
}

const maxProblems = 50;

type ScalarKind = Exclude<Shape['kind'], 'struct' | 'list' | 'map'>;

const isString = (value: unknown) => typeof value === 'string';
const isNumber = (value: unknown) => typeof value === 'number';
const isStringOrNumber = (value: unknown) => isString(value) || isNumber(value);
const isQuantity = (value: unknown) =>
  isStringOrNumber(value) && /^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$/.test(String(value));

/** What each type of field accepts, and what a message calls that type. */
const scalarTypes = {
  string: { name: 'string', accepts: isString },
  bytes: { name: 'string', accepts: isString },
  time: { name: 'string', accepts: isString },
  'micro-time': { name: 'string', accepts: isString },
  boolean: { name: 'boolean', accepts: (value: unknown) => typeof value === 'boolean' },
  int32: { name: 'integer', accepts: Number.isInteger },
  int64: { name: 'integer', accepts: Number.isInteger },
  double: { name: 'number', accepts: isNumber },
  quantity: { name: 'quantity', accepts: isQuantity },
  'int-or-string': { name: 'integer or string', accepts: isStringOrNumber },
};

class Checker {
  readonly problems: YamlProblem[] = [];
  /**
   * The definitions that each node has been checked against. Checking an alias would only repeat
   * the same problems.
   */
  private readonly checked = new Map<YamlNode, Set<Definition | 'document'>>();

  /** The kinds that the cluster defines, as `group/version kind`. */
  private readonly customKinds: ReadonlySet<string>;

  constructor(installed: readonly CustomResourceDefinition[]) {
    this.customKinds = new Set(
      installed.flatMap(({ spec: { group, names, versions } }) =>
        versions.filter(({ served }) => served).map(({ name }) => `${group}/${name} ${names.kind}`),
      ),
    );
  }

  /** Whether this check could find new problems. */
  private isNew(node: YamlNode, against: Definition | 'document'): boolean {
    if (this.problems.length >= maxProblems) return false;

    const before = this.checked.get(node);
    if (before === undefined) this.checked.set(node, new Set([against]));
    else if (before.has(against)) return false;
    else before.add(against);
    return true;
  }

  add(
    node: YamlNode,
    kind: YamlProblem['kind'],
    message: string,
    params: Readonly<Record<string, string | number>>,
    severity: 'error' | 'warning' = 'error',
  ): void {
    if (this.problems.length >= maxProblems) return;

    const { start } = node;
    const oneLine = node.kind === 'scalar' && node.end.line === start.line;
    this.problems.push({
      line: start.line + 1,
      column: start.column + 1,
      endLine: oneLine ? node.end.line + 1 : start.line + 1,
      endColumn: oneLine ? Math.max(node.end.column + 1, start.column + 2) : start.column + 2,
      severity,
      message,
      kind,
      params,
    });
  }

  document(node: YamlNode): void {
    if (!this.isNew(node, 'document')) return;
    if (node.kind === 'scalar' && toValue(node) === null) return;
    if (node.kind !== 'mapping')
      return this.add(
        node,
        'not-an-object',
        'an object is expected: apiVersion, kind, metadata',
        {},
      );

    const apiVersion = textOf(child(node, 'apiVersion'));
    const kind = textOf(child(node, 'kind'));
    if (apiVersion === undefined)
      this.add(node, 'missing-field', 'apiVersion is missing', { field: 'apiVersion' });
    if (kind === undefined) this.add(node, 'missing-field', 'kind is missing', { field: 'kind' });
    if (apiVersion === undefined || kind === undefined) return;
    if (kind === 'List') {
      const items = child(node, 'items');
      if (items?.kind === 'sequence') for (const item of items.items) this.document(item);
      return;
    }

    // The API server checks a custom resource's fields when it's applied.
    if (this.customKinds.has(`${apiVersion} ${kind}`)) return;

    const definition = findKindDefinition(apiVersion, kind);
    if (definition === undefined) {
      this.add(
        child(node, kinds.some((each) => each.kind === kind) ? 'apiVersion' : 'kind') ?? node,
        'unknown-kind',
        `no matches for kind "${kind}" in version "${apiVersion}"`,
        { kind, apiVersion },
        'warning',
      );

      return;
    }

    this.struct(node, definition, '');

    const metadata = child(node, 'metadata');
    const name =
      metadata === undefined
        ? undefined
        : (child(metadata, 'name') ?? child(metadata, 'generateName'));
    if (name === undefined)
      this.add(metadata ?? node, 'missing-field', 'metadata.name is missing', {
        field: 'metadata.name',
      });
  }

  private struct(
    node: YamlNode & { readonly kind: 'mapping' },
    definition: Definition,
    path: string,
  ): void {
    if (!this.isNew(node, definition)) return;

    const seen = new Set<string>();
    for (const { key, value } of node.entries) {
      if (this.problems.length >= maxProblems) return;

      const name = key.kind === 'scalar' ? key.text : '';
      if (name === '<<') continue;

      const field = definition.fields.get(name);
      const here = path === '' ? name : `${path}.${name}`;
      if (seen.has(name))
        this.add(key, 'duplicate-field', `key "${name}" already set in map`, { field: here });
      seen.add(name);
      if (field === undefined) {
        const near = closestField(name, definition.fields.keys());
        this.add(
          key,
          near === undefined ? 'unknown-field' : 'unknown-field-near',
          `unknown field "${here}"${near === undefined ? '' : `, did you mean "${near}"?`}`,
          near === undefined ? { field: here } : { field: here, near },
        );
      } else {
        this.value(value, field.shape, here);
        this.choice(value, enumOf(definition, field), here);
      }
    }

    // A merge may bring any field.
    if (node.entries.some(({ key }) => textOf(key) === '<<')) return;

    // An empty struct is accepted. Required fields are checked only once it has an entry.
    for (const field of definition.fields.values()) {
      if (!field.required || seen.has(field.name) || node.entries.length === 0) continue;
      if (path === '' && field.name === 'metadata') continue;

      const here = path === '' ? field.name : `${path}.${field.name}`;
      if (path.startsWith('status')) continue;
      this.add(node, 'missing-field', `${here} is missing`, { field: here });
    }
  }

  /**
   * Checks the value of an enum. A mismatch is only a warning, because the API server has the final
   * say.
   */
  private choice(node: YamlNode, allowed: readonly string[] | undefined, field: string): void {
    const value = node.kind === 'scalar' ? toValue(node) : undefined;
    if (
      allowed === undefined ||
      typeof value !== 'string' ||
      value === '' ||
      allowed.includes(value)
    )
      return;

    const params = { field, allowed: allowed.filter((each) => each !== '').join(', ') };
    this.add(node, 'not-allowed', `${field} must be one of ${params.allowed}`, params, 'warning');
  }

  private value(node: YamlNode, shape: Shape, path: string): void {
    if (node.kind === 'scalar' && toValue(node) === null) return;
    switch (shape.kind) {
      case 'struct': {
        const definition = findDefinition(shape.definition) ?? definitionOf(shape.definition);
        if (node.kind === 'mapping') this.struct(node, definition, path);
        else this.wrong(node, path, 'object');
        return;
      }
      case 'list':
        if (node.kind === 'sequence')
          node.items.forEach((item, index) => this.value(item, shape.items, `${path}[${index}]`));
        else this.wrong(node, path, 'list');
        return;
      case 'map':
        if (node.kind === 'mapping')
          for (const { key, value } of node.entries)
            this.value(value, shape.values, `${path}.${key.kind === 'scalar' ? key.text : ''}`);
        else this.wrong(node, path, 'object');
        return;
      default:
        this.scalar(node, shape.kind, path);
    }
  }

  private scalar(node: YamlNode, kind: ScalarKind, path: string): void {
    // These fields can hold anything.
    if (kind === 'any' || kind === 'raw-extension' || kind === 'fields') return;

    const { name, accepts } = scalarTypes[kind];
    const value = node.kind === 'scalar' ? toValue(node) : undefined;
    if (!accepts(value)) this.wrong(node, path, name);
  }

  private wrong(node: YamlNode, path: string, type: string): void {
    const actualType = nodeTypeName(node);
    this.add(
      node,
      'wrong-type',
      `${path} must be ${/^[aeio]/.test(type) ? 'an' : 'a'} ${type}, not ${/^[aeio]/.test(actualType) ? 'an' : 'a'} ${actualType}`,
      { field: path, type, is: actualType },
    );
  }
}

function typeNameOf(value: unknown): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

function child(node: YamlNode, name: string): YamlNode | undefined {
  if (node.kind !== 'mapping') return undefined;
  for (const { key, value } of node.entries)
    if (key.kind === 'scalar' && key.text === name) return value;
  return undefined;
}

function textOf(node: YamlNode | undefined): string | undefined {
  return node?.kind === 'scalar' && node.text !== '' ? node.text : undefined;
}

/** The field that was probably intended, within an edit distance of two. */
function closestField(name: string, fields: Iterable<string>): string | undefined {
  let best: string | undefined;
  let least = name.length < 5 ? 2 : 3;
  for (const field of fields) {
    // Skipping by length keeps a very long name cheap.
    if (Math.abs(name.length - field.length) >= least) continue;

    const far = distance(name.toLowerCase(), field.toLowerCase());
    if (far < least) {
      least = far;
      best = field;
    }
  }

  return best;
}

/**
 * Checks every document in a manifest. A syntax error is returned as a problem, not thrown. At most
 * 50 problems are returned.
 */
export function checkYaml(
  text: string,
  installed: readonly CustomResourceDefinition[] = [],
): { readonly problems: readonly YamlProblem[] } {
  const checker = new Checker(installed);
  try {
    const nodes = parseYamlNodes(text);
    // A wrong tag or merge shows only in the values.
    nodes.forEach((node) => toValue(node));
    for (const node of nodes) checker.document(node);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;

    const { line, column } = error.mark;
    checker.problems.push({
      line: line + 1,
      column: column + 1,
      endLine: line + 1,
      endColumn: column + 2,
      severity: 'error',
      message: error.problem,
      kind: /^ *\t/.test(text.split('\n')[line] ?? '') ? 'tab' : 'syntax',
      params: { problem: error.problem },
    });
  }

  return { problems: checker.problems };
}

function nodeTypeName(node: YamlNode): string {
  if (node.kind === 'scalar') return typeNameOf(toValue(node));
  if (node.kind === 'mapping') return 'object';
  return 'list';
}
