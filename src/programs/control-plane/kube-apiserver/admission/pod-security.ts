// PodSecurity: applies the standards that a namespace's labels select. It rejects violating pods.
// For workloads with a violating template, and for a namespace whose level is raised, it only
// warns.
import type { FieldError } from '#api/contract.ts';
import { sameJson } from '#lib/equality.ts';
import type { ObjectMeta } from '#api/meta/object.ts';
import { formatFieldError } from '../kind-registry.ts';
import { forbidden, invalid } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import {
  type AdmissionContext,
  type AdmissionPlugin,
  type AdmissionRequest,
  type Fields,
  fieldsOf,
  specOf,
} from './plugin.ts';
import { type Level, type LevelVersion, levelText, violations } from '#api/core/pod-standards.ts';

const resourcesWithTemplates = new Set([
  'deployments.apps',
  'replicasets.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
  'replicationcontrollers.',
  'podtemplates.',
]);
const isNamespace = ({ resource, group, subresource }: AdmissionRequest): boolean =>
  resource === 'namespaces' && group === '' && subresource === '';
const isPod = ({ resource, group, subresource }: AdmissionRequest): boolean =>
  resource === 'pods' &&
  group === '' &&
  (subresource === '' || subresource === 'ephemeralcontainers' || subresource === 'resize');

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  handles: (request) =>
    (request.operation === 'CREATE' || request.operation === 'UPDATE') &&
    (isPod(request) ||
      isNamespace(request) ||
      (request.subresource === '' &&
        resourcesWithTemplates.has(`${request.resource}.${request.group}`))),
  validate(request, context) {
    if (isNamespace(request)) checkNamespace(request, context);
    else if (request.resource === 'pods') checkPod(request, context);
    else checkTemplate(request, context);
  },
};

// ---------------------------------------------------------------- a namespace's policy

interface Policy {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
  readonly errors: readonly FieldError[];
}
const prefix = 'pod-security.kubernetes.io/';
const levels: readonly Level[] = ['privileged', 'baseline', 'restricted'];

/**
 * As in k8s.io/pod-security-admission/api, an invalid level means restricted for enforce and
 * privileged for the other modes. `warn` defaults to `enforce`.
 */
function policyOf(labels: Readonly<Record<string, string>> | undefined): Policy {
  const errors: FieldError[] = [];
  const read = (mode: 'enforce' | 'audit' | 'warn'): LevelVersion & { readonly given: boolean } => {
    const levelLabel = labels?.[`${prefix}${mode}`];
    const versionLabel = labels?.[`${prefix}${mode}-version`];
    const known = levels.find((each) => each === levelLabel);
    const refuse = (name: string, value: string, detail: string): void =>
      void errors.push({
        type: 'Invalid',
        field: `metadata.labels[${prefix}${name}]`,
        value,
        detail,
      });
    if (levelLabel !== undefined && known === undefined)
      refuse(mode, levelLabel, 'must be one of privileged, baseline, restricted');

    const version = /^v1\.(0|[1-9][0-9]*)$/.exec(versionLabel ?? '');
    if (versionLabel !== undefined && versionLabel !== 'latest' && version === null)
      refuse(`${mode}-version`, versionLabel, 'must be "latest" or "v1.x"');

    const level =
      levelLabel === undefined
        ? 'privileged'
        : (known ?? (mode === 'enforce' ? 'restricted' : 'privileged'));

    return {
      level,
      minor: version === null ? Infinity : Number(version[1]),
      given: levelLabel !== undefined,
    };
  };

  const enforce = read('enforce');
  const audit = read('audit');
  const warn = read('warn');
  return {
    enforce,
    audit,
    warn:
      !warn.given && enforce.given && levels.indexOf(enforce.level) > levels.indexOf(warn.level)
        ? enforce
        : warn,
    errors,
  };
}

const isSameStandard = (a: LevelVersion, b: LevelVersion): boolean =>
  a.level === b.level && a.minor === b.minor;

/**
 * `PodSecurity "restricted:latest": reason (detail), ...`; undefined if the pod or template meets
 * the standard.
 */
function describeViolations(standard: LevelVersion, pod: Fields): string | undefined {
  const found = violations(
    standard,
    (pod['metadata'] as ObjectMeta | undefined)?.annotations,
    fieldsOf(pod['spec']),
  );
  if (found.length === 0) return undefined;

  const details = found.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
  return `PodSecurity ${JSON.stringify(levelText(standard))}: ${details}`;
}

// ---------------------------------------------------------------- pods and templates

