// Shared validation of Deployments, ReplicaSets, StatefulSets and DaemonSets.
import type { FieldError } from '../contract.ts';
import type { PodTemplateSpec } from '../generated/core-v1.ts';
import type { LabelSelector } from '../generated/meta-v1.ts';
import { matchesLabelSelector } from '../meta/labels.ts';
import { validateTemplate } from '../core/pod-validation.ts';
import {
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { isEmptySelector, validateLabelSelector } from '../validation/selector.ts';
import { goStruct } from '../core/go-dump.ts';

/**
 * Selector and template of a workload: the selector must pick the template's labels, and the pods
 * must have restartPolicy Always.
 */
export function validateSelectorAndTemplate(
  errors: FieldErrors,
  kind: string,
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
): void {
  const before = errors.length;
  validateLabelSelector(errors, selector, 'spec.selector');

  const isSound = errors.length === before;
  if (selector !== undefined && isEmptySelector(selector))
    errors.push(invalid('spec.selector', selector, `empty selector is invalid for ${kind}`));
  if (selector === undefined && kind !== 'daemonset') errors.push(required('spec.selector'));
  // Validate the template only if the selector is valid, except for DaemonSets.
  if (isSound || kind === 'daemonset')
    validateWorkloadTemplate(
      errors,
      selector,
      template,
      templateOwners[kind] ?? 'ReplicaSet',
      isSound,
    );
  else
    errors.push(
      invalid('spec.selector', selector, kind === 'statefulset' ? '' : 'invalid label selector'),
    );
}

/** The kind names used in errors. A Deployment's template is validated like a ReplicaSet's. */
const templateOwners: Readonly<Record<string, string>> = {
  statefulset: 'StatefulSet',
  daemonset: 'DaemonSet',
};

function validateWorkloadTemplate(
  errors: FieldErrors,
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
  owner: string,
  compares: boolean,
): void {
  if (template === undefined) {
    errors.push(required('spec.template'));
    return;
  }

  // A missing selector matches nothing, so it doesn't match the labels either.
  if (
    compares &&
    (selector === undefined ||
      (!isEmptySelector(selector) && !matchesLabelSelector(selector, template.metadata?.labels)))
  ) {
    errors.push(
      invalid(
        'spec.template.metadata.labels',
        template.metadata?.labels ?? null,
        '`selector` does not match template `labels`',
      ),
    );
  }

  validateTemplate(errors, template, 'spec.template');
  if (template.spec?.restartPolicy !== undefined && template.spec.restartPolicy !== 'Always') {
    errors.push(
      notSupported('spec.template.spec.restartPolicy', template.spec.restartPolicy, ['Always']),
    );
  }

  if (template.spec?.activeDeadlineSeconds !== undefined)
    errors.push(
      forbidden(
        'spec.template.spec.activeDeadlineSeconds',
        `activeDeadlineSeconds in ${owner} is not Supported`,
      ),
    );
}

/** For an unknown type, the error quotes the whole strategy. */
export const unknownStrategy = (
  field: string,
  strategy: { readonly type?: string; readonly rollingUpdate?: object } | undefined,
  supported: readonly string[],
): FieldError => ({
  ...notSupported(field, null, supported),
  valueText: goStruct('UpdateStrategy', strategy ?? {}),
});

const percentage = /^[0-9]+%$/;

/** Accepts a percentage such as `25%`, or a non-negative number. */
export function checkNumberOrPercent(
  errors: FieldErrors,
  value: number | string | undefined,
  field: string,
): void {
  if (value === undefined) return;
  if (typeof value === 'number') {
    if (value < 0) errors.push(invalid(field, value, 'must be greater than or equal to 0'));
  } else if (!percentage.test(value)) {
    errors.push(
      invalid(
        field,
        value,
        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
      ),
    );
  }
}

/** The percentage, or undefined if the value isn't one. */
const percentOf = (value: number | string | undefined): number | undefined =>
  typeof value === 'string' && percentage.test(value) ? Number(value.slice(0, -1)) : undefined;

export function checkNotOver100(
  errors: FieldErrors,
  value: number | string | undefined,
  field: string,
): void {
  if ((percentOf(value) ?? 0) > 100)
    errors.push(invalid(field, value, 'must not be greater than 100%'));
}

/**
 * Whether the value is zero, as a number or a percentage. A string that is neither counts as zero.
 */
export const isZeroAmount = (value: number | string | undefined): boolean =>
  typeof value === 'string' ? !(Number.parseInt(value, 10) > 0) : value === 0;
