// LimitRange and ResourceQuota: limits on a namespace's pods, individually and in total.
import type { FieldError } from '../contract.ts';
import type { LimitRange, LimitRangeItem, ResourceQuota } from '../generated/core-v1.ts';
import { column, columns, declareKind, mapField, mapSame } from '../kind.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { isQualifiedName } from '../meta/names.ts';
import { compareQuantity, formatQuantity, quantityOf, type Quantity } from '../meta/quantity.ts';
import { age } from '../printing/cells.ts';
import {
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import {
  checkAmount,
  checkContainerResourceName,
  checkResourceName,
  isQuotaResource,
} from './resource-validation.ts';
import { invalidGoStruct } from './go-dump.ts';

type Amounts = Readonly<Record<string, string>>;

function fillAmounts(to: Amounts | undefined, from: Amounts | undefined): Amounts | undefined {
  let filled: Record<string, string> | undefined;
  for (const name in from) {
    if (to?.[name] !== undefined) continue;
    filled ??= { ...to };
    filled[name] = from[name] ?? '0';
  }

  return filled ?? to;
}

/** `default` falls back to `max`. `defaultRequest` falls back to `default`, then to `min`. */
function defaultItem(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;

  const limits = fillAmounts(item.default, item.max);
  const requests = fillAmounts(fillAmounts(item.defaultRequest, limits), item.min);
  if (limits === item.default && requests === item.defaultRequest) return item;
  return { ...item, ...definedFields({ default: limits, defaultRequest: requests }) };
}

/** Like validation.ValidateLimitRange: checks that each resource's bounds are in order. */
function validateLimitRange({ spec }: LimitRange): readonly FieldError[] {
  const errors: FieldErrors = [];
  const types = new Set<string>();
  spec.limits?.forEach((item, index) => {
    const at = `spec.limits[${index}]`;
    checkText(errors, item.type, `${at}.type`, isQualifiedName);
    if (
      isQualifiedName(item.type).length === 0 &&
      !item.type.includes('/') &&
      !['Pod', 'Container', 'PersistentVolumeClaim'].includes(item.type)
    )
      errors.push(
        invalid(`${at}.type`, item.type, 'must be a standard limit type or fully qualified'),
      );
    if (types.has(item.type)) errors.push(duplicate(`${at}.type`, item.type));
    types.add(item.type);
    if (item.type === 'Pod') {
      if (item.default !== undefined)
        errors.push(forbidden(`${at}.default`, "may not be specified when `type` is 'Pod'"));
      if (item.defaultRequest !== undefined)
        errors.push(forbidden(`${at}.defaultRequest`, "may not be specified when `type` is 'Pod'"));
    }

    if (
      item.type === 'PersistentVolumeClaim' &&
      item.min?.['storage'] === undefined &&
      item.max?.['storage'] === undefined
    )
      errors.push(
        required(
          `${at}.limits`,
          'either minimum or maximum storage value is required, but neither was provided',
        ),
      );

    const lists = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;
    for (const list of lists)
      for (const name of Object.keys(item[list] ?? {}))
        (item.type === 'Pod' || item.type === 'Container'
          ? checkContainerResourceName
          : checkResourceName)(errors, name, `${at}.${list}[${name}]`);
    for (const name of [...new Set(lists.flatMap((list) => Object.keys(item[list] ?? {})))].sort())
      validateBounds(errors, item, name, at);
  });

  return errors;
}

function validateBounds(errors: FieldErrors, item: LimitRangeItem, name: string, at: string): void {
  const of = (list: Amounts | undefined): Quantity | undefined =>
    list?.[name] === undefined ? undefined : quantityOf(list[name]);
  const [min, max, limit, request, ratio] = [
    of(item.min),
    of(item.max),
    of(item.default),
    of(item.defaultRequest),
    of(item.maxLimitRequestRatio),
  ];

  const ordered = (
    low: Quantity | undefined,
    high: Quantity | undefined,
    field: string,
    value: Quantity | undefined,
    lowName: string,
    highName: string,
  ): void => {
    if (low === undefined || high === undefined || compareQuantity(low, high) <= 0) return;
    errors.push(
      invalid(
        `${at}.${field}[${name}]`,
        formatQuantity(value as Quantity),
        `${lowName} value ${formatQuantity(low)} is greater than ${highName} value ${formatQuantity(high)}`,
      ),
    );
  };

  ordered(min, max, 'min', min, 'min', 'max');
  ordered(min, request, 'defaultRequest', request, 'min', 'default request');
  ordered(request, max, 'defaultRequest', request, 'default request', 'max');
  ordered(request, limit, 'defaultRequest', request, 'default request', 'default limit');
  ordered(min, limit, 'default', min, 'min', 'default');
  ordered(limit, max, 'default', max, 'default', 'max');
  if (ratio === undefined) return;

  const field = `${at}.maxLimitRequestRatio[${name}]`;
  if (compareQuantity(ratio, quantityOf('1')) < 0)
    errors.push(
      invalid(field, formatQuantity(ratio), `ratio ${formatQuantity(ratio)} is less than 1`),
    );
  if (min === undefined || max === undefined || min.nanos === 0n) return;

  const widest = Number(max.nanos) / Number(min.nanos);
  if (Number(ratio.nanos) / 1e9 > widest)
    errors.push(
      invalid(
        field,
        formatQuantity(ratio),
        `ratio ${formatQuantity(ratio)} is greater than max/min = ${widest.toFixed(6)}`,
      ),
    );
}

export const limitRangeKind = declareKind<LimitRange>({
  kind: 'LimitRange',
  resource: 'limitranges',
  shortNames: ['limits'],
  storagePrefix: 'limitranges',
  definition: 'io.k8s.api.core.v1.LimitRange',
  defaults: (range) =>
    mapField(range, 'spec', (spec) =>
      mapField(spec, 'limits', (limits) => mapSame(limits, defaultItem)),
    ),
  // Unlike every other kind, a LimitRange without a name gets a UUID.
  prepareForCreate: (range) =>
    range.metadata.name
      ? range
      : { ...range, metadata: { ...range.metadata, name: range.metadata.uid ?? '' } },
  validate: validateLimitRange,
  columns: [column('Name', 'string', 0, 'name'), column('Created At', 'date')],
  row: (range) => [range.metadata.name, range.metadata.creationTimestamp ?? null],
});

const quotaScopes = [
  'BestEffort',
  'CrossNamespacePodAffinity',
  'NotBestEffort',
  'NotTerminating',
  'PriorityClass',
  'Terminating',
  'VolumeAttributesClass',
];

function validateAmounts(errors: FieldErrors, amounts: Amounts | undefined, field: string): void {
  for (const name in amounts) {
    const at = `${field}[${name}]`;
    checkResourceName(errors, name, at);
    if (!name.includes('/') && !isQuotaResource(name))
      errors.push(invalid(at, name, 'must be a standard resource for quota'));
    checkAmount(errors, name, amounts[name], at);
  }
}

function validateQuota({
  spec: { hard = {}, scopes = [], scopeSelector },
}: ResourceQuota): FieldErrors {
  const errors: FieldErrors = [];
  validateAmounts(errors, hard, 'spec.hard');

  const names = Object.keys(hard).sort().filter(isQuotaResource);
  for (const scope of scopes)
    checkScope(errors, scope, names, 'spec.scopes', 'spec.scopes', scopes);
  checkPairs(errors, scopes, scopes, 'spec.scopes');
  if (scopeSelector === undefined) return errors;

  const terms = scopeSelector.matchExpressions ?? [];
  const at = 'spec.scopeSelector.matchExpressions';
  // Reported on the whole list, as the real server does.
  for (const { scopeName, operator, values = [] } of terms) {
    checkScope(errors, scopeName, names, `${at}.scopeName`, at, scopeSelector);
    if (unvaluedScopes.has(scopeName) && operator !== 'Exists')
      errors.push(invalid(`${at}.operator`, operator, onlyExists));
    if (operator === 'In' || operator === 'NotIn') {
      if (values.length === 0)
        errors.push(
          required(
            `${at}.values`,
            "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
          ),
        );
    } else if (operator === 'Exists' || operator === 'DoesNotExist') {
      if (values.length > 0)
        errors.push(
          invalid(
            `${at}.values`,
            values,
            "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
          ),
        );
    } else errors.push(invalid(`${at}.operator`, operator, 'not a valid selector operator'));
  }

  checkPairs(
    errors,
    terms.map(({ scopeName }) => scopeName),
    scopes,
    at,
  );

  return errors;
}

const unvaluedScopes = new Set([
  'BestEffort',
  'NotBestEffort',
  'Terminating',
  'NotTerminating',
  'CrossNamespacePodAffinity',
]);
const onlyExists =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

/**
 * Whether a scope can track a resource. BestEffort tracks only the pod count; the other pod scopes
 * also track compute resources.
 */
const fitsScope = (scope: string, resource: string): boolean =>
  scope === 'VolumeAttributesClass'
    ? /^(persistentvolumeclaims|requests.storage)$/.test(resource)
    : resource === 'pods' ||
      (scope !== 'BestEffort' && /^((limits|requests)\.)?(cpu|memory)$/.test(resource));

function checkScope(
  errors: FieldErrors,
  scope: string,
  names: readonly string[],
  field: string,
  whole: string,
  value: object,
): void {
  const unfit = 'unsupported scope applied to resource';
  if (!quotaScopes.includes(scope))
    errors.push(invalid(field, field === whole ? value : scope, 'unsupported scope'));
  else
    for (const name of names)
      if (!fitsScope(scope, name))
        errors.push(
          Array.isArray(value)
            ? invalid(whole, value, unfit)
            : invalidGoStruct(whole, 'ScopeSelector', value, unfit),
        );
}

function checkPairs(
  errors: FieldErrors,
  given: readonly string[],
  scopes: readonly string[],
  field: string,
): void {
  for (const scope of ['BestEffort', 'Terminating'])
    if (given.includes(scope) && given.includes(`Not${scope}`))
      errors.push(invalid(field, scopes, 'conflicting scopes'));
}

/** Formats the usage of either the requests or the limits: `cpu: 1/4, memory: 1Gi/8Gi`. */
function usage(quota: ResourceQuota, limits: boolean): string {
  const hard = quota.status?.hard ?? {};
  return Object.keys(hard)
    .filter((name) => name.startsWith('limits.') === limits)
    .sort()
    .map((name) => `${name}: ${quota.status?.used?.[name] ?? '0'}/${hard[name] ?? '0'}`)
    .join(', ');
}

export const resourceQuotaKind = declareKind<ResourceQuota>({
  kind: 'ResourceQuota',
  resource: 'resourcequotas',
  shortNames: ['quota'],
  subresources: ['status'],
  storagePrefix: 'resourcequotas',
  definition: 'io.k8s.api.core.v1.ResourceQuota',
  defaults: (quota) => (quota.spec === undefined ? { ...quota, spec: {} } : quota),
  validate: validateQuota,
  validateStatus: ({ status }) => {
    const errors: FieldErrors = [];
    validateAmounts(errors, status?.hard, 'status.hard');
    validateAmounts(errors, status?.used, 'status.used');
    return errors;
  },
  validateUpdate: (next, old) => {
    const errors = validateQuota(next);
    const [scopes, before] = [next, old].map(({ spec }) => [...new Set(spec.scopes)].sort().join());
    if (scopes !== before)
      errors.push(invalid('spec.scopes', next.spec.scopes, 'field is immutable'));
    return errors;
  },
  columns: columns('Name Request Limit Age'),
  row: (quota, nowMs) => [
    quota.metadata.name,
    usage(quota, false),
    usage(quota, true),
    age(quota, nowMs),
  ],
});
