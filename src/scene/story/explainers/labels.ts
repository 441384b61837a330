// A label does nothing by itself. This shows what a selector for it would match.
import { defineTexts } from '#actions/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { labelTexts } from '../../closeups/match/table.ts';
import { effectsOf, type Effect } from '../effects/effect.ts';
import { defineExplainer, lastOf } from '../explainer.ts';
import { shortList, spokenName } from '../../history/names.ts';

const texts = defineTexts('explain.labels', {
  matches: {
    en: 'The selector `{{selector}}` now matches {{names, and}}.',
    ko: '이제 `{{selector}}` 셀렉터는 {{names, and, 을}} 선택해요.',
  },
  nothing: {
    en: 'The selector `{{selector}}` now matches no {{kind}}.',
    ko: '이제 `{{selector}}` 셀렉터에 맞는 {{kind, kind, 이}} 없어요.',
  },
  Pod: {
    en: "Services, controllers and `kubectl -l` find pods with **selectors**. Relabeling doesn't restart a pod.",
    ko: '서비스, 컨트롤러, `kubectl -l`은 **셀렉터**로 파드를 찾아요. 레이블이 바뀌어도 파드는 재시작되지 않아요.',
  },
  Node: {
    en: "A **nodeSelector** or node affinity picks nodes by label at scheduling time. Running pods don't move.",
    ko: '**nodeSelector**와 노드 어피니티는 스케줄링할 때 레이블로 노드를 골라요. 실행 중인 파드는 옮겨지지 않아요.',
  },
});

/** The first label that was added, or else the first that was removed. */
function changedLabel({ data: { before, object } }: Effect<'write'>): string | undefined {
  const [was, is] = [labelTexts(before?.metadata.labels), labelTexts(object.metadata.labels)];
  return is.find((label) => !was.includes(label)) ?? was.find((label) => !is.includes(label));
}

export const labelChange = defineExplainer({
  name: 'label-change',
  on: ['write'],
  beat: 'config',
  matches: (effect) =>
    effect.actor === 'user' &&
    effect.data.action === 'update' &&
    changedLabel(effect) !== undefined,
  *explain(group, story) {
    const effect = lastOf(group);
    const {
      kind,
      metadata: { namespace = '' },
    } = effect.data.object;
    // If a controller reacted, its own steps explain the label's effect.
    const hasReaction = effectsOf(story.effects, 'write').some(({ actor }) => actor !== 'user');
    if (hasReaction || (kind !== 'Pod' && kind !== 'Node')) return;

    const selector = changedLabel(effect) ?? '';
    const matching = story
      .at(effect)
      .list<ApiObject>(kind, namespace)
      .filter(({ metadata }) => labelTexts(metadata.labels).includes(selector));
    const names = shortList(matching.map(({ metadata }) => spokenName(kind, metadata.name)));
    yield {
      sentence:
        names === '' ? texts.nothing({ selector, kind }) : texts.matches({ selector, names }),
      about: texts[kind](),
      at: effect,
      closeUp: kind === 'Pod' ? { name: 'labels', namespace, selector } : 'change',
      arrows: [],
    };
  },
});
