// The side effects of creating or deleting an owner or a namespace.
import { defineTexts } from '#text/text.ts';
import { parseRef } from '../../../model/catalog.ts';
import { isUsersPod, podsOn } from '../../../model/closeups/match/nodes.ts';
import { kindAndName } from '../../../model/closeups/match/objects.ts';
import { effectsOf, isAction, userWrites, type Effect } from '../../../judge/effects/effect.ts';
import {
  kindsAndNamesOf,
  sentenceAbout,
  defineExplainer,
  deletionOf,
  objectsOf,
} from '../explainer.ts';
import { shortList, shortMachine } from '../../../record/names.ts';
import { isBuiltIn } from './removal.ts';
import { terms } from './kinds.ts';

const texts = defineTexts('explain.lifecycle', {
  collects: {
    one: 'The garbage collector deletes one {{kind}} whose owner is deleted or missing.',
    other:
      'The garbage collector deletes {{count}} {{kind}} objects whose owner is deleted or missing.',
  },
  aboutCascade: '**Cascading deletion** follows owner references, one level at a time.',
  stranded: 'For now, the API server still lists {{names, pods}} on {{node}}.',
  sweeps: 'The pod garbage collector removes {{names, pods}} from {{node}}.',
  aboutSweep:
    '**Pod garbage collection** removes pods from nodes that are deleted or marked out of service.',
  empties: 'The namespace controller deletes {{names, pods}} in namespace {{namespace}}.',
  aboutEmpty: 'A **Terminating** namespace accepts no new objects, so nothing is replaced.',
  finalizes: 'No finalizer is left, so the API server removes {{names, and}}.',
  blocked: '{{name}} stays Terminating while it has the finalizer `{{finalizer}}`.',
  didFinalize: 'Finished deleting {{names, and}}',
  furnishes: 'Controllers add {{names, and}} to namespace {{namespace}}.',
  aboutDefaults:
    "Pods can use the **default ServiceAccount** and the cluster's CA certificate to call the API server.",
});

const namespaceOf = ({ object = '' }: Effect) => parseRef(object).namespace;

export const garbageCollection = defineExplainer({
  name: 'garbage-collection',
  on: ['write'],
  beat: 'deletion',
  matches: ({ actor, data }) => actor === 'generic-garbage-collector' && data.action === 'delete',
  key: ({ data }) => data.object.kind,
  *explain(group, story) {
    const { kind } = group[0].data.object;
    yield {
      sentence: texts.collects({ kind, ...objectsOf(group) }),
      about: texts.aboutCascade(),
      ...deletionOf(group[0], story),
    };
  },
});

/** The pod garbage collector looks every 20 seconds, and then waits for another 40. */
const sweepMs = 90_000;

export const podCollection = defineExplainer({
  name: 'pod-collection',
  on: ['write'],
  beat: 'deletion',
  matches: (effect) =>
    effect.actor === 'user'
      ? isAction(effect, 'delete', 'Node')
      : effect.actor === 'pod-garbage-collector' &&
        isAction(effect, 'delete', 'Pod') &&
        effect.pod?.spec.nodeName !== undefined,
  key: ({ actor }) => actor,
  *explain(group, story) {
    const [first] = group;
    const step = { about: texts.aboutSweep(), closeUp: 'change' } as const;
    const name = first.pod?.spec.nodeName ?? first.data.object.metadata.name;
    const node = shortMachine(name);
    if (first.actor !== 'user')
      return yield { ...step, sentence: texts.sweeps({ node, ...objectsOf(group) }) };

    const now = story.at(first);
    const pods = podsOn(now, name);
    const listed = pods.map(({ metadata }) => metadata);
    const sentence = sentenceAbout(listed, now, (names) => texts.stranded({ node, names }));
    if (pods.some(isUsersPod)) yield { ...step, sentence, waitMs: sweepMs };
  },
});

export const namespaceDeletion = defineExplainer({
  name: 'namespace-deletion',
  on: ['write'],
  beat: 'deletion',
  matches: ({ actor, data }) => actor === 'namespace-controller' && data.action === 'delete',
  key: ({ pod }) => (pod === undefined ? 'rest' : 'pods'),
  *explain(group) {
    const own = group.filter((each) => !isBuiltIn(each));
    const [first = group[0], ...rest] = [...own, ...group.filter(isBuiltIn)];
    const neighbors = rest.filter((each) => namespaceOf(each) === namespaceOf(first));
    const names = kindsAndNamesOf([first, ...neighbors]);
    const sentence = texts.empties({ namespace: namespaceOf(first), names });
    yield { sentence, about: texts.aboutEmpty(), object: first.object, closeUp: 'change' };
  },
});

export const finalizers = defineExplainer({
  name: 'finalizers',
  on: ['write'],
  beat: 'deletion',
  matches: ({ actor, data: { action, object, isGone } }) =>
    object.kind !== 'Pod' &&
    (actor === 'user' ? action === 'delete' && !isGone : action === 'finalize'),
  key: ({ data }) => `${data.action} ${data.object.kind}`,
  *explain(group, story) {
    const [{ data, object = '' }] = group;
    const finalizer = data.object.metadata.finalizers?.[0];
    const step = { about: terms.finalizer(), ...deletionOf(group[0], story) };
    if (data.isGone)
      yield { ...step, sentence: texts.finalizes({ names: kindsAndNamesOf(group) }) };
    else if (finalizer)
      yield { ...step, sentence: texts.blocked({ name: kindAndName(object), finalizer }) };
  },
  summarize: ({ data, object = '' }) =>
    data.action === 'finalize' ? { text: texts.didFinalize, name: kindAndName(object) } : undefined,
});

export const namespaceDefaults = defineExplainer({
  name: 'namespace-defaults',
  on: ['write'],
  beat: 'controllers',
  matches: ({ actor, data }) =>
    data.action === 'create' &&
    (actor === 'service-account-controller' || actor === 'root-ca-cert-publisher'),
  *explain(group, { effects, isMainCommand }) {
    // This is a distraction if there's more to explain than a namespace.
    const isInFile = effectsOf(effects, 'kubectl.loaded').some(
      ({ data }) => data.objects.length > 1,
    );
    const written = userWrites(effects);
    if (isInFile || !isMainCommand || written.length > 1) return;

    const objects = group.map(({ object = '' }) => ({ ref: object, uses: [] }));
    const sentence = texts.furnishes({
      // Here the cluster's own objects are the subject, so none of them is merely counted.
      names: shortList(objects.map(({ ref }) => kindAndName(ref))),
      namespace: namespaceOf(group[0]),
    });
    yield { sentence, about: texts.aboutDefaults(), closeUp: { name: 'match', objects } };
  },
});
