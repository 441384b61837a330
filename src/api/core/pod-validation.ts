// Validates pods and pod templates (pkg/apis/core/validation), with upstream's messages and order.
// Containers, volumes and placement are in separate files.
import type {
  Container,
  Pod,
  PodDNSConfig,
  PodSecurityContext,
  PodSpec,
  PodTemplateSpec,
} from '../generated/core-v1.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import {
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isSearchDomain,
} from '../meta/names.ts';
import { compareQuantity, formatQuantity, quantityOf } from '../meta/quantity.ts';
import { checkIp } from '../networking/address-validation.ts';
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
import { validateAnnotations, validateLabels } from '../validation/metadata.ts';
import {
  validateProbesAndHooks,
  validateContainer,
  validateResources,
  validateRestartRules,
} from './container-validation.ts';
import { validateAffinity, validateSpread, validateTolerations } from './placement-validation.ts';
import { checkHostPorts } from './port-validation.ts';
import { checkResourceName } from './resource-validation.ts';
import { checkId, checkProfiles } from './security-validation.ts';
import { validateVolumes } from './volume-validation.ts';
import { validatePodClaims } from '../resource/validation.ts';
import { appArmorPrefix } from '../meta/well-known.ts';
import { checkWindowsOptions, checkHostProcesses } from './windows-validation.ts';
import type { PodFacts } from './mount-validation.ts';

const hasOwnPolicy = ({ restartPolicy, restartPolicyRules }: Container): boolean =>
  (restartPolicy ?? restartPolicyRules) !== undefined;

function validateContainers(
  errors: FieldErrors,
  containers: readonly Container[],
  field: string,
  pod: PodFacts,
): void {
  if (containers.length === 0) errors.push(required(field));

  const names = new Set<string>();
  containers.forEach((container, index) => {
    const at = `${field}[${index}]`;
    validateContainer(errors, container, at, pod);
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    names.add(container.name);
    validateProbesAndHooks(errors, container, at, pod.spec);
    if (hasOwnPolicy(container)) validateRestartRules(errors, container, at);
  });
  checkHostPorts(errors, containers, field);
}

