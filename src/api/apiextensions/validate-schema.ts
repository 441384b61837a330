// Validates a CRD's schema: it must be structural, its defaults must be valid, and its patterns and
// rules must compile.
import { ascending } from '#lib/order.ts';
import type { JSONSchemaProps, ValidationRule } from '../generated/apiextensions-v1.ts';
import type { Json } from '../meta/object.ts';
import { isList, isObject } from '#lib/json.ts';
import { compileRegex } from '#lang/regex/regex.ts';
import {
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { applyDefaults } from './apply-defaults.ts';
import { parseFieldPath } from './field-path.ts';
import { prune } from './prune.ts';
import { checkRuleCosts } from './rule-cost.ts';
import { compileRules, type RuleProblem } from './rules.ts';
import { SchemaNode } from './schema-node.ts';
import { validateLists } from './validate-lists.ts';
import { validatePart } from './validate-value.ts';

type Level = 'root' | 'field' | 'item';

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
/** Keywords that are forbidden inside allOf, anyOf, oneOf and not, which may only validate. */
const structuralKeywords = {
  description: 'empty',
  type: 'empty',
  title: 'empty',
  'x-kubernetes-list-map-keys': 'empty',
  default: 'undefined',
  additionalProperties: 'undefined',
  'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined',
  nullable: 'false',
  'x-kubernetes-preserve-unknown-fields': 'false',
  'x-kubernetes-embedded-resource': 'false',
  'x-kubernetes-int-or-string': 'false',
} as const;
const unsupported = [
  'id',
  '$ref',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
] as const;

export function validateSchema(schema: JSONSchemaProps, path: string, errors: FieldErrors): void {
  const before = errors.length;
  if (schema.nullable === true)
    errors.push(forbidden(`${path}.nullable`, 'nullable cannot be true at the root'));
  if (schema.additionalProperties !== undefined)
    errors.push(forbidden(`${path}.additionalProperties`, 'must not be used at the root'));
  checkStructure(schema, path, 'root', errors);
  // Check rules and defaults only if the schema itself is valid.
  if (errors.length > before) return;

  const root = new SchemaNode(schema);
  checkDefaults(root, path, errors, true);
  checkRules(root, path, errors, true);
  if (errors.length === before) checkRuleCosts(root, path, errors);
}

function checkStructure(
  schema: JSONSchemaProps,
  path: string,
  level: Level,
  errors: FieldErrors,
): void {
  checkKeywords(schema, path, errors);

  const intOrString = schema['x-kubernetes-int-or-string'] === true;
  const preserve = schema['x-kubernetes-preserve-unknown-fields'] === true;
  const embedded = schema['x-kubernetes-embedded-resource'] === true;
  const { type } = schema;
  if ((schema as { readonly $ref?: string }).$ref !== undefined) return;
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(
      invalid(`${path}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined'),
    );
  if ((type === undefined || type === '') && !intOrString && !preserve) {
    const places = {
      root: 'at the root',
      item: 'for specified array items',
      field: 'for specified object fields',
    };
    errors.push(required(`${path}.type`, `must not be empty ${places[level]}`));
  } else if (type !== undefined && type !== '' && !types.includes(type))
    errors.push(notSupported(`${path}.type`, type, types));
  if (type === 'array' && schema.items === undefined)
    errors.push(required(`${path}.items`, 'must be specified'));
  if ((level === 'root' || embedded) && type !== undefined && type !== '' && type !== 'object')
    errors.push(
      invalid(
        `${path}.type`,
        type,
        level === 'root'
          ? 'must be object at the root'
          : 'must be object if x-kubernetes-embedded-resource is true',
      ),
    );
  if (embedded && !preserve && Object.keys(schema.properties ?? {}).length === 0)
    errors.push(
      required(
        `${path}.properties`,
        'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
      ),
    );
  if (level === 'root' || embedded) checkResourceFields(schema, path, errors);
  checkLists(schema, path, errors);
  if (schema.additionalProperties !== undefined && Object.keys(schema.properties ?? {}).length > 0)
    errors.push(
      forbidden(
        `${path}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      ),
    );
  for (const [name, each] of sorted(schema.properties))
    checkStructure(each, `${path}.properties[${name}]`, 'field', errors);
  if (isObject(schema.additionalProperties as Json))
    checkStructure(
      schema.additionalProperties as JSONSchemaProps,
      `${path}.additionalProperties`,
      'field',
      errors,
    );
  if (isList(schema.items as Json))
    errors.push(forbidden(`${path}.items`, 'items must be a schema object and not an array'));
  else if (schema.items !== undefined)
    checkStructure(schema.items as JSONSchemaProps, `${path}.items`, 'item', errors);
  checkCombinations(schema, path, errors, 'schema');
}

/** The int-or-string pattern, the only combination that may specify types. */
const isIntOrString = (any: JSONSchemaProps['anyOf']): boolean =>
  any?.length === 2 && any[0]?.type === 'integer' && any[1]?.type === 'string';

/** `of` distinguishes the schema itself, the first entry of its allOf, and anything below. */
function checkCombinations(
  schema: JSONSchemaProps,
  path: string,
  errors: FieldErrors,
  of: 'schema' | 'first' | 'other',
): void {
  for (const name of ['allOf', 'anyOf', 'oneOf'] as const) {
    if (name === 'anyOf' && of !== 'other' && isIntOrString(schema.anyOf)) continue;
    schema[name]?.forEach((each, index) =>
      checkValidationOnly(
        each,
        `${path}.${name}[${index}]`,
        errors,
        of === 'schema' && name === 'allOf' && index === 0 ? 'first' : 'other',
      ),
    );
  }

  if (schema.not !== undefined) checkValidationOnly(schema.not, `${path}.not`, errors);
}

const sorted = <T>(
  record: Readonly<Record<string, T>> | undefined,
): readonly (readonly [string, T])[] =>
  Object.entries(record ?? {}).sort(([a], [b]) => ascending(a, b));

function checkKeywords(schema: JSONSchemaProps, path: string, errors: FieldErrors): void {
  const given = schema as Readonly<Record<string, unknown>>;
  for (const name of unsupported)
    if (given[name] !== undefined)
      errors.push(forbidden(`${path}.${name}`, `${name} is not supported`));
  // The real server names the root, wherever the keyword appears.
  if (given['$schema'])
    errors.push(
      invalid(
        path.replace(/(?<=openAPIV3Schema).*/, ''),
        '',
        "OpenAPIV3Schema 'schema' is not supported",
      ),
    );
  if (schema.type === 'null')
    errors.push(
      forbidden(`${path}.type`, 'type cannot be set to null, use nullable as an alternative'),
    );
  if (schema.uniqueItems === true)
    errors.push(
      forbidden(
        `${path}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    );
  if (schema.pattern !== undefined && schema.pattern !== '') {
    const regex = compileRegex(schema.pattern);
    if ('problem' in regex)
      errors.push(
        invalid(
          `${path}.pattern`,
          schema.pattern,
          `must be a valid regular expression, but isn't: ${regex.problem}`,
        ),
      );
  }
}

