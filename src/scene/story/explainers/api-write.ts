// Follows the user's own writes through the API server's stages and into etcd.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { matchesMap, type Labels } from '#api/meta/labels.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { parseRef } from '../../view/catalog.ts';
import { referencesOf, valueAt, templateFields } from '../../view/relations.ts';
import { shorten } from '../../closeups/annotated.ts';
import { diffFields, type DiffLine } from '../../closeups/change.ts';
import { kindAndName } from '../../closeups/match/objects.ts';
import { ofType } from '../../view/snapshot.ts';
import type { View } from '../views.ts';
import { writeModel } from '../../closeups/write.ts';
import { effectsOf, isHelmRecord, versionsOf, type Effect } from '../effects/effect.ts';
import {
  kindsAndNamesOf,
  defineExplainer,
  deletionOf,
  type Draft,
  type Group,
  type StoryContext,
} from '../explainer.ts';
import { shortList } from '../../history/names.ts';
import { isHolder } from '../../view/changed-setting.ts';
import { namesField } from '../../view/request.ts';
import { messageLabels } from '../../view/message-kinds.ts';
import { actorElementId, apiServerElementId, arrow, purposeOf } from '../step.ts';
import { componentElementId } from '../story.ts';
import { aboutObject } from './kinds.ts';
import { sameJson } from '#api/meta/equality.ts';

