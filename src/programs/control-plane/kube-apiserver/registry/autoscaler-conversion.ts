// Autoscalers are served as v1 and v2 and stored as v2. Fields that v1 lacks are kept in
// annotations, as in pkg/apis/autoscaling/v1/conversion.go, so a v1 client loses no data.
import type {
  HorizontalPodAutoscalerSpec,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
  MetricStatus,
} from '#api/generated/autoscaling-v2.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { fieldsOf, type Fields } from '../admission/plugin.ts';
import type { StoredObject } from '../storage/watch-cache.ts';

const annotation = (name: string): string => `autoscaling.alpha.kubernetes.io/${name}`;
const kept = {
  metrics: annotation('metrics'),
  currentMetrics: annotation('current-metrics'),
  conditions: annotation('conditions'),
  behavior: annotation('behavior'),
};

interface OldSpec extends HorizontalPodAutoscalerSpec {
  readonly targetCPUUtilizationPercentage?: number;
}

interface OldStatus extends HorizontalPodAutoscalerStatus {
  readonly currentCPUUtilizationPercentage?: number;
}

export function autoscalerToStorage(object: StoredObject): StoredObject {
  const {
    [kept.metrics]: others,
    [kept.currentMetrics]: currents,
    [kept.conditions]: conditions,
    [kept.behavior]: behavior,
    ...annotations
  } = object.metadata.annotations ?? {};
  const { targetCPUUtilizationPercentage: target, ...spec } = fieldsOf(
    object['spec'],
  ) as unknown as OldSpec;
  const {
    currentCPUUtilizationPercentage: current,
    currentReplicas = 0,
    ...status
  } = fieldsOf(object['status']) as unknown as OldStatus;
  const metrics = [
    ...read<readonly Fields[]>(others, []).map(
      (metric) => metricFrom(metric, 'target') as unknown as MetricSpec,
    ),
    ...(target === undefined
      ? []
      : [cpu('target', { type: 'Utilization', averageUtilization: target })]),
  ];
  const cpuOnly = current === undefined ? null : [cpu('current', { averageUtilization: current })];
  const currentMetrics =
    currents === undefined
      ? cpuOnly
      : read<readonly Fields[]>(currents, []).map((metric) => metricFrom(metric, 'current'));
  const { annotations: _annotations, ...metadata } = object.metadata;
  return {
    ...object,
    apiVersion: 'autoscaling/v2',
    metadata: Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations },
    spec: {
      ...spec,
      metrics:
        metrics.length === 0
          ? [cpu('target', { type: 'Utilization', averageUtilization: 80 })]
          : metrics,
      ...(behavior === undefined
        ? {}
        : {
            behavior: renamed(
              read<unknown>(behavior, {}),
              (name) => name.charAt(0).toLowerCase() + name.slice(1),
            ),
          }),
    },
    status: {
      ...status,
      desiredReplicas: status.desiredReplicas ?? 0,
      ...omitEmpty({ currentReplicas }),
      currentMetrics,
      ...definedFields({ conditions: conditions === undefined ? undefined : read(conditions, []) }),
    },
  };
}

export function autoscalerFromStorage(object: StoredObject): StoredObject {
  const {
    metrics = [],
    behavior,
    ...spec
  } = fieldsOf(object['spec']) as unknown as HorizontalPodAutoscalerSpec;
  const {
    currentMetrics,
    conditions = [],
    desiredReplicas = 0,
    currentReplicas = 0,
    ...status
  } = fieldsOf(object['status']) as unknown as HorizontalPodAutoscalerStatus;
  const isCpu = ({ type, resource }: MetricSpec | MetricStatus): boolean =>
    type === 'Resource' && resource?.name === 'cpu';
  const others = metrics.filter(
    (metric) => !isCpu(metric) || metric.resource?.target.averageUtilization === undefined,
  );
  const target = metrics.find(isCpu)?.resource?.target.averageUtilization;
  const current = currentMetrics?.find(isCpu)?.resource?.current.averageUtilization;
  const extraAnnotations: Record<string, string> = {};
  if (others.length > 0)
    extraAnnotations[kept.metrics] = JSON.stringify(
      others.map((metric) => metricTo(metric, 'target')),
    );
  if ((currentMetrics ?? []).length > 0)
    extraAnnotations[kept.currentMetrics] = JSON.stringify(
      currentMetrics?.map((metric) => metricTo(metric, 'current')),
    );
  if (behavior !== undefined)
    extraAnnotations[kept.behavior] = JSON.stringify(
      renamed(behavior, (name) => name.charAt(0).toUpperCase() + name.slice(1)),
    );
  if (conditions.length > 0)
    extraAnnotations[kept.conditions] = JSON.stringify(
      conditions.map(({ type, status: holds, lastTransitionTime, reason, message }) => ({
        type,
        status: holds,
        lastTransitionTime,
        reason,
        message,
      })),
    );
  return {
    ...object,
    apiVersion: 'autoscaling/v1',
    metadata:
      Object.keys(extraAnnotations).length === 0
        ? object.metadata
        : {
            ...object.metadata,
            annotations: { ...object.metadata.annotations, ...extraAnnotations },
          },
    spec: { ...spec, ...(target === undefined ? {} : { targetCPUUtilizationPercentage: target }) },
    status: {
      ...status,
      currentReplicas,
      desiredReplicas,
      ...(current === undefined ? {} : { currentCPUUtilizationPercentage: current }),
    },
  };
}

