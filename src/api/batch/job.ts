// Job: runs pods to completion a given number of times.
import type { Job, JobSpec } from '../generated/batch-v1.ts';
import type { Container } from '../generated/core-v1.ts';
import { columns, declareKind, fill, mapField, mapSame, withoutFields } from '../kind.ts';
import { isConditionTrue } from '../meta/conditions.ts';
import { sameJson } from '#lib/equality.ts';
import { formatLabelSelector, matchesLabelSelector } from '../meta/labels.ts';
import { humanDuration, parseTime } from '#lib/time.ts';
import { goTemplateText, invalidGoStruct } from '../core/go-dump.ts';
import { defaultTemplate } from '../core/pod-defaults.ts';
import { validateTemplate } from '../core/pod-validation.ts';
import { age, containerCells } from '../printing/cells.ts';
import {
  checkNonNegative,
  checkOneOf,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { checkControllerName, immutableField } from '../validation/metadata.ts';
import { validateJobStatus } from './job-status-validation.ts';
import { isDns1123Label } from '../meta/names.ts';
import {
  validateFailurePolicy,
  validateIndexLimits,
  validateSuccessPolicy,
} from './job-policy-validation.ts';

function defaultJob(job: Job): Job {
  let spec: JobSpec = job.spec ?? ({} as JobSpec);
  if (spec.completions === undefined && spec.parallelism === undefined)
    spec = { ...spec, completions: 1, parallelism: 1 };
  spec = fill(spec, {
    parallelism: 1,
    backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : 2_147_483_647,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
  });
  spec = mapField(spec, 'podFailurePolicy', (policy) =>
    mapField(policy, 'rules', (rules) =>
      mapSame(rules, (rule) =>
        mapField(rule, 'onPodConditions', (patterns) =>
          mapSame(patterns, (pattern) => fill(pattern, { status: 'True' })),
        ),
      ),
    ),
  );

  const template = defaultTemplate(spec.template);
  if (template !== spec.template) spec = { ...spec, template };

  let next = spec === job.spec ? job : { ...job, spec };
  const labels = template.metadata?.labels;
  if (labels !== undefined && Object.keys(next.metadata.labels ?? {}).length === 0)
    next = { ...next, metadata: { ...next.metadata, labels } };
  return next;
}

const uidLabel = 'batch.kubernetes.io/controller-uid';
const generatedLabels = ({
  metadata: { name, uid = '' },
}: Job): Readonly<Record<string, string>> => ({
  'controller-uid': uid,
  'job-name': name,
  [uidLabel]: uid,
  'batch.kubernetes.io/job-name': name,
});

/**
 * Generates the selector and labels from the Job's uid, unless manualSelector is set. A Job without
 * labels gets them too, because upstream defaults them from the template when it decodes the Job.
 */
function withSelector(job: Job): Job {
  if (job.spec.manualSelector === true) return job;

  const uid = job.metadata.uid ?? '';
  const { metadata } = job.spec.template;
  // Client-supplied labels and selector are kept, so a copy of another Job is rejected.
  const labels = { ...generatedLabels(job), ...metadata?.labels };
  const selector = {
    ...job.spec.selector,
    matchLabels: { [uidLabel]: uid, ...job.spec.selector?.matchLabels },
  };
  // In Go, a Job that inherited its template's labels shares the same map, including later writes.
  const shared =
    metadata?.labels !== undefined && job.metadata.labels === metadata.labels
      ? { metadata: { ...job.metadata, labels } }
      : {};

  return defaultJob({
    ...job,
    ...shared,
    spec: {
      ...job.spec,
      selector,
      template: {
        ...job.spec.template,
        metadata: { ...metadata, labels } as NonNullable<JobSpec['template']['metadata']>,
      },
    },
  });
}

export function validateJobSpec(errors: FieldErrors, spec: JobSpec, field: string): void {
  for (const name of [
    'parallelism',
    'completions',
    'activeDeadlineSeconds',
    'backoffLimit',
    'ttlSecondsAfterFinished',
    'backoffLimitPerIndex',
    'maxFailedIndexes',
  ] as const)
    checkNonNegative(errors, spec[name], `${field}.${name}`);
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined)
    errors.push(required(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  if (spec.managedBy === '') errors.push(required(`${field}.managedBy`));
  else if (spec.managedBy !== undefined)
    checkControllerName(errors, spec.managedBy, `${field}.managedBy`, 63);
  checkOneOf(errors, spec.completionMode, `${field}.completionMode`, ['NonIndexed', 'Indexed']);

  const isIndexed = spec.completionMode === 'Indexed';
  if (isIndexed) validateIndexLimits(errors, spec, field);
  else if ((spec.completionMode ?? 'NonIndexed') === 'NonIndexed')
    for (const name of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
      if (spec[name] !== undefined)
        errors.push(invalid(`${field}.${name}`, spec[name], 'requires indexed completion mode'));
  validateFailurePolicy(errors, spec, `${field}.podFailurePolicy`);
  if (spec.successPolicy !== undefined) {
    if (isIndexed) validateSuccessPolicy(errors, spec, `${field}.successPolicy`);
    else
      errors.push(
        invalidGoStruct(
          `${field}.successPolicy`,
          'SuccessPolicy',
          spec.successPolicy,
          'requires indexed completion mode',
        ),
      );
  }

  const replacements =
    spec.podFailurePolicy === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed'];
  checkOneOf(errors, spec.podReplacementPolicy, `${field}.podReplacementPolicy`, replacements);
  validateTemplate(errors, spec.template, `${field}.template`);

  const policy = spec.template.spec?.restartPolicy;
  if (policy === undefined || policy === 'Always')
    errors.push(
      required(`${field}.template.spec.restartPolicy`, 'valid values: "OnFailure", "Never"'),
    );
  else if (policy !== 'OnFailure' && policy !== 'Never')
    errors.push(
      notSupported(`${field}.template.spec.restartPolicy`, policy, ['OnFailure', 'Never']),
    );
  else if (spec.podFailurePolicy !== undefined && policy !== 'Never')
    errors.push(
      invalid(
        `${field}.template.spec.restartPolicy`,
        policy,
        'only "Never" is supported when podFailurePolicy is specified',
      ),
    );
}

function checkGeneratedSelector(errors: FieldErrors, job: Job): void {
  const { selector, template } = job.spec;
  const labels = template.metadata?.labels;
  const wanted = generatedLabels(job);
  for (const [key, value] of Object.entries(wanted)) {
    const at = `spec.template.metadata.labels[${key}]`;
    if (labels?.[key] === undefined) errors.push(required(at, `must be '${value}'`));
    else if (labels[key] !== value) errors.push(invalid(at, labels, `must be '${value}'`));
  }

  if (!matchesLabelSelector(selector, wanted))
    errors.push(invalid('spec.selector', selector, '`selector` not auto-generated'));
}

function validateJob(job: Job): FieldErrors {
  const errors: FieldErrors = [];
  const { selector, template, manualSelector, completionMode, completions = 0 } = job.spec;
  const labels = template.metadata?.labels;
  if (manualSelector !== true && selector !== undefined) checkGeneratedSelector(errors, job);
  validateJobSpec(errors, job.spec, 'spec');
  if (selector === undefined) errors.push(required('spec.selector'));
  if (selector === undefined || !matchesLabelSelector(selector, labels))
    errors.push(
      invalid(
        'spec.template.metadata.labels',
        labels,
        '`selector` does not match template `labels`',
      ),
    );

  const lastHostname = `${job.metadata.name}-${completions - 1}`;
  if (completionMode === 'Indexed' && completions > 0 && isDns1123Label(lastHostname).length > 0)
    errors.push(
      invalid(
        'metadata.name',
        job.metadata.name,
        `will not able to create pod with invalid DNS label: ${lastHostname}`,
      ),
    );
  return errors;
}

/**
 * Whether the scheduling fields and container resources may change: the feature gates
 * MutableSchedulingDirectivesForSuspendedJobs and MutablePodResourcesForSuspendedJobs.
 */
const isFullySuspended = (job: Job): boolean =>
  job.spec.suspend === true &&
  (job.status?.active ?? 0) === 0 &&
  (job.status?.startTime === undefined || conditionTrue(job, 'Suspended'));

/** The part of the pod spec that is immutable even in a suspended Job. */
function fixedPodFields(job: Job): object {
  const spec = job.spec.template.spec ?? { containers: [] };
  const withoutResources = (containers: readonly Container[] = []) =>
    containers.map((container) => withoutFields(container, 'resources'));

  return {
    ...withoutFields(spec, 'nodeSelector', 'tolerations', 'schedulingGates'),
    affinity: withoutFields(spec.affinity ?? {}, 'nodeAffinity'),
    containers: withoutResources(spec.containers),
    initContainers: withoutResources(spec.initContainers),
  };
}

function validateTemplateUpdate(errors: FieldErrors, next: Job, old: Job): void {
  const { template } = next.spec;
  if (sameJson(template, old.spec.template)) return;
  if (!isFullySuspended(old))
    errors.push({
      ...invalid('spec.template', null, 'field is immutable'),
      valueText: goTemplateText(template),
    });
  else if (!sameJson(fixedPodFields(next), fixedPodFields(old)))
    errors.push(
      invalidGoStruct('spec.template.spec', 'PodSpec', template.spec, 'field is immutable'),
    );
}

const conditionTrue = (job: Job, type: string): boolean =>
  isConditionTrue(job.status?.conditions, type);

function jobStatus(job: Job): string {
  if (conditionTrue(job, 'Complete')) return 'Complete';
  if (conditionTrue(job, 'Failed')) return 'Failed';
  if (job.metadata.deletionTimestamp !== undefined) return 'Terminating';
  for (const type of ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'])
    if (conditionTrue(job, type)) return type;
  return 'Running';
}

const declared = declareKind<Job>({
  group: 'batch',
  kind: 'Job',
  resource: 'jobs',
  categories: ['all'],
  subresources: ['status'],
  storagePrefix: 'jobs',
  definition: 'io.k8s.api.batch.v1.Job',
  generation: true,
  defaults: defaultJob,
  prepareForCreate: withSelector,
  validate: validateJob,
  validateStatus: validateJobStatus,
  validateUpdate: (next, old) => {
    const errors = validateJob(next);
    const { completions, parallelism, completionMode } = next.spec;
    if (completionMode !== 'Indexed')
      immutableField(errors, completions, old.spec.completions, 'spec.completions');
    else if (completions !== old.spec.completions && completions !== parallelism)
      errors.push(
        invalid(
          'spec.completions',
          completions,
          'can only be modified in tandem with spec.parallelism',
        ),
      );

    const checkPolicy = (name: 'podFailurePolicy' | 'successPolicy', struct: string): void => {
      if (!sameJson(next.spec[name], old.spec[name]))
        errors.push(invalidGoStruct(`spec.${name}`, struct, next.spec[name], 'field is immutable'));
    };

    immutableField(errors, next.spec.selector, old.spec.selector, 'spec.selector');
    validateTemplateUpdate(errors, next, old);
    immutableField(
      errors,
      next.spec.completionMode,
      old.spec.completionMode,
      'spec.completionMode',
    );
    checkPolicy('podFailurePolicy', 'PodFailurePolicy');
    immutableField(
      errors,
      next.spec.backoffLimitPerIndex,
      old.spec.backoffLimitPerIndex,
      'spec.backoffLimitPerIndex',
    );
    immutableField(errors, next.spec.managedBy, old.spec.managedBy, 'spec.managedBy');
    checkPolicy('successPolicy', 'SuccessPolicy');
    return errors;
  },
  columns: columns('Name Status Completions Duration Age', 'Containers Images Selector'),
  row: (job, nowMs) => {
    const { spec, status } = job;
    const succeeded = status?.succeeded ?? 0;
    const parallelism = spec.parallelism ?? 0;
    const start = parseTime(status?.startTime);
    const ofOne = parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
    return [
      job.metadata.name,
      jobStatus(job),
      spec.completions !== undefined ? `${succeeded}/${spec.completions}` : ofOne,
      start === undefined
        ? ''
        : humanDuration((parseTime(status?.completionTime) ?? nowMs) - start),
      age(job, nowMs),
      ...containerCells(spec.template?.spec),
      formatLabelSelector(spec.selector),
    ];
  },
  selectableFields: (job) => ({ 'status.successful': String(job.status?.succeeded ?? 0) }),
});

/**
 * Upstream adds the generated labels to a Job only after validation, so a name that is too long is
 * rejected only in the template's label.
 */
function withoutGeneratedLabels(job: Job): Job {
  return sameJson(job.metadata.labels, generatedLabels(job))
    ? { ...job, metadata: withoutFields(job.metadata, 'labels') }
    : job;
}

export const jobKind: typeof declared = {
  ...declared,
  validate: (job) => declared.validate(withoutGeneratedLabels(job)),
};