const texts = defineTexts('explain.api-write', {
  create: {
    en: 'The API server stores the new {{names, and}}.',
    ko: 'API 서버가 새 {{names, and, 을}} 저장해요.',
  },
  update: {
    en: 'The API server stores your change to `{{fields}}` in {{names, and}}.',
    ko: 'API 서버가 {{names, and}}의 `{{fields}}` 변경을 저장해요.',
  },
  replaces: {
    en: 'In {{names, and}}, `{{field}}` changes from `{{from}}` to `{{to}}`.',
    ko: '{{names, and}}의 `{{field}}` 값이 `{{from}}`에서 {{to, code, 으로}} 바뀌어요.',
  },
  adds: {
    en: 'The API server adds `{{values}}` to the `{{field}}` of {{names, and}}.',
    ko: 'API 서버가 {{names, and}}의 `{{field}}`에 `{{values}}` 항목을 추가해요.',
  },
  addsBlock: {
    en: 'The API server adds `{{field}}` to {{names, and}}.',
    ko: 'API 서버가 {{names, and}}에 `{{field}}` 설정을 추가해요.',
  },
  removes: {
    en: 'The API server removes `{{values}}` from the `{{field}}` of {{names, and}}.',
    ko: 'API 서버가 {{names, and}}의 `{{field}}`에서 `{{values}}` 항목을 제거해요.',
  },
  restarts: {
    en: 'In the pod template of {{names, and}}, only the time of the last restart changes.',
    ko: '{{names, and}}의 파드 템플릿에서 마지막 재시작 시각만 바뀌어요.',
  },
  records: {
    en: 'No settings change in {{names, and}}. Only the record of who applied what is updated.',
    ko: '{{names, and}}의 설정은 그대로이고, 누가 무엇을 적용했는지 기록만 갱신돼요.',
  },
  aboutNoGrace: {
    en: 'A pod that has finished, is unscheduled or is force-deleted gets no **grace period**.',
    ko: '이미 종료됐거나, 스케줄링 전이거나, 강제 삭제된 파드에는 **유예 기간**이 없어요.',
  },
  delete: {
    en: 'The API server deletes {{names, and}}.',
    ko: 'API 서버가 {{names, and, 을}} 삭제해요.',
  },
  mark: {
    en: 'The API server marks {{names, and}} for deletion.',
    ko: 'API 서버가 {{names, and}}에 삭제 표시를 해요.',
  },
  aboutMark: {
    en: 'An object with a **deletionTimestamp** is Terminating: it stays until its cleanup is done.',
    ko: '**deletionTimestamp**가 있는 오브젝트는 Terminating 상태이고, 정리가 끝날 때까지 남아 있어요.',
  },
  many: {
    en: '{{client}} sends {{count}} objects, one request at a time.',
    ko: '{{client, 이}} 오브젝트 {{count}}개를 각각의 요청으로 차례로 보내요.',
  },
  aboutMany: {
    en: 'Objects describe the **desired state**. They refer to each other by name or by labels.',
    ko: '오브젝트는 **의도한 상태(desired state)**를 나타내고, 이름이나 레이블로 서로를 참조해요.',
  },
  labels: {
    en: '**Labels** are matched by selectors, so changing one can change what selects the object.',
    ko: '셀렉터는 **레이블**로 대상을 찾아요. 레이블을 바꾸면 어떤 셀렉터에 선택되는지도 달라질 수 있어요.',
  },
  annotations: {
    en: '**Annotations** carry information for people and tools. Selectors ignore them.',
    ko: '**어노테이션**은 사람과 도구를 위한 정보예요. 셀렉터는 어노테이션을 보지 않아요.',
  },
  finalizers: {
    en: 'A **finalizer** keeps a deleted object around until someone removes it from the list.',
    ko: '**파이널라이저(finalizer)**가 남아 있는 동안에는 삭제한 오브젝트도 사라지지 않아요.',
  },
  unschedulable: {
    en: 'A **cordoned** node keeps its pods, but gets no new ones.',
    ko: '**cordon**된 노드는 기존 파드를 유지하지만 새 파드는 받지 않아요.',
  },
  taints: {
    en: 'A **taint** keeps pods off a node, unless they have a matching toleration.',
    ko: '**테인트(taint)**는 일치하는 톨러레이션이 없는 파드가 노드에 배치되지 않게 해요.',
  },
  paused: {
    en: "While a Deployment is **paused**, changes to its template don't start a rollout.",
    ko: '디플로이먼트가 **일시 중지**된 동안에는 템플릿을 바꿔도 롤아웃이 시작되지 않아요.',
  },
  template: {
    en: 'The **pod template** applies only to newly created pods.',
    ko: '**파드 템플릿**은 앞으로 만들어지는 파드에만 적용돼요.',
  },
  resize: {
    en: 'An **in-place resize** keeps the pod. Its `resizePolicy` decides whether the container restarts.',
    ko: '**인플레이스 리사이즈**는 파드를 유지해요. 컨테이너 재시작 여부는 `resizePolicy`가 정해요.',
  },
  sends: {
    en: '{{client}} sends {{name}} to the API server.',
    ko: '{{client, 이}} {{name, 을}} API 서버로 보내요.',
  },
  authorizes: {
    en: 'The API server authenticates you as {{user}} and authorizes the request.',
    ko: 'API 서버가 사용자를 {{user, 으로}} 인증하고 요청을 인가해요.',
  },
  aboutAuth: {
    en: '**Authentication** establishes who you are. **Authorization** decides what you may do.',
    ko: '**인증(authentication)**은 누구인지, **인가(authorization)**는 무엇을 할 수 있는지 확인해요.',
  },
  validates: {
    en: 'It fills in any missing defaults and validates every field.',
    ko: '빠진 기본값을 채우고 모든 필드를 검증해요.',
  },
  aboutAdmission: {
    en: "**Admission** plugins can change or reject an object before it's stored.",
    ko: '**어드미션** 플러그인은 저장 전에 오브젝트를 바꾸거나 거부할 수 있어요.',
  },
  mutates: {
    en: "The admission plugin {{plugins, and}} changes {{name}} before it's stored.",
    ko: '어드미션 플러그인 {{plugins, and, 이}} 저장 전에 {{name, 을}} 바꿔요.',
  },
  commits: {
    en: 'etcd commits the write once {{needed}} of its {{members}} members have it on disk.',
    ko: 'etcd 멤버 {{members}}개 중 {{needed}}개가 디스크에 기록하면 쓰기가 커밋돼요.',
  },
  aboutQuorum: {
    en: 'A **quorum** is a majority of the members.',
    ko: '**쿼럼(정족수)**은 전체 멤버의 과반수예요.',
  },
  stores: {
    en: 'etcd stores it as revision {{revision}}.',
    ko: 'etcd가 리비전 {{revision, 으로}} 저장해요.',
  },
  aboutWatch: {
    en: 'Other components learn of the change through a **watch** on the API server.',
    ko: '다른 컴포넌트는 API 서버를 **감시(watch)**하다가 변경을 알게 돼요.',
  },
});

