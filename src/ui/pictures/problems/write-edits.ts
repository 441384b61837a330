// Writes a repair into the user's own files, and preserves their comments and formatting.
import { FILE_HEADERS_ONLY, formatPatch, structuredPatch } from 'diff';
import type { ApiObject } from '#api/meta/object.ts';
import type { YamlNode } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import {
  findObject,
  objectsIn,
  stepInto,
  type WrittenObject,
} from '#scene/draw/apps/manifest-lines.ts';
import { type Field, withValue } from '#scene/model/relations.ts';
import { sameData } from '#scene/record/diff.ts';
import type { Edit } from '#scene/judge/diagnosis/problem.ts';
import { refOf } from '#scene/model/catalog.ts';
import { valueAt } from '#lib/value-at.ts';

/** One of the user's manifest files: its path as given, and its YAML. */
interface Source {
  readonly name: string;
  readonly text: string;
}

/** A file after a repair. */
export interface Change extends Source {
  /** A unified diff that produces `text`. */
  readonly patch: string;
}

/**
 * Writes the edits into the files that contain their objects, and returns only the files that
 * changed. If an edit can't be applied to any file, generates a new one from `objects`.
 */
export function writeEdits(
  edits: readonly Edit[],
  sources: readonly Source[],
  objects: readonly ApiObject[],
): readonly Change[] {
  const texts = new Map(sources.map(({ name, text }) => [name, text]));
  const printed: Source[] = [];
  for (const ref of new Set(edits.map(({ object }) => object))) {
    const own = edits.filter(({ object }) => object === ref);
    const write = (text: string) =>
      own.reduce<string | undefined>((sofar, edit) => sofar && writeEdit(sofar, edit), text);
    const [name = '', before = ''] =
      [...texts].find(([, text]) => findObject(objectsIn(text), ref) !== undefined) ?? [];
    const after = write(before);
    const object = objects.find(
      ({ kind, metadata }) => refOf(kind, metadata.namespace ?? '', metadata.name) === ref,
    );

    if (after) texts.set(name, after);
    else if (object !== undefined) {
      const source = {
        name: `${object.kind}-${object.metadata.name}.yaml`.toLowerCase(),
        text: printYaml(object),
      };
      printed.push(source);
      texts.set(source.name, write(source.text) ?? source.text);
    }
  }

  return [...sources, ...printed].flatMap((source) => {
    const text = texts.get(source.name) ?? source.text;
    if (text === source.text) return [];

    const patch = structuredPatch(source.name, source.name, source.text, text);
    return { name: source.name, text, patch: formatPatch(patch, FILE_HEADERS_ONLY) };
  });
}

/**
 * Returns the text with one edit applied. Undefined if the result does not parse to the expected
 * objects, for example because a YAML alias shares the field with another object.
 */
export function writeEdit(text: string, edit: Edit): string | undefined {
  const before = objectsIn(text);
  const written = findObject(before, edit.object);
  if (written === undefined) return undefined;

  let expected = before.map(({ value }) => value);
  let after: string;
  if ('add' in edit) {
    const added =
      written.namespace === undefined
        ? { ...edit.add, metadata: { name: edit.add.metadata.name } }
        : edit.add;
    expected = expected.toSpliced(before.indexOf(written) + 1, 0, added);
    after = insertLines(
      text,
      endOfLine(text, endOf(text, written.node)),
      `---\n${printYaml(added)}`,
      0,
    );
  } else {
    expected = withValue(expected, [before.indexOf(written), ...edit.field], edit.value);
    after = setField(text, written, edit.field, edit.value);
  }

  const read = objectsIn(after).map(({ value }) => value);
  return sameData(read, expected) ? after : undefined;
}

function setField(text: string, written: WrittenObject, field: Field, value: unknown): string {
  let parent = written.node;
  for (const [depth, step] of field.entries()) {
    const entry = stepInto(parent, step);
    const isEmpty =
      entry !== undefined &&
      Object.keys(valueAt(written.value, field.slice(0, depth + 1)) ?? {}).length === 0;

    if (entry !== undefined && !isEmpty && depth < field.length - 1) {
      parent = entry.value;
      continue;
    }

    if (parent.kind === 'sequence' && entry === undefined) return appendItem(text, parent, value);

    const whole = { [step]: withValue(undefined, field.slice(depth + 1), value) };
    const isFlow = parent.kind !== 'scalar' && parent.flow;
    const [first] = parent.kind === 'mapping' ? parent.entries : [];
    const column = first?.key.start.column ?? 0;
    const lines = isFlow
      ? JSON.stringify(whole).slice(1, -1).replaceAll('":', '": ')
      : indent(printYaml(whole), column, text).trim();
    if (entry !== undefined)
      return text.slice(0, entry.key.start.index) + lines + text.slice(endOfEntry(text, entry));

    const start = first?.key.start.index ?? 0;
    if (isFlow) return `${text.slice(0, start)}${lines}, ${text.slice(start)}`;
    // Insert a top-level spec field first, so that `replicas` precedes a long template. Append
    // deeper ones, so that a probe follows its container's name.
    if (depth === 1)
      return text.slice(0, start) + lines + indent('\n', column, text) + text.slice(start);
    return insertLines(text, endOfLine(text, endOf(text, parent)), printYaml(whole), column);
  }

  return text;
}

function appendItem(
  text: string,
  list: YamlNode & { readonly kind: 'sequence' },
  item: unknown,
): string {
  const end = endOf(text, list.items.at(-1) ?? list);
  if (list.flow) return `${text.slice(0, end)}, ${JSON.stringify(item)}${text.slice(end)}`;
  return insertLines(text, endOfLine(text, end), printYaml([item]), list.start.column);
}

/** Indents every line but the first, using the same line endings as `like`. */
const indent = (lines: string, column: number, like: string): string =>
  lines.replaceAll('\n', `${like.includes('\r\n') ? '\r\n' : '\n'}${' '.repeat(column)}`);

const insertLines = (text: string, at: number, lines: string, column: number): string =>
  text.slice(0, at) + indent(`\n${lines.trimEnd()}`, column, text) + text.slice(at);

const endOfLine = (text: string, from: number): number => from + text.slice(from).search(/\r?\n|$/);

const endOfEntry = (
  text: string,
  { key, value }: { readonly key: YamlNode; readonly value: YamlNode },
): number => Math.max(endOf(text, value), text.indexOf(':', key.end.index) + 1);

/** The parser ends a block where the next one starts, which may be after comments. */
function endOf(text: string, node: YamlNode): number {
  const entry = node.kind === 'mapping' && !node.flow ? node.entries.at(-1) : undefined;
  const item = node.kind === 'sequence' && !node.flow ? node.items.at(-1) : undefined;
  if (entry !== undefined) return endOfEntry(text, entry);
  return item === undefined ? text.slice(0, node.end.index).trimEnd().length : endOf(text, item);
}
