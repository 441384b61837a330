// The Deployment controller manages ReplicaSets, and the autoscaler manages the replica count.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Deployment, ReplicaSet } from '#api/generated/apps-v1.ts';
import { sameJson } from '#lib/equality.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { findProblems } from '../../../judge/diagnosis/find-problems.ts';
import { parseRef, type Ref } from '../../../model/catalog.ts';
import { rolloutModel } from '../../../model/closeups/workloads/rollout.ts';
import { effectsOf, isAction, versionsOf, type Effect } from '../../../judge/effects/effect.ts';
import {
  defineExplainer,
  justBefore,
  isInFocus,
  lastOf,
  nameOf,
  offerKubectl,
  type StoryContext,
} from '../explainer.ts';
import { kindTerms } from './kinds.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { stateStep } from '../states/states.ts';
import { aboutStandIn } from '../states/workloads.ts';
import { shortList } from '../../../record/names.ts';
import { ofAutoscaling } from '../../../judge/settings/autoscaling.ts';
import {
  ofFinishedRollout,
  ofPartition,
  ofScaleDown,
  ofSurge,
  setsOf,
} from '../../../judge/settings/rollouts.ts';
import type { Setting } from '../../../judge/settings/setting.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.rollout', {
  first: 'The Deployment controller sees the new Deployment and creates a ReplicaSet.',
  missing: 'The Deployment controller creates a ReplicaSet for the current pod template.',
  several: 'The Deployment controller creates ReplicaSets for {{names, and}}.',
  another: 'The pod template changed, so the Deployment controller creates a new ReplicaSet.',
  reuses: 'The Deployment controller scales up the ReplicaSet that already has this template.',
  scales: 'The Deployment controller scales ReplicaSet {{name}} from {{from}} to {{to, pod|pods}}.',
  scalesCurrent:
    'The Deployment controller scales the {{name}} ReplicaSet from {{from}} to {{to, pod|pods}}.',
  aboutSurge:
    'A **rolling update** replaces pods gradually. Here, maxSurge allows {{maxPods, pod|pods}} in total.',
  aboutUnavailable:
    'Old pods stop only as fast as **maxUnavailable** allows. Here, {{minReady, pod|pods}} must stay ready.',
  aboutAssumed:
    "Terrarium doesn't know `{{image}}`. It assumes that any tag of it exists, and runs a **stand-in**.",
  aboutRecreate: 'The **Recreate** strategy stops all old pods before it starts a new one.',
  complete: 'The rollout is complete, with {{count, updated pod|updated pods}} available.',
  aboutHistory:
    'By default, an old ReplicaSet is kept at zero replicas, so that you can **roll back**.',
  partition: 'A rolling update skips the pods numbered below {{partition}}.',
  aboutPartition: 'A **partition** limits a rolling update to the pods from that ordinal up.',
  autoscales: 'The HPA controller scales {{name}} from {{from}} to {{to, replica|replicas}}.',
  did: 'Scaled {{names, and}}',
});
const offers = defineTexts('offer.rollout', {
  undo: 'Roll back {{name}}',
});

const replicasOf = (object: ApiObject | undefined) => Number(valueAt(object, ['spec', 'replicas']));

/** Whether this story has changed a field of the effect's Deployment. */
const hasChanged = (field: 'template' | 'paused', { workload }: Effect, story: StoryContext) =>
  effectsOf(story.effects, 'write').some((each) => {
    const { before, after } = versionsOf(each, 'Deployment');
    if (each.object !== workload || before === undefined || after === undefined) return false;
    return !sameJson(before.spec[field], after.spec[field]);
  });

const isRollout = (effect: Effect, story: StoryContext): boolean =>
  hasChanged('template', effect, story) || hasChanged('paused', effect, story);

/** Whether another ReplicaSet of the Deployment has pods, as in a rollout that began earlier. */
function hasOtherPods(effect: Effect<'write'>, story: StoryContext): boolean {
  const { namespace = '', uid, ownerReferences: [owner] = [] } = effect.data.object.metadata;
  return story
    .at(effect)
    .list<ReplicaSet>('ReplicaSet', namespace)
    .filter(
      ({ metadata }) => metadata.uid !== uid && metadata.ownerReferences?.[0]?.uid === owner?.uid,
    )
    .some((set) => replicasOf(set) > 0 || (set.status?.replicas ?? 0) > 0);
}

