// The fields that a HorizontalPodAutoscaler went by, according to the conditions that it wrote.
import { defineTexts } from '#text/text.ts';
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import { autoscalersOf } from '../../model/apps/cards.ts';
import type { Application } from '../../model/application.ts';
import type { Entry, Ref } from '../../model/catalog.ts';
import { type Field } from '../../model/relations.ts';
import { quote, type Setting } from './setting.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('setting.autoscaling', {
  max: '`{{setting}}` keeps the autoscaler from adding more pods.',
  min: '`{{setting}}` keeps the autoscaler from removing more pods.',
  bound: 'The autoscaler keeps the number of pods within its limit, `{{setting}}`.',
  pace: '`{{setting}}` limits how fast the autoscaler scales.',
  window: '`{{setting}}` makes the autoscaler wait before it scales.',
  utilization:
    'The pods use {{used}}% of their `{{resource}}` request, and the target is `{{setting}}`.',
  value: 'The pods average `{{used}}` of `{{resource}}`, and the target is `{{setting}}`.',
});

type Autoscaler = Entry<HorizontalPodAutoscaler>;

/** By the reason of a condition. */
const limits: Readonly<Record<string, readonly [field: Field, text: typeof texts.max]>> = {
  TooManyReplicas: [['maxReplicas'], texts.max],
  TooFewReplicas: [['minReplicas'], texts.min],
  ScaleUpLimit: [['behavior', 'scaleUp', 'policies'], texts.pace],
  ScaleDownLimit: [['behavior', 'scaleDown', 'policies'], texts.pace],
  ScaleUpStabilized: [['behavior', 'scaleUp', 'stabilizationWindowSeconds'], texts.window],
  ScaleDownStabilized: [['behavior', 'scaleDown', 'stabilizationWindowSeconds'], texts.window],
};

function ofTargets(autoscaler: Autoscaler): Setting[] {
  const { spec, status } = autoscaler.object;

  return (spec?.metrics ?? []).flatMap(({ resource: metric }, index) => {
    const isShare = metric?.target.averageUtilization !== undefined;
    const key = isShare ? 'averageUtilization' : 'averageValue';
    const used = status?.currentMetrics?.[index]?.resource?.current[key];
    if (metric === undefined || used === undefined) return [];

    const text = isShare ? texts.utilization : texts.value;
    return quote(autoscaler, ['spec', 'metrics', index, 'resource', 'target', key], text, {
      used,
      resource: metric.name,
    });
  });
}

function ofLimits(autoscaler: Autoscaler): Setting[] {
  return (autoscaler.object.status?.conditions ?? []).flatMap(({ reason = '' }) => {
    const [path, text] = limits[reason] ?? [];
    if (path === undefined || text === undefined) return [];

    const select = ['spec', ...path.slice(0, -1), 'selectPolicy'];
    const field = valueAt(autoscaler.object, select) === 'Disabled' ? select : ['spec', ...path];
    return valueAt(autoscaler.object, field) === undefined ? [] : quote(autoscaler, field, text);
  });
}

/** For a workload that has just been scaled `from` a number of pods, or that needs more of them. */
export function ofAutoscaling(app: Application, workload: Ref, from?: number): Setting[] {
  return autoscalersOf(app, workload).flatMap((autoscaler) => {
    // Outside of its range, an autoscaler doesn't read its metrics.
    const { minReplicas = 1, maxReplicas = Infinity } = autoscaler.object.spec ?? {};
    if (from !== undefined && (from < minReplicas || from > maxReplicas)) {
      const key = from < minReplicas ? 'minReplicas' : 'maxReplicas';
      return quote(autoscaler, ['spec', key], texts.bound);
    }

    return [...ofTargets(autoscaler), ...ofLimits(autoscaler)];
  });
}
