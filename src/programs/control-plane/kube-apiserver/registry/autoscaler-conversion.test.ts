import { describe, expect, it } from 'vitest';
import type { StoredObject } from '../storage/watch-cache.ts';
import { autoscalerFromStorage, autoscalerToStorage } from './autoscaler-conversion.ts';

const rules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }],
};
const scaler = {
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'web', annotations: { note: 'x' } },
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 1,
    maxReplicas: 5,
    metrics: [
      {
        type: 'Resource',
        resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '100Mi' } },
      },
      {
        type: 'ContainerResource',
        containerResource: {
          name: 'cpu',
          container: 'app',
          target: { type: 'Utilization', averageUtilization: 60 },
        },
      },
      {
        type: 'Pods',
        pods: { metric: { name: 'packets' }, target: { type: 'AverageValue', averageValue: '1k' } },
      },
      {
        type: 'Object',
        object: {
          describedObject: { kind: 'Ingress', name: 'main' },
          metric: { name: 'requests' },
          target: { type: 'Value', value: '10k' },
        },
      },
      {
        type: 'Object',
        object: {
          describedObject: { kind: 'Ingress', name: 'main' },
          metric: { name: 'requests' },
          target: { type: 'AverageValue', averageValue: '2k' },
        },
      },
      {
        type: 'External',
        external: {
          metric: { name: 'queue', selector: { matchLabels: { of: 'a' } } },
          target: { type: 'AverageValue', averageValue: '30' },
        },
      },
      {
        type: 'Resource',
        resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
      },
    ],
    behavior: { scaleUp: rules, scaleDown: { ...rules, tolerance: '50m' } },
  },
  status: {
    currentReplicas: 2,
    desiredReplicas: 2,
    currentMetrics: [
      { type: '' },
      {
        type: 'Resource',
        resource: { name: 'cpu', current: { averageUtilization: 20, averageValue: '40m' } },
      },
    ],
    conditions: [
      {
        type: 'AbleToScale',
        status: 'True',
        lastTransitionTime: '2026-01-01T00:00:00Z',
        reason: 'ReadyForNewScale',
        message: 'recommended size matches current size',
      },
    ],
  },
} as unknown as StoredObject;

describe('autoscalers as v1', () => {
  it('use the fields of v1, and keep the rest in annotations', () => {
    const old = autoscalerFromStorage(scaler);
    expect(old['spec']).toEqual({
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 1,
      maxReplicas: 5,
      targetCPUUtilizationPercentage: 50,
    });
    expect(old['status']).toEqual({
      currentReplicas: 2,
      desiredReplicas: 2,
      currentCPUUtilizationPercentage: 20,
    });

    const { annotations = {} } = old.metadata;
    expect(annotations['autoscaling.alpha.kubernetes.io/current-metrics']).toBe(
      '[{"type":""},{"type":"Resource","resource":{"name":"cpu","currentAverageUtilization":20,"currentAverageValue":"40m"}}]',
    );
    expect(annotations['autoscaling.alpha.kubernetes.io/behavior']).toContain(
      '{"ScaleUp":{"StabilizationWindowSeconds":0,"SelectPolicy":"Max","Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":15}]}',
    );
    expect(annotations['autoscaling.alpha.kubernetes.io/metrics']).toContain(
      '{"type":"Pods","pods":{"metricName":"packets","targetAverageValue":"1k"}}',
    );
  });

  it('come back as they were', () => {
    expect(autoscalerToStorage(autoscalerFromStorage(scaler))).toEqual(scaler);
  });

  it('target 80 % CPU by default', () => {
    const { spec, status } = autoscalerToStorage({
      apiVersion: 'autoscaling/v1',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'a' },
      spec: { maxReplicas: 3 },
    } as unknown as StoredObject) as unknown as { spec: object; status: object };
    expect(spec).toEqual({
      maxReplicas: 3,
      metrics: [
        {
          type: 'Resource',
          resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
        },
      ],
    });
    expect(status).toEqual({ desiredReplicas: 0, currentMetrics: null });
  });
});
