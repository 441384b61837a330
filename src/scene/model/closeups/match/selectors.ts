// Tables of a selector against the pods of its namespace: Services, policies and budgets.
import { defineTexts } from '#text/text.ts';
import { isReady, isTerminal, isTerminating } from '#api/core/pod-state.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';
import {
  formatSelector,
  mapToSelector,
  matchesSelector,
  toSelector,
  type Selector,
} from '#api/meta/labels.ts';
import { shortMachine } from '../../../record/names.ts';
import { podTile } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';
import { outageOf } from './nodes.ts';
import { labelTexts, tableTexts, type Candidate, type MatchTable } from './table.ts';

const texts = defineTexts('match.selector', {
  pods: 'Pods in {{namespace}}',
  labels: 'Labels',
  noLabel: 'No such label',
  ready: 'Selected and ready',
  unready: 'Selected, not ready',
  off: '{{node}} is powered off',
  cut: '{{node}} is cut off',
  isolated: 'Selected',
});

type MatchResult = Pick<Candidate, 'verdict' | 'result'>;

function selectorTable(
  snapshot: Snapshot,
  namespace: string,
  selector: Selector,
  judge: (pod: Pod) => MatchResult,
): MatchTable {
  const keys = selector.map(({ key }) => key);
  const pods = snapshot.list<Pod>('Pod', namespace).filter((pod) => !isTerminal(pod));
  const candidates = pods.map((pod): Candidate => {
    const tile = podTile(snapshot, pod);
    const values = labelTexts(pod.metadata.labels, keys);
    const row = { name: tile.name, pod: tile, values };
    if (matchesSelector(selector, pod.metadata.labels))
      return { ...row, valuesVerdict: 'good', ...judge(pod) };

    const note = values.length === 0 ? texts.noLabel() : undefined;
    return { ...row, note, verdict: 'neutral', result: tableTexts.unselected() };
  });
  const closeness = ({ verdict, values }: Candidate) =>
    values.length + Number(verdict !== 'neutral');
  candidates.sort((a, b) => closeness(b) - closeness(a));
  return { columns: [texts.pods({ namespace }), texts.labels()], candidates };
}

const termsOf = (selector: Selector): readonly string[] =>
  selector.length === 0 ? ['{}'] : selector.map((term) => formatSelector([term]));

function evaluateReadiness(pod: Pod): MatchResult {
  if (isTerminating(pod)) return { verdict: 'bad', result: tableTexts.terminating() };
  if (!isReady(pod)) return { verdict: 'later', result: texts.unready() };
  return { verdict: 'good', result: texts.ready() };
}

export function serviceTable(snapshot: Snapshot, namespace: string, name: string) {
  const labels = snapshot.get<Service>('Service', namespace, name)?.spec.selector;
  if (labels === undefined) return undefined;

  const selector = mapToSelector(labels);
  const table = selectorTable(snapshot, namespace, selector, (pod) => {
    const node = pod.spec.nodeName ?? '';
    const outage = outageOf(snapshot, node);
    if (outage === undefined) return evaluateReadiness(pod);
    return { verdict: 'bad', result: texts[outage]({ node: shortMachine(node) }) };
  });

  return {
    ...table,
    rule: { kind: 'Service', name, field: 'selector', values: termsOf(selector) },
  };
}

export function policyTable(snapshot: Snapshot, namespace: string, name: string) {
  const spec = snapshot.get<NetworkPolicy>('NetworkPolicy', namespace, name)?.spec;
  if (spec === undefined) return undefined;

  const selector = toSelector(spec.podSelector ?? {});
  const applies = (): MatchResult => ({ verdict: 'good', result: texts.isolated() });
  return {
    ...selectorTable(snapshot, namespace, selector, applies),
    rule: { kind: 'NetworkPolicy', name, field: 'podSelector', values: termsOf(selector) },
  };
}

export function budgetTable(snapshot: Snapshot, namespace: string, name: string) {
  const spec = snapshot.get<PodDisruptionBudget>('PodDisruptionBudget', namespace, name)?.spec;
  if (spec === undefined) return undefined;

  const field = spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
  return {
    ...selectorTable(snapshot, namespace, toSelector(spec.selector), evaluateReadiness),
    rule: { kind: 'PodDisruptionBudget', name, field, values: [String(spec[field] ?? 0)] },
  };
}
