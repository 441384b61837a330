// A request from any client that the API server rejects. The reason comes from the stage that
// rejected it.
import { defineTexts, type Sentence } from '#text/text.ts';
import { isTerminating } from '#api/core/pod-state.ts';
import type { Namespace, Pod, ResourceQuota } from '#api/generated/core-v1.ts';
import { refOf } from '../../../model/catalog.ts';
import { kindAndName } from '../../../model/closeups/match/objects.ts';
import { strictErrorsIn } from '../../../model/strict-errors.ts';
import { effectsOf, type Effect } from '../../../judge/effects/effect.ts';
import {
  defineExplainer,
  nameOf,
  type Draft,
  type Group,
  type StoryContext,
} from '../explainer.ts';
import { shortMachine, shortPod } from '../../../record/names.ts';
import { errorOf } from '../../../judge/effects/printed.ts';
import { kindTerms } from './kinds.ts';
import { isToldByClient } from './client.ts';
import { rbacTexts } from '../states/access.ts';
import { loginOf } from './permissions.ts';

const texts = defineTexts('explain.rejection', {
  authenticate: "The API server rejects {{client, part, the}}'s credentials and returns 401.",
  aboutAuthenticate:
    "**Authentication** needs a certificate or token that is valid and hasn't expired.",
  authorize:
    'No rule allows {{user}} to {{verb}} {{resource}} here, so the API server returns 403.',
  permissions: "Here's what {{user}} is allowed to do.",
  admission: '{{plugin}} admission rejects the request for {{what}}.',
  aboutAdmission:
    '**Admission** looks at the object itself, after the request has been authorized.',
  aboutRetry:
    'The rejection goes to the controller, which retries. It shows up as a **FailedCreate** event or condition.',
  quota: 'This is how much of ResourceQuota {{name}} is in use.',
  invalid: "The request for {{what}} fails validation, so it isn't stored.",
  strict: 'The API server rejects {{what}}: `{{errors}}`.',
  aboutInvalid:
    "**Validation** checks each field's name, type and value, and whether it may change.",
  exists: "{{what}} already exists, so it can't be created.",
  aboutExists:
    'A **name** is unique within its kind and namespace. `kubectl apply` updates an existing object.',
  conflict: 'The request conflicts with the current state of {{what}}.',
  aboutConflict: "A **conflict** keeps one client from overwriting another's work by accident.",
  missing: 'The API server returns 404: `{{message}}`.',
  aboutMissing: 'Names must match exactly, and most are looked up in one **namespace**.',
  noNamespace: "The **namespace** {{namespace}} itself doesn't exist.",
  aboutIgnored: "With **--ignore-not-found**, kubectl doesn't treat a missing object as an error.",
  shortName: 'The map shortens pod names. kubectl needs the full name, `{{name}}`.',
  unstored: "The API server on {{node}} can't complete a request, and returns {{code}}.",
  aboutUnstored: 'The API server is stateless. Every write needs a healthy **etcd**.',
  stream: "The API server can't open the `{{subresource}}` stream to {{what}}.",
  aboutStream: 'The error is `{{message}}`.',
  didNotStream: "Couldn't open a stream to {{names, and}}",
  other: 'The API server rejects the request for {{what}} with code {{code}}.',
  did: 'Rejected {{names, and}}',
  didNotFind: "Didn't find {{names, and}}",
  didFail: 'Failed requests with code {{names, and}}',
});

type Rejected = Effect<'rejection'>;

/** A pod requested by a controller has no name yet. */
function subjectOf({ object = '', workload = '', data }: Rejected): string {
  if (data.request.name !== '') return kindAndName(object);
  return `${data.request.kind} ${nameOf(workload)}${nameOf(workload) && '-*'}`.trim();
}

const isOutage = ({ data }: Rejected) =>
  data.code === 401 || (data.code >= 500 && data.stage === 'store');

/** These requests are forwarded to the kubelet, so their failure implies nothing about etcd. */
const isFailedStream = ({ data: { code, request } }: Rejected) =>
  (code >= 500 || code === 400) &&
  ['attach', 'exec', 'log', 'portforward'].includes(request.subresource);

