// kustomize's replacements, which copy a field of one object into fields of others.
import type { Json } from '#api/meta/object.ts';
import { isObject, isList } from '#lib/json.ts';
import { InputError } from '../errors.ts';
import type { FieldOptions, Replacement, Resource } from './kustomization.ts';
import { matchesTarget } from './patches.ts';
import { asJson, asObject } from '../objects.ts';

type Field = Json | undefined;

/** `spec.containers.[name=web].image`, `metadata.annotations.a\.b` */
const partsOf = (path: string): string[] =>
  (path.match(/\[[^\]]*\]|(?:\\.|[^.[\\])+/g) ?? []).map((part) => part.replace(/\\(.)/g, '$1'));

/** Whether a part of a path matches this item of a list: `*`, `2` or `[name=web]`. */
function meansItem(part: string, item: Json, index: number): boolean {
  const [, key, wanted] = /^\[(.*?)=(.*)\]$/.exec(part) ?? [];
  return (
    part === '*' ||
    part === String(index) ||
    (key !== undefined && isObject(item) && String(item[key]) === wanted)
  );
}

function readField(object: Json, path: string, { delimiter, index }: FieldOptions): Field {
  const value = partsOf(path).reduce<Field>((at, part) => {
    if (isList(at)) return at.find((item, position) => meansItem(part, item, position));
    return isObject(at) ? at[part] : undefined;
  }, object);

  return delimiter === undefined || value === undefined
    ? value
    : String(value).split(delimiter)[index];
}

function written(now: Field, value: Json, { delimiter, index }: FieldOptions): Json {
  let next = value;
  if (delimiter !== undefined) {
    const pieces = String(now ?? '').split(delimiter);
    if (index < 0) pieces.unshift(String(value));
    else pieces[Math.min(index, pieces.length)] = String(value);
    next = pieces.join(delimiter);
  }

  // A string field stays a string.
  return typeof now === 'string' && typeof next !== 'object' ? String(next) : next;
}

function replaced(now: Field, parts: readonly string[], value: Json, options: FieldOptions): Json {
  const [part, ...rest] = parts;
  if (part === undefined) return written(now, value, options);
  if (now === undefined) return { [part]: replaced(undefined, rest, value, options) };
  if (isList(now))
    return now.map((item, index) =>
      meansItem(part, item, index) ? replaced(item, rest, value, options) : item,
    );
  if (!isObject(now)) return now;
  if (now[part] === undefined && options.create !== true)
    throw new InputError(`unable to find field "${parts.join('.')}" in replacement target`);
  return { ...now, [part]: replaced(now[part], rest, value, options) };
}

export function withReplacements(
  resources: readonly Resource[],
  replacements: readonly Replacement[],
): Resource[] {
  let result = [...resources];
  for (const { source, targets } of replacements) {
    const id = `${source.kind ?? ''}.[noVer].[noGrp]/${source.name ?? ''}.[noNs]`;
    const from = result.find((each) => matchesTarget(source, each));
    if (from === undefined)
      throw new InputError(`nothing selected by ${id}:${source.fieldPath ?? ''}`);

    const value = readField(
      asJson(from.object),
      source.fieldPath ?? 'metadata.name',
      source.options,
    );
    if (value === undefined)
      throw new InputError(
        `fieldPath \`${source.fieldPath}\` is missing for replacement source ${id}`,
      );
    for (const { select, reject, fieldPaths, options } of targets) {
      result = result.map((each) => {
        if (!matchesTarget(select, each) || reject.some((other) => matchesTarget(other, each)))
          return each;

        const object = fieldPaths.reduce<Json>(
          (now, path) => replaced(now, partsOf(path), value, options),
          asJson(each.object),
        );

        return { ...each, object: asObject(object) };
      });
    }
  }

  return result;
}