/** apiVersion, kind and metadata must have their standard types. */
function checkResourceFields(schema: JSONSchemaProps, path: string, errors: FieldErrors): void {
  const at = (name: string): string => `${path}.properties[${name}]`;
  const properties = schema.properties ?? {};
  for (const name of ['apiVersion', 'kind']) {
    const type = properties[name]?.type;
    if (properties[name] !== undefined && type !== undefined && type !== 'string')
      errors.push(invalid(`${at(name)}.type`, type, 'must be string'));
  }

  const { metadata } = properties;
  if (metadata === undefined) return;
  if (metadata.type !== undefined && metadata.type !== 'object')
    errors.push(invalid(`${at('metadata')}.type`, metadata.type, 'must be object'));

  const {
    type: _type,
    description: _description,
    default: fallback,
    properties: fields,
    ...rest
  } = metadata;
  if (fallback !== undefined)
    errors.push(forbidden(`${at('metadata')}.default`, 'must not be set in top-level metadata'));

  const others = Object.keys(fields ?? {}).filter(
    (name) => name !== 'name' && name !== 'generateName',
  );
  if (others.length > 0 || Object.keys(rest).length > 0)
    errors.push(
      forbidden(
        at('metadata'),
        'must not specify anything other than name and generateName, but metadata is implicitly specified',
      ),
    );
}