/** Whether a workload's controller asked for one of its pods. */
const isForWorkload = ({ data, place }: Rejected) =>
  data.request.kind === 'Pod' && place.process === 'kube-controller-manager';

function aboutMissing(effect: Rejected, story: StoryContext): Sentence {
  const flags = effectsOf(story.command, 'kubectl.parsed').flatMap(({ data }) => data.flags);
  if (flags.some((flag) => flag.name === 'ignore-not-found')) return texts.aboutIgnored();

  const { kind, namespace, name } = effect.data.request;
  if (namespace !== '' && story.at(effect).get('Namespace', '', namespace) === undefined)
    return texts.noNamespace({ namespace });

  const pods = kind === 'Pod' ? story.at(effect).list<Pod>('Pod', namespace) : [];
  const meant = pods.find(
    ({ metadata }) => metadata.name !== name && shortPod(metadata.name) === name,
  );

  return meant ? texts.shortName({ name: meant.metadata.name }) : texts.aboutMissing();
}

function describe(effect: Rejected, story: StoryContext): Pick<Draft, 'sentence' | 'about'> {
  const { code, stage, reason, message, request, plugin = 'Mutating' } = effect.data;
  const what = subjectOf(effect);
  const isUsers = effect.actor === 'user';
  const errors = strictErrorsIn(message);
  if (errors !== undefined)
    return { sentence: texts.strict({ what, errors }), about: texts.aboutInvalid() };
  if (code === 401)
    return {
      sentence: texts.authenticate({ client: isUsers ? request.client : effect.actor }),
      about: texts.aboutAuthenticate(),
    };
  if (code === 404)
    return { sentence: texts.missing({ message }), about: aboutMissing(effect, story) };
  if (stage === 'admit' || stage === 'mutate')
    return {
      sentence: texts.admission({ plugin, what }),
      about: isForWorkload(effect) ? texts.aboutRetry() : texts.aboutAdmission(),
    };
  if (reason === 'AlreadyExists')
    return { sentence: texts.exists({ what }), about: texts.aboutExists() };
  if (code === 409) return { sentence: texts.conflict({ what }), about: texts.aboutConflict() };

  const isStoring = ['create', 'update', 'patch'].includes(request.verb);
  if (isStoring && (code === 422 || (code === 400 && request.subresource === '')))
    return { sentence: texts.invalid({ what }), about: texts.aboutInvalid() };
  if (isOutage(effect) && request.subresource === '')
    return {
      sentence: texts.unstored({ node: shortMachine(request.server), code }),
      about: texts.aboutUnstored(),
    };
  return { sentence: texts.other({ what, code }) };
}

function* explain([effect]: Group<'rejection'>, story: StoryContext): Iterable<Draft> {
  const { request, stage, plugin, message } = effect.data;
  if (isFailedStream(effect)) {
    yield {
      at: effect,
      sentence: texts.stream({ subresource: request.subresource, what: subjectOf(effect) }),
      about: texts.aboutStream({ message }),
      closeUp: 'life',
      isFailure: story.root.data.type === 'gateway.request',
    };

    return;
  }

  const snapshot = story.at(effect);
  const step = { at: effect, closeUp: { name: 'request', arrival: request.id } } as const;
  const login = loginOf(effect, story);

  if (stage === 'authorize' && login !== undefined) {
    const { user, groups } = login;
    const { verb, group, name, namespace } = request;
    const resource = [request.resource || request.path, request.subresource]
      .filter(Boolean)
      .join('/');
    const requester = { user, groups, namespace, asked: { verb, group, name, resource } };
    const params = { user: user.replace('system:serviceaccount:', ''), verb, resource };
    yield { ...step, sentence: texts.authorize(params), about: rbacTexts.about() };
    yield {
      at: effect,
      beat: 'access',
      sentence: texts.permissions(params),
      about: kindTerms.RoleBinding(),
      closeUp: { name: 'access', requester },
    };

    return;
  }

  yield {
    ...step,
    ...describe(effect, story),
    isUsualInFault: isOutage(effect) && stage === 'store',
    isFailure: story.root.data.type === 'gateway.request',
  };

  const quotas =
    plugin === 'ResourceQuota' ? snapshot.list<ResourceQuota>(plugin, request.namespace) : [];
  // As in `exceeded quota: q, requested: pods=1,requests.cpu=200m, used: …`.
  const amounts = /, requested: (\S+),/.exec(message)?.[1]?.split(',') ?? [];
  const requested = Object.fromEntries(amounts.map((amount) => amount.split('=')));
  const named = /quota: ([^\s,:]+)/.exec(message)?.[1];
  for (const { metadata } of quotas.filter((each) => each.metadata.name === named))
    yield {
      at: effect,
      beat: 'policy',
      sentence: texts.quota({ name: metadata.name }),
      about: kindTerms.ResourceQuota(),
      object: refOf('ResourceQuota', request.namespace, metadata.name),
      closeUp: { name: 'match', requested },
    };
}

