// Validates a pod's placement rules: tolerations, affinity and topology spread.
import type {
  Affinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinityTerm,
  Toleration,
  PodSpec,
} from '../generated/core-v1.ts';
import type { LabelSelector } from '../generated/meta-v1.ts';
import {
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
} from '../meta/names.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { checkOperator, validateLabelSelector } from '../validation/selector.ts';

export function validateTolerations(
  errors: FieldErrors,
  tolerations: readonly Toleration[] | undefined,
  field: string,
): void {
  tolerations?.forEach((toleration, index) => {
    const { key, operator, value, effect, tolerationSeconds } = toleration;
    // Fast path for the common toleration without a value.
    const isPlain =
      !value &&
      (effect === undefined || effect === 'NoSchedule' || effect === 'NoExecute') &&
      (operator === 'Exists' || (operator === undefined && key)) &&
      (!key || isQualifiedName(key).length === 0) &&
      (tolerationSeconds === undefined || effect === 'NoExecute');
    if (!isPlain) validateToleration(errors, toleration, `${field}[${index}]`);
  });
}

function validateToleration(
  errors: FieldErrors,
  { key, operator: given, value = '', effect, tolerationSeconds }: Toleration,
  at: string,
): void {
  const operator = given ?? 'Equal';
  if (key) checkText(errors, key, `${at}.key`, isQualifiedName);
  else if (operator !== 'Exists')
    errors.push(
      invalid(
        `${at}.operator`,
        given ?? '',
        'operator must be Exists when `key` is empty, which means "match all values and all keys"',
      ),
    );
  if (tolerationSeconds !== undefined && effect !== 'NoExecute')
    errors.push(
      invalid(
        `${at}.effect`,
        effect ?? '',
        "effect must be 'NoExecute' when `tolerationSeconds` is set",
      ),
    );

  const problems = tolerationValueProblems(operator, value);
  if (problems.length > 0) errors.push(invalid(`${at}.operator`, value, problems.join(';')));
  // The gate TaintTolerationComparisonOperators is off. Upstream lists the two anyway.
  if (operator === 'Lt' || operator === 'Gt')
    errors.push(notSupported(`${at}.operator`, operator, ['Equal', 'Exists', 'Lt', 'Gt']));
  else if (operator !== 'Equal' && operator !== 'Exists')
    errors.push(notSupported(`${at}.operator`, operator, ['Equal', 'Exists']));
  checkOneOf(errors, effect, `${at}.effect`, ['NoSchedule', 'PreferNoSchedule', 'NoExecute']);
}

function validateNodeField(
  errors: FieldErrors,
  { key, operator, values = [] }: NodeSelectorRequirement,
  at: string,
): void {
  if (operator !== 'In' && operator !== 'NotIn')
    errors.push(invalid(`${at}.operator`, operator, 'not a valid selector operator'));
  else if (values.length !== 1)
    errors.push(
      required(
        `${at}.values`,
        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
      ),
    );
  if (key !== 'metadata.name')
    errors.push(invalid(`${at}.key`, key, 'not a valid field selector key'));
  else
    values.forEach((value, index) =>
      checkText(errors, value, `${at}.values[${index}]`, isDns1123Subdomain),
    );
}

/** With `isPreferred` (a preferred term), the values need not be valid label values. */
function validateNodeTerm(
  errors: FieldErrors,
  term: NodeSelectorTerm,
  field: string,
  isPreferred = false,
): void {
  term.matchExpressions?.forEach(({ key, operator, values = [] }, index) => {
    const at = `${field}.matchExpressions[${index}]`;
    if (operator === 'Gt' || operator === 'Lt') {
      if (values.length !== 1)
        errors.push(
          required(
            `${at}.values`,
            "must be specified single value when `operator` is 'Lt' or 'Gt'",
          ),
        );
    } else checkOperator(errors, operator, values, at);
    checkText(errors, key, `${at}.key`, isQualifiedName);
    if (!isPreferred)
      values.forEach((value, valueIndex) =>
        checkText(errors, value, `${at}.values[${valueIndex}]`, isValidLabelValue),
      );
  });
  term.matchFields?.forEach((requirement, index) => {
    const { key, operator, values = [] } = requirement;
    const isPlain =
      key === 'metadata.name' &&
      operator === 'In' &&
      values.length === 1 &&
      isDns1123Subdomain(values[0] ?? '').length === 0;
    if (!isPlain) validateNodeField(errors, requirement, `${field}.matchFields[${index}]`);
  });
}

/** Validates the node selector of a pod or volume. */
export function validateNodeSelector(
  errors: FieldErrors,
  { nodeSelectorTerms: terms = [] }: NodeSelector,
  field: string,
): void {
  const at = `${field}.nodeSelectorTerms`;
  if (terms.length === 0) errors.push(required(at, 'must have at least one node selector term'));
  terms.forEach((term, index) => validateNodeTerm(errors, term, `${at}[${index}]`));
}

/** Validates matchLabelKeys or mismatchLabelKeys. */
function checkLabelKeys(
  errors: FieldErrors,
  keys: readonly string[] | undefined,
  selector: LabelSelector | undefined,
  field: string,
): void {
  if (keys !== undefined && selector === undefined)
    errors.push(forbidden(field, 'must not be specified when labelSelector is not set'));
  else keys?.forEach((key, index) => checkText(errors, key, `${field}[${index}]`, isQualifiedName));
}

