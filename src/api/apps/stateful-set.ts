// StatefulSet: ordered pods with stable names and their own volumes.
import type { FieldError } from '../contract.ts';
import type { StatefulSet, StatefulSetSpec } from '../generated/apps-v1.ts';
import { columns, declareKind, fill, mapField, mapSame } from '../kind.ts';
import { sameJson } from '#lib/equality.ts';
import { defaultTemplate } from '../core/pod-defaults.ts';
import { defaultClaimSpec, validateClaimSpec } from '../core/persistent-volume-claim.ts';
import { age, containerCells } from '../printing/cells.ts';
import {
  checkNonNegative,
  checkText,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { validateSelectorAndTemplate } from './workload.ts';
import { statusCounts } from '../validation/status.ts';
import { invalidGoStruct } from '../core/go-dump.ts';
import { isDns1123Label } from '../meta/names.ts';

function defaultStatefulSet(set: StatefulSet): StatefulSet {
  let spec: StatefulSetSpec = fill(set.spec ?? ({} as StatefulSetSpec), {
    podManagementPolicy: 'OrderedReady',
    serviceName: '',
    replicas: 1,
    revisionHistoryLimit: 10,
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
  });
  spec = mapField(spec, 'persistentVolumeClaimRetentionPolicy', (policy) =>
    fill(policy, { whenDeleted: 'Retain', whenScaled: 'Retain' }),
  );
  spec = mapField(spec, 'ordinals', (ordinals) => fill(ordinals, { start: 0 }));
  spec = mapField(spec, 'updateStrategy', (strategy) => {
    // A strategy with an explicit type gets no default rollingUpdate.
    const next =
      strategy.type === undefined
        ? fill(strategy, { type: 'RollingUpdate', rollingUpdate: {} })
        : strategy;

    return next.type === 'RollingUpdate'
      ? mapField(next, 'rollingUpdate', (update) => fill(update, { partition: 0 }))
      : next;
  });

  const template = defaultTemplate(spec.template);
  if (template !== spec.template) spec = { ...spec, template };
  spec = mapField(spec, 'volumeClaimTemplates', (claims) =>
    mapSame(claims, (claim) => {
      const claimSpec = defaultClaimSpec(claim.spec);
      return claimSpec === claim.spec &&
        claim.apiVersion === 'v1' &&
        claim.kind === 'PersistentVolumeClaim' &&
        claim.status?.phase !== undefined
        ? claim
        : {
            ...claim,
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            spec: claimSpec,
            status: fill(claim.status ?? {}, { phase: 'Pending' }),
          };
    }),
  );

  return spec === set.spec ? set : { ...set, spec };
}

/**
 * The template as the controller completes it: each claim template becomes a volume, and the
 * controller sets the hostname.
 */
function completedTemplate({
  template,
  volumeClaimTemplates = [],
}: StatefulSetSpec): StatefulSetSpec['template'] {
  if (template.spec === undefined) return template;

  const names = [...new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''))];
  const { hostname: _hostname, subdomain: _subdomain, volumes = [], ...spec } = template.spec;
  const claimed = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  return {
    ...template,
    spec: {
      ...spec,
      volumes: [...claimed, ...volumes.filter(({ name }) => !names.includes(name))],
    },
  };
}

/** Immutable fields are validated only on create. */
function validateNewStatefulSet(set: StatefulSet): readonly FieldError[] {
  const errors: FieldErrors = [];
  const { serviceName, volumeClaimTemplates } = set.spec;
  volumeClaimTemplates?.forEach(({ spec = {} }, index) =>
    validateClaimSpec(errors, spec, `spec.volumeClaimTemplates[${index}].spec`),
  );
  if (serviceName) checkText(errors, serviceName, 'spec.serviceName', isDns1123Label);
  return [...errors, ...validateStatefulSet(set)];
}

function validateStatefulSet({ spec }: StatefulSet): readonly FieldError[] {
  const errors: FieldErrors = [];
  const policy = spec.podManagementPolicy;
  if (!policy) errors.push(required('spec.podManagementPolicy'));
  else if (policy !== 'OrderedReady' && policy !== 'Parallel')
    errors.push(
      invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"),
    );

  const strategy = spec.updateStrategy;
  if (!strategy?.type) errors.push(required('spec.updateStrategy'));
  else if (strategy.type === 'OnDelete') {
    if (strategy.rollingUpdate !== undefined)
      errors.push(
        invalidGoStruct(
          'spec.updateStrategy.rollingUpdate',
          'PartitionedUpdate',
          strategy.rollingUpdate,
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      );
  } else if (strategy.type === 'RollingUpdate')
    checkNonNegative(
      errors,
      strategy.rollingUpdate?.partition,
      'spec.updateStrategy.rollingUpdate.partition',
    );
  else
    errors.push(
      invalidGoStruct(
        'spec.updateStrategy',
        'StatefulSetStrategy',
        strategy,
        "must be 'RollingUpdate' or 'OnDelete'",
      ),
    );
  for (const name of ['whenDeleted', 'whenScaled'] as const) {
    const value = spec.persistentVolumeClaimRetentionPolicy?.[name];
    if (value !== undefined && value !== 'Retain' && value !== 'Delete')
      errors.push(
        notSupported(`spec.persistentVolumeClaimRetentionPolicy.${name}`, value, [
          'Retain',
          'Delete',
        ]),
      );
  }

  checkNonNegative(errors, spec.replicas, 'spec.replicas');
  checkNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  checkNonNegative(errors, spec.ordinals?.start, 'spec.ordinals.start');
  validateSelectorAndTemplate(errors, 'statefulset', spec.selector, completedTemplate(spec));
  return errors;
}

const mutable = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
];
const immutableText =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

export const statefulSetKind = declareKind<StatefulSet>({
  group: 'apps',
  kind: 'StatefulSet',
  resource: 'statefulsets',
  shortNames: ['sts'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  storagePrefix: 'statefulsets',
  definition: 'io.k8s.api.apps.v1.StatefulSet',
  nameRule: 'label',
  generation: true,
  initialStatus: () => ({ replicas: 0, availableReplicas: 0 }),
  defaults: defaultStatefulSet,
  validate: validateNewStatefulSet,
  validateStatus: statusCounts(
    'replicas readyReplicas currentReplicas updatedReplicas availableReplicas observedGeneration collisionCount',
    'readyReplicas currentReplicas updatedReplicas availableReplicas',
    'cannot be greater than status.readyReplicas',
  ),
  validateUpdate: (next, old) => {
    const errors: FieldErrors = [...validateStatefulSet(next)];
    const fixed = (spec: StatefulSetSpec): object =>
      Object.fromEntries(Object.entries(spec).filter(([key]) => !mutable.includes(key)));
    if (!sameJson(fixed(next.spec), fixed(old.spec))) errors.push(forbidden('spec', immutableText));
    return errors;
  },
  columns: columns('Name Ready Age', 'Containers Images'),
  row: (set, nowMs) => [
    set.metadata.name,
    `${set.status?.readyReplicas ?? 0}/${set.spec.replicas ?? 0}`,
    age(set, nowMs),
    ...containerCells(set.spec.template?.spec),
  ],
});
