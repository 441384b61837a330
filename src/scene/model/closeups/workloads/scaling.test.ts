// The autoscaler close-up: load, utilization, replicas and the stabilization window.
import { expect, it } from 'vitest';
import { scalingModel } from './scaling.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const spec = {
  scaleTargetRef: { name: 'api' },
  minReplicas: 2,
  maxReplicas: 9,
  metrics: [{ resource: { name: 'cpu', target: { averageUtilization: 60 } } }],
};
const measured = (
  averageUtilization: number,
  desiredReplicas: number,
  ...conditions: object[]
) => ({
  spec,
  status: {
    currentReplicas: 3,
    desiredReplicas,
    conditions,
    currentMetrics: [{ resource: { name: 'cpu', current: { averageUtilization } } }],
  },
});
const kind = 'HorizontalPodAutoscaler';
const modelOf = (history: LiteralHistory) =>
  scalingModel(history.snapshot(), { name: 'scaling', ref: `${kind}/shop/web` });

it('needs a utilization target', () => {
  expect(
    modelOf(new LiteralHistory().put(kind, 'web', { spec: { ...spec, metrics: [] } })),
  ).toBeUndefined();
});

it('charts the last ten minutes', () => {
  const history = new LiteralHistory().put(kind, 'web', measured(10, 2));
  history.at(50_000).put(kind, 'web', measured(55, 3));
  history.at(201_000).trace('traffic.second', { target: '10.0.0.1', ok: 30, failed: 10 });
  history.at(210_000).put(kind, 'web', measured(140, 7));
  expect(modelOf(history.at(700_000))).toMatchObject({
    workload: 'api',
    target: 60,
    minReplicas: 2,
    maxReplicas: 9,
    waiting: undefined,
    failure: undefined,
    load: [
      { fromMs: 200_000, value: 8 },
      { fromMs: 205_000, value: 0 },
    ],
    use: [
      { fromMs: 100_000, value: 55 },
      { fromMs: 210_000, value: 140 },
    ],
    replicas: [{ value: 3 }, { value: 7 }],
  });
});

it('starts the stabilization window at the first held scale-down', () => {
  const history = new LiteralHistory().put(kind, 'web', measured(55, 3));
  for (const atMs of [15_000, 30_000])
    history
      .at(atMs)
      .put(kind, 'web', measured(5, 3, { type: 'AbleToScale', reason: 'ScaleDownStabilized' }));
  expect(modelOf(history)?.waiting).toEqual({ sinceMs: 15_000, durationMs: 300_000 });
});

it.each([
  ['False', 'why'],
  ['True', undefined],
])('with ScalingActive %s, the failure is %s', (status, failure) => {
  const history = new LiteralHistory().put(
    kind,
    'web',
    measured(0, 0, { type: 'ScalingActive', status, message: 'why' }),
  );
  expect(modelOf(history)).toMatchObject({ failure, replicas: [{ value: 3 }] });
});

it("doesn't wait to scale down at the minimum", () => {
  const held = { type: 'AbleToScale', reason: 'ScaleDownStabilized' };
  const history = new LiteralHistory().put(kind, 'web', measured(0, 2, held));
  expect(modelOf(history)?.waiting).toBeUndefined();
});

it('leaves out the visitors of another application', () => {
  const history = new LiteralHistory()
    .put(kind, 'web', measured(10, 2))
    .put('Service', 'other', { spec: { selector: { app: 'other' } } });
  history.at(1000).trace('traffic.second', { target: 'other.shop', ok: 5, failed: 0 });
  expect(modelOf(history.at(20_000))?.load).toEqual([]);
});