/** Whether a rollback would restore something that worked. */
function wasWorking(ref: Ref, { root, at }: StoryContext): boolean {
  const app = at(justBefore(root)).application();
  const deployment = app.catalog.find(ref)?.object as Deployment | undefined;
  if (deployment === undefined || !isComplete(deployment)) return false;

  const needed = [parseRef(ref).namespace, 'kube-system'];
  return findProblems(app, 0).every(
    ({ level, object }) => level !== 'broken' || !needed.includes(parseRef(object).namespace),
  );
}

/** The limit that let the controller resize a ReplicaSet during a rollout. */
function limitOf(effect: Effect<'write'>, story: StoryContext): readonly Setting[] {
  const { namespace, name } = parseRef(effect.workload ?? '');
  const app = story.at(effect).application();
  const deployment = app.catalog.get('Deployment', namespace, name);
  const { before, object } = effect.data;
  if (deployment === undefined) return [];
  if (replicasOf(object) > (replicasOf(before) || 0)) return ofSurge(deployment);

  // Failed pods are stopped regardless of any limit.
  const wasServing = Boolean(valueAt(before, ['status', 'readyReplicas']));
  return wasServing ? ofScaleDown(deployment, setsOf(app, deployment)) : [];
}

export const replicaSets = defineExplainer({
  name: 'replica-sets',
  on: ['write'],
  beat: 'controllers',
  matches: ({ actor, data }) =>
    actor === 'deployment-controller' &&
    data.object.kind === 'ReplicaSet' &&
    replicasOf(data.before) !== replicasOf(data.object),
  // A repair follows no workload of its own, and may let a whole application go on at once.
  key: ({ object = '', earlierInput, data }) =>
    earlierInput && data.action === 'create' ? String(earlierInput.root.id) : object,
  *explain(group, story) {
    const names = [...new Set(group.map(({ workload }) => nameOf(workload)))];
    if (names.length > 1)
      return yield {
        sentence: texts.several({ names: shortList(names) }),
        about: kindTerms.ReplicaSet(),
        closeUp: undefined,
      };

    const [effect] = group;
    const { workload: ref = '', data } = effect;
    const rolls = isRollout(effect, story) || hasOtherPods(effect, story);
    if (!isInFocus(effect, story) && !rolls) return;

    const { name } = parseRef(ref);
    const change = {
      name: nameOf(effect.object),
      from: replicasOf(data.before),
      to: replicasOf(data.object),
    };
    const isNew = data.action === 'create';
    if (!rolls) {
      const isFirst = effectsOf(story.effects, 'write').some(
        (each) => each.object === ref && each.data.action === 'create',
      );
      const created = isFirst ? texts.first() : texts.missing();
      const decision: Decision = isNew
        ? { says: 'new-set', name: change.name, replicas: change.to }
        : { says: 'scale-set', ...change };

      return yield {
        at: effect,
        sentence: isNew ? created : texts.scalesCurrent({ ...change, name }),
        about: kindTerms.ReplicaSet(),
        closeUp: { name: 'loop', decision },
        isRoutine: isFirst,
      };
    }

    const creates = hasChanged('template', effect, story) ? texts.another() : texts.missing();
    const isReused = replicasOf(data.before) === 0;
    const resizes = isReused ? texts.reuses() : texts.scales(change);
    const limits = rolloutModel(story.at(effect), { name: 'rollout', ref })?.limits;
    const shrinks = replicasOf(data.object) < replicasOf(data.before);
    const aboutLimit = shrinks ? texts.aboutUnavailable : texts.aboutSurge;
    // The picture counts pods, so it doesn't show a change to a ReplicaSet whose pods have failed.
    const isUnseen = shrinks && !valueAt(data.before, ['status', 'readyReplicas']);
    const rollBack = offerKubectl(offers.undo({ name }), `rollout undo deployment/${name}`, ref);
    yield {
      at: effect,
      beat: 'rollout',
      sentence: isNew ? creates : resizes,
      settings: limitOf(effect, story),
      about: limits === undefined ? texts.aboutRecreate() : aboutLimit(limits),
      ...(isUnseen ? { closeUp: 'change' } : { object: ref, closeUp: 'rollout' }),
      next: isNew && wasWorking(ref, story) ? rollBack : undefined,
    };
  },
  summarize: ({ data }) => (data.action === 'update' ? { text: texts.did } : undefined),
});

