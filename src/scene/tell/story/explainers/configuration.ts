// How the values of a ConfigMap or Secret reach containers, and which of them go stale.
import { defineTexts } from '#text/text.ts';
import { referencesOf } from '../../../model/relations.ts';
import { configModel } from '../../../model/closeups/configuration/config.ts';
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
import { isHelmRecord, type Effect } from '../../../judge/effects/effect.ts';

const texts = defineTexts('explain.configuration', {
  stale: "{{pod}} doesn't have the latest values.",
  aboutStale: "Changing a **{{kind}}** doesn't restart the pods that use it.",
  synced: 'The kubelet updates the mounted file in {{pod}}.',
  partlySynced: 'The kubelet updates the mounted file, but not `{{target}}`.',
  aboutSync:
    '**Environment variables** and subPath mounts are set once, when the container starts.',
  outdated: '{{kind}} {{name}} has changed, but `{{target}}` hasn’t.',
  aboutDelay:
    'The kubelet refreshes **mounted files** periodically, so a change can take a minute or more.',
  injects: 'The kubelet fills in {{targets, and}} from {{kind}} {{name}}.',
  aboutDownward:
    "The **downward API** gives a container its own pod's fields, without any API request.",
  did: 'Updated mounted files in {{names, pods}}',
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
    if (stale.length === 0) return;

    yield {
      sentence: texts.stale({ pod: pod.name }),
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
    const stale = model?.uses.shown.find(({ isStale, how }) => isStale && how !== 'file');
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
    // An optional key may be missing.
    const listed = shown.flatMap((use) => (use.value === undefined ? [] : `\`${use.target}\``));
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
    } else if (listed.length > 0)
      yield {
        ...step,
        sentence: texts.injects({ targets, kind: model.kind, name: model.source }),
        about: model.kind === 'Pod' ? texts.aboutDownward() : aboutKind(model.kind),
      };
  }
}