function checkLists(schema: JSONSchemaProps, path: string, errors: FieldErrors): void {
  const listType = schema['x-kubernetes-list-type'];
  const mapType = schema['x-kubernetes-map-type'];
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (mapType !== undefined) {
    if (mapType !== 'granular' && mapType !== 'atomic')
      errors.push(notSupported(`${path}.x-kubernetes-map-type`, mapType, ['atomic', 'granular']));
    if (schema.type !== 'object')
      errors.push(
        invalid(
          `${path}.type`,
          schema.type ?? '',
          'must be object if x-kubernetes-map-type is specified',
        ),
      );
  }

  if (listType === undefined) {
    if (keys.length > 0)
      errors.push(
        required(
          `${path}.x-kubernetes-list-type`,
          'must be map if x-kubernetes-list-map-keys is non-empty',
        ),
      );
    return;
  }

  if (!['atomic', 'map', 'set'].includes(listType))
    errors.push(notSupported(`${path}.x-kubernetes-list-type`, listType, ['atomic', 'set', 'map']));
  if (schema.type !== 'array')
    errors.push(
      invalid(
        `${path}.type`,
        schema.type ?? '',
        'must be array if x-kubernetes-list-type is specified',
      ),
    );

  const items = schema.items as JSONSchemaProps | undefined;
  if (listType === 'set' && items !== undefined) {
    if (items.nullable === true)
      errors.push(
        forbidden(
          `${path}.items.nullable`,
          'cannot be nullable when x-kubernetes-list-type is set',
        ),
      );
    if (items.type === 'object' && items['x-kubernetes-map-type'] !== 'atomic')
      errors.push(
        invalid(
          `${path}.items.x-kubernetes-map-type`,
          items['x-kubernetes-map-type'] ?? null,
          'must be atomic as item of a list with x-kubernetes-list-type=set',
        ),
      );
    if (
      items.type === 'array' &&
      items['x-kubernetes-list-type'] !== undefined &&
      items['x-kubernetes-list-type'] !== 'atomic'
    )
      errors.push(
        invalid(
          `${path}.items.x-kubernetes-list-type`,
          items['x-kubernetes-list-type'],
          'must be atomic as item of a list with x-kubernetes-list-type=set',
        ),
      );
  }

  if (listType !== 'map') {
    if (keys.length > 0)
      errors.push(
        forbidden(
          `${path}.x-kubernetes-list-map-keys`,
          'must be empty if x-kubernetes-list-type is not map',
        ),
      );
    return;
  }

  if (items !== undefined && items.type !== 'object')
    errors.push(
      invalid(
        `${path}.items.type`,
        items.type ?? '',
        "must be object if parent array's x-kubernetes-list-type is map",
      ),
    );
  if (keys.length === 0)
    errors.push(
      required(
        `${path}.x-kubernetes-list-map-keys`,
        'must not be empty if x-kubernetes-list-type is map',
      ),
    );

  const all = `${path}.x-kubernetes-list-map-keys`;
  if (new Set(keys).size < keys.length)
    errors.push(invalid(all, keys, 'must not contain duplicate entries'));
  if (keys.some((key) => items?.properties?.[key] === undefined))
    errors.push(invalid(all, keys, 'entries must all be names of item properties'));
  for (const key of new Set(keys)) {
    const property = items?.properties?.[key];
    if (property === undefined) continue;
    if (property.type === 'object' || property.type === 'array')
      errors.push(
        invalid(
          `${path}.items.properties[${key}].type`,
          property.type,
          `must be a scalar type if parent array's x-kubernetes-list-type is map`,
        ),
      );
    if (!(items?.required ?? []).includes(key) && property.default === undefined)
      errors.push(
        required(
          `${path}.items.properties[${key}].default`,
          `this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property`,
        ),
      );
  }
}

function checkValidationOnly(
  schema: JSONSchemaProps,
  path: string,
  errors: FieldErrors,
  of: 'first' | 'other' = 'other',
): void {
  for (const [name, word] of Object.entries(structuralKeywords)) {
    const given = schema[name as keyof JSONSchemaProps];
    if (given !== undefined && given !== false)
      errors.push(forbidden(`${path}.${name}`, `must be ${word} to be structural`));
  }

  checkKeywords(schema, path, errors);
  if (
    schema['x-kubernetes-validations'] !== undefined &&
    schema['x-kubernetes-validations'].length > 0
  )
    errors.push(forbidden(`${path}.x-kubernetes-validations`, 'must be empty to be structural'));
  for (const [name, each] of sorted(schema.properties))
    checkValidationOnly(each, `${path}.properties[${name}]`, errors);
  if (isObject(schema.items as Json))
    checkValidationOnly(schema.items as JSONSchemaProps, `${path}.items`, errors);
  checkCombinations(schema, path, errors, of);
}

// ---------------------------------------------------------------- defaults