function checkPod(request: AdmissionRequest, context: AdmissionContext): void {
  const policy = policyFor(request, context);
  const pod = request.object as StoredObject;
  if (request.old !== undefined && !changesImages(pod, request.old)) return;

  const violation = describeViolations(policy.enforce, pod);
  context.annotate(`${prefix}enforce-policy`, levelText(policy.enforce));
  audit(policy, pod, context);
  if (violation !== undefined) throw forbidden(request, pod.metadata.name, `violates ${violation}`);
  warn(policy, pod, context);
}

function checkTemplate(request: AdmissionRequest, context: AdmissionContext): void {
  const policy = policyFor(request, context);
  if (policy.warn.level === 'privileged' && policy.audit.level === 'privileged') return;

  const template = templateOf(request);
  if (template['spec'] === undefined) return;
  audit(policy, template, context);
  warn(policy, template, context);
}

const policyFor = (request: AdmissionRequest, { watchCaches }: AdmissionContext): Policy =>
  policyOf(watchCaches.get('namespaces', '', request.namespace)?.metadata.labels);

function audit(policy: Policy, pod: Fields, context: AdmissionContext): void {
  const violation = describeViolations(policy.audit, pod);
  if (violation !== undefined)
    context.annotate(`${prefix}audit-violations`, `would violate ${violation}`);
}

function warn(policy: Policy, pod: Fields, context: AdmissionContext): void {
  const violation = describeViolations(policy.warn, pod);
  if (violation !== undefined) context.warn(`would violate ${violation}`);
}

function templateOf({ object, resource }: AdmissionRequest): Fields {
  if (resource === 'podtemplates') return fieldsOf(object?.['template']);

  const spec = specOf(object);
  return fieldsOf(
    resource === 'cronjobs'
      ? fieldsOf(fieldsOf(spec['jobTemplate'])['spec'])['template']
      : spec['template'],
  );
}

/**
 * Whether an update changes an image or adds a container. Any other update is exempt, so that a pod
 * from before the policy can still be labeled, annotated and resized.
 */
function changesImages(next: StoredObject, old: StoredObject): boolean {
  const imagesOf = (pod: StoredObject) =>
    ['containers', 'initContainers', 'ephemeralContainers'].map((list) =>
      ((specOf(pod)[list] ?? []) as Fields[]).map((container) => container['image']),
    );

  return !sameJson(imagesOf(next), imagesOf(old));
}

// ---------------------------------------------------------------- namespaces

const maxPods = 3000;

function checkNamespace(
  request: AdmissionRequest,
  { watchCaches, warn: addWarning }: AdmissionContext,
): void {
  const { object, old } = request;
  const policy = policyOf(object?.metadata.labels);
  const before = request.operation === 'CREATE' ? undefined : policyOf(old?.metadata.labels);
  if (policy.errors.length > 0 && !sameJson(policy.errors, before?.errors))
    throw invalid('', 'Namespace', object?.metadata.name ?? '', policy.errors, formatFieldError);
  if (
    before === undefined ||
    isSameStandard(policy.enforce, before.enforce) ||
    policy.enforce.level === 'privileged'
  )
    return;
  if (
    policy.enforce.minor === before.enforce.minor &&
    levels.indexOf(policy.enforce.level) <= levels.indexOf(before.enforce.level)
  )
    return;
  for (const text of podWarnings(
    request.name,
    policy.enforce,
    watchCaches.cache('pods').list(request.name),
  ))
    addWarning(text);
}

/**
 * Tightening a namespace leaves existing pods running, but warns about those that violate the new
 * level.
 */
function podWarnings(
  namespace: string,
  enforce: LevelVersion,
  pods: readonly StoredObject[],
): readonly string[] {
  const byReason = new Map<string, string[]>();
  for (const pod of pods.slice(0, maxPods)) {
    const found = violations(enforce, pod.metadata.annotations, specOf(pod));
    if (found.length === 0) continue;

    const reason = found.map((each) => each.reason).join(', ');
    byReason.set(reason, [...(byReason.get(reason) ?? []), pod.metadata.name]);
  }

  const lines = [...byReason]
    .map(([reason, names]) => {
      const otherPods =
        names.length === 1
          ? ''
          : ` (and ${names.length - 1} other pod${names.length === 2 ? '' : 's'})`;

      return `${[...names].sort()[0] as string}${otherPods}: ${reason}`;
    })
    .sort();
  const level = JSON.stringify(levelText(enforce));
  const warnings: string[] = [];
  if (pods.length > maxPods)
    warnings.push(
      `new PodSecurity enforce level only checked against the first ${maxPods} of ${pods.length} existing pods`,
    );
  if (lines.length > 0)
    warnings.push(
      `existing pods in namespace ${JSON.stringify(namespace)} violate the new PodSecurity enforce level ${level}`,
    );
  return [...warnings, ...lines];
}
