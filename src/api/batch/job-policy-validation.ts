// Validates a Job's podFailurePolicy, successPolicy and per-index limits
// (pkg/apis/batch/validation).
import type {
  JobSpec,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
} from '../generated/batch-v1.ts';
import { isQualifiedName } from '../meta/names.ts';
import {
  checkNonNegative,
  checkOneOf,
  checkText,
  duplicate,
  invalid,
  required,
  tooMany,
  type FieldErrors,
} from '../validation/field-error.ts';
import { indexesProblem } from './job-status-validation.ts';

const maxIndexes = 100_000;
const maxRules = 20;

export function validateIndexLimits(errors: FieldErrors, spec: JobSpec, field: string): void {
  const { completions, parallelism = 0, maxFailedIndexes: maxFailed } = spec;
  const refuse = (name: 'parallelism' | 'maxFailedIndexes', limit: string | number): void =>
    void errors.push(
      invalid(`${field}.${name}`, spec[name], `must be less than or equal to ${limit}`),
    );
  if (completions === undefined)
    errors.push(required(`${field}.completions`, 'when completion mode is Indexed'));
  if (parallelism > maxIndexes)
    refuse('parallelism', `${maxIndexes} when completion mode is Indexed`);
  if (completions !== undefined && maxFailed !== undefined && maxFailed > completions)
    refuse('maxFailedIndexes', 'completions');
  if ((maxFailed ?? 0) > maxIndexes) refuse('maxFailedIndexes', maxIndexes);
  if (
    (completions ?? 0) > maxIndexes &&
    spec.backoffLimitPerIndex !== undefined &&
    maxFailed === undefined
  )
    errors.push(
      required(
        `${field}.maxFailedIndexes`,
        `must be specified when completions is above ${maxIndexes}`,
      ),
    );
}

function checkChoice(
  errors: FieldErrors,
  value: string | undefined,
  field: string,
  choices: readonly string[],
): void {
  if (value) checkOneOf(errors, value, field, choices);
  else errors.push(required(field, `valid values: ["${choices.join('" "')}"]`));
}

function validateExitCodes(
  errors: FieldErrors,
  codes: PodFailurePolicyOnExitCodesRequirement,
  spec: JobSpec,
  field: string,
): void {
  const { operator, containerName, values = [] } = codes;
  const { containers = [], initContainers = [] } = spec.template.spec ?? {};
  checkChoice(errors, operator, `${field}.operator`, ['In', 'NotIn']);
  if (
    containerName !== undefined &&
    ![...containers, ...initContainers].some(({ name }) => name === containerName)
  )
    errors.push(
      invalid(
        `${field}.containerName`,
        containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    );
  if (values.length === 0)
    errors.push(invalid(`${field}.values`, codes.values, 'at least one value is required'));
  if (values.length > 255) errors.push(tooMany(`${field}.values`, values.length, 255));
  values.forEach((value, index) => {
    if (value === 0 && operator === 'In')
      errors.push(invalid(`${field}.values[${index}]`, 0, 'must not be 0 for the In operator'));
    if (values.indexOf(value) < index) errors.push(duplicate(`${field}.values[${index}]`, value));
  });
  if (values.some((value, index) => value < (values[index - 1] ?? value)))
    errors.push(invalid(`${field}.values`, values, 'must be ordered'));
}

function validateFailureRule(
  errors: FieldErrors,
  rule: PodFailurePolicyRule,
  spec: JobSpec,
  field: string,
): void {
  const { action, onExitCodes, onPodConditions = [] } = rule;
  checkChoice(errors, action, `${field}.action`, ['Count', 'FailIndex', 'FailJob', 'Ignore']);
  if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined)
    errors.push(invalid(`${field}.action`, action, 'requires the backoffLimitPerIndex to be set'));
  if (onExitCodes !== undefined)
    validateExitCodes(errors, onExitCodes, spec, `${field}.onExitCodes`);
  onPodConditions.forEach(({ type, status }, index) => {
    checkText(errors, type, `${field}.onPodConditions[${index}].type`, isQualifiedName);
    checkChoice(errors, status, `${field}.onPodConditions[${index}].status`, [
      'False',
      'True',
      'Unknown',
    ]);
  });

  const refuse = (detail: string): void =>
    void errors.push({ ...invalid(field, null, detail), valueText: '' });
  if (onExitCodes !== undefined && onPodConditions.length > 0)
    refuse('specifying both OnExitCodes and OnPodConditions is not supported');
  if (onExitCodes === undefined && onPodConditions.length === 0)
    refuse('specifying one of OnExitCodes and OnPodConditions is required');
}

export function validateFailurePolicy(errors: FieldErrors, spec: JobSpec, field: string): void {
  const rules = spec.podFailurePolicy?.rules ?? [];
  if (rules.length > maxRules) errors.push(tooMany(`${field}.rules`, rules.length, maxRules));
  rules.forEach((rule, index) =>
    validateFailureRule(errors, rule, spec, `${field}.rules[${index}]`),
  );
}

/** Counts indexes: `1,3-5` has four. The string must be valid. */
const countIndexes = (text: string): number =>
  (text.match(/[^,]+/g) ?? []).reduce((sum, interval) => {
    const [first = 0, last = first] = interval.split('-').map(Number);
    return sum + last - first + 1;
  }, 0);

export function validateSuccessPolicy(
  errors: FieldErrors,
  { successPolicy, completions = 0 }: JobSpec,
  field: string,
): void {
  const rules = successPolicy?.rules ?? [];
  if (rules.length === 0)
    errors.push(
      required(
        `${field}.rules`,
        'at least one rules must be specified when the successPolicy is specified',
      ),
    );
  if (rules.length > maxRules) errors.push(tooMany(`${field}.rules`, rules.length, maxRules));
  rules.forEach(({ succeededCount: count, succeededIndexes: indexes }, index) => {
    const at = `${field}.rules[${index}]`;
    if (count === undefined && indexes === undefined)
      errors.push(
        required(at, 'at least one of succeededCount or succeededIndexes must be specified'),
      );

    const problem = indexes === undefined ? undefined : indexesProblem(indexes, completions);
    if (problem !== undefined)
      errors.push(
        invalid(`${at}.succeededIndexes`, indexes, `error parsing succeededIndexes: ${problem}`),
      );
    if (count === undefined) return;

    const checkLimit = (limit: number, meaning: string): void => {
      if (count > limit)
        errors.push(
          invalid(
            `${at}.succeededCount`,
            count,
            `must be less than or equal to ${limit} (the number of ${meaning})`,
          ),
        );
    };

    checkNonNegative(errors, count, `${at}.succeededCount`);
    checkLimit(completions, 'specified completions');
    if (indexes !== undefined)
      checkLimit(
        problem === undefined ? countIndexes(indexes) : 0,
        'indexes in the specified succeededIndexes field',
      );
  });
}