/** kubectl looks up an object before creating it and after deleting it. */
const isLookup = ({ data }: Rejected) =>
  data.code === 404 && ['get', 'list'].includes(data.request.verb);

/** kubectl retries a conflict, and a client ignores that an object was already gone. */
function isHandledByClient(
  { object, data }: Rejected,
  { effects, command }: StoryContext,
): boolean {
  const writes = effectsOf(effects, 'write').filter((each) => each.object === object);
  if (data.code === 404) return writes.length > 0;
  return (
    data.reason === 'Conflict' &&
    writes.some(({ actor }) => actor === 'user') &&
    errorOf(command) === ''
  );
}

function isWorthExplaining(effect: Rejected, story: StoryContext): boolean {
  const { request, stage, code } = effect.data;
  if (isLookup(effect) || (request.subresource === 'eviction' && code === 429)) return false;
  if (effect.actor === 'user') return !isHandledByClient(effect, story);
  // A single request interrupted by an election is retried immediately.
  if (isOutage(effect))
    return (
      code === 401 ||
      effect.atMs - story.root.atMs > 5000 ||
      story.root.data.type === 'machine.disk'
    );

  // Controllers race with namespace deletion, whichever input began it, and kubelets with pod deletion.
  const namespace = story.at(effect).get<Namespace>('Namespace', '', request.namespace);
  const isDeleting = namespace !== undefined && isTerminating(namespace);
  if (isDeleting || effect.actor === 'kubelet' || request.kind === 'Event') return false;
  return stage === 'authorize'
    ? effect.place.process.includes('/')
    : request.verb === 'create' && request.subresource === '';
}

function summarize(effect: Rejected) {
  const row = { name: subjectOf(effect), actor: 'kube-apiserver' };
  if (isFailedStream(effect)) return { ...row, text: texts.didNotStream };
  if (isOutage(effect)) return { ...row, text: texts.didFail, name: String(effect.data.code) };
  return { ...row, text: effect.data.code === 404 ? texts.didNotFind : texts.did };
}

export const rejection = defineExplainer({
  name: 'rejection',
  on: ['rejection'],
  beat: 'request',
  kind: 'rejection',
  matches: isWorthExplaining,
  key: (effect) =>
    isOutage(effect) ? `outage ${effect.data.stage}` : `${effect.data.code} ${effect.data.plugin}`,
  explain,
  summarize,
});

export const failedLookup = defineExplainer({
  name: 'failed-lookup',
  on: ['rejection'],
  beat: 'request',
  isLastResort: true,
  // A command may succeed despite a 404, as curl does. That matters only if nothing else happened.
  matches: (effect, story) =>
    isLookup(effect) &&
    (!effectsOf(story.command, 'exit').some(({ data }) => data.exitCode === 0) ||
      (effectsOf(story.command, 'result').length === 0 && !isToldByClient(story))),
  explain,
  summarize,
});
