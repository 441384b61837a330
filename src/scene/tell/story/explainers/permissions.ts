// RBAC objects do nothing by themselves. They only affect what someone is allowed to do afterward.
import { defineTexts } from '#text/text.ts';
import type { RoleBinding } from '#api/generated/rbac-v1.ts';
import type { Labels } from '#api/meta/labels.ts';
import { accessModel, requesterOf } from '../../../model/closeups/control-plane/access.ts';
import { ofType, type Snapshot } from '../../../model/snapshot.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, lastOf, type StoryContext } from '../explainer.ts';
import { labelOf, rbacTexts } from '../states/access.ts';
import type { ObjectState } from '../states/state.ts';
import { stateOf } from '../states/states.ts';
import { apiServerElementId } from '../step.ts';
import { kindTerms } from './kinds.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.permissions', {
  allowed: 'An RBAC rule allows {{user}} to {{verb}} {{resource}}.',
  denied: 'No RBAC rule allows {{user}} to {{verb}} {{resource}} here.',
  yes: 'Yes, {{user}} can {{verb}} {{resource}} here.',
  no: "No, {{user}} can't {{verb}} {{resource}} here.",
  lists: 'The API server collects the rules of every binding that applies to {{user}}.',
  did: 'Checked permissions',
});

/** Most informative first. */
const kinds = ['RoleBinding', 'ClusterRoleBinding', 'Role', 'ClusterRole', 'ServiceAccount'];

/** What the subject of a deleted binding may still do. */
function revocationOf(binding: RoleBinding, snapshot: Snapshot): ObjectState | undefined {
  const requester = requesterOf(binding);
  if (requester === undefined) return undefined;

  const closeUp = { name: 'access', requester } as const;
  const subject = labelOf(accessModel(snapshot, closeUp)?.subject);
  const sentence = rbacTexts.revokes({ subject, role: labelOf(binding.roleRef) });
  return { sentence, about: rbacTexts.about(), closeUp };
}

export const permissions = defineExplainer({
  name: 'permissions',
  on: ['write'],
  beat: 'access',
  matches: ({ actor, data }) => actor === 'user' && kinds.includes(data.object.kind),
  *explain(group, story) {
    const rank = ({ data }: Effect<'write'>) => kinds.indexOf(data.object.kind);
    const [{ data, object: ref = '' } = group[0]] = group.toSorted((a, b) => rank(a) - rank(b));
    if (data.object.kind === 'ServiceAccount' && data.action !== 'create') return;

    const removed =
      data.isGone && 'roleRef' in data.object ? (data.object as RoleBinding) : undefined;
    const snapshot = story.at(lastOf(group));
    const state = removed ? revocationOf(removed, snapshot) : stateOf(ref, snapshot);
    if (state === undefined) return;
    yield {
      ...state,
      highlighted: [apiServerElementId(data.server)],
      arrows: [],
    };
  },
});

/** Who the API server took a request's sender to be. */
export const loginOf = (effect: Effect<'answer' | 'rejection'>, story: StoryContext) =>
  ofType(
    story.at(effect).request(effect.data.request.id)?.events ?? [],
    'apiserver.authenticated',
  ).at(-1)?.data;

/** RBAC doesn't decide for these: the first group may do anything, and kubelets have their own authorizer. */
const bypassesRbac = (groups: readonly string[]): boolean =>
  groups.includes('system:masters') || groups.includes('system:nodes');

/** A rule may allow a verb for one object only, so a sentence keeps the name that was asked about. */
const withName = (resource: string, name: string): string => `${resource} ${name}`.trim();

/** The sender of a read and what it asked for, unless it's an administrator. */
function limitedReader(effect: Effect<'answer'>, story: StoryContext) {
  const { verb, group, name, namespace, resource: type, subresource } = effect.data.request;
  const login = type !== '' && ['get', 'list'].includes(verb) ? loginOf(effect, story) : undefined;
  if (login === undefined || bypassesRbac(login.groups)) return undefined;

  const asked = { verb, group, name, resource: [type, subresource].filter(Boolean).join('/') };
  const requester = { user: login.user, groups: login.groups, namespace, asked };
  const role = accessModel(story.at(effect), { name: 'access', requester })?.role;
  return role === undefined || role.name === 'cluster-admin' ? undefined : requester;
}

/** A read by a ServiceAccount or by another user is usually a test of its permissions. */
export const permittedRead = defineExplainer({
  name: 'permitted-read',
  isToldAtEnd: true,
  on: ['answer'],
  beat: 'access',
  isSupplementary: true,
  matches: (effect, story) => limitedReader(effect, story) !== undefined,
  *explain([effect], story) {
    const requester = limitedReader(effect, story);
    if (requester === undefined) return;

    const { verb, resource, name } = requester.asked;
    const user = requester.user.replace('system:serviceaccount:', '');
    yield {
      at: effect,
      sentence: texts.allowed({ user, verb, resource: withName(resource, name) }),
      about: user === requester.user ? rbacTexts.about() : kindTerms.ServiceAccount(),
      closeUp: { name: 'access', requester },
    };
  },
});

export const accessReview = defineExplainer({
  name: 'access-review',
  on: ['answer'],
  beat: 'access',
  matches: ({ data }) => /^selfsubject(access|rules)reviews$/.test(data.request.resource),
  key: ({ data }) => JSON.stringify(valueAt(data.request.body, ['spec'])),
  *explain([effect], story) {
    const { body } = effect.data.request;
    const snapshot = story.at(effect);
    const login = loginOf(effect, story);
    // The close-up knows only RBAC's rules for resources.
    const isAboutUrl = valueAt(body, ['spec', 'nonResourceAttributes']) !== undefined;
    if (login === undefined || bypassesRbac(login.groups) || isAboutUrl) return;

    const spec = valueAt(body, ['spec', 'resourceAttributes']) ?? valueAt(body, ['spec']);
    const {
      verb,
      group = '',
      name = '',
      namespace = '',
      resource: type,
      subresource,
    } = spec as Labels;
    const resource = [type, subresource].filter(Boolean).join('/');
    const who = { user: login.user, groups: login.groups, namespace };
    const requester = verb === undefined ? who : { ...who, asked: { verb, group, name, resource } };
    const closeUp = { name: 'access', requester } as const;
    const cell = accessModel(snapshot, closeUp)?.rows.shown[0]?.cells.find(
      ({ isAsked }) => isAsked,
    );
    const user = login.user.replace('system:serviceaccount:', '');
    const [text, answer] = cell?.isAllowed ? [texts.allowed, texts.yes] : [texts.denied, texts.no];
    const params = { user, verb: verb ?? '', resource: withName(resource, name) };
    yield {
      sentence: verb === undefined ? texts.lists({ user }) : text(params),
      about: rbacTexts.about(),
      closeUp,
      answer: verb === undefined ? undefined : answer(params),
    };
  },
  summarize: () => ({ text: texts.did, name: '' }),
});
