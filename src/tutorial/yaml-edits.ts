// Compares a block with the YAML file that it would change, and merges a fragment into that file.
import { isMap, isScalar, isSeq, parseAllDocuments, visit, type Scalar, type YAMLMap } from 'yaml';

/** The library's check for duplicate keys takes quadratic time. */
const maxLength = 50_000;

function parseMapping(text: string) {
  if (text.length > maxLength) return undefined;

  // In this schema every scalar is a string, so `0400` and `1.10` are printed as they were written.
  const [document, ...others] = parseAllDocuments(text, { schema: 'failsafe' });
  if (document === undefined || others.length > 0 || document.errors.length > 0) return undefined;
  return isMap(document.contents) ? { document, root: document.contents } : undefined;
}

function containsKey(map: YAMLMap, wanted: string): boolean {
  let isFound = false;
  visit(map, { Pair: (_, { key }) => void (isFound ||= String(key) === wanted) });
  return isFound;
}

const nameOf = (item: unknown): unknown => (isMap(item) ? item.get('name') : undefined);

const isNull = (node: Scalar): boolean =>
  node.type === 'PLAIN' && /^(|~|null)$/i.test(String(node.value));

const isEmpty = (node: unknown): boolean =>
  isMap(node) || isSeq(node) ? node.items.length === 0 : !isScalar(node) || isNull(node);

/** An item without a match could either join the list or replace it, so that's ambiguous. */
function mergeItems(existing: readonly unknown[], items: readonly unknown[]): boolean {
  return items.every((item) => {
    const name = nameOf(item);
    const match = existing.find((each) => name !== undefined && nameOf(each) === name);
    return isMap(match) && isMap(item) && mergeMaps(match, item);
  });
}

/** Changes `target`, and returns whether every field had exactly one place to go. */
function mergeMaps(target: YAMLMap, fragment: YAMLMap): boolean {
  return fragment.items.every(({ key, value }) => {
    const name = String(key);
    const existing: unknown = target.get(name, true);
    // A fragment often leaves out its parents, so it may mean a field that's nested more deeply.
    if (!target.has(name) && containsKey(target, name)) return false;
    if (isScalar(value) && (isNull(value) || /^(\.{3,}|…)$/.test(String(value.value))))
      return false;

    if (isEmpty(existing) || (isScalar(existing) && isScalar(value))) {
      target.set(name, value);
      return true;
    }

    if (isEmpty(value)) return false;
    if (isSeq(existing) && isSeq(value)) return mergeItems(existing.items, value.items);
    return isMap(existing) && isMap(value) && mergeMaps(existing, value);
  });
}

/** The file with the fragment's fields, and its own comments. Undefined if that's ambiguous. */
export function mergeFragment(fileText: string, fragmentText: string): string | undefined {
  const file = parseMapping(fileText);
  const fragment = parseMapping(fragmentText);
  // A Helm template may parse as YAML, but wouldn't be printed as it was written.
  if (!file || !fragment || /(^|: |- )\s*\{\{/m.test(`${fileText}\n${fragmentText}`))
    return undefined;

  // A new top-level field may really belong further down.
  if (!fragment.root.items.every(({ key }) => file.root.has(String(key)))) return undefined;

  return mergeMaps(file.root, fragment.root) ? file.document.toString({ lineWidth: 0 }) : undefined;
}

export const isValidYaml = (text: string): boolean =>
  parseAllDocuments(text, { uniqueKeys: false }).every(({ errors }) => errors.length === 0);
