// Commands that store nothing: reads, dry runs, and those that never reach the cluster.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { valueAt } from '../../view/relations.ts';
import { fitLines } from '../../closeups/annotated.ts';
import type { View } from '../views.ts';
import { findStream, hasFailed, wasStopped } from '../printed.ts';
import { effectsOf, type Effect } from '../effects/effect.ts';
import { defineExplainer, objectsOf, type Draft } from '../explainer.ts';
import { shortList } from '../../history/names.ts';
import type { Request } from '../../view/request.ts';
import { aboutKind, kindTerms } from './kinds.ts';
import { isToldByClient } from './client.ts';
import { resultSteps } from './read-result.ts';

const texts = defineTexts('explain.api-read', {
  list: {
    en: 'The API server lists the {{resource}} in namespace {{namespace}}.',
    ko: 'API 서버가 {{namespace}} 네임스페이스의 {{resource}} 목록을 반환해요.',
  },
  listAll: {
    en: 'The API server lists the {{resource}} across the cluster.',
    ko: 'API 서버가 클러스터 전체의 {{resource}} 목록을 반환해요.',
  },
  get: {
    en: 'The API server returns the stored {{kind}} {{name}}.',
    ko: 'API 서버가 저장된 {{kind, kind}} {{name, 을}} 반환해요.',
  },
  filters: {
    en: 'It returns only those that match `{{selector}}`.',
    ko: '`{{selector}}` 조건에 맞는 것만 반환해요.',
  },
  aboutSelector: {
    en: 'A **selector** is evaluated by the API server, not by kubectl.',
    ko: '**셀렉터**는 kubectl이 아니라 API 서버가 적용해요.',
  },
  also: {
    en: '{{client}} also reads {{resources, and}} in separate requests.',
    ko: '{{client, 은}} 별도의 요청으로 {{resources, and}}도 읽어요.',
  },
  aboutRead: {
    en: "A **read** returns what components last reported. It doesn't contact the nodes.",
    ko: '**조회** 결과는 컴포넌트가 마지막으로 보고한 내용이에요. 노드에 직접 접속하지 않아요.',
  },
  aboutReleases: {
    en: 'Helm has no server. It keeps each revision of a **release** in a Secret.',
    ko: 'Helm에는 서버가 없어요. **릴리스**의 각 리비전을 시크릿에 보관해요.',
  },
  releases: {
    en: {
      one: 'Helm finds the release {{names}}.',
      other: 'Helm finds the releases {{names, and}}.',
    },
    ko: 'Helm이 {{names, and}} 릴리스를 찾았어요.',
  },
  revision: {
    en: 'Revision {{version}}, with the status `{{status}}`.',
    ko: '리비전 {{version}}의 상태예요: `{{status}}`',
  },
  aboutRevision: {
    en: 'Each install, upgrade or rollback adds a **revision**. `deployed` marks the current one.',
    ko: '설치, 업그레이드, 롤백을 할 때마다 **리비전**이 생겨요. 현재 리비전의 상태는 `deployed`예요.',
  },
  watches: {
    en: 'The connection stays open, and the API server streams each new change.',
    ko: '연결이 열린 채로 유지되고, API 서버가 이후의 변경을 계속 보내요.',
  },
  aboutWatch: {
    en: 'Controllers track changes with the same kind of **watch**.',
    ko: '컨트롤러도 같은 **감시(watch)** 방식으로 클러스터를 지켜봐요.',
  },
  proxies: {
    en: 'The API server forwards the request to {{kind}} {{name}}, and relays the response.',
    ko: 'API 서버가 요청을 {{kind, kind}} {{name}}에 전달하고 응답을 중계해요.',
  },
  aboutProxy: {
    en: "The **proxy** subresource reaches a kubelet or an application. Its response isn't from etcd.",
    ko: '**proxy** 하위 리소스는 kubelet이나 애플리케이션에 연결돼요. 응답은 etcd에서 오지 않아요.',
  },
  metrics: {
    en: 'The API server forwards the request to metrics-server.',
    ko: 'API 서버가 요청을 metrics-server에 전달해요.',
  },
  aboutMetrics: {
    en: "**Metrics** come from the kubelets and aren't stored in etcd.",
    ko: '**메트릭**은 kubelet에서 수집하며 etcd에 저장되지 않아요.',
  },
  discovery: {
    en: '{{client}} asks the API server about itself, at `{{path}}`.',
    ko: '{{client, 이}} `{{path}}` 경로에서 API 서버의 정보를 조회해요.',
  },
  aboutDiscovery: {
    en: "Through **discovery**, clients learn the server's version, resource types and schemas.",
    ko: '클라이언트는 **디스커버리**로 서버의 버전, 리소스 타입, 스키마를 알아내요.',
  },
  selects: {
    en: '{{client}} first looks for the pods that match `{{selector}}`.',
    ko: '{{client, 이}} 먼저 `{{selector}}` 조건에 맞는 파드를 찾아요.',
  },
  dryRun: {
    en: 'The API server checks {{names, and}}, and stores nothing.',
    ko: 'API 서버가 {{names, and, 을}} 검사만 하고 저장하지 않아요.',
  },
  aboutDryRun: {
    en: 'A **server-side dry run** goes through every stage except storage.',
    ko: '**서버 측 드라이 런**은 저장을 뺀 모든 단계를 거쳐요.',
  },
  same: {
    en: 'The stored state already matches your request, so nothing changes.',
    ko: '저장된 상태가 이미 요청과 같아서 아무것도 바뀌지 않아요.',
  },
  aboutSame: {
    en: '**Declarative** requests are safe to repeat.',
    ko: '**선언적** 요청은 여러 번 보내도 안전해요.',
  },
  computes: {
    en: 'The API server answers the `{{resource}}` request directly and stores nothing.',
    ko: 'API 서버가 `{{resource}}` 요청에 바로 응답하고 아무것도 저장하지 않아요.',
  },
  token: {
    en: 'The API server signs a short-lived token for ServiceAccount {{name}}, without storing it.',
    ko: 'API 서버가 {{name}} 서비스 어카운트의 단기 토큰에 서명해요. 토큰은 저장하지 않아요.',
  },
  etcdctl: {
    en: 'etcdctl sends `{{command}}` straight to etcd, bypassing the API server.',
    ko: 'etcdctl이 API 서버를 거치지 않고 etcd에 직접 `{{command}}` 요청을 보내요.',
  },
  didRead: { en: 'Read {{names, and}}', ko: '{{names, and}} 조회' },
  didSend: {
    en: 'Sent {{names, and}}; nothing was stored',
    ko: '{{names, and}} 전송, 저장된 것 없음',
  },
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
  isAside: true,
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
