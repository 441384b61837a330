// The vocabulary of the registry. A field says how it's read, merged and exported, so that loading,
// the backup, the progress link and import can't disagree about it.
import * as v from 'valibot';
import { sameJson } from '#lib/equality.ts';

/** How far a field travels. Whatever is in the progress link is in the backup file too. */
export type Destination = 'link' | 'backup' | 'nowhere';
export type Export = Exclude<Destination, 'nowhere'>;

export interface Field<T> {
  /**
   * Never throws. It keeps the valid parts of the value, and calls `onDamage` if there are others.
   * Undefined gives the initial value.
   */
  read(stored: unknown, onDamage?: () => void): T;
  /** Combines this tab's version with an imported one, or with another tab's. */
  merge(ours: T, theirs: T): T;
  /** The part of the value that an export holds, or undefined. `read` accepts the result. */
  pack(value: T, target: Export): unknown;
}

/** One key of Web Storage. */
export interface Kind<T> extends Field<T> {
  readonly key: string;
  /** A backup records it, and a release restores only the versions that it knows. */
  readonly version: number;
  /** `preferences` are on the device too, but are shared with pinned releases. */
  readonly scope: 'tab' | 'device' | 'preferences';
  /** The value is stored as it is, and not as JSON. */
  readonly isText?: boolean;
  /** The page warns the user if the browser refuses to store it. */
  readonly isWork?: boolean;
  /** For a value that can't be merged: the list that takes an imported one, if ours differs. */
  readonly spare?: Kind<readonly T[]>;
}

/** The exported part of each kind, by its key. */
export const packedKindsSchema = v.record(
  v.string(),
  v.object({ version: v.number(), value: v.unknown() }),
);
export type PackedKinds = v.InferOutput<typeof packedKindsSchema>;

type Schema<T> = v.GenericSchema<unknown, T>;

interface Rules<T> {
  /** The default keeps ours. */
  readonly merge?: (ours: T, theirs: T) => T;
  /** Leaves out what a link must not have. Undefined leaves out everything. */
  readonly forLink?: (value: T) => T | undefined;
}

const travels = (destination: Destination, target: Export): boolean =>
  destination === 'link' || destination === target;

export const amount = v.pipe(v.number(), v.finite(), v.minValue(0));
/** A real time, in milliseconds since 1970, that `Date` can show. */
export const realTime = v.pipe(amount, v.maxValue(8.64e15));

/** Checks only the outline of a value whose reader validates it, or copes with anything. */
export const shaped = <T>(outline: v.GenericSchema) => v.custom<T>((value) => v.is(outline, value));

function parse<T>(schema: Schema<T>, stored: unknown, onDamage?: () => void): T | undefined {
  if (stored === undefined) return undefined;

  const parsed = v.safeParse(schema, stored);
  if (!parsed.success) onDamage?.();
  return parsed.success ? parsed.output : undefined;
}

const anyObject = v.record(v.string(), v.unknown());

/** A value that is valid or not as a whole. An import replaces it only while it's `initial`. */
export function single<T, const Initial extends T | undefined>(
  schema: Schema<T>,
  initial: Initial,
  destination: Destination,
): Field<T | Initial> {
  return {
    read: (stored, onDamage) => parse(schema, stored, onDamage) ?? initial,
    merge: (ours, theirs) => (sameJson(ours, initial) ? theirs : ours),
    pack: (value, target) =>
      travels(destination, target) && !sameJson(value, initial) ? value : undefined,
  };
}

/** A list without duplicates. Items are the same if their `idOf` is, which is their JSON by default. */
export function setOf<T>(
  schema: Schema<T>,
  destination: Destination,
  rules: Rules<T> & { readonly idOf?: (item: T) => string } = {},
): Field<readonly T[]> {
  const { idOf = JSON.stringify, merge = (ours) => ours, forLink = (item) => item } = rules;
  return {
    read: (stored, onDamage) =>
      (parse(v.array(v.unknown()), stored, onDamage) ?? []).flatMap((each) => {
        const item = parse(schema, each, onDamage);
        return item === undefined ? [] : [item];
      }),
    merge(ours, theirs) {
      const byId = new Map<string, T>();
      for (const item of [...ours, ...theirs]) {
        const known = byId.get(idOf(item));
        byId.set(idOf(item), known === undefined ? item : merge(known, item));
      }

      return [...byId.values()];
    },
    pack(items, target) {
      const packed = target === 'link' ? items.map(forLink) : items;
      const kept = packed.filter((item) => item !== undefined);
      return travels(destination, target) && kept.length > 0 ? kept : undefined;
    },
  };
}

type ByKey<T> = Readonly<Record<string, T>>;

/** Leaves out the keys for which `change` returns undefined. */
export function mapValues<A, B>(
  all: ByKey<A>,
  change: (value: A, key: string) => B | undefined,
): Record<string, B> {
  const entries = Object.entries(all).map(([key, value]) => [key, change(value, key)] as const);
  return Object.fromEntries(
    entries.filter((entry): entry is [string, B] => entry[1] !== undefined),
  );
}

const unlessEmpty = (value: object) => (Object.keys(value).length > 0 ? value : undefined);

/** Values by key, such as a lesson's id. */
export function mapOf<T>(
  schema: Schema<T>,
  destination: Destination,
  { merge = (ours) => ours, forLink = (value) => value }: Rules<T> = {},
): Field<ByKey<T>> {
  return {
    read: (stored, onDamage) =>
      mapValues(parse(anyObject, stored, onDamage) ?? {}, (each) => parse(schema, each, onDamage)),
    merge: (ours, theirs) => ({
      ...ours,
      ...mapValues(theirs, (value, key) =>
        Object.hasOwn(ours, key) ? merge(ours[key] as T, value) : value,
      ),
    }),
    pack: (all, target) =>
      travels(destination, target)
        ? unlessEmpty(target === 'link' ? mapValues(all, forLink) : all)
        : undefined,
  };
}

/** An object whose fields are read one by one, so that a bad one doesn't affect the others. */
export function fieldsOf<T extends object>(fields: {
  readonly [Name in keyof T]-?: Field<T[Name]>;
}): Field<T> {
  const each = (work: (field: Field<unknown>, name: keyof T & string) => unknown) =>
    mapValues(fields as ByKey<Field<unknown>>, (field, name) =>
      work(field, name as keyof T & string),
    );

  return {
    read(stored, onDamage) {
      const values = parse(anyObject, stored, onDamage) ?? {};
      return each((field, name) => field.read(values[name], onDamage)) as T;
    },
    merge: (ours, theirs) => each((field, name) => field.merge(ours[name], theirs[name])) as T,
    pack: (value, target) => unlessEmpty(each((field, name) => field.pack(value[name], target))),
  };
}