function checkDefaults(node: SchemaNode, path: string, errors: FieldErrors, isRoot: boolean): void {
  const value = node.props.default;
  if (value !== undefined) {
    if (isRoot) errors.push(forbidden(`${path}.default`, 'must not be set at the root'));
    else checkDefault(node, value, `${path}.default`, errors);
  }

  if (!node.hasDefaults) return;
  for (const [name, each] of [...node.properties].sort(([a], [b]) => ascending(a, b)))
    checkDefaults(each, `${path}.properties[${name}]`, errors, false);
  if (node.items !== undefined) checkDefaults(node.items, `${path}.items`, errors, false);
  if (node.additional instanceof SchemaNode)
    checkDefaults(node.additional, `${path}.additionalProperties`, errors, false);
}

function checkDefault(node: SchemaNode, value: Json, path: string, errors: FieldErrors): void {
  const unknown: string[] = [];
  prune(value, node, false, unknown);
  if (unknown.length > 0) {
    errors.push(invalid(path, value, 'must not have unknown fields'));
    return;
  }

  const whole = applyDefaults(value, node);
  errors.push(...validatePart(whole, node, path));
  validateLists(whole, node, path, errors, false);
}

// ---------------------------------------------------------------- rules

/** `uncorrelatable` names the enclosing list whose items cannot be matched with old values. */
function checkRules(
  node: SchemaNode,
  path: string,
  errors: FieldErrors,
  isRoot: boolean,
  uncorrelatable?: string,
): void {
  if (!node.hasRules) return;

  const { rules, problems } = compileRules(node, isRoot);
  for (const problem of problems) errors.push(ruleError(problem, path));
  for (const rule of rules) {
    const index = (node.props['x-kubernetes-validations'] ?? []).indexOf(rule.rule);
    const at = `${path}.x-kubernetes-validations[${index}]`;
    if (rule.isTransition && uncorrelatable !== undefined)
      errors.push(
        invalid(
          `${at}.rule`,
          rule.rule.rule,
          `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`,
        ),
      );

    const { fieldPath = '' } = rule.rule;
    if (fieldPath.trim().includes('\n') || fieldPath.endsWith('\n'))
      errors.push(invalid(`${at}.fieldPath`, fieldPath, 'must not contain line breaks'));
    if (fieldPath !== '' && !pathExists(node, fieldPath))
      errors.push(invalid(`${at}.fieldPath`, fieldPath, 'must be a valid path'));
    if (
      rule.rule.reason !== undefined &&
      rule.rule.reason !== '' &&
      !reasons.includes(rule.rule.reason)
    )
      errors.push(notSupported(`${at}.reason`, rule.rule.reason, reasons));
    if (
      rule.rule.message !== undefined &&
      rule.rule.message !== '' &&
      rule.rule.message.trim() === ''
    )
      errors.push(invalid(`${at}.message`, rule.rule.message, 'must be non-empty if specified'));
    if (rule.rule.message?.trim().includes('\n') === true)
      errors.push(invalid(`${at}.message`, rule.rule.message, 'must not contain line breaks'));
    if (rule.rule.rule.trim().includes('\n') && (rule.rule.message ?? '') === '')
      errors.push(
        required(`${at}.message`, 'message must be specified if rule contains line breaks'),
      );
  }

  for (const [name, each] of [...node.properties].sort(([a], [b]) => ascending(a, b)))
    checkRules(each, `${path}.properties[${name}]`, errors, false, uncorrelatable);
  if (node.items !== undefined)
    checkRules(
      node.items,
      `${path}.items`,
      errors,
      false,
      uncorrelatable ?? (node.listType === 'atomic' ? path : undefined),
    );
  if (node.additional instanceof SchemaNode)
    checkRules(node.additional, `${path}.additionalProperties`, errors, false, uncorrelatable);
}

const pathExists = (node: SchemaNode, path: string): boolean => {
  let at: SchemaNode | undefined = node;
  for (const name of parseFieldPath(path) ?? ['']) at = at?.field(name);
  return at !== undefined;
};

const reasons = [
  'FieldValueDuplicate',
  'FieldValueForbidden',
  'FieldValueInvalid',
  'FieldValueRequired',
];

function ruleError(
  { rule, index, part, detail, missing }: RuleProblem,
  path: string,
): ReturnType<typeof invalid> {
  const field = `${path}.x-kubernetes-validations[${index}].${part}`;
  if (missing === true) return required(field, detail);
  if (part === 'optionalOldSelf') return invalid(field, rule.optionalOldSelf, detail);
  return { ...invalid(field, null, detail), valueText: ruleText(rule) };
}

/** The rule as Go marshals its internal struct, with Go's field names. */
function ruleText(rule: ValidationRule): string {
  const fields = {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  };

  return JSON.stringify(fields).replace(
    /[<>&]/g,
    (each) => `\\u00${each.charCodeAt(0).toString(16)}`,
  );
}
