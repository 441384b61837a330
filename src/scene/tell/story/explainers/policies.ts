// Objects that only affect later traffic or requests: policies, budgets, quotas and new resource
// types.
import { defineTexts } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { parseRef } from '../../../model/catalog.ts';
import { summarizeWrite } from '../cause-tree.ts';
import { effectsOf, versionsOf, userWrites } from '../../../judge/effects/effect.ts';
import { defineExplainer, lastOf, nameOf } from '../explainer.ts';
import { policyDirections, selectedByPolicy } from '../states/policies.ts';
import { stateStep } from '../states/states.ts';
import { podElementId } from '../story.ts';
import { kindTerms } from './kinds.ts';
import { securityTable } from '../../../model/closeups/match/pod-security.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.policies', {
  security: 'From now on, new pods in {{name}} must meet the `{{level}}` standard.',
  aboutSecurity: "**Pod Security admission** checks pods when they're created. Running pods stay.",
  serving: 'The API server now serves {{name}}, just like a built-in resource.',
  signed: 'The request is approved, so the certificate controller signs it.',
});

export const networkPolicy = defineExplainer({
  name: 'network-policy',
  on: ['write'],
  beat: 'policy',
  matches: (effect) => versionsOf(effect, 'NetworkPolicy').after !== undefined,
  key: ({ object = '' }) => object,
  *explain([effect], story) {
    const { namespace, name } = parseRef(effect.object ?? '');
    const snapshot = story.at(effect);
    const policy = snapshot.application().catalog.get('NetworkPolicy', namespace, name);
    if (policy === undefined) return;

    const pods = selectedByPolicy(policy, snapshot);
    const highlighted = pods.map(({ pod }) => podElementId(pod?.key ?? ''));
    for (const state of policyDirections(policy, snapshot))
      yield { ...state, at: effect, highlighted, arrows: [], waitMs: 10_000 };
  },
});

/** A budget or a quota takes effect once its controller has counted what it covers. */
export const policyStatus = defineExplainer({
  name: 'policy-status',
  on: ['write'],
  beat: 'policy',
  matches: ({ object, data }, { effects }) =>
    ['PodDisruptionBudget', 'ResourceQuota'].includes(data.object.kind) &&
    data.subresource === 'status' &&
    userWrites(effects).some((each) => each.object === object),
  key: ({ data }) => data.object.kind,
  *explain(group, story) {
    const effect = lastOf(group);
    const state = stateStep(effect.object ?? '', effect, story);
    if (state !== undefined) yield state;
  },
});

const enforcedLevel = (object: ApiObject | undefined) =>
  object?.metadata.labels?.['pod-security.kubernetes.io/enforce'];

export const podSecurity = defineExplainer({
  name: 'pod-security',
  on: ['write'],
  beat: 'policy',
  matches: ({ data }) =>
    data.object.kind === 'Namespace' && enforcedLevel(data.object) !== enforcedLevel(data.before),
  *explain([effect], story) {
    const pods = securityTable(story.at(effect), '', nameOf(effect.object))?.candidates ?? [];
    const params = {
      name: nameOf(effect.object),
      level: enforcedLevel(effect.data.object) ?? 'privileged',
    };
    yield {
      sentence: texts.security(params),
      about: texts.aboutSecurity(),
      at: effect,
      closeUp: pods.length > 0 ? 'match' : 'change',
      arrows: [],
    };
  },
});

export const newResourceType = defineExplainer({
  name: 'new-resource-type',
  on: ['apiserver.serving'],
  beat: 'request',
  matches: ({ data }) => data.versions.length > 0,
  *explain([{ data }], { effects }) {
    const write = effectsOf(effects, 'write').findLast(
      ({ object }) => nameOf(object) === data.definition,
    );
    if (write !== undefined)
      yield {
        sentence: texts.serving({ name: data.definition }),
        about: kindTerms.CustomResourceDefinition(),
        object: write.object,
        closeUp: 'change',
      };
  },
});

export const certificateSigning = defineExplainer({
  name: 'certificate-signing',
  on: ['write'],
  beat: 'controllers',
  matches: ({ actor, data }) =>
    actor === 'certificate-controller' &&
    !data.isGone &&
    valueAt(data.object, ['status', 'certificate']) !== undefined,
  *explain() {
    yield {
      sentence: texts.signed(),
      about: kindTerms.CertificateSigningRequest(),
      closeUp: 'change',
    };
  },
  summarize: summarizeWrite,
});
