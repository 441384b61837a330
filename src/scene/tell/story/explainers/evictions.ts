// The Eviction API, which respects disruption budgets, and the kubelet's own evictions, which don't.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { PodDisruptionBudget } from '#api/generated/policy-v1.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { refOf } from '../../../model/catalog.ts';
import { effectsOf, isAction, versionsOf, type Effect } from '../../../judge/effects/effect.ts';
import {
  defineExplainer,
  settingsOfPod,
  keyOf,
  lastOf,
  objectsOf,
  offerKubectl,
  type StoryContext,
} from '../explainer.ts';
import { shortMachine } from '../../../record/names.ts';
import { kindTerms } from './kinds.ts';
import {
  ofBudget,
  ofKubeletEviction,
  ofUnlimitedEviction,
} from '../../../judge/settings/eviction.ts';
import { budgetsOf } from '../../../model/apps/cards.ts';
import { isReady } from '#api/core/pod-state.ts';

const texts = defineTexts('explain.evictions', {
  evicts: 'The API server allows the eviction of {{names, pods}}.',
  retried: 'On a retry, the API server allows the eviction of {{names, pods}}.',
  withinBudget: 'That stays within PodDisruptionBudget {{budget}}.',
  about: 'The **Eviction API** deletes a pod only if disruption budgets allow it.',
  blocked: 'PodDisruptionBudget {{budget}} blocks the eviction of {{names, pods}}.',
  pressure: 'The kubelet on {{node}} evicts {{names, pods}} to free up resources.',
  refused: 'The kubelet on {{node}} rejects new pods, which then show as Evicted.',
  aboutRefused:
    'Until a node under pressure gets its **taint**, the scheduler can still send pods to it.',
  aboutPressure: '**Node-pressure eviction** ignores disruption budgets.',
  dataLost: 'The emptyDir data of {{names, pods}} is lost.',
  did: 'Evicted {{names, pods}}',
  didBlock: 'Refused to evict {{names, pods}}',
});
const offers = defineTexts('offer.evictions', {
  uncordon: 'Uncordon {{node}}',
});

export const didEvict = texts.did;
export const offerUncordon = (node: string) =>
  offerKubectl(offers.uncordon({ node: shortMachine(node) }), `uncordon ${node}`);

/** Adds the data that goes with the pods, to the sentence of an eviction that nobody asked for. */
export function withLostData(sentence: Sentence, evicted: readonly Effect[]): Sentence {
  const losers = evicted.filter(
    ({ pod }) => pod?.status?.startTime && pod.spec.volumes?.some(({ emptyDir }) => emptyDir),
  );

  return losers.length > 0
    ? joinSentences([sentence, texts.dataLost(objectsOf(losers))])
    : sentence;
}

const wasRefused = ({ object }: Effect, { effects }: StoryContext): boolean =>
  effectsOf(effects, 'rejection').some((each) => each.object === object && each.data.code === 429);

export const apiEviction = defineExplainer({
  name: 'api-eviction',
  on: ['write'],
  beat: 'eviction',
  matches: (effect) => effect.data.subresource === 'eviction' && isAction(effect, 'delete', 'Pod'),
  key: (effect, story) => (wasRefused(effect, story) ? 'retry' : ''),
  *explain(group, story) {
    const node = group[0].pod?.spec.nodeName ?? '';
    const app = story.at(group[0]).application();
    const [budget] = app.workloads
      .filter(({ ref }) => ref === group[0].workload)
      .flatMap((workload) => budgetsOf(app, workload));
    const isRetry = wasRefused(group[0], story);
    const evicts = (isRetry ? texts.retried : texts.evicts)(objectsOf(group));
    // A pod that isn't Ready doesn't count against a budget.
    const isWithinBudget = budget && group.every(({ pod }) => pod && isReady(pod));

    yield {
      kind: isRetry ? 'retry' : undefined,
      settings: group.flatMap(({ workload = '' }) => ofUnlimitedEviction(app, workload, node)),
      sentence: isWithinBudget
        ? joinSentences([evicts, texts.withinBudget({ budget: budget.name })])
        : evicts,
      about: texts.about(),
      closeUp: 'change',
      next: offerUncordon(node),
    };
  },
  summarize: () => ({ text: texts.did }),
});

export const blockedEviction = defineExplainer({
  name: 'blocked-eviction',
  on: ['rejection'],
  beat: 'eviction',
  kind: 'stop',
  matches: ({ data }) => data.request.subresource === 'eviction' && data.code === 429,
  *explain(group, story) {
    const snapshot = story.at(lastOf(group));
    const budgetOf = (effect: Effect<'rejection'>) => {
      const labels = snapshot.pod(keyOf(effect))?.pod.metadata.labels;
      const budgets = snapshot.list<PodDisruptionBudget>(
        'PodDisruptionBudget',
        effect.data.request.namespace,
      );

      return budgets.find(({ spec }) => matchesLabelSelector(spec?.selector, labels))?.metadata
        .name;
    };

    const budget = budgetOf(group[0]);
    if (budget === undefined) return;

    const { namespace } = group[0].data.request;
    const ref = refOf('PodDisruptionBudget', namespace, budget);
    const object = snapshot.get<PodDisruptionBudget>('PodDisruptionBudget', namespace, budget);
    yield {
      settings: object && ofBudget({ ref, object }, snapshot.pod(keyOf(group[0]))?.pod),
      sentence: texts.blocked({
        budget,
        ...objectsOf(group.filter((each) => budgetOf(each) === budget)),
      }),
      about: kindTerms.PodDisruptionBudget(),
      object: ref,
      closeUp: 'match',
    };
  },
  summarize: () => ({ text: texts.didBlock, actor: 'kube-apiserver' }),
});

/** The kubelet never admitted the pod, so there was nothing to evict. */
const wasRejected = ({ pod }: Effect): boolean =>
  pod?.status?.message?.startsWith('Pod was rejected') === true;

export function isPressureEviction(effect: Effect<'write'>): boolean {
  const { before, after } = versionsOf(effect, 'Pod');
  const isEvicted = after?.status?.reason === 'Evicted' && before?.status?.reason !== 'Evicted';
  return isEvicted && effect.actor === 'kubelet';
}

export const pressureEviction = defineExplainer({
  name: 'pressure-eviction',
  on: ['write'],
  beat: 'eviction',
  matches: isPressureEviction,
  key: (effect) => (wasRejected(effect) ? 'rejected' : ''),
  *explain(group) {
    const node = shortMachine(group[0].place.machine);
    if (wasRejected(group[0])) {
      const sentence = texts.refused({ node });
      return yield { kind: 'refusal', sentence, about: texts.aboutRefused(), closeUp: 'change' };
    }

    const evicted = group.filter(({ place }) => place.machine === group[0].place.machine);
    yield {
      sentence: withLostData(texts.pressure({ node, ...objectsOf(evicted) }), evicted),
      settings: evicted.flatMap((effect) => settingsOfPod(effect, ofKubeletEviction)),
      about: texts.aboutPressure(),
      closeUp: 'change',
    };
  },
  summarize: () => ({ text: texts.did }),
});
