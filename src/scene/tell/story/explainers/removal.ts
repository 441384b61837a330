// What stops applying when the user deletes an object that controls no pods.
import { defineText, defineTexts } from '#text/text.ts';
import { kindAndName } from '../../../model/closeups/match/objects.ts';
import { defineExplainer, deletionOf, nameOf } from '../explainer.ts';
import { isAction, isHelmRecord, type Effect } from '../../../judge/effects/effect.ts';

const texts = defineTexts('explain.removal', {
  HorizontalPodAutoscaler: 'This HPA no longer changes the number of replicas.',
  Service: "The Service's name stops working. Deleting a Service doesn't delete its pods.",
  Ingress: 'The rules of Ingress {{name}} no longer apply.',
  NetworkPolicy:
    'The rules of NetworkPolicy {{name}} no longer apply on nodes that have seen this.',
  ConfigMap:
    "Running containers keep their values, but new pods that require {{name}} can't start.",
  ResourceQuota: 'New objects in the namespace are no longer checked against these limits.',
  PodDisruptionBudget: 'This budget no longer limits evictions.',
  ServiceAccount: "The tokens of ServiceAccount {{name}} stop working, and new pods can't use it.",
  CronJob: 'The CronJob schedules no more Jobs.',
  Pod: "No controller owns pod {{name}}, so Kubernetes won't recreate it.",
});

const recreated = defineText(
  'explain.removal.recreated',
  'The control plane always recreates {{name}}.',
);
export const isBuiltIn = ({ object = '' }: Effect): boolean =>
  /^(ServiceAccount\/.*\/default|Service\/default\/kubernetes|ConfigMap\/.*\/kube-root-ca\.crt)$/.test(
    object,
  );

const byKind = new Map(
  Object.entries({ ...texts, Secret: texts.ConfigMap, LimitRange: texts.ResourceQuota }),
);

export const removal = defineExplainer({
  name: 'removal',
  on: ['write'],
  beat: 'deletion',
  matches: ({ actor, object, workload, pod, data }, { followed }) =>
    actor === 'user' &&
    data.action === 'delete' &&
    // An object that a finalizer holds still applies.
    (data.isGone || data.object.kind === 'Pod') &&
    object === workload &&
    object !== followed.pod &&
    // A static pod, or a custom controller's, counts as its own workload too.
    !pod?.metadata.ownerReferences?.some(({ controller }) => controller) &&
    byKind.has(data.object.kind),
  key: (effect) =>
    isBuiltIn(effect)
      ? 'built-in'
      : (byKind.get(effect.data.object.kind)?.({ name: '' }).key ?? ''),
  *explain([effect], story) {
    if (isBuiltIn(effect)) {
      const sentence = recreated({ name: kindAndName(effect.object ?? '') });
      return yield { at: effect, sentence, closeUp: 'change' };
    }

    const text = byKind.get(effect.data.object.kind);
    if (text !== undefined && !isHelmRecord(effect))
      yield {
        at: effect,
        kind: effect.data.object.kind === 'Pod' ? 'unowned' : undefined,
        sentence: text({ name: nameOf(effect.object) }),
        ...(effect.pod ? { closeUp: 'life' } : deletionOf(effect, story)),
        arrows: [],
      };
  },
});

const mirror = defineTexts('explain.mirror-pod', {
  recreates: 'The kubelet creates {{name}} again, from its manifest file on the node.',
  about:
    "The API server holds only a mirror of a **static pod**. Deleting the mirror doesn't stop the containers.",
});

/** The kubelet restores the mirror of a static pod that the user deleted. */
export const mirrorPod = defineExplainer({
  name: 'mirror-pod',
  on: ['write'],
  beat: 'kubelet',
  matches: (effect, { effects }) =>
    effect.actor === 'kubelet' &&
    isAction(effect, 'create', 'Pod') &&
    effects.some(({ actor, object }) => actor === 'user' && object === effect.object),
  *explain([effect]) {
    const sentence = mirror.recreates({ name: nameOf(effect.object) });
    yield { sentence, about: mirror.about(), closeUp: 'change' };
  },
});
