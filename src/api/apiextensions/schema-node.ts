// An immutable schema with its fields, patterns and enums prepared for fast lookup.
import type { JSONSchemaProps } from '../generated/apiextensions-v1.ts';
import type { Json } from '../meta/object.ts';
import { set, isObject, type JsonObject } from '#lib/json.ts';
import { compileRegex, type Regex } from '#lang/regex/regex.ts';

export type ListType = 'atomic' | 'set' | 'map';

export class SchemaNode {
  readonly props: JSONSchemaProps;
  readonly type: string | undefined;
  readonly properties: ReadonlyMap<string, SchemaNode>;
  readonly items: SchemaNode | undefined;
  /** The schema of a map's values; `true` allows any. */
  readonly additional: SchemaNode | true | undefined;
  readonly intOrString: boolean;
  readonly preserve: boolean;
  readonly embedded: boolean;
  readonly listType: ListType;
  readonly listKeys: readonly string[];
  readonly pattern: Regex | undefined;
  readonly allOf: readonly SchemaNode[];
  readonly anyOf: readonly SchemaNode[];
  readonly oneOf: readonly SchemaNode[];
  readonly not: SchemaNode | undefined;
  /**
   * Whether there is a default at or below this node, so that subtrees without one can be skipped.
   */
  readonly hasDefaults: boolean;
  readonly hasRules: boolean;
  /** Whether anything below is a set, a map, or an embedded resource. */
  readonly hasStructure: boolean;

  constructor(given: JSONSchemaProps) {
    // A null default counts as no default.
    const { default: fallback, ...plain } = given;
    const props: JSONSchemaProps = fallback === null ? plain : given;
    this.props = props;
    this.type = props.type === '' ? undefined : props.type;
    this.properties = new Map(
      Object.entries(props.properties ?? {}).map(([name, each]) => [name, new SchemaNode(each)]),
    );
    this.items =
      props.items === undefined || Array.isArray(props.items)
        ? undefined
        : new SchemaNode(props.items as JSONSchemaProps);

    const additional = props.additionalProperties;
    if (additional === undefined || additional === false) this.additional = undefined;
    else if (additional === true) this.additional = true;
    else this.additional = new SchemaNode(additional);
    this.intOrString = props['x-kubernetes-int-or-string'] === true;
    this.preserve = props['x-kubernetes-preserve-unknown-fields'] === true;
    this.embedded = props['x-kubernetes-embedded-resource'] === true;

    const listType = props['x-kubernetes-list-type'];
    this.listType = listType === 'set' || listType === 'map' ? listType : 'atomic';
    this.listKeys = props['x-kubernetes-list-map-keys'] ?? [];

    const pattern = props.pattern === undefined ? undefined : compileRegex(props.pattern);
    this.pattern = pattern === undefined || 'problem' in pattern ? undefined : pattern;

    const many = (list: readonly JSONSchemaProps[] | undefined): readonly SchemaNode[] =>
      (list ?? []).map((each) => new SchemaNode(each));
    this.allOf = many(props.allOf);
    this.anyOf = many(props.anyOf);
    this.oneOf = many(props.oneOf);
    this.not = props.not === undefined ? undefined : new SchemaNode(props.not);

    const below = [...this.properties.values(), this.items, this.additional].filter(
      (each) => each instanceof SchemaNode,
    );
    this.hasDefaults = props.default !== undefined || below.some((each) => each.hasDefaults);
    this.hasRules =
      (props['x-kubernetes-validations'] ?? []).length > 0 || below.some((each) => each.hasRules);
    this.hasStructure =
      this.embedded || this.listType !== 'atomic' || below.some((each) => each.hasStructure);
  }

  /** The schema of a field or of a map's value. */
  field(name: string): SchemaNode | undefined {
    return (
      this.properties.get(name) ??
      (this.additional instanceof SchemaNode ? this.additional : undefined)
    );
  }
}

/** A changed copy; `undefined` removes the field. `__proto__` is a name like any other. */
export function withField(object: JsonObject, key: string, value: Json | undefined): JsonObject {
  const copy: { [key: string]: Json } = { ...object };
  if (value === undefined) delete copy[key];
  else set(copy, key, value);
  return copy;
}

/**
 * The fields of an object before an update: none if it had another type, undefined if there is no
 * old value.
 */
export function oldFieldsOf(
  old: { readonly value: Json | undefined } | undefined,
): JsonObject | undefined {
  if (old === undefined) return undefined;
  return isObject(old.value) ? old.value : {};
}

/** The path of a field, as errors print it: `spec.replicas`. */
export const childPath = (path: string, name: string): string =>
  path === '' ? name : `${path}.${name}`;
