// Explains the field at a position in a manifest, for the editor: its type, purpose and default.
import { defineTexts, type Sentence } from '#text/text.ts';
import { enumOf } from '#api/meta/structure-facts.ts';
import { findKind } from '#api/registry.ts';
import type { YamlNode } from '#lang/yaml/parse-yaml.ts';
import { objectAt, objectsIn } from '#scene/draw/apps/manifest-lines.ts';
import { withValue, type Field } from '#scene/model/relations.ts';
import { descriptionOf, locate, typeOf } from './yaml-completion.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('field-help', {
  required: 'Required.',
  default: 'Default: {{value}}',
  values: 'One of: {{values}}',
});

export interface FieldHelp {
  readonly name: string;
  readonly type: string;
  readonly lines: readonly Sentence[];
}

/** The path of the key that starts at a 0-based position. */
function pathOfKey(node: YamlNode, line: number, column: number): Field | undefined {
  const isReached = ({ start }: YamlNode) =>
    start.line < line || (start.line === line && start.column <= column);

  if (node.kind === 'sequence') {
    const index = node.items.findLastIndex(isReached);
    const rest = node.items[index] && pathOfKey(node.items[index], line, column);
    return rest && [index, ...rest];
  }

  const entry =
    node.kind === 'mapping' ? node.entries.findLast(({ key }) => isReached(key)) : undefined;
  if (entry?.key.kind !== 'scalar') return undefined;

  const { start, text } = entry.key;
  const rest =
    start.line === line && start.column === column ? [] : pathOfKey(entry.value, line, column);

  return rest && [text, ...rest];
}

/** What the API server would fill in if this object left the field out. It can depend on other fields. */
function defaultAt(text: string, line: number, column: number): string | undefined {
  const written = objectAt(objectsIn(text), line);
  const path = written && pathOfKey(written.node, line - 1, column - 1);
  if (written === undefined || path === undefined) return undefined;

  try {
    const without = JSON.parse(JSON.stringify(withValue(written.value, path, undefined)));
    const value = valueAt(
      findKind(written.value.apiVersion, written.kind)?.defaults(without),
      path,
    );

    return typeof value === 'object' || value === undefined || value === ''
      ? undefined
      : String(value);
  } catch {
    // Defaulting expects a decoded object, and a half-written one may have any shape.
    return undefined;
  }
}

/** Positions are 1-based. Undefined unless a known field's name is there. */
export function explainYaml(text: string, line: number, column: number): FieldHelp | undefined {
  const words = (text.split('\n')[line - 1] ?? '').matchAll(/([\w./-]+)(:?)/g);
  const word = [...words].find(
    (each) => each.index < column && column <= each.index + each[0].length,
  );
  if (word?.[2] !== ':') return undefined;

  const { home, isAtKey } = locate(text, line, word.index + 1);
  const field = home?.fields.get(word[1] ?? '');
  if (home === undefined || field === undefined || !isAtKey) return undefined;

  const values = enumOf(home, field)?.filter(Boolean).join(', ');
  const value = defaultAt(text, line, word.index + 1);
  const lines = [
    descriptionOf(home, field),
    values === undefined ? undefined : texts.values({ values }),
    value === undefined ? undefined : texts.default({ value }),
    field.required && value === undefined ? texts.required() : undefined,
  ];

  return {
    name: field.name,
    type: typeOf(field.shape),
    lines: lines.filter((each) => each !== undefined),
  };
}
