// Pod. Most of its spec is immutable, and the kubelet writes its status.
import type { FieldError } from '../contract.ts';
import type { Container, Toleration, Pod, PodSpec } from '../generated/core-v1.ts';
import { columns, declareKind } from '../kind.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import { forbidden, invalid, type FieldErrors } from '../validation/field-error.ts';
import { defaultPod } from './pod-defaults.ts';
import { goDiff } from './go-dump.ts';
import { withOwnLabels } from './label-keys.ts';
import { podQosClass } from './pod-qos.ts';
import { podRow } from './pod-row.ts';
import { podStatusProblems } from './pod-status-validation.ts';
import { validateTolerations } from './placement-validation.ts';
import { validatePod, validatePodAnnotations } from './pod-validation.ts';
import { matchesMap } from '../meta/labels.ts';
import { withAppArmorFields } from './app-armor.ts';

const mutableFields =
  'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';

function withImages(
  containers: readonly Container[] | undefined,
  old: readonly Container[] | undefined,
): readonly Container[] | undefined {
  return containers?.map((container, index) => {
    const { image: _, ...rest } = container;
    const image = old?.[index]?.image;
    return image === undefined ? rest : { ...rest, image };
  });
}

/**
 * The new spec with all mutable fields reset to their old values. Any remaining difference is
 * forbidden.
 */
function withoutAllowedChanges(spec: PodSpec, old: PodSpec, gated: boolean): PodSpec {
  const {
    activeDeadlineSeconds: _a,
    tolerations: _b,
    schedulingGates: _gates,
    initContainers,
    ...rest
  } = spec;
  const inits = withImages(initContainers, old.initContainers);
  let munged: PodSpec = {
    ...rest,
    containers: withImages(spec.containers, old.containers) ?? [],
    ...definedFields({
      initContainers: inits,
      activeDeadlineSeconds: old.activeDeadlineSeconds,
      tolerations: old.tolerations,
      schedulingGates: old.schedulingGates,
    }),
  };
  if ((old.terminationGracePeriodSeconds ?? 0) < 0 && spec.terminationGracePeriodSeconds === 1)
    munged = {
      ...munged,
      terminationGracePeriodSeconds: old.terminationGracePeriodSeconds as number,
    };
  if (gated) {
    const { nodeSelector: _c, affinity: _d, ...others } = munged;
    munged = {
      ...others,
      ...definedFields({ nodeSelector: old.nodeSelector, affinity: old.affinity }),
    };
  }

  return munged;
}

function onlyAdded(
  next: readonly Toleration[] | undefined,
  old: readonly Toleration[] | undefined,
): boolean {
  return (old ?? []).every((toleration) =>
    (next ?? []).some((each) => {
      const { tolerationSeconds: _a, ...left } = each;
      const { tolerationSeconds: _b, ...right } = toleration;
      return sameJson(left, right);
    }),
  );
}

function validatePodUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  const errors: FieldErrors = [];
  if (pod.spec === old.spec) {
    if (pod.metadata.annotations !== old.metadata.annotations)
      validatePodAnnotations(errors, pod.metadata.annotations, pod.spec, 'metadata.annotations');
    return errors;
  }

  validatePod(errors, pod);
  if ((pod.spec.containers ?? []).length !== old.spec.containers.length) {
    errors.push(forbidden('spec.containers', 'pod updates may not add or remove containers'));
    return errors;
  }

  if ((pod.spec.initContainers ?? []).length !== (old.spec.initContainers ?? []).length) {
    errors.push(forbidden('spec.initContainers', 'pod updates may not add or remove containers'));
    return errors;
  }

  const deadline = pod.spec.activeDeadlineSeconds;
  const oldDeadline = old.spec.activeDeadlineSeconds;
  if (deadline === undefined && oldDeadline !== undefined)
    errors.push(
      invalid(
        'spec.activeDeadlineSeconds',
        null,
        'must not update from a positive integer to nil value',
      ),
    );
  if (deadline !== undefined && oldDeadline !== undefined && deadline > oldDeadline)
    return [
      ...errors,
      invalid(
        'spec.activeDeadlineSeconds',
        deadline,
        'must be less than or equal to previous value',
      ),
    ];
  if (
    pod.spec.tolerations !== old.spec.tolerations &&
    !onlyAdded(pod.spec.tolerations, old.spec.tolerations)
  ) {
    errors.push(
      forbidden(
        'spec.tolerations',
        'existing toleration can not be modified except its tolerationSeconds',
      ),
    );
    validateTolerations(errors, pod.spec.tolerations, 'spec.tolerations');
  }

  const oldGates = old.spec.schedulingGates ?? [];
  for (const [index, { name }] of (pod.spec.schedulingGates ?? []).entries()) {
    if (!oldGates.some((gate) => gate.name === name))
      errors.push(
        forbidden(
          `spec.schedulingGates[${index}].name`,
          `only deletion is allowed, but found new scheduling gate '${name}'`,
        ),
      );
  }

  if (oldGates.length > 0 && !matchesMap(old.spec.nodeSelector, pod.spec.nodeSelector))
    errors.push(
      invalid(
        'spec.nodeSelector',
        pod.spec.nodeSelector,
        'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
      ),
    );

  const munged = withoutAllowedChanges(pod.spec, old.spec, oldGates.length > 0);
  if (!sameJson(munged, old.spec))
    errors.push(forbidden('spec', `${mutableFields}\n${goDiff('PodSpec', old.spec, munged)}`));
  return errors;
}

/** The initial condition of a gated pod. It has no transition time. */
const gated = {
  type: 'PodScheduled',
  status: 'False',
  lastProbeTime: null,
  lastTransitionTime: null,
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
};

export const podKind = declareKind<Pod>({
  kind: 'Pod',
  resource: 'pods',
  shortNames: ['po'],
  categories: ['all'],
  subresources: [
    'attach',
    'binding',
    'ephemeralcontainers',
    'eviction',
    'exec',
    'log',
    'portforward',
    'proxy',
    'resize',
    'status',
  ],
  storagePrefix: 'pods',
  definition: 'io.k8s.api.core.v1.Pod',
  defaults: defaultPod,
  generation: true,
  initialStatus: (pod) => ({
    phase: 'Pending',
    ...((pod.spec.schedulingGates ?? []).length === 0 ? {} : { conditions: [gated] }),
    qosClass: podQosClass(pod.spec),
  }),
  validate: (pod) => {
    const errors: FieldErrors = [];
    validatePod(errors, pod);
    // Ephemeral containers can only be added through the subresource.
    if (pod.spec.ephemeralContainers !== undefined)
      errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
    if (pod.spec.nodeName && pod.spec.schedulingGates !== undefined)
      errors.push(
        forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'),
      );
    return errors;
  },
  validateUpdate: validatePodUpdate,
  validateStatus: podStatusProblems,
  prepareForCreate: (pod, warn) =>
    withAppArmorFields(
      pod.spec.affinity === undefined && pod.spec.topologySpreadConstraints === undefined
        ? pod
        : withOwnLabels(pod),
      warn,
    ),
  prepareForStatusUpdate: (pod, old) => ({
    ...pod,
    metadata: {
      ...pod.metadata,
      ...(old.metadata.ownerReferences === undefined
        ? {}
        : { ownerReferences: old.metadata.ownerReferences }),
    },
    // The QoS class is set once. Restore it if a status update omits it.
    status: {
      ...pod.status,
      qosClass: pod.status?.qosClass ?? old.status?.qosClass ?? podQosClass(pod.spec),
    },
  }),
  columns: columns('Name Ready Status Restarts Age', 'IP Node Nominated_Node Readiness_Gates'),
  row: podRow,
  selectableFields: (pod) => ({
    'spec.nodeName': pod.spec.nodeName ?? '',
    'spec.restartPolicy': pod.spec.restartPolicy ?? '',
    'spec.schedulerName': pod.spec.schedulerName ?? '',
    'spec.serviceAccountName': pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': pod.spec.hostNetwork === true ? 'true' : 'false',
    'status.phase': pod.status?.phase ?? '',
    'status.podIP': pod.status?.podIPs?.[0]?.ip ?? '',
    'status.nominatedNodeName': pod.status?.nominatedNodeName ?? '',
  }),
});
