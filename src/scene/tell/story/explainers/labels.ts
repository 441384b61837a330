// A label does nothing by itself. This shows what a selector for it would match.
import { defineTexts } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { labelTexts } from '../../../model/closeups/match/table.ts';
import { effectsOf, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, lastOf, nameOf } from '../explainer.ts';
import { shortList, spokenName } from '../../../record/names.ts';

const texts = defineTexts('explain.labels', {
  matches: 'The selector `{{selector}}` now matches {{names, and}}.',
  nothing: 'The selector `{{selector}}` no longer matches {{name}}.',
  Pod: "Services, controllers and `kubectl -l` find pods with **selectors**. Relabeling doesn't restart a pod.",
  Node: "A **nodeSelector** or node affinity picks nodes by label at scheduling time. Running pods don't move.",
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
        names === ''
          ? texts.nothing({ selector, name: nameOf(effect.object) })
          : texts.matches({ selector, names }),
      about: texts[kind](),
      at: effect,
      closeUp: kind === 'Pod' ? { name: 'labels', namespace, selector } : 'change',
      arrows: [],
    };
  },
});