const cpu = (side: 'target' | 'current', amount: object): MetricSpec =>
  ({ type: 'Resource', resource: { name: 'cpu', [side]: amount } }) as unknown as MetricSpec;

/** A hand-written annotation may be invalid. */
function read<T>(text: string | undefined, otherwise: T): T {
  try {
    const value = text === undefined ? otherwise : (JSON.parse(text) as T);
    return typeof value === 'object' &&
      value !== null &&
      Array.isArray(value) === Array.isArray(otherwise)
      ? value
      : otherwise;
  } catch {
    return otherwise;
  }
}

function renamed(value: unknown, rename: (name: string) => string): unknown {
  if (Array.isArray(value)) return value.map((each) => renamed(each, rename));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, each]) => each !== null)
      .map(([name, each]) => [rename(name), renamed(each, rename)]),
  );
}

/** The field for each metric source type, e.g. `resource` for Resource. */
const sources = ['resource', 'containerResource', 'pods', 'object', 'external'] as const;

/** Converts a metric to its flat v1 form. */
function metricTo(metric: MetricSpec | MetricStatus, side: 'target' | 'current'): Fields {
  const source = sources.find((name) => metric[name] !== undefined);
  if (source === undefined) return { type: metric.type };

  const {
    name,
    container,
    metric: about,
    describedObject,
    [side]: amount,
  } = fieldsOf(metric[source]) as Fields & {
    readonly metric?: { readonly name: string; readonly selector?: object };
  };
  const { averageUtilization, averageValue, value } = fieldsOf(amount);
  const fields = {
    target: describedObject,
    name,
    metricName: about?.name,
    [source === 'external' ? 'metricSelector' : 'selector']: about?.selector,
    [`${side}AverageUtilization`]: averageUtilization,
    [source === 'object' ? 'averageValue' : `${side}AverageValue`]: averageValue,
    [`${side}Value`]: value ?? (source === 'object' ? '0' : undefined),
    container,
  };

  return {
    type: metric.type,
    [source]: Object.fromEntries(Object.entries(fields).filter(([, each]) => each !== undefined)),
  };
}

function metricFrom(metric: Fields, side: 'target' | 'current'): Fields {
  const source = sources.find((name) => metric[name] !== undefined);
  if (source === undefined) return { type: metric['type'] ?? '' };

  const old = fieldsOf(metric[source]);
  const averageUtilization = old[`${side}AverageUtilization`];
  const averageValue = old[source === 'object' ? 'averageValue' : `${side}AverageValue`];
  const value = source === 'object' && averageValue !== undefined ? undefined : old[`${side}Value`];
  const selector = old['metricSelector'] ?? old['selector'];
  const type = targetTypeOf(averageUtilization, averageValue);
  const amount = {
    ...(side === 'current' ? {} : { type }),
    ...definedFields({ averageUtilization, averageValue, value }),
  };
  const named =
    old['metricName'] === undefined
      ? {
          name: old['name'],
          ...(old['container'] === undefined ? {} : { container: old['container'] }),
        }
      : { metric: { name: old['metricName'], ...(selector === undefined ? {} : { selector }) } };

  return {
    type: metric['type'],
    [source]: {
      ...(source === 'object' ? { describedObject: old['target'] } : {}),
      ...named,
      [side]: amount,
    },
  };
}

function targetTypeOf(averageUtilization: unknown, averageValue: unknown): string {
  if (averageUtilization !== undefined) return 'Utilization';
  if (averageValue !== undefined) return 'AverageValue';
  return 'Value';
}
