// How the values of a ConfigMap or Secret reach containers, and which of them go stale.
import { defineTexts } from '#actions/text.ts';
import { referencesOf } from '../../view/relations.ts';
import { configModel } from '../../closeups/config.ts';
import {
  defineExplainer,
  isFollowed,
  keyOf,
  nameOf,
  type Draft,
  type StoryContext,
} from '../explainer.ts';
import { stateStep } from '../states/states.ts';
import { podElementId } from '../story.ts';
import { aboutKind } from './kinds.ts';
import { isHelmRecord, type Effect } from '../effects/effect.ts';

const texts = defineTexts('explain.configuration', {
  stale: {
    en: "{{pod}} keeps running and doesn't see the change yet.",
    ko: '{{pod, 은}} 계속 실행 중이고, 아직 변경이 반영되지 않았어요.',
  },
  unaffected: {
    en: "The values that {{pod}} reads haven't changed.",
    ko: '{{pod, 이}} 읽는 값은 바뀌지 않았어요.',
  },
  aboutStale: {
    en: "Changing a **{{kind}}** doesn't restart the pods that use it.",
    ko: '**{{kind, kind}}** 내용을 바꿔도 이를 사용하는 파드는 재시작되지 않아요.',
  },
  synced: {
    en: 'The kubelet updates the mounted file in {{pod}}.',
    ko: 'kubelet이 {{pod}}에 마운트된 파일을 갱신해요.',
  },
  partlySynced: {
    en: 'The kubelet updates the mounted file. `{{target}}` keeps the old value.',
    ko: 'kubelet이 마운트된 파일을 갱신해요. `{{target}}`에는 이전 값이 남아요.',
  },
  aboutSync: {
    en: '**Environment variables** and subPath mounts are set once, when the container starts.',
    ko: '**환경 변수**와 subPath 마운트는 컨테이너가 시작할 때 한 번만 설정돼요.',
  },
  outdated: {
    en: '{{kind}} {{name}} has changed, but `{{target}}` hasn’t.',
    ko: '{{kind, kind}} {{name, 은}} 바뀌었지만 `{{target}}` 값은 아직 그대로예요.',
  },
  aboutDelay: {
    en: 'The kubelet refreshes **mounted files** periodically, so a change can take a minute or more.',
    ko: 'kubelet은 **마운트된 파일**을 주기적으로 갱신해서 반영까지 1분 넘게 걸릴 수 있어요.',
  },
  injects: {
    en: 'The container gets {{targets, and}} from {{kind}} {{name}}.',
    ko: '컨테이너가 {{kind, kind}} {{name}}에서 {{targets, and}} 값을 받아요.',
  },
  aboutDownward: {
    en: "The **downward API** gives a container its own pod's fields, without any API request.",
    ko: '**다운워드 API**를 쓰면 컨테이너가 API 서버에 요청하지 않고도 자기 파드의 필드를 읽을 수 있어요.',
  },
  did: { en: 'Updated mounted files in {{names, and}}', ko: '{{names, and}}의 마운트된 파일 갱신' },
});

/** The kubelet refreshes volumes every 60 to 90 seconds. */
const syncMs = 100_000;

export const configChange = defineExplainer({
  name: 'config-change',
  on: ['write'],
  beat: 'config',
  matches: ({ actor, data }, { followed }) =>
    actor === 'user' &&
    ['ConfigMap', 'Secret'].includes(data.object.kind) &&
    (data.action === 'update' || followed.workload === undefined),
  key: ({ object = '', data }) => (data.action === 'update' ? object : ''),
  *explain([effect], story) {
    const { object: ref = '' } = effect;
    const model = configModel(story.at(effect), { name: 'config', ref });
    if (model === undefined || isHelmRecord(effect)) return;

    const { kind, pod, uses } = model;
    if (pod === undefined) {
      const unused = stateStep(ref, effect, story);
      if (unused !== undefined) yield { ...unused, arrows: [] };
      return;
    }

    if (effect.data.action !== 'update') return;

    const stale = uses.shown.filter(({ isStale }) => isStale);
    yield {
      sentence: (stale.length > 0 ? texts.stale : texts.unaffected)({ pod: pod.name }),
      about: texts.aboutStale({ kind }),
      at: effect,
      closeUp: 'config',
      highlighted: [podElementId(pod.key)],
      arrows: [],
      waitMs: stale.some(({ how }) => how === 'file') ? syncMs : 0,
    };
  },
});

export const volumeRefresh = defineExplainer({
  name: 'volume-refresh',
  on: ['kubelet.volume-updated'],
  beat: 'config',
  matches: ({ data }, { effects }) =>
    effects.some(({ object = '' }) => data.sources.includes(object)),
  *explain([effect], story) {
    const ref =
      story.effects.findLast(({ object = '' }) => effect.data.sources.includes(object))?.object ??
      '';
    const model = configModel(story.at(effect), { name: 'config', ref, pod: keyOf(effect) });
    const stale = model?.uses.shown.find(({ isStale }) => isStale);
    const sentence = stale
      ? texts.partlySynced({ target: stale.target })
      : texts.synced({ pod: nameOf(effect.object) });
    const about = stale ? texts.aboutSync() : texts.aboutDelay();
    yield { at: effect, object: ref, closeUp: 'config', sentence, about };
  },
  summarize: () => ({ text: texts.did }),
});

export const configInjection = defineExplainer({
  name: 'config-injection',
  on: ['kubelet.container-started'],
  beat: 'kubelet',
  matches: (effect, story) =>
    isFollowed(effect, story) && effect.pod?.spec.containers.at(-1)?.name === effect.data.container,
  explain: ([effect], story) => configSteps(effect, story),
});

/**
 * Where the values in a pod's containers come from. With `text`, only the values that appear in it.
 */
export function* configSteps(effect: Effect, story: StoryContext, text?: string): Iterable<Draft> {
  const { pod } = effect;
  const refs = new Set((pod ? referencesOf(pod) : []).map(({ target }) => target));
  const sources = [...refs].filter(
    (ref) => /^(ConfigMap|Secret)\//.test(ref) && !ref.endsWith('/kube-root-ca.crt'),
  );

  for (const ref of [...sources.slice(0, 2), `Pod/${keyOf(effect)}`]) {
    const step = { at: effect, object: ref, closeUp: 'config' } as const;
    const model = configModel(story.at(effect), { name: 'config', ref, pod: keyOf(effect) });
    const { shown = [], more = 0 } = model?.uses ?? {};
    const listed = shown.map((use) => `\`${use.target}\``);
    const targets = (more > 0 ? [...listed, `+${more}`] : listed).join(', ');
    const isMentioned = model?.uses.shown.some(
      (use) => text?.includes(use.target.replace(/(.)\/[^/]*$/, '$1')) ?? true,
    );
    const stale = model?.uses.shown.find(({ isStale }) => isStale);
    if (model === undefined || !isMentioned) continue;
    if (stale !== undefined) {
      const sentence = texts.outdated({
        target: stale.target,
        kind: model.kind,
        name: model.source,
      });
      const about = stale.how === 'file' ? texts.aboutDelay() : texts.aboutSync();
      yield { ...step, sentence, about };
    } else if (targets)
      yield {
        ...step,
        sentence: texts.injects({ targets, kind: model.kind, name: model.source }),
        about: model.kind === 'Pod' ? texts.aboutDownward() : aboutKind(model.kind),
      };
  }
}