const fieldTerms = [
  'template',
  'labels',
  'annotations',
  'finalizers',
  'paused',
  'unschedulable',
  'taints',
] as const;
const notableMutators = /LimitRanger|Webhook|Policy/;

/** The request's path through the API server and etcd, with one step per stage. */
function* stagesOf(write: Effect<'write'>, story: StoryContext): Iterable<Draft> {
  const { arrival, revision, object } = write.data;
  const followed = story.at(write).request(arrival);
  if (followed === undefined) return;

  const { request, events } = followed;
  const server = apiServerElementId(request.server);
  const stage = {
    closeUp: { name: 'request', arrival },
    highlighted: [server],
    arrows: [],
  } as const;
  const instantOf = ({ id, atMs }: { id: number; atMs: number }) => ({ event: id, atMs });
  yield {
    ...stage,
    at: { event: arrival, atMs: followed.atMs },
    sentence: texts.sends({ client: request.client, name: kindAndName(write.object ?? '') }),
    about: aboutObject(object),
    arrows: [{ ...arrow(actorElementId(write), server, object.kind), purpose: purposeOf(write) }],
  };
  for (const event of ofType(events, 'apiserver.authorized').slice(-1))
    yield {
      ...stage,
      at: instantOf(event),
      sentence: texts.authorizes({ user: event.data.user }),
      about: texts.aboutAuth(),
    };
  for (const event of ofType(events, 'apiserver.validated').slice(-1))
    yield {
      ...stage,
      at: instantOf(event),
      sentence: mutationOf(write, story) ?? texts.validates(),
      about: texts.aboutAdmission(),
    };

  const closeUp = { name: 'write', arrival } as const;
  const model = writeModel(story.at(write), closeUp);
  if (model === undefined) return;

  const members = model.members.map(({ machine }) => componentElementId(machine, 'etcd'));
  const leader = members[model.members.findIndex(({ isLeader }) => isLeader)] ?? server;
  const inEtcd = { beat: 'etcd', closeUp, highlighted: members } as const;

  // The member that took the request answers it, whether or not it's the leader.
  const answering = ofType(events, 'etcd.proposed')
    .slice(0, 1)
    .map(({ machine }) => componentElementId(machine, 'etcd'));
  const label = (write.data.isGone ? messageLabels.delete : messageLabels.store)({
    name: object.kind,
  });
  const requests = answering.map((member) => arrow(server, member, label));
  const answers = answering.map((member) => arrow(member, server, `revision ${revision}`));
  const commits = members.length > 1 ? ofType(events, 'etcd.committed').slice(0, 1) : [];
  for (const event of commits)
    yield {
      ...inEtcd,
      at: instantOf(event),
      sentence: texts.commits({ needed: model.needed, members: members.length }),
      about: texts.aboutQuorum(),
      messages: requests,
      arrows: members
        .filter((each) => each !== leader)
        .slice(0, 3)
        .map((each) => arrow(leader, each, 'append')),
    };

  // Watchers are notified shortly after the write.
  const notified = story
    .at({ atMs: write.atMs + 1 })
    .request(arrival)
    ?.events.at(-1);
  yield {
    ...inEtcd,
    at: notified === undefined ? write : instantOf(notified),
    sentence: texts.stores({ revision }),
    about: texts.aboutWatch(),
    arrows: answers,
    messages: commits.length > 0 ? answers : [...requests, ...answers],
  };
}

