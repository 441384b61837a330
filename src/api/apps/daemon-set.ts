// DaemonSet: runs a pod on every eligible node.
import type { FieldError } from '../contract.ts';
import type { DaemonSet, DaemonSetSpec, DaemonSetUpdateStrategy } from '../generated/apps-v1.ts';
import { columns, declareKind, fill, mapField } from '../kind.ts';
import { sameJson } from '#lib/equality.ts';
import { formatLabelSelector } from '../meta/labels.ts';
import { defaultTemplate } from '../core/pod-defaults.ts';
import { templateGenerationAnnotation } from '../meta/well-known.ts';
import { age, containerCells, formatLabels } from '../printing/cells.ts';
import {
  checkNonNegative,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { immutableField } from '../validation/metadata.ts';
import {
  checkNotOver100,
  checkNumberOrPercent,
  isZeroAmount,
  unknownStrategy,
  validateSelectorAndTemplate,
} from './workload.ts';
import { statusCounts } from '../validation/status.ts';

function defaultStrategy(strategy: DaemonSetUpdateStrategy | undefined): DaemonSetUpdateStrategy {
  const next = fill(strategy ?? {}, { type: 'RollingUpdate' });
  if (next.type !== 'RollingUpdate')
    return mapField(next, 'rollingUpdate', (update) =>
      fill(update, { maxUnavailable: 0, maxSurge: 0 }),
    );

  const rollingUpdate = fill(next.rollingUpdate ?? {}, { maxUnavailable: 1, maxSurge: 0 });
  return rollingUpdate === next.rollingUpdate ? next : { ...next, rollingUpdate };
}

function defaultDaemonSet(set: DaemonSet): DaemonSet {
  const filled = fill(set.spec ?? ({} as DaemonSetSpec), { revisionHistoryLimit: 10 });
  const updateStrategy = defaultStrategy(filled.updateStrategy);
  const template = defaultTemplate(filled.template);
  const spec =
    updateStrategy === filled.updateStrategy && template === filled.template
      ? filled
      : { ...filled, updateStrategy, template };

  return spec === set.spec ? set : { ...set, spec };
}

function validateDaemonSet({ spec }: DaemonSet): readonly FieldError[] {
  const errors: FieldErrors = [];
  validateSelectorAndTemplate(errors, 'daemonset', spec.selector, spec.template);
  checkNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  checkNonNegative(errors, spec.revisionHistoryLimit, 'spec.revisionHistoryLimit');

  const strategy = spec.updateStrategy;
  if (strategy?.type === 'RollingUpdate') {
    const at = 'spec.updateStrategy.rollingUpdate';
    if (strategy.rollingUpdate === undefined) errors.push(required(at));

    const { maxUnavailable, maxSurge } = strategy.rollingUpdate ?? {};
    checkNumberOrPercent(errors, maxUnavailable, `${at}.maxUnavailable`);
    checkNumberOrPercent(errors, maxSurge, `${at}.maxSurge`);
    checkNotOver100(errors, maxUnavailable, `${at}.maxUnavailable`);
    checkNotOver100(errors, maxSurge, `${at}.maxSurge`);
    if (!isZeroAmount(maxUnavailable) && !isZeroAmount(maxSurge))
      errors.push(
        invalid(`${at}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'),
      );
    if (isZeroAmount(maxUnavailable) && isZeroAmount(maxSurge))
      errors.push(required(`${at}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
  } else if (strategy?.type !== 'OnDelete')
    errors.push(unknownStrategy('spec.updateStrategy', strategy, ['RollingUpdate', 'OnDelete']));
  return errors;
}

/** Sets the template generation, a server-managed annotation since apps/v1. */
function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  return {
    ...set,
    metadata: {
      ...set.metadata,
      annotations: {
        ...set.metadata.annotations,
        [templateGenerationAnnotation]: String(generation),
      },
    },
  };
}

const templateGenerationOf = ({ metadata }: DaemonSet): number =>
  Math.max(1, Number(metadata.annotations?.[templateGenerationAnnotation]) || 1);

export const daemonSetKind = declareKind<DaemonSet>({
  group: 'apps',
  kind: 'DaemonSet',
  resource: 'daemonsets',
  shortNames: ['ds'],
  categories: ['all'],
  subresources: ['status'],
  storagePrefix: 'daemonsets',
  definition: 'io.k8s.api.apps.v1.DaemonSet',
  generation: true,
  initialStatus: () => ({
    currentNumberScheduled: 0,
    numberMisscheduled: 0,
    desiredNumberScheduled: 0,
    numberReady: 0,
  }),
  prepareForCreate: (set) => withTemplateGeneration(set, templateGenerationOf(set)),
  prepareForUpdate: (next, old) =>
    withTemplateGeneration(
      next,
      templateGenerationOf(old) + (sameJson(next.spec.template, old.spec.template) ? 0 : 1),
    ),
  defaults: defaultDaemonSet,
  validate: validateDaemonSet,
  validateStatus: statusCounts(
    'currentNumberScheduled numberMisscheduled desiredNumberScheduled numberReady observedGeneration updatedNumberScheduled numberAvailable numberUnavailable collisionCount',
  ),
  validateUpdate: (next, old) => {
    const errors: FieldErrors = [...validateDaemonSet(next)];
    immutableField(errors, next.spec.selector, old.spec.selector, 'spec.selector');
    return errors;
  },
  columns: columns(
    'Name Desired# Current# Ready# Up-to-date# Available# Node_Selector Age',
    'Containers Images Selector',
  ),
  row: (set, nowMs) => {
    const { spec, status } = set;
    return [
      set.metadata.name,
      status?.desiredNumberScheduled ?? 0,
      status?.currentNumberScheduled ?? 0,
      status?.numberReady ?? 0,
      status?.updatedNumberScheduled ?? 0,
      status?.numberAvailable ?? 0,
      formatLabels(spec.template?.spec?.nodeSelector),
      age(set, nowMs),
      ...containerCells(spec.template?.spec),
      formatLabelSelector(spec.selector),
    ];
  },
});