function isComplete({ metadata, spec, status = {} }: Deployment): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.availableReplicas];
  return (
    status.observedGeneration === metadata.generation &&
    counts.every((count) => count === spec.replicas)
  );
}

/** A real rollout to a made-up image would fail, so the story says why this one didn't. */
function aboutAssumedImage(effect: Effect, story: StoryContext): Sentence | undefined {
  const started = effectsOf(story.effects, 'kubelet.container-started');
  const pod = started.findLast(({ workload }) => workload === effect.workload)?.pod;
  const image = pod && aboutStandIn(pod, story.at(effect))?.params['image'];
  return typeof image === 'string' ? texts.aboutAssumed({ image }) : undefined;
}

export const rolloutComplete = defineExplainer({
  name: 'rollout-complete',
  on: ['write'],
  beat: 'ready',
  matches(effect, story) {
    const { after } = versionsOf(effect, 'Deployment');
    const hasScaled = () =>
      story.effects.some(
        ({ object, workload }) => workload === effect.workload && object?.startsWith('ReplicaSet/'),
      );

    return after !== undefined && isComplete(after) && hasScaled() && isRollout(effect, story);
  },
  key: ({ object = '' }) => object,
  *explain([effect], story) {
    const { after } = versionsOf(effect, 'Deployment');
    yield {
      at: effect,
      settings: after && ofFinishedRollout({ ref: effect.object ?? '', object: after }),
      sentence: texts.complete({ count: replicasOf(effect.data.object) }),
      about: aboutAssumedImage(effect, story) ?? texts.aboutHistory(),
      closeUp: 'rollout',
    };
  },
});

export const partitionedUpdate = defineExplainer({
  name: 'partitioned-update',
  on: ['write'],
  beat: 'rollout',
  matches: (effect) => effect.actor === 'user' && isAction(effect, 'update', 'StatefulSet'),
  *explain(group) {
    const effect = lastOf(group);
    const partition = versionsOf(effect, 'StatefulSet').after?.spec.updateStrategy?.rollingUpdate
      ?.partition;
    if (partition)
      yield {
        at: effect,
        sentence: texts.partition({ partition }),
        settings: ofPartition({ ref: effect.object ?? '', object: effect.data.object }),
        about: texts.aboutPartition(),
        closeUp: 'change',
      };
  },
});

const statusDelayMs = 100;

export const autoscaling = defineExplainer({
  name: 'autoscaling',
  on: ['write'],
  beat: 'controllers',
  matches: ({ actor, data }) =>
    actor === 'user'
      ? data.object.kind === 'HorizontalPodAutoscaler' && !data.isGone
      : actor === 'horizontal-pod-autoscaler' && data.subresource === 'scale',
  // Each new size is a decision of its own.
  key: ({ actor, data }) => (actor === 'user' ? actor : String(replicasOf(data.object))),
  *explain([effect], story) {
    const { data, object: ref = '' } = effect;
    if (effect.actor !== 'user') {
      const about = kindTerms.HorizontalPodAutoscaler();
      const params = {
        name: nameOf(ref),
        from: replicasOf(data.before),
        to: replicasOf(data.object),
      };

      // The autoscaler writes its reasons into its status just after it has scaled.
      const app = story.at({ atMs: effect.atMs + statusDelayMs }).application();
      const settings = ofAutoscaling(app, ref, params.from);
      const sentence = texts.autoscales(params);
      return yield { kind: 'pod-autoscaler', sentence, settings, about, closeUp: 'change' };
    }

    const state = stateStep(ref, effect, story);
    if (state === undefined) return;

    const closeUp = state.closeUp === 'scaling' ? 'scaling' : 'change';
    yield { ...state, closeUp, arrows: [], waitMs: 35_000 };
  },
  summarize: ({ actor }) => (actor === 'user' ? undefined : { text: texts.did }),
});