function checkTermKeys(errors: FieldErrors, term: PodAffinityTerm, field: string): void {
  for (const part of ['matchLabelKeys', 'mismatchLabelKeys'] as const)
    checkLabelKeys(errors, term[part], term.labelSelector, `${field}.${part}`);
  term.matchLabelKeys?.forEach((key, index) => {
    if (term.mismatchLabelKeys?.includes(key) === true)
      errors.push(
        invalid(
          `${field}.matchLabelKeys[${index}]`,
          key,
          'exists in both matchLabelKeys and mismatchLabelKeys',
        ),
      );
  });
}

function validatePodTerm(errors: FieldErrors, term: PodAffinityTerm, field: string): void {
  validateLabelSelector(errors, term.labelSelector, `${field}.labelSelector`);
  validateLabelSelector(errors, term.namespaceSelector, `${field}.namespaceSelector`);
  for (const name of term.namespaces ?? [])
    checkText(errors, name, `${field}.namespace`, isDns1123Label);
  if ((term.matchLabelKeys ?? term.mismatchLabelKeys) !== undefined)
    checkTermKeys(errors, term, field);
  if (!term.topologyKey) errors.push(required(`${field}.topologyKey`, 'can not be empty'));
  checkText(errors, term.topologyKey, `${field}.topologyKey`, isQualifiedName);
}

function checkWeight(errors: FieldErrors, weight: number, field: string): void {
  if (!(weight > 0 && weight <= 100))
    errors.push(invalid(`${field}.weight`, weight, 'must be in the range 1-100'));
}

export function validateAffinity(
  errors: FieldErrors,
  affinity: Affinity | undefined,
  field: string,
): void {
  const node = affinity?.nodeAffinity;
  const requiredNode = node?.requiredDuringSchedulingIgnoredDuringExecution;
  if (requiredNode !== undefined)
    validateNodeSelector(
      errors,
      requiredNode,
      `${field}.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution`,
    );
  node?.preferredDuringSchedulingIgnoredDuringExecution?.forEach((term, index) => {
    const at = `${field}.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    checkWeight(errors, term.weight, at);
    validateNodeTerm(errors, term.preference, `${at}.preference`, true);
  });

  for (const name of ['podAffinity', 'podAntiAffinity'] as const) {
    affinity?.[name]?.requiredDuringSchedulingIgnoredDuringExecution?.forEach((term, index) =>
      validatePodTerm(
        errors,
        term,
        `${field}.${name}.requiredDuringSchedulingIgnoredDuringExecution[${index}]`,
      ),
    );
    affinity?.[name]?.preferredDuringSchedulingIgnoredDuringExecution?.forEach((term, index) => {
      const at = `${field}.${name}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
      checkWeight(errors, term.weight, at);
      validatePodTerm(errors, term.podAffinityTerm, `${at}.podAffinityTerm`);
    });
  }
}

export function validateSpread(
  errors: FieldErrors,
  { topologySpreadConstraints: constraints = [] }: PodSpec,
  field: string,
): void {
  constraints.forEach((constraint, index) => {
    const at = `${field}[${index}]`;
    const {
      maxSkew = 0,
      topologyKey,
      whenUnsatisfiable,
      minDomains,
      matchLabelKeys,
      labelSelector,
    } = constraint;
    if (maxSkew <= 0) errors.push(invalid(`${at}.maxSkew`, maxSkew, 'must be greater than zero'));
    if (!topologyKey) errors.push(required(`${at}.topologyKey`, 'can not be empty'));
    checkOneOf(errors, whenUnsatisfiable ?? '', `${at}.whenUnsatisfiable`, [
      'DoNotSchedule',
      'ScheduleAnyway',
    ]);
    if (
      constraints
        .slice(index + 1)
        .some(
          (each) =>
            each.topologyKey === topologyKey && each.whenUnsatisfiable === whenUnsatisfiable,
        )
    )
      errors.push(
        duplicate(
          `${at}.{topologyKey, whenUnsatisfiable}`,
          `{${topologyKey}, ${whenUnsatisfiable}}`,
        ),
      );
    if (minDomains !== undefined) {
      if (minDomains <= 0)
        errors.push(invalid(`${at}.minDomains`, minDomains, 'must be greater than zero'));
      if (whenUnsatisfiable !== 'DoNotSchedule')
        errors.push(
          invalid(
            `${at}.minDomains`,
            minDomains,
            `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`,
          ),
        );
    }

    for (const part of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const)
      checkOneOf(errors, constraint[part], `${at}.${part}`, ['Honor', 'Ignore']);
    checkLabelKeys(errors, matchLabelKeys, labelSelector, `${at}.matchLabelKeys`);

    // The server has already added one requirement for this key, so a second one is the user's.
    const selected = [
      ...Object.keys(labelSelector?.matchLabels ?? {}),
      ...(labelSelector?.matchExpressions ?? []).map((each) => each.key),
    ];
    matchLabelKeys?.forEach((key, valueIndex) => {
      if (selected.indexOf(key) !== selected.lastIndexOf(key))
        errors.push(
          invalid(
            `${at}.matchLabelKeys[${valueIndex}]`,
            key,
            'exists in both matchLabelKeys and labelSelector',
          ),
        );
    });
    validateLabelSelector(errors, labelSelector, `${at}.labelSelector`);
  });
}

function tolerationValueProblems(operator: string, value: string): readonly string[] {
  if (operator === 'Equal') return isValidLabelValue(value);
  if (operator === 'Exists' && value !== '')
    return ["value must be empty when `operator` is 'Exists'"];
  return [];
}
