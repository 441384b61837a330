// The scheduling close-up: filters, scores and preemption.
import { expect, it } from 'vitest';
import type { Decision } from '#programs/control-plane/kube-scheduler/events.ts';
import { choiceModel } from './choice.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const pod = 'shop/web';
const room = (cpuMilli: number, memoryBytes: number) => ({
  allocatable: { cpuMilli: 2000, memoryBytes: 9000 },
  requested: { cpuMilli, memoryBytes },
});

function decide(fields: Partial<Decision>, history = new LiteralHistory()) {
  const empty = { node: '', filters: {}, scores: {}, totals: {}, room: {} };
  const request = { cpuMilli: 500, memoryBytes: 64 };
  history.pod('web').trace('scheduler.decided', { pod, request, ...empty, ...fields });
  return choiceModel(history.snapshot(), { name: 'choice', pod });
}

it('needs a decision', () => {
  expect(
    choiceModel(new LiteralHistory().pod('web').snapshot(), { name: 'choice', pod }),
  ).toBeUndefined();
});

it('shows only the scores that differ', () => {
  const scores = { Fit: { w1: 30, w2: 70 }, Taint: { w1: 300, w2: 300 }, Image: { w1: 0, w2: 0 } };
  expect(
    decide({ node: 'w2', scores, totals: { w1: 330, w2: 370 }, room: { w2: room(100, 7) } }),
  ).toMatchObject({
    plugins: ['Fit'],
    equalPlugins: 1,
    isTie: false,
    isFiltering: false,
    feasible: [
      { name: 'w1', scores: [30], isChosen: false },
      { name: 'w2', scores: [70], isChosen: true, room: { allocatable: 2000, requested: 100 } },
    ],
  });
});

it('lists the winner of a tie among the four best nodes', () => {
  const totals = { w1: 1, w2: 9, w3: 9, w4: 9, w5: 9, w6: 9 };
  const model = decide({ node: 'w6', totals, feasibleCount: 10 });
  expect(model?.feasible.map(({ name }) => name)).toEqual(['w2', 'w3', 'w4', 'w6']);
  expect(model).toMatchObject({ isTie: true, unlisted: { feasible: 6 } });
});

it.each([
  ['cpu', { resource: 'cpuMilli', allocatable: 2000, requested: 1600 }],
  ['memory', { resource: 'memoryBytes', allocatable: 9000, requested: 8950 }],
])('groups nodes that lack %s, and shows the one with the most left', (resource, expected) => {
  const filter = {
    plugin: 'NodeResourcesFit',
    reasons: [`Insufficient ${resource}`],
    unresolvable: false,
  };
  const model = decide({
    node: 'w3',
    filters: { w2: filter, w1: filter },
    room: { w1: room(1600, 8990), w2: room(1900, 8950) },
    refusedCount: 5,
  });
  expect(model?.refused).toMatchObject([{ nodes: { shown: ['w1', 'w2'] }, room: expected }]);
  expect(model?.unlisted.refused).toBe(3);
  expect(model?.verdicts).toEqual({ w1: false, w2: false, w3: true });
});

it.each([
  ['PreferNoSchedule', 'gpu'],
  ['NoExecute', undefined],
])('with a second taint of effect %s, the blocking taint is %s', (effect, taint) => {
  const taints = [
    { key: 'gpu', effect: 'NoSchedule' },
    { key: 'spot', effect },
  ];
  const history = new LiteralHistory().put('Node', 'w1', { spec: { taints } });
  const filters = {
    w1: { plugin: 'TaintToleration', reasons: ['untolerated'], unresolvable: true },
  };
  expect(decide({ filters }, history)).toMatchObject({
    feasible: [],
    refused: [{ taint, room: undefined }],
  });
});

it('names the victims of a preemption', () => {
  const history = new LiteralHistory().trace('scheduler.preempting', {
    pod,
    node: 'w2-k8s',
    victims: ['shop/batch'],
  });
  expect(decide({}, history)?.preemption).toEqual({ node: 'w2', victims: ['batch'] });
});

it('calls no score equal if it has compared only some of the nodes', () => {
  const scores = { Fit: { w1: 30, w2: 70 }, Taint: { w1: 300, w2: 300 } };
  const model = decide({ node: 'w2', scores, totals: { w1: 330, w2: 370 }, feasibleCount: 9 });
  expect(model?.equalPlugins).toBe(0);
});

it('names the taint that the node had at the decision', () => {
  const tainted = (key: string) => ({ spec: { taints: [{ key, effect: 'NoSchedule' }] } });
  const history = new LiteralHistory().put('Node', 'w1', tainted('old'));
  decide(
    { filters: { w1: { plugin: 'TaintToleration', reasons: [], unresolvable: true } } },
    history,
  );
  history.at(1000).put('Node', 'w1', tainted('new'));
  expect(choiceModel(history.snapshot(), { name: 'choice', pod })?.refused).toMatchObject([
    { taint: 'old' },
  ]);
});
