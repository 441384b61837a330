// Commands that store nothing: reads, dry runs, and those that never reach the cluster.
import { defineTexts, type Sentence } from '#text/text.ts';
import { fitLines } from '../../../model/closeups/annotated.ts';
import type { View } from '../views.ts';
import { findStream, hasFailed, wasStopped } from '../../../judge/effects/printed.ts';
import { effectsOf, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, objectsOf, type Draft } from '../explainer.ts';
import { shortList } from '../../../record/names.ts';
import { isUntrackedWrite, type Request } from '../../../record/request.ts';
import { aboutKind, kindTerms } from './kinds.ts';
import { isToldByClient } from './client.ts';
import { resultSteps } from './read-result.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.api-read', {
  list: 'The API server lists the {{resource}} in namespace {{namespace}}.',
  listAll: 'The API server lists the {{resource}} across the cluster.',
  get: 'The API server looks up {{kind}} {{name}}.',
  filters: 'The API server returns only the objects that match `{{selector}}`.',
  aboutSelector: 'A **selector** is evaluated by the API server, not by kubectl.',
  also: '{{client}} also reads {{resources, and}} in separate requests.',
  aboutRead: "A **read** returns what components last reported. It doesn't contact the nodes.",
  aboutReleases: 'Helm has no server. It keeps each revision of a **release** in a Secret.',
  releases: {
    one: 'Helm finds the release {{names}}.',
    other: 'Helm finds the releases {{names, and}}.',
  },
  revision: 'Revision {{version}} has the status `{{status}}`.',
  aboutRevision:
    'Each install, upgrade or rollback adds a **revision**. `deployed` marks the current one.',
  watches: 'The connection stays open, and the API server streams each new change.',
  aboutWatch: 'Controllers track changes with the same kind of **watch**.',
  proxies: 'The API server forwards the request to {{kind}} {{name}}, and relays the response.',
  aboutProxy:
    "The **proxy** subresource reaches a kubelet or an application. Its response isn't from etcd.",
  metrics: 'The API server forwards the request to metrics-server.',
  aboutMetrics: "**Metrics** come from the kubelets and aren't stored in etcd.",
  discovery: '{{client}} reads information about the API server from `{{path}}`.',
  aboutDiscovery:
    "Through **discovery**, clients learn the server's version, resource types and schemas.",
  selects: '{{client}} looks for the pods that match `{{selector}}`.',
  dryRun: 'The API server checks {{names, and}} without storing anything.',
  aboutDryRun: 'A **server-side dry run** goes through every stage except storage.',
  same: "Your request wouldn't change the stored state, so nothing is written.",
  aboutSame: '**Declarative** requests are safe to repeat.',
  accepts: 'The API server accepts your request about {{names, and}}.',
  computes: 'The API server answers the `{{resource}}` request directly and stores nothing.',
  token: 'The API server signs an expiring token for ServiceAccount {{name}}, without storing it.',
  etcdctl: 'etcdctl sends `{{command}}` straight to etcd, bypassing the API server.',
  didRead: 'Read {{names, and}}',
  didSend: 'Sent a request about {{names, and}}',
});

const readVerbs = ['get', 'list', 'watch'];
const parameter = ({ query }: Request, name: string) => query.find(([key]) => key === name)?.[1];
const closeUpOf = ({ data }: Effect<'answer'>): View => ({
  name: 'request',
  arrival: data.request.id,
});

function describeRead({ verb, kind, name, resource, namespace }: Request): Sentence {
  if (verb === 'get' || name !== '') return texts.get({ kind, name });
  return namespace === '' ? texts.listAll({ resource }) : texts.list({ resource, namespace });
}

/** The revisions in the Secrets that Helm has read. Their labels tell which is which. */
function* releaseSteps(results: readonly Effect<'result'>[]): Iterable<Draft> {
  const revisions = results
    .flatMap(({ data }) => data.objects)
    .flatMap(({ metadata: { labels } }) => (labels?.['owner'] === 'helm' ? [labels] : []));
  const lines = new Map(
    revisions.map(({ name, version = '', status = '' }) => [
      `${name} ${version}`,
      { text: `${name}`, note: texts.revision({ version, status }) },
    ]),
  );
  if (lines.size === 0) return;

  const names = [...new Set(revisions.map(({ name = '' }) => name))];
  const sentence = texts.releases({ names: shortList(names), count: names.length });
  yield {
    beat: 'response',
    sentence,
    about: texts.aboutRevision(),
    closeUp: { name: 'annotated', ...fitLines([...lines.values()]) },
    arrows: [],
    answer: sentence,
  };
}