function mutationOf(write: Effect<'write'>, story: StoryContext): Sentence | undefined {
  const events = story.at(write).request(write.data.arrival)?.events ?? [];
  const plugins = ofType(events, 'apiserver.mutated')
    .map(({ data }) => data.plugin)
    .filter((plugin) => notableMutators.test(plugin));
  if (plugins.length === 0) return undefined;
  return texts.mutates({ plugins: shortList(plugins), name: kindAndName(write.object ?? '') });
}

/** The written objects, plus the objects that each one references or selects. */
function listOf(group: Group<'write'>): View {
  const labelsOf = (object: ApiObject) => {
    const template = templateFields[object.kind];
    return template && (valueAt(object, [...template, 'metadata', 'labels']) as Labels | undefined);
  };

  const objects = group.map((effect) => {
    const { object } = effect.data;
    const selector = versionsOf(effect, 'Service').after?.spec?.selector;
    const selected = group.filter(
      ({ data }) =>
        selector &&
        data.object.metadata.namespace === object.metadata.namespace &&
        matchesMap(selector, labelsOf(data.object)),
    );
    const named = referencesOf(object)
      .map(({ target }) => target)
      .filter((ref) => !/\/(default|kube-root-ca\.crt)$/.test(ref));

    return {
      ref: effect.object ?? '',
      uses: [...new Set([...selected.flatMap((each) => each.object ?? []), ...named])],
    };
  });

  return { name: 'match', objects, isSending: true };
}

/** The new field that holds every line, such as `preStop`. Undefined if there is none. */
function newBlockOf(before: unknown, lines: readonly DiffLine[]): string | undefined {
  const blocks = lines.map(({ path }) =>
    path
      .slice(0, -1)
      .find((key, at) => !isHolder(key) && valueAt(before, path.slice(0, at + 1)) === undefined),
  );

  return new Set(blocks).size === 1 ? blocks[0] : undefined;
}

/** Lists the values for a small change, and only the field names for a larger one. */
function describeUpdate(names: string, lines: readonly DiffLine[], block?: string): Sentence {
  const [first, second] = lines;
  if (first === undefined) return texts.records({ names });
  if (lines.every(({ path }) => path.at(-1)?.endsWith('/restartedAt')))
    return texts.restarts({ names });

  const textOf = ({ text }: DiffLine) => text.replace(/^[ -]+/, '');
  const valueOf = (line: DiffLine) => shorten(textOf(line).replace(/^.*?: /, ''), 44);
  if (
    lines.length === 2 &&
    second?.path.join() === first.path.join() &&
    valueOf(first) !== valueOf(second)
  )
    return texts.replaces({
      names,
      field: first.path.at(-1) ?? '',
      from: valueOf(first),
      to: valueOf(second),
    });

  const parentOf = ({ path }: DiffLine) => path.slice(0, -1).findLast((key) => !/^\d+$/.test(key));
  const field = parentOf(first);
  if (block !== undefined && block !== field) return texts.addsBlock({ names, field: block });

  const values = lines.map(textOf).join(', ');
  const isOneEdit = lines.every((line) => line.sign === first.sign && parentOf(line) === field);
  if (field !== undefined && isOneEdit && values.length <= 64)
    return (first.sign === '+' ? texts.adds : texts.removes)({ names, field, values });

  const item = first.path.slice(0, -1).join();
  const named = lines.find(({ path }) => path.join() === `${item},name`);
  if (
    field !== undefined &&
    named &&
    lines.every(({ sign, path }) => sign === first.sign && path.join().startsWith(item))
  )
    return (first.sign === '+' ? texts.adds : texts.removes)({
      names,
      field,
      values: valueOf(named),
    });

  return block === undefined
    ? describeFields(names, lines)
    : texts.addsBlock({ names, field: block });
}

function describeFields(names: string, lines: readonly DiffLine[]): Sentence {
  const fields = new Set(
    lines.map(({ path }) =>
      path
        .slice(0, 2)
        .join('.')
        .replace(/\.\d+$/, ''),
    ),
  );

  return texts.update({ names, fields: [...fields].slice(0, 2).join('`, `') });
}

