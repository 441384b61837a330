// Claims and volumes: waiting, provisioning, binding and reclaiming.
import { defineTexts } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { refOf, type Ref } from '../../../model/catalog.ts';
import { withoutUsual } from '../../../model/closeups/usual-values.ts';
import { summarizeWrite } from '../cause-tree.ts';
import { isAction, versionsOf, userWrites, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, nameOf } from '../explainer.ts';
import { stateStep } from '../states/states.ts';
import { sectionsOf } from '../reference/sections.ts';
import { sectionSteps } from './fields.ts';
import { kindTerms } from './kinds.ts';
import { bindCompleted } from '#api/core/volume-match.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.storage', {
  perPod: "The {{actor, part}} creates the pod's own claim, {{name}}.",
  provisions: 'The provisioner creates a volume for the claim {{name}}.',
  aboutProvisioning:
    '**Dynamic provisioning** creates volumes on demand, as the StorageClass describes.',
  binds: 'The volume controller binds the claim {{name}} to a matching volume.',
  claimStays: "Deleting the pod doesn't delete the claim {{name}}, or the data in its volume.",
  scratchIsLost: 'The emptyDir volume {{name}} and its data are deleted with {{pod}}.',
  Available: 'The volume {{name}} becomes Available for a matching claim.',
  Released: 'The volume {{name}} is Released from its claim.',
  Retain: 'With the **reclaim policy** Retain, the volume and its data outlive the claim.',
  Delete:
    'With the **reclaim policy** Delete, Kubernetes tries to remove a released volume and its data.',
  didRelease: 'Released {{names, and}}',
  did: 'Bound {{names, and}}',
});

export const newClaim = defineExplainer({
  name: 'new-claim',
  on: ['write'],
  beat: 'storage',
  matches: (effect) => isAction(effect, 'create', 'PersistentVolumeClaim'),
  *explain([effect], story) {
    const { actor, object: ref = '' } = effect;
    const name = nameOf(ref);
    const step = { at: effect, closeUp: 'volume' } as const;
    if (['statefulset-controller', 'ephemeral-volume-controller'].includes(actor))
      return yield {
        ...step,
        sentence: texts.perPod({ actor, name }),
        about: kindTerms.PersistentVolumeClaim(),
      };

    // A new claim has a state only if it waits for a pod.
    const state = versionsOf(effect, 'PersistentVolumeClaim').after?.spec?.volumeName
      ? undefined
      : stateStep(ref, effect, story);
    if (state !== undefined) yield { ...state, arrows: [] };
  },
});

export const provisioning = defineExplainer({
  name: 'provisioning',
  on: ['write'],
  beat: 'storage',
  matches: (effect) => effect.actor !== 'user' && isAction(effect, 'create', 'PersistentVolume'),
  *explain([effect]) {
    const name = versionsOf(effect, 'PersistentVolume').after?.spec.claimRef?.name;
    if (name === undefined) return;

    yield {
      sentence: texts.provisions({ name }),
      about: texts.aboutProvisioning(),
      closeUp: 'change',
    };
  },
  summarize: (effect) => {
    const entry = summarizeWrite(effect);
    return entry && { ...entry, name: 'PersistentVolume' };
  },
});

function newPhaseOf({ data }: Effect<'write'>): unknown {
  const [old, now] = [data.before, data.object].map((each) => valueAt(each, ['status', 'phase']));
  return old === now ? undefined : now;
}

export const binding = defineExplainer({
  name: 'binding',
  on: ['write'],
  beat: 'storage',
  matches(effect) {
    const { before, after } = versionsOf(effect, 'PersistentVolumeClaim');
    return (
      effect.actor !== 'user' &&
      !before?.metadata.annotations?.[bindCompleted] &&
      after?.metadata.annotations?.[bindCompleted] !== undefined
    );
  },
  *explain([effect]) {
    yield {
      sentence: texts.binds({ name: nameOf(effect.object) }),
      about: kindTerms.PersistentVolumeClaim(),
      closeUp: 'match',
    };
  },
  summarize: () => ({ text: texts.did }),
});