export const apiRead = defineExplainer({
  name: 'api-read',
  on: ['answer'],
  beat: 'request',
  kind: 'minor',
  isLastResort: true,
  matches: ({ data: { request } }) => request.resource !== '' && readVerbs.includes(request.verb),
  *explain(group, story) {
    if (!story.isMainCommand && isToldByClient(story)) return;

    const [first] = group;
    const { request } = first.data;
    const step = { at: first, closeUp: closeUpOf(first) };
    if (request.group === 'metrics.k8s.io')
      return yield { ...step, sentence: texts.metrics(), about: texts.aboutMetrics() };
    if (request.subresource === 'proxy')
      return yield { ...step, sentence: texts.proxies(request), about: texts.aboutProxy() };
    yield {
      ...step,
      sentence: describeRead(request),
      about:
        request.client === 'Helm'
          ? texts.aboutReleases()
          : (aboutKind(request.kind) ?? texts.aboutRead()),
    };

    const labels = parameter(request, 'labelSelector');
    const selector = labels || (request.name === '' && parameter(request, 'fieldSelector'));
    if (selector) {
      const pods = { name: 'labels', namespace: request.namespace, selector } as const;
      const closeUp = labels && request.kind === 'Pod' ? pods : step.closeUp;
      yield {
        ...step,
        sentence: texts.filters({ selector }),
        about: texts.aboutSelector(),
        closeUp,
      };
    }

    const others = group.filter(({ data }) => data.request.resource !== request.resource);
    const resources = shortList(others.map(({ data }) => data.request.resource));
    // These commands read related objects on their own, which isn't worth a step.
    const { command = '' } = effectsOf(story.command, 'kubectl.parsed').at(-1)?.data ?? {};
    for (const other of /^(describe|rollout)/.test(command) ? [] : others.slice(0, 1))
      yield {
        sentence: texts.also({ client: request.client, resources }),
        about: texts.aboutRead(),
        closeUp: closeUpOf(other),
      };
    const results = effectsOf(story.command, 'result');
    yield* request.client === 'Helm' ? releaseSteps(results) : resultSteps(results, story);

    const watch = group.find(({ data }) => data.request.verb === 'watch');
    if (watch !== undefined)
      yield { sentence: texts.watches(), about: texts.aboutWatch(), closeUp: closeUpOf(watch) };
  },
  summarize: ({ data }) => ({ text: texts.didRead, name: data.request.resource }),
});

/** A command that writes or streams finds its pods with a list first. A plain read tells this itself. */
export const selection = defineExplainer({
  name: 'selection',
  on: ['answer'],
  beat: 'request',
  kind: 'minor',
  isSupplementary: true,
  matches: ({ data: { request } }, { command: effects }) =>
    request.verb === 'list' &&
    request.kind === 'Pod' &&
    parameter(request, 'labelSelector') !== undefined &&
    (findStream(effects) !== undefined || effectsOf(effects, 'write').length > 0),
  *explain([effect]) {
    const { request } = effect.data;
    const selector = parameter(request, 'labelSelector') ?? '';
    yield {
      at: effect,
      sentence: texts.selects({ client: request.client, selector }),
      about: texts.aboutSelector(),
      closeUp: { name: 'labels', namespace: request.namespace, selector },
    };
  },
});

export const unstoredWrite = defineExplainer({
  name: 'unstored-write',
  on: ['answer'],
  beat: 'request',
  isLastResort: true,
  matches: ({ data: { request } }) => request.resource !== '' && !readVerbs.includes(request.verb),
  *explain(group) {
    const { request } = group[0].data;
    const { name, resource } = request;
    const closeUp = closeUpOf(group[0]);
    if (parameter(request, 'dryRun') ?? valueAt(request.body, ['dryRun']))
      yield { sentence: texts.dryRun(objectsOf(group)), about: texts.aboutDryRun(), closeUp };
    else if (isUntrackedWrite(request))
      yield { sentence: texts.accepts(objectsOf(group)), closeUp };
    else if (request.subresource === 'token')
      yield { sentence: texts.token({ name }), about: kindTerms.ServiceAccount(), closeUp };
    else if (request.verb === 'create') yield { sentence: texts.computes({ resource }), closeUp };
    else yield { sentence: texts.same(), about: texts.aboutSame(), closeUp };
  },
  summarize: ({ data: { request } }) => ({
    text: texts.didSend,
    name: request.name || request.resource,
  }),
});

export const unchanged = defineExplainer({
  name: 'unchanged',
  on: ['kubectl.reported'],
  beat: 'request',
  isLastResort: true,
  matches: ({ data }) => data.operation === 'unchanged',
  *explain() {
    yield { sentence: texts.same(), about: texts.aboutSame(), closeUp: { name: 'request' } };
  },
});

export const discovery = defineExplainer({
  name: 'discovery',
  on: ['answer'],
  beat: 'request',
  isLastResort: true,
  matches: (_, story) =>
    !isToldByClient(story) && !hasFailed(story.command) && !wasStopped(story.command),
  *explain([first]) {
    const { client, path } = first.data.request;
    yield {
      sentence: texts.discovery({ client, path }),
      about: texts.aboutDiscovery(),
      closeUp: closeUpOf(first),
    };
  },
  summarize: ({ data }) => ({ text: texts.didRead, name: data.request.path }),
});

export const etcdctl = defineExplainer({
  name: 'etcdctl',
  on: ['etcdctl.request'],
  beat: 'etcd',
  *explain([{ data }]) {
    yield { sentence: texts.etcdctl({ command: data.command }), closeUp: { name: 'election' } };
  },
});
