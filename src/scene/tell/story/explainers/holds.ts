// What a component is not doing yet, and what it is waiting for. That is often the lesson.
import { defineTexts } from '#text/text.ts';
import { shortPod } from '../../../record/names.ts';
import { defineExplainer, isInFocus } from '../explainer.ts';
import { ofKeptPods, ofWaitForPod } from '../../../judge/settings/rollouts.ts';
import { parseRef } from '../../../model/catalog.ts';
import type { Deployment } from '#api/generated/apps-v1.ts';

const texts = defineTexts('explain.hold', {
  'previous-pod': "The StatefulSet controller won't create {{next}} until {{pod}} is available.",
  'updated-pod': "The StatefulSet controller won't update {{next}} until {{pod}} is available.",
  'new-pods': 'The rollout keeps {{count, old pod|old pods}} until a new one becomes available.',
  'old-pods': 'The Deployment controller waits until every old pod has stopped.',
  settings: "The kubelet can't create the container: `{{message}}`.",
  aboutSettings:
    'The container waits with **CreateContainerConfigError**, and the kubelet keeps trying.',
  aboutAvailable:
    'A pod is **available** once it has been Ready for `minReadySeconds`, which is 0 by default.',
});

export const hold = defineExplainer({
  name: 'hold',
  on: ['wait.held'],
  beat: 'rollout',
  kind: 'hold',
  matches: isInFocus,
  key: ({ data, workload }) => `${data.hold.waitsFor} ${workload}`,
  *explain([effect], story) {
    const { hold: held, workload: object } = effect.data;
    const step = { at: effect, object, closeUp: 'rollout' } as const;
    const { kind, namespace, name } = parseRef(object);
    const stored = story
      .at(effect)
      .get<Deployment>(kind === 'StatefulSet' ? kind : 'Deployment', namespace, name);
    const source = stored && { ref: object, object: stored };
    const settings = source && ofWaitForPod(source);
    const about = texts.aboutAvailable();
    switch (held.waitsFor) {
      case 'settings':
        return yield {
          at: effect,
          beat: 'kubelet',
          kind: 'stop',
          sentence: texts.settings({ message: held.message }),
          about: texts.aboutSettings(),
          closeUp: 'start',
        };
      case 'old-pods':
        return yield { ...step, sentence: texts['old-pods']() };
      case 'new-pods':
        return yield {
          ...step,
          sentence: texts['new-pods']({ count: held.oldPods }),
          settings: source && [...ofKeptPods(source), ...ofWaitForPod(source)],
          about,
        };
      default: {
        const sentence = texts[held.waitsFor]({ pod: shortPod(held.pod), next: held.next });
        yield { ...step, beat: 'controllers', closeUp: 'loop', sentence, settings, about };
      }
    }
  },
});