/** The claim behind one of a pod's volumes, or behind the first that has one. '' if there's none. */
export function claimOf(pod: Pod | undefined, volume?: string): Ref {
  const claim = pod?.spec.volumes?.find(
    ({ name, persistentVolumeClaim }) => persistentVolumeClaim && name === (volume ?? name),
  )?.persistentVolumeClaim;

  return claim
    ? refOf('PersistentVolumeClaim', pod?.metadata.namespace ?? '', claim.claimName)
    : '';
}

/** A pod gets the data that's already in a volume: a replacement's, or another replica's. */
export const claimMount = defineExplainer({
  name: 'claim-mount',
  on: ['kubelet.volumes-mounted'],
  beat: 'storage',
  matches: ({ pod }) => claimOf(pod) !== '',
  *explain([effect], story) {
    const ref = claimOf(effect.pod);
    // If this story has bound the claim, it has already shown it.
    if (story.effects.some(({ object }) => object === ref)) return;

    const state = stateStep(ref, effect, story);
    if (state !== undefined) yield state;
  },
});

function scalesDown(effect: Effect<'write'>): boolean {
  const { before, after } = versionsOf(effect, 'StatefulSet');
  return (after?.spec.replicas ?? 0) < (before?.spec.replicas ?? 0);
}

/** What deleting a pod, or a workload with it, means for the pod's data. */
export const dataAfterDeletion = defineExplainer({
  name: 'data-after-deletion',
  on: ['write'],
  beat: 'storage',
  matches: (effect, { effects }) =>
    isAction(effect, 'delete', 'Pod') &&
    // A namespace takes its claims with it, and a rollout is about something else.
    userWrites(effects).some(
      (each) =>
        (each.data.action === 'delete' || scalesDown(each)) &&
        (each.object === effect.object || each.object === effect.workload),
    ) &&
    effect.pod?.spec.volumes?.some((each) => each.emptyDir ?? each.persistentVolumeClaim) === true,
  *explain([effect], story) {
    const { pod } = effect;
    const ref = claimOf(pod);
    const claim = story.at(effect).application().catalog.find(ref);
    const { deletionTimestamp, ownerReferences } = claim?.object.metadata ?? {};
    const isDeletedToo = story.effects.some(({ object }) => object === ref);
    const scratch = pod?.spec.volumes?.find(({ emptyDir }) => emptyDir);
    const isBound = valueAt(claim?.object, ['status', 'phase']) === 'Bound';
    if (claim !== undefined && isBound && !deletionTimestamp && !ownerReferences && !isDeletedToo)
      yield {
        at: effect,
        sentence: texts.claimStays({ name: claim.name }),
        about: kindTerms.PersistentVolume(),
        object: ref,
        closeUp: 'volume',
        arrows: [],
      };
    else if (pod !== undefined && scratch !== undefined) {
      const volumes = sectionsOf(undefined, withoutUsual(pod)).filter(
        ({ field }) => field === 'volumes',
      );
      const sentence = texts.scratchIsLost({ name: scratch.name, pod: nameOf(effect.object) });
      for (const step of sectionSteps(pod, volumes, () => ({ sentence })))
        yield { ...step, at: effect };
    }
  },
});

export const volumePhase = defineExplainer({
  name: 'volume-phase',
  on: ['write'],
  beat: 'storage',
  matches: (effect) => isAction(effect, 'update', 'PersistentVolume'),
  key: (effect) => String(newPhaseOf(effect)),
  *explain([effect]) {
    const phase = newPhaseOf(effect);
    if (phase !== 'Available' && phase !== 'Released') return;

    const policy =
      versionsOf(effect, 'PersistentVolume').after?.spec.persistentVolumeReclaimPolicy ?? '';
    yield {
      sentence: texts[phase]({ name: nameOf(effect.object) }),
      about: policy === 'Retain' || policy === 'Delete' ? texts[policy]() : undefined,
      closeUp: 'change',
      waitMs: phase === 'Released' ? 20_000 : 0,
    };
  },
  summarize: (effect) =>
    newPhaseOf(effect) === 'Released' ? { text: texts.didRelease } : undefined,
});
