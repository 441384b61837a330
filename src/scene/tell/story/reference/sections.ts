// Splits any object into its settings, and describes each of their fields using the API schema.
import type { Sentence } from '#text/text.ts';
import type { Shape } from '#api/meta/definition.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { findDefinition, findKindDefinition } from '#api/meta/structure.ts';
import {
  fitLines,
  maxRows,
  rowsOf,
  type AnnotatedLine,
} from '../../../model/closeups/annotated.ts';
import { diffFields, type DiffLine } from '../../../model/closeups/change.ts';
import { fieldDescription } from './fields.ts';
import { describeValue } from './values.ts';
import { valueAt } from '#lib/value-at.ts';

/** One setting of an object, a pod template or a container, with everything nested in it. */
export interface Section {
  /** For example, `livenessProbe`. */
  readonly field: string;
  readonly path: readonly string[];
  /** The name of its container, if it belongs to one. */
  readonly container: string | undefined;
  readonly description: Sentence | undefined;
  readonly lines: readonly AnnotatedLine[];
}

/** These fields only wrap the settings. */
const wrapper = /^(spec|status|template|jobTemplate|(c|initC|ephemeralC)ontainers|\d+)$/;
/** Within a setting, these need no note. */
const obvious = ['name', 'value', 'key', 'values', 'spec', 'metadata', 'apiVersion', 'protocol'];

/** From least to most common. A rarer field is more likely to be the point of a manifest. */
const commonFields = [
  'volumes',
  'volumeMounts',
  'resources',
  'envFrom',
  'env',
  'command',
  'args',
  'schedule',
  'backoffLimit',
  'restartPolicy',
  'imagePullPolicy',
  'stdin',
  'tty',
  'stdinOnce',
  'image',
  'replicas',
  'ports',
  'selector',
];

/**
 * What the field at `path` does; for an empty path, what the kind is. Undefined for the keys of a
 * map, for a custom resource, and for a field that we haven't described.
 */
export function describeField(
  { apiVersion, kind }: Pick<ApiObject, 'apiVersion' | 'kind'>,
  path: readonly string[],
): Sentence | undefined {
  const definition = findKindDefinition(apiVersion, kind)?.name ?? '';
  let shape: Shape | undefined = { kind: 'struct', definition };
  for (const key of path.slice(0, -1)) {
    if (shape?.kind === 'struct') shape = findDefinition(shape.definition)?.fields.get(key)?.shape;
    else if (shape?.kind === 'list') shape = shape.items;
    else shape = shape?.kind === 'map' ? shape.values : undefined;
  }

  if (shape?.kind !== 'struct' || definition === '') return undefined;

  const field = path.at(-1) ?? '';
  const text = fieldDescription(shape.definition, field);
  return text && { key: `field.${shape.definition}.${field}`, params: {}, text };
}

/** What the field's value means if it's one of a few choices, and otherwise what the field does. */
function describe(object: ApiObject, path: readonly string[]): Sentence | undefined {
  const meaning = describeField(object, path);
  return meaning && (describeValue(path.at(-1) ?? '', valueAt(object, path)) ?? meaning);
}

/** The settings that differ between two versions, rarest first. Secret values are masked. */
export function sectionsOf(before: ApiObject | undefined, after: ApiObject): readonly Section[] {
  const groups = new Map<string, [DiffLine, ...DiffLine[]]>();
  for (const line of diffFields(before, after, after.kind === 'Secret')) {
    const depth = line.path.findIndex((key) => !wrapper.test(key));
    if (depth < 0 || line.path[depth] === 'name') continue;

    const id = line.path.slice(0, depth + 1).join();
    if (groups.get(id)?.push(line) === undefined) groups.set(id, [line]);
  }

  const sections = [...groups.values()].map((lines): Section => {
    const [{ path, text: heading }] = lines;
    const field = path.at(-1) ?? '';
    const container = valueAt(after, [...path.slice(0, -1), 'name']);
    return {
      field,
      path,
      container: typeof container === 'string' ? container : undefined,
      description: describe(after, path),
      lines: lines.map((line) => {
        const isObvious =
          line.path.length > path.length && obvious.includes(line.path.at(-1) ?? '');

        return {
          text: line.text.slice(heading.indexOf(field)),
          sign: before === undefined ? '' : line.sign,
          note: isObvious || line.sign === '-' ? undefined : describe(after, line.path),
        };
      }),
    };
  });
  const rankOf = ({ field }: Section) => commonFields.indexOf(field);
  return sections.sort((a, b) => rankOf(a) - rankOf(b));
}

/**
 * The lines of the given sections. Each note appears once, and containers are named if they differ.
 */
function linesOf(sections: readonly Section[], namesContainers: boolean): readonly AnnotatedLine[] {
  const lines = sections.flatMap(({ container, lines: own }) =>
    own.map((line, at) =>
      namesContainers && container && at === 0
        ? { ...line, text: `${line.text} # ${container}` }
        : line,
    ),
  );
  const noted = new Set<string>();
  return lines.map((line) => {
    if (line.note === undefined || noted.has(line.note.key)) return { ...line, note: undefined };
    noted.add(line.note.key);
    return line;
  });
}

/**
 * A setting's values matter more than its notes, so a long setting drops notes first, starting from
 * the end.
 */
function condense(all: readonly AnnotatedLine[]) {
  const lines = [...all];
  const noted = lines.flatMap(({ note }, at) => (note === undefined ? [] : [at])).slice(3);
  for (const at of noted.reverse())
    if (rowsOf(lines) > maxRows) lines[at] = { text: '', ...lines[at], note: undefined };
  return fitLines(lines);
}

/** The lines of the given sections below their parent fields, as they appear in a manifest. */
function linesInPlace(sections: readonly Section[]): readonly AnnotatedLine[] {
  const parentOf = ({ path }: Section) => path.slice(0, -1).join();
  const shown = new Set<string>();
  const nested = sections
    .toSorted((a, b) => ascending(parentOf(a), parentOf(b)))
    .map((section) => {
      const { path, container } = section;
      const parents = path.slice(0, -1).flatMap((key, depth): AnnotatedLine[] => {
        const id = path.slice(0, depth + 1).join();
        if (shown.has(id)) return [];
        shown.add(id);

        const text = /^\d+$/.test(key) ? `- name: ${container ?? ''}` : `${key}:`;
        return [{ text: '  '.repeat(depth) + text, sign: '', isContext: true }];
      });
      const indent = '  '.repeat(path.length - 1);
      const own = section.lines.map((line) => ({ ...line, text: indent + line.text }));
      return { ...section, lines: [...parents, ...own] };
    });

  return linesOf(nested, false);
}

/** Packs sections into close-ups, in order. */
export function paginate(sections: readonly Section[]) {
  const namesContainers = new Set(sections.flatMap(({ container }) => container ?? [])).size > 1;
  const pages: [Section, ...Section[]][] = [];
  for (const section of sections) {
    const page = pages.find(
      (each) => rowsOf(linesOf([...each, section], namesContainers)) <= maxRows,
    );
    if (page === undefined) pages.push([section]);
    else page.push(section);
  }

  return pages.map((page) => {
    const inPlace = linesInPlace(page);
    const hasRoom = rowsOf(inPlace) <= maxRows - 4;
    return { sections: page, ...condense(hasRoom ? inPlace : linesOf(page, namesContainers)) };
  });
}