function validateInitContainers(
  errors: FieldErrors,
  containers: readonly Container[],
  field: string,
  pod: PodFacts,
): void {
  const names = new Set(pod.spec.containers?.map((each) => each.name));
  containers.forEach((container, index) => {
    const at = `${field}[${index}]`;
    validateContainer(errors, container, at, pod);
    if (hasOwnPolicy(container)) validateRestartRules(errors, container, at);
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    if (container.name) names.add(container.name);
    // Init containers run one at a time, so their host ports cannot conflict with each other.
    checkHostPorts(errors, [container], field);
    if (container.restartPolicy === 'Always')
      validateProbesAndHooks(errors, container, at, pod.spec);
    else
      for (const name of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
        if (container[name] !== undefined)
          errors.push(
            forbidden(
              `${at}.${name}`,
              'may not be set for init containers without restartPolicy=Always',
            ),
          );
  });
}

/** Pod-level resources must cover the containers' resources. */
function validatePodResources(errors: FieldErrors, spec: PodSpec, field: string): void {
  const { resources = {}, containers = [] } = spec;
  const supported = (name: string): boolean =>
    name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');
  if (resources.claims !== undefined)
    errors.push(forbidden(`${field}.claims`, 'claims cannot be set for Resources at pod-level'));
  validateResources(errors, resources, field, spec, (problems, name, at) => {
    const before = problems.length;
    checkResourceName(problems, name, at);
    if (problems.length === before && !supported(name))
      problems.push(notSupported(at, name, ['cpu', 'hugepages-', 'memory']));
  });

  for (const name in resources.requests) {
    const asked = containers.reduce(
      (sum, each) => sum + quantityOf(each.resources?.requests?.[name]).nanos,
      0n,
    );
    const given = quantityOf(resources.requests[name]);
    if (asked > given.nanos)
      errors.push(
        invalid(
          `${field}.requests[${name}]`,
          resources.requests[name],
          `must be greater than or equal to aggregate container requests of ${formatQuantity({ ...given, nanos: asked })}`,
        ),
      );
  }

  containers.forEach(({ resources: { limits } = {} }, index) => {
    for (const name in limits) {
      const most = resources.limits?.[name];
      if (most !== undefined && compareQuantity(quantityOf(limits[name]), quantityOf(most)) > 0)
        errors.push(
          invalid(
            `${field}.containers[${index}][${name}].limits`,
            limits[name],
            `must be less than or equal to pod limits of ${most}`,
          ),
        );
    }
  });
}

/** In a template, a host port may still be unset, because pod defaulting fills it in. */
function checkHostNetwork(
  errors: FieldErrors,
  containers: readonly Container[],
  field: string,
  isPod: boolean,
): void {
  containers.forEach(({ ports }, index) =>
    ports?.forEach(({ hostPort = 0, containerPort }, at) => {
      if ((isPod || hostPort !== 0) && hostPort !== containerPort)
        errors.push(
          invalid(
            `${field}[${index}].ports[${at}].hostPort`,
            hostPort,
            'must match `containerPort` when `hostNetwork` is true',
          ),
        );
    }),
  );
}

const sysctlName = /^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/;

/** The sysctls that would change the node, if the pod shared that namespace with it. */
const hostSysctls = [
  ['hostNetwork', /^net[./]/],
  [
    'hostIPC',
    /^(fs[./]mqueue[./]|kernel[./](sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$)/,
  ],
] as const;

function validateSysctls(
  errors: FieldErrors,
  sysctls: readonly { readonly name?: string }[],
  spec: PodSpec,
  field: string,
): void {
  const seen = new Set<string>();
  sysctls.forEach(({ name = '' }, index) => {
    const at = `${field}[${index}].name`;
    if (name === '') errors.push(required(at));
    else if (name.length > 253 || !sysctlName.test(name))
      errors.push(
        invalid(
          at,
          name,
          'must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$',
        ),
      );
    else if (seen.has(name)) errors.push(duplicate(at, name));
    seen.add(name);

    for (const [setting, pattern] of hostSysctls)
      if (spec[setting] === true && pattern.test(name))
        errors.push(invalid(at, name, `may not be specified when '${setting}' is true`));
  });
}

function validateSecurity(
  errors: FieldErrors,
  context: PodSecurityContext,
  spec: PodSpec,
  field: string,
): void {
  for (const name of ['fsGroup', 'runAsUser', 'runAsGroup'] as const)
    checkId(errors, context[name], `${field}.${name}`);
  context.supplementalGroups?.forEach((id, index) =>
    checkId(errors, id, `${field}.supplementalGroups[${index}]`),
  );
  if (spec.shareProcessNamespace === true && spec.hostPID === true)
    errors.push(
      invalid(
        `${field}.shareProcessNamespace`,
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    );
  if (context.sysctls !== undefined)
    validateSysctls(errors, context.sysctls, spec, `${field}.sysctls`);
  checkOneOf(errors, context.fsGroupChangePolicy, `${field}.fsGroupChangePolicy`, [
    'Always',
    'OnRootMismatch',
  ]);
  checkProfiles(errors, context, field);
  checkWindowsOptions(errors, context.windowsOptions, field);
  checkOneOf(errors, context.supplementalGroupsPolicy, `${field}.supplementalGroupsPolicy`, [
    'Merge',
    'Strict',
  ]);
  // MountOption requires the SELinuxMount feature gate, which is off.
  checkOneOf(errors, context.seLinuxChangePolicy, `${field}.seLinuxChangePolicy`, ['Recursive']);
}

function validateDns(
  errors: FieldErrors,
  config: PodDNSConfig | undefined,
  field: string,
  policy: string | undefined,
): void {
  const { nameservers = [], searches = [], options = [] } = config ?? {};
  if (policy === 'None' && nameservers.length === 0) {
    errors.push(
      config === undefined
        ? required(field, 'must provide `dnsConfig` when `dnsPolicy` is None')
        : required(
            `${field}.nameservers`,
            'must provide at least one DNS nameserver when `dnsPolicy` is None',
          ),
    );

    return;
  }

  if (nameservers.length > 3)
    errors.push(
      invalid(`${field}.nameservers`, nameservers, 'must not have more than 3 nameservers'),
    );
  nameservers.forEach((ip, index) => checkIp(errors, ip, `${field}.nameservers[${index}]`));
  if (searches.length > 32)
    errors.push(invalid(`${field}.searches`, searches, 'must not have more than 32 search paths'));
  if (searches.join(' ').length > 2048)
    errors.push(
      invalid(
        `${field}.searches`,
        searches,
        'must not have more than 2048 characters (including spaces) in the search list',
      ),
    );
  searches.forEach((search, index) => {
    if (search !== '.')
      checkText(errors, search.replace(/\.$/, ''), `${field}.searches[${index}]`, isSearchDomain);
  });
  options.forEach(({ name }, index) => {
    if (!name) errors.push(required(`${field}.options[${index}]`, 'must not be empty'));
  });
}

/** Validates the less common fields. */
function validateOtherFields(errors: FieldErrors, spec: PodSpec, field: string): void {
  validateDns(errors, spec.dnsConfig, `${field}.dnsConfig`, spec.dnsPolicy);
  spec.readinessGates?.forEach(({ conditionType }, index) =>
    checkText(
      errors,
      conditionType,
      `${field}.readinessGates[${index}].conditionType`,
      isQualifiedName,
    ),
  );
  spec.schedulingGates?.forEach(({ name }, index, gates) => {
    const at = `${field}.schedulingGates[${index}]`;
    checkText(errors, name, at, isQualifiedName);
    if (gates.findIndex((each) => each.name === name) < index) errors.push(duplicate(at, name));
  });
}

/** A pod with hostUsers=false may not share other host namespaces. */
function checkOwnUsers(errors: FieldErrors, spec: PodSpec, field: string): void {
  for (const [name, on] of [
    ['hostNetwork', spec.hostNetwork],
    ['HostPID', spec.hostPID],
    ['HostIPC', spec.hostIPC],
  ] as const)
    if (on === true) errors.push(forbidden(`${field}.${name}`, 'when `hostUsers` is false'));
}

export function checkPreemptionPolicy(
  errors: FieldErrors,
  policy: string | undefined,
  field: string,
): void {
  if (policy === '') errors.push(required(field));
  else checkOneOf(errors, policy, field, ['PreemptLowerPriority', 'Never']);
}

/**
 * Kubernetes has no such limit. Each container start rewrites every container's status, so a few
 * huge pods would exhaust a tab's memory (decision 12).
 */
const maxContainers = 100;

/** `isPod` is false inside a template. */
function validatePodSpec(errors: FieldErrors, spec: PodSpec, field: string, isPod = false): void {
  if ((spec.containers?.length ?? 0) + (spec.initContainers?.length ?? 0) > maxContainers) {
    errors.push(
      forbidden(
        `${field}.containers`,
        notSimulated(`a pod of more than ${maxContainers} containers`),
      ),
    );

    return;
  }

  const pod: PodFacts = {
    volumes: validateVolumes(errors, spec.volumes, `${field}.volumes`),
    spec,
  };
  if (spec.resourceClaims !== undefined)
    validatePodClaims(errors, spec.resourceClaims, `${field}.resourceClaims`);
  validateContainers(errors, spec.containers ?? [], `${field}.containers`, pod);
  if (spec.initContainers !== undefined)
    validateInitContainers(errors, spec.initContainers, `${field}.initContainers`, pod);
  if (spec.resources !== undefined) validatePodResources(errors, spec, `${field}.resources`);
  if (spec.hostNetwork === true)
    checkHostNetwork(errors, spec.containers ?? [], `${field}.containers`, isPod);
  checkOneOf(errors, spec.restartPolicy, `${field}.restartPolicy`, [
    'Always',
    'OnFailure',
    'Never',
  ]);
  checkOneOf(errors, spec.dnsPolicy, `${field}.dnsPolicy`, [
    'ClusterFirstWithHostNet',
    'ClusterFirst',
    'Default',
    'None',
  ]);
  validateLabels(errors, spec.nodeSelector, `${field}.nodeSelector`);
  validateSecurity(errors, spec.securityContext ?? {}, spec, `${field}.securityContext`);
  validateAffinity(errors, spec.affinity, `${field}.affinity`);
  if (
    spec.dnsConfig !== undefined ||
    spec.dnsPolicy === 'None' ||
    spec.readinessGates !== undefined ||
    spec.schedulingGates !== undefined
  )
    validateOtherFields(errors, spec, field);
  validateSpread(errors, spec, `${field}.topologySpreadConstraints`);
  checkHostProcesses(errors, spec, field);
  if (spec.hostUsers === false) checkOwnUsers(errors, spec, field);
  if (spec.serviceAccountName)
    checkText(errors, spec.serviceAccountName, `${field}.serviceAccountName`, isDns1123Subdomain);
  if (spec.nodeName) checkText(errors, spec.nodeName, `${field}.nodeName`, isDns1123Subdomain);

  const deadline = spec.activeDeadlineSeconds;
  if (deadline !== undefined && (deadline < 1 || deadline > 2_147_483_647))
    errors.push(
      invalid(
        `${field}.activeDeadlineSeconds`,
        deadline,
        'must be between 1 and 2147483647, inclusive',
      ),
    );
  if (spec.hostname) checkText(errors, spec.hostname, `${field}.hostname`, isDns1123Label);
  if (spec.subdomain) checkText(errors, spec.subdomain, `${field}.subdomain`, isDns1123Label);
  validateTolerations(errors, spec.tolerations, `${field}.tolerations`);
  spec.hostAliases?.forEach(({ ip, hostnames }, index) => {
    checkIp(errors, ip, `${field}.hostAliases[${index}].ip`);
    hostnames?.forEach((name, at) =>
      checkText(
        errors,
        name,
        `${field}.hostAliases[${index}].hostnames[${at}]`,
        isDns1123Subdomain,
      ),
    );
  });
  if (spec.priorityClassName)
    checkText(errors, spec.priorityClassName, `${field}.priorityClassName`, isDns1123Subdomain);
  if (spec.runtimeClassName !== undefined)
    checkText(errors, spec.runtimeClassName, `${field}.runtimeClassName`, isDns1123Subdomain);
  checkPreemptionPolicy(errors, spec.preemptionPolicy, `${field}.preemptionPolicy`);
  if (spec.overhead !== undefined)
    validateResources(errors, { limits: spec.overhead }, `${field}.overhead`, spec);
  if (spec.os !== undefined) validateOs(errors, spec, field);
}

const unsupportedOnWindows =
  'appArmorProfile seLinuxOptions seccompProfile fsGroup fsGroupChangePolicy sysctls runAsUser runAsGroup supplementalGroups supplementalGroupsPolicy seLinuxChangePolicy capabilities readOnlyRootFilesystem privileged allowPrivilegeEscalation procMount';

/** Rejects settings for another operating system, on the pod and its containers. */
function validateOs(errors: FieldErrors, spec: PodSpec, field: string): void {
  const name = spec.os?.name;
  if (name === 'linux' || name === 'windows') {
    const [lacks, detail] =
      name === 'linux'
        ? [['windowsOptions'], 'windows options cannot be set for a linux pod']
        : [unsupportedOnWindows.split(' '), 'cannot be set for a windows pod'];

    const check = (context: object | undefined, at: string): void => {
      for (const part of lacks)
        if (context !== undefined && part in context)
          errors.push(forbidden(`${at}.securityContext.${part}`, detail));
    };

    check(spec.securityContext, field);
    if (name === 'windows')
      for (const part of ['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace'] as const)
        if (spec[part] !== undefined) errors.push(forbidden(`${field}.${part}`, detail));
    for (const list of ['initContainers', 'containers'] as const)
      spec[list]?.forEach((each, index) =>
        check(each.securityContext, `${field}.${list}[${index}]`),
      );
  } else
    errors.push(
      name ? notSupported(`${field}.os`, name, ['linux', 'windows']) : required(`${field}.os.name`),
    );
}

/** Validates the annotations that Kubernetes itself reads. */
export function validatePodAnnotations(
  errors: FieldErrors,
  annotations: Pod['metadata']['annotations'],
  spec: PodSpec,
  field: string,
): void {
  for (const key in annotations) {
    const value = annotations[key] ?? '';
    const refuse = (detail: string, shown = value): void =>
      void errors.push(invalid(`${field}[${key}]`, shown, detail));
    if (key === 'kubernetes.io/config.mirror' && !spec.nodeName)
      refuse('must set spec.nodeName if mirror pod annotation is set');
    if (
      key === 'controller.kubernetes.io/pod-deletion-cost' &&
      !(/^(0|-\d+|[1-9]\d*)$/.test(value) && (Number(value) | 0) === Number(value))
    )
      refuse('must be a 32bit integer');
    if (!key.startsWith(appArmorPrefix)) continue;

    const container = key.slice(appArmorPrefix.length);
    const all = [
      ...(spec.containers ?? []),
      ...(spec.initContainers ?? []),
      ...(spec.ephemeralContainers ?? []),
    ];
    if (!all.some(({ name }) => name === container)) refuse('container not found', container);
    if (!/^(|runtime\/default|unconfined|localhost\/.*)$/.test(value))
      refuse(`invalid AppArmor profile name: "${value}"`);
  }
}

/** Checks that apply to pods but not to templates. */
export function validatePod(errors: FieldErrors, { metadata, spec }: Pod): void {
  validatePodAnnotations(errors, metadata.annotations, spec, 'metadata.annotations');
  validatePodSpec(errors, spec, 'spec', true);
  spec.volumes?.forEach(({ name, ephemeral }, index) => {
    if (ephemeral === undefined || !metadata.name || isDns1123Label(name ?? '').length > 0) return;

    const claim = `${metadata.name}-${name}`;
    for (const problem of isDns1123Subdomain(claim))
      errors.push(invalid(`spec.volumes[${index}].name`, name, `PVC name "${claim}": ${problem}`));
  });

  if (!spec.serviceAccountName) {
    spec.volumes?.forEach((volume, index) =>
      volume.projected?.sources?.forEach((source, at) => {
        if (source.serviceAccountToken !== undefined)
          errors.push(
            forbidden(
              `spec.volumes[${index}].projected.sources[${at}].serviceAccountToken`,
              'must not be specified when serviceAccountName is not set',
            ),
          );
      }),
    );
  }

  for (const list of ['containers', 'initContainers'] as const) {
    spec[list]?.forEach(({ image = '' }, index) => {
      if (image !== image.trim())
        errors.push(
          invalid(
            `spec.${list}[${index}].image`,
            image,
            'must not have leading or trailing whitespace',
          ),
        );
    });
  }
}

export function validateTemplate(
  errors: FieldErrors,
  template: PodTemplateSpec,
  field: string,
): void {
  validateLabels(errors, template.metadata?.labels, `${field}.labels`);
  validateAnnotations(errors, template.metadata?.annotations, `${field}.annotations`);
  if (template.spec === undefined) return;
  validatePodAnnotations(
    errors,
    template.metadata?.annotations,
    template.spec,
    `${field}.annotations`,
  );
  validatePodSpec(errors, template.spec, `${field}.spec`);
  if (template.spec.ephemeralContainers !== undefined)
    errors.push(
      forbidden(
        `${field}.spec.ephemeralContainers`,
        'ephemeral containers not allowed in pod template',
      ),
    );
}