/** The lines that the request changed, without those that the API server filled in. */
function changedLines(write: Effect<'write'>, story: StoryContext): readonly DiffLine[] {
  const { before, object, arrival } = write.data;
  const request = story.at(write).request(arrival)?.request;
  const all = diffFields(before, object, object.kind === 'Secret').filter(
    ({ sign }) => sign !== '',
  );
  const asked = all.filter(
    ({ sign, path }) =>
      (sign === '-' && request?.verb !== 'patch') ||
      (request && namesField(request, path.at(-1) ?? '')),
  );

  return asked.some(({ sign }) => sign === '+') ? asked : all;
}

function describe(group: Group<'write'>, story: StoryContext): Pick<Draft, 'sentence' | 'about'> {
  const { action, object, isGone } = group[0].data;
  const names = kindsAndNamesOf(group);
  const about = aboutObject(object);
  if (action === 'create') return { sentence: texts.create({ names }), about };
  if (
    action === 'delete' &&
    object.kind === 'Pod' &&
    !object.metadata.deletionGracePeriodSeconds &&
    !object.metadata.finalizers
  )
    return { sentence: texts.delete({ names }), about: texts.aboutNoGrace() };
  if (isGone) return { sentence: texts.delete({ names }), about };
  if (action === 'delete') return { sentence: texts.mark({ names }), about: texts.aboutMark() };

  const lines = changedLines(group[0], story);
  const isAlike = group.every((each) => sameJson(changedLines(each, story), lines));
  const term =
    group[0].data.subresource === 'resize'
      ? 'resize'
      : fieldTerms.find((name) => lines.some(({ path }) => path[1] === name));

  return {
    sentence: isAlike
      ? describeUpdate(names, lines, newBlockOf(group[0].data.before, lines))
      : describeFields(
          names,
          group.flatMap((each) => changedLines(each, story)),
        ),
    about: term === undefined ? about : texts[term](),
  };
}

export const apiWrite = defineExplainer({
  name: 'api-write',
  on: ['write'],
  beat: 'request',
  matches: (effect) =>
    effect.actor === 'user' && effect.data.subresource !== 'eviction' && !isHelmRecord(effect),
  key: ({ data, object }) =>
    data.action === 'update'
      ? `update ${parseRef(object ?? '').kind}`
      : `${data.action} ${data.isGone}`,
  *explain(group, story) {
    const [first] = group;
    // A pod with no grace period is marked and removed in a single request.
    if (
      first.data.action === 'finalize' &&
      effectsOf(story.effects, 'write').some(
        (each) => each !== first && each.data.arrival === first.data.arrival,
      )
    )
      return;

    const isCreation = first.data.action === 'create';
    const followed = group.find(
      ({ workload }) => isCreation && workload === story.followed.workload,
    );
    const stages = [...stagesOf(followed ?? first, story)];
    if (isCreation && group.length > 1) {
      const kinds = new Set(group.map(({ data }) => data.object.kind));
      const sent = story.at(first).request(first.data.arrival);
      const client = sent?.request.client ?? 'kubectl';
      yield {
        sentence: texts.many({ client, count: group.length }),
        about: kinds.size === 1 ? aboutObject(first.data.object) : texts.aboutMany(),
        closeUp: listOf(group),
        // The stages of one of these requests follow, so this step comes before any is stored.
        at: followed && sent && { event: first.data.arrival, atMs: sent.atMs },

        details: followed ? [] : stages,
      };
      if (followed === undefined) return;
    }

    const mutation = mutationOf(followed ?? first, story);
    if (stages.length > 0 && (followed ?? mutation) !== undefined) {
      for (const stage of stages)
        yield { ...stage, isRoutine: stage.sentence.key !== mutation?.key };
    } else {
      const picture = first.data.isGone ? deletionOf(first, story) : { closeUp: 'change' as const };
      // The garbage collector may start before the command has deleted its last object.
      const at = first.data.isGone ? first : undefined;
      yield { ...describe(group, story), ...picture, at, details: stages };
    }
  },
});
