// The story of a command or external request: how it is sent, checked and stored, and then its
// consequences (the sequel).
import { defineTexts } from '#actions/text.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Hop } from '../flow/hop-list.ts';
import type { Sentence } from '../sentences.ts';
import type { Flow } from '../flow.ts';
import type { ObjectChange } from '../folds/etcd.ts';
import { objectOfKey, type TracedEvent } from '../describe-event.ts';
import { etcdAfter } from '../etcd-group.ts';
import { FileTeller, hasOwnStory } from './file-teller.ts';
import { JudgedTeller } from './judged-teller.ts';
import { Manifest } from './manifest.ts';
import { beginsRequest, RequestTeller } from './request-teller.ts';
import { Drained } from './sequels/drained.ts';
import { PlainObject } from './sequels/plain-object.ts';
import { shortMachine, shortPod, spokenName } from './names.ts';
import { isClient, isRead, requestOf, type Request } from './request.ts';
import { isWorthFollowing, sequelOf } from './sequels/sequels.ts';
import type { Sequel } from './sequels/sequel.ts';
import { machineThing, partThing, type Thing, type StoryStep } from './story.ts';
import { letter, type StoryContext } from './teller.ts';
import type { Subject } from '../closeups/subject.ts';
import { askFor } from './sequels/sequel.ts';
import { sharedLabels, sharedRecordTexts } from './shared-texts.ts';

const titles = defineTexts('title', {
  command: { en: 'What one command does', ko: '이 명령이 하는 일' },
  refused: { en: 'The API server says no', ko: 'API 서버가 거절했어요' },
  read: { en: 'Looking costs nothing', ko: '보기만 하는 명령' },
});

const checkTexts = defineTexts('check', {
  'who-certificate': {
    en: 'The API server first checks who you are: {{user}}.',
    ko: 'API 서버가 먼저 누구인지 확인해요. {{user, 이에요}}.',
  },
  'may-admin': {
    en: 'It checks whether you may do this. An administrator may.',
    ko: '권한도 확인해요. 관리자라서 통과예요.',
  },
  may: {
    en: 'May you do this? The role {{role}} allows it.',
    ko: '해도 되나요? {{role}} 역할이 허용해요.',
  },
  defaults: { en: 'It fills in what you left out.', ko: '빠진 값을 채워 넣어요.' },
  fields: { en: 'It checks every field.', ko: '모든 필드를 검사해요.' },
  'who-service-account': {
    en: 'Who are you? Your token says {{user}}.',
    ko: '누구세요? 토큰에 {{user, 이라}}고 적혀 있어요.',
  },
  'who-token': {
    en: 'Who are you? Your token says {{user}}.',
    ko: '누구세요? 토큰에 {{user, 이라}}고 적혀 있어요.',
  },
  'who-bootstrap-token': {
    en: 'Who are you? Your token says {{user}}.',
    ko: '누구세요? 토큰에 {{user, 이라}}고 적혀 있어요.',
  },
  'who-front-proxy': {
    en: 'Who are you? The proxy in front says {{user}}.',
    ko: '누구세요? 앞에 있는 프록시가 {{user, 이라}}고 알려 줘요.',
  },
  'who-anonymous': {
    en: 'Who are you? You show nothing: {{user}}.',
    ko: '누구세요? 보여 준 것이 없어서 {{user, 이에요}}.',
  },
  'who-impersonation': {
    en: 'Who are you? You ask to be treated as {{user}}.',
    ko: '누구세요? {{user}} 사용자로 대해 달라고 해요.',
  },
});

const recordTexts = defineTexts('record', {
  also: {
    en: '{{kind}} {{name}} is stored, too: revision {{revision}}.',
    ko: '{{name}} {{kind, kind}}도 저장돼요. 리비전은 {{revision, 이에요}}.',
  },
  done: {
    en: '{{client}} prints "{{word}}" and is done. Nothing runs yet.',
    ko: '{{client, 은}} "{{word}}" 메시지를 출력하고 끝나요. 아직 아무것도 실행되지 않았어요.',
  },
  majority: {
    en: 'The etcd on {{node}} copies it to the others. On {{needed, word}} of {{members, word}} disks it is safe.',
    ko: '{{node}}의 etcd가 나머지에 복제해요. {{members}}곳 중 {{needed}}곳의 디스크에 남으면 안전해요.',
  },
});

const labels = defineTexts('letter', {
  answer: { en: 'the answer', ko: '대답' },
  error: { en: '{{code}}', ko: '{{code}}' },
  revision: { en: 'revision {{revision}}', ko: '리비전 {{revision}}' },
});

const readTexts = defineTexts('read', {
  list: {
    en: 'The API server makes sure that its copy is fresh, and answers from memory.',
    ko: 'API 서버는 캐시가 최신인지 확인하고 메모리에서 바로 대답해요.',
  },
  one: { en: 'The API server looks it up, and answers.', ko: 'API 서버가 찾아보고 대답해요.' },
  printed: {
    en: '{{client}} prints it as a table. Nothing in the cluster has changed.',
    ko: '{{client, 이}} 표로 보여 줘요. 클러스터에서 바뀐 것은 없어요.',
  },
});

const refusedTexts = defineTexts('refused', {
  '401': {
    en: 'Who are you? The API server cannot tell, and refuses.',
    ko: '누구세요? API 서버가 알아볼 수 없어서 거절해요.',
  },
  '403': {
    en: 'May you do this? No rule allows it, so the answer is no.',
    ko: '해도 되나요? 허용하는 규칙이 없어서 안 돼요.',
  },
  '404': { en: 'There is no {{kind}} {{name}}.', ko: '{{name}} {{kind, kind, 이}} 없어요.' },
  '409': {
    en: 'Somebody changed it first: your copy is too old.',
    ko: '누군가 먼저 바꿨어요. 보낸 내용이 옛것을 바탕으로 해요.',
  },
  '422': {
    en: 'It checks every field, and finds an invalid one.',
    ko: '모든 필드를 검사하다가 잘못된 값을 찾아내요.',
  },
  '429': {
    en: 'Too much at once. Try again in a moment.',
    ko: '지금은 너무 많아요. 잠시 뒤에 다시 해 보세요.',
  },
  other: {
    en: 'The API server refuses with code {{code}}.',
    ko: 'API 서버가 코드 {{code, 으로}} 거절해요.',
  },
  printed: {
    en: '{{client}} prints the reason and ends. Nothing was stored.',
    ko: '{{client, 이}} 이유를 출력하고 끝나요. 저장된 것은 없어요.',
  },
  exists: {
    en: 'There is a {{kind}} {{name}} already.',
    ko: '{{name}} {{kind, kind, 이}} 이미 있어요.',
  },
  admission: {
    en: 'You may do this. But admission looks at the object itself, and refuses it.',
    ko: '권한은 있어요. 하지만 어드미션이 오브젝트 내용을 보고 거부해요.',
  },
});

const endings = defineTexts('end', {
  'no-change': {
    en: 'Everything was already as you asked, so nothing was stored.',
    ko: '이미 요청한 그대로라서 저장한 것이 없어요.',
  },
  read: {
    en: 'Reading never touches the nodes: all there is to know about them is in the API server.',
    ko: '읽기는 노드를 건드리지 않아요. 노드 소식도 모두 API 서버에 모여 있거든요.',
  },
  'refused-401': {
    en: 'First gate: who are you? Without a valid certificate or token, nobody gets further.',
    ko: '첫 번째 문은 "누구세요?"예요. 유효한 인증서나 토큰이 없으면 더 들어갈 수 없어요.',
  },
  'refused-403': {
    en: 'Second gate: may you? It knew who you are, and that was not enough. A role would help.',
    ko: '두 번째 문은 "해도 되나요?"예요. 누구인지는 알지만 권한이 없어요. 역할(Role)을 받으면 할 수 있어요.',
  },
  'refused-404': {
    en: 'What is not there cannot be changed. Look at the name, and at the namespace.',
    ko: '없는 것은 바꿀 수 없어요. 이름과 네임스페이스를 확인해 보세요.',
  },
  'refused-409': {
    en: 'Nothing is overwritten by accident. Look again, and then say what you want.',
    ko: '실수로 덮어쓰는 일은 없어요. 지금 상태를 다시 확인하고 요청해 보세요.',
  },
  'refused-422': {
    en: 'It stopped at the gate “Valid?” The message names the field that is wrong.',
    ko: '"올바른가?" 문에서 멈췄어요. 잘못된 필드가 메시지에 적혀 있어요.',
  },
  'refused-429': {
    en: 'The server protects itself, so that everybody gets a turn.',
    ko: '모두에게 차례가 돌아가도록 서버가 스스로를 지켜요.',
  },
  'refused-other': {
    en: 'Each gate refuses for its own reason. The message says which.',
    ko: '문마다 거절하는 이유가 달라요. 메시지에 이유가 적혀 있어요.',
  },
  'not-sent': {
    en: 'kubectl has changed no object. The terminal shows its reason.',
    ko: 'kubectl은 아무 오브젝트도 바꾸지 않았어요. 이유는 터미널에 나와요.',
  },
  'dry-run': {
    en: 'This was a dry run. The API server checked the request and stored nothing.',
    ko: '시험 실행(dry run)이었어요. API 서버는 요청을 검사만 하고 저장하지 않았어요.',
  },
  'short-name': {
    en: 'The picture shortens the names of pods. kubectl needs the whole name: {{name}}.',
    ko: '그림에는 파드 이름이 줄여서 나와요. kubectl에는 전체 이름 {{name, 을}} 써야 해요.',
  },
  'refused-admission': {
    en: 'Admission enforces rules about content, such as quotas and pod security. The terminal shows which one refused.',
    ko: '어드미션은 쿼터나 파드 보안처럼 내용에 관한 규칙을 적용해요. 어느 규칙이 거부했는지는 터미널에 있어요.',
  },
});

const askTexts = defineTexts('ask', {
  knock: {
    en: '{{client}} greets the API server, and shows its certificate.',
    ko: '{{client, 이}} API 서버에 인사하고 인증서를 보여 줘요.',
  },
  failed: {
    en: 'kubectl ends with an error before the API server takes any change.',
    ko: 'API 서버가 변경을 받기도 전에 kubectl이 오류로 끝나요.',
  },
  nothing: {
    en: 'kubectl compares your command with what is stored. It prints "{{word}}" and sends nothing.',
    ko: 'kubectl이 명령을 저장된 내용과 비교해요. 보낼 것이 없어서 "{{word}}" 메시지만 출력해요.',
  },
});

const mostStored = 4;
/** Refusals that have a sentence of their own. */
const refusals = [401, 403, 404, 409, 422, 429] as const;

export class CommandTeller extends JudgedTeller {
  private readonly manifest: Manifest;
  private readonly flow: Flow;
  /**
   * The command's first write or, if it only reads, its first read. Its other requests are
   * summarized.
   */
  private lead: Request | undefined;
  private readonly open: Request[] = [];
  /** The latest request that was stored. */
  private written: Request | undefined;
  private sequel: Sequel | undefined;
  private stored = 0;
  /** The first write's index in etcd's log. */
  private place = Infinity;
  private isCommitted = false;
  /** The command has ended, or the answer has left for a client outside. */
  private isAnswered = false;
  private defaults = 0;
  private refusal = 0;
  /** An admission plugin, policy or webhook refused, whatever its code. */
  private isAdmission = false;
  /**
   * kubectl's own word for the result, e.g. `configured`. It is `unchanged` only if that was true
   * of every object.
   */
  private operation: string | undefined;
  private readonly onlyReads: boolean;

  constructor(root: TraceEvent, context: StoryContext, flow: Flow) {
    super(root, context);
    this.flow = flow;
    this.manifest = new Manifest(context, this.isFromOutside);
    this.onlyReads = /^\s*(kubectl|k)\s+(get|describe|top)\b/.test(this.line);
  }

  protected get title(): Sentence {
    if (this.refusal !== 0) return titles.refused();
    return this.onlyReads ? titles.read() : (this.sequel?.title ?? titles.command());
  }
  protected get beats(): readonly string[] {
    if (this.onlyReads || this.refusal !== 0) return ['ask', 'check', 'answer', 'result'];
    return ['ask', 'check', 'record', ...(this.sequel?.beats ?? []), 'result'];
  }
  protected override get rest(): readonly Hop[] {
    return [...this.flow.hops];
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const { beat, sentence } = step;
    const arrival = (this.written ?? this.lead)?.id;
    if (arrival === undefined) return undefined;
    if (sentence.key === 'check.defaults') return { name: 'request', arrival, gate: 'mutate' };
    if (['ask', 'check', 'answer'].includes(beat)) return { name: 'request', arrival };
    if (beat === 'record') return { name: 'write', arrival };
    // kubectl may exit when the story is already at a later beat. The close-up then stays the same.
    if (sentence.key.startsWith('record.')) return this.steps.at(-1)?.closeUp;
    return beat === 'result' ? super.closeUpFor(step) : this.sequel?.closeUpFor(step);
  }

  private get isFromOutside(): boolean {
    return this.root.data.type === 'gateway.request';
  }
  private get isDryRun(): boolean {
    return /--dry-run(?!=none)/.test(this.line);
  }
  private get refusalKey() {
    if (this.isAdmission) return 'admission';
    return refusals.find((code) => code === this.refusal) ?? 'other';
  }

  private get laptop(): Thing {
    return machineThing(this.root.machine);
  }
  private get server(): Thing {
    return partThing(this.lead?.server ?? '', 'kube-apiserver');
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    this.watch(event);
    if (this.context.trace.root(event.id) === this.root.id && !this.has('line-done')) {
      const write = this.manifest.see(event);
      if (this.lead === undefined && this.handOver(event, write)) return;
      if (data.type === 'shell.done') this.once('line-done');
      this.noteSubjects();
      if (!this.isAnswered) this.seeRequest(event, data, write);
    }
    if (this.lead !== undefined && this.stored === 0 && !this.onlyReads) this.seeStore(event, data);
    if (!this.isOver && this.proposal === undefined) this.sequel?.see(event);
  }

  override changed(event: TraceEvent, change: ObjectChange): void {
    if (this.proposal === undefined) this.sequel?.changed(event, change);
  }

  /**
   * Hands the story to another teller if the event shows that the line installs a chart, applies a
   * file with several stories, or calls an application. Returns whether this story is over.
   */
  private handOver(event: TraceEvent, write: Request | undefined): boolean {
    const { root, context, manifest } = this;
    if (
      write !== undefined &&
      write.verb !== 'delete' &&
      !this.isDryRun &&
      (manifest.chart !== undefined || manifest.objects.filter(hasOwnStory).length > 1)
    )
      context.adopt(new FileTeller(root, context, manifest, event));
    else if (beginsRequest(event.data as TracedEvent) && !this.isFromOutside)
      context.adopt(new RequestTeller(root, context, event));
    return this.isOver;
  }

  /**
   * A command is judged by the objects that it writes. Reads, deletions and drains leave none to
   * judge.
   */
  private noteSubjects(): void {
    const { manifest } = this;
    const isWrite =
      manifest.request === undefined
        ? this.operation !== undefined
        : manifest.request.verb !== 'delete';
    if (!isWrite || this.isDryRun || this.sequel instanceof Drained) return;
    for (const ref of [...manifest.objects, ...manifest.stored])
      this.subjects.set(ref, manifest.stored.has(ref));
    this.hasClientFailed = manifest.hasFailed;
  }

  private seeRequest(event: TraceEvent, data: TracedEvent, write: Request | undefined): void {
    switch (data.type) {
      case 'apiserver.received':
        if (!this.onlyReads && write !== undefined) this.received(event, write);
        else if (this.onlyReads && data.userAgent.startsWith('kubectl') && isRead(data))
          this.received(event, requestOf(this.context, event, data));
        return;
      case 'apiserver.refused':
        if (this.lead === undefined && data.code === 401) this.unknown(event);
        if (this.lead !== undefined && this.stored === 0 && this.follows(event, this.lead.id))
          this.check(event, data);
        return;
      case 'apiserver.stored':
        this.wasStored(event, data.key, data.revision, data.change);
        return;
      case 'apiserver.responded':
        if (data.request === this.lead?.id) this.responded(event, data.code);
        return;
      case 'kubectl.reported':
        if (data.operation !== 'unchanged' || this.operation === undefined)
          this.operation = data.operation;
        return;
      case 'process.exited':
        if (event.machine === this.root.machine && isClient(data.name))
          this.answered(event, data.code);
        return;
      case 'shell.done':
        if (this.lead === undefined) this.endWithoutRequest(event);
        return;
      default:
        if (
          data.type.startsWith('apiserver.') &&
          this.lead !== undefined &&
          this.stored === 0 &&
          this.follows(event, this.lead.id)
        )
          this.check(event, data);
    }
  }

  // ------------------------------------------------------------ asking and checking

  private received(event: TraceEvent, request: Request): void {
    this.open.push(request);
    if (this.stored < mostStored) this.context.requests.follow(request, event.atMs);
    if (this.lead !== undefined) {
      // A file may start with passive objects. Switch to the first one that has visible
      // consequences.
      if (
        this.sequel !== undefined &&
        !isWorthFollowing(this.sequel) &&
        this.beats.indexOf(this.steps.at(-1)?.beat ?? '') <= 2
      )
        this.turnTo(request);
      return;
    }
    this.lead = request;
    if (!this.onlyReads) this.sequel = this.firstSequel(request);
    this.invalidate();
    const { kind, client } = request;
    const params = {
      kind,
      name: spokenName(kind, request.name),
      client,
    };
    const label =
      this.onlyReads || request.verb === 'delete' ? sharedLabels.request : sharedLabels.object;
    this.tell(
      event,
      'ask',
      this.sequel?.askText?.(params) ?? askFor(request.verb, params),
      [this.laptop, this.server],
      [letter(this.laptop, this.server, label(params))],
    );
  }

  /** Handles kubectl being rejected at its first request, before it sent the actual command. */
  private unknown(event: TraceEvent): void {
    this.lead = this.context.requests.followRefused(event, this.context.store);
    if (this.lead === undefined) return;
    this.refusal = 401;
    this.invalidate();
    this.tell(
      event,
      'ask',
      askTexts.knock({ client: this.lead.client }),
      [this.laptop, this.server],
      [letter(this.laptop, this.server, sharedLabels.request())],
    );
  }

  /** The line has ended, and the API server was never asked for a change. */
  private endWithoutRequest(event: TraceEvent): void {
    if (this.manifest.hasFailed) {
      this.tell(event, 'ask', askTexts.failed(), [this.laptop]);
      this.fail(endings['not-sent']());
    } else if (this.operation !== undefined && !this.isDryRun) {
      this.tell(event, 'ask', askTexts.nothing({ word: this.operation }), [this.laptop]);
      this.finish(endings['no-change']());
    } else this.stop();
  }

  /** A Service that comes before its workload in a file is told at the end of the workload's story. */
  private firstSequel(request: Request): Sequel {
    const sequel = sequelOf(this, request, this.line);
    const isWorkloadComing = !isWorthFollowing(sequel) && this.manifest.objects.some(hasOwnStory);
    return isWorkloadComing ? new PlainObject(this, request) : sequel;
  }

  private turnTo(request: Request): void {
    const next = sequelOf(this, request, this.line);
    if (!isWorthFollowing(next)) return;
    this.sequel = next;
    this.invalidate();
  }

  private check(event: TraceEvent, data: TracedEvent): void {
    const tell = (sentence: Sentence) => this.tell(event, 'check', sentence, [this.server]);
    switch (data.type) {
      case 'apiserver.authenticated':
        tell(checkTexts[`who-${data.method}`]({ user: data.user }));
        return;
      case 'apiserver.authorized': {
        if (!data.allowed) return;
        const isAdmin = data.reason.includes('ClusterRole "cluster-admin"') || data.reason === '';
        tell(
          (isAdmin ? checkTexts['may-admin'] : checkTexts.may)({
            role: /Role "([^"]+)"/.exec(data.reason)?.[1] ?? '',
          }),
        );
        return;
      }
      case 'apiserver.mutated':
        this.defaults += data.changes.length;
        return;
      case 'apiserver.validated':
        if (this.defaults > 0) tell(checkTexts.defaults());
        tell(checkTexts.fields());
        return;
      case 'apiserver.refused':
        // A disruption budget only delays a drain.
        if (data.code === 429 && this.lead?.subresource === 'eviction') return;
        this.refusal = data.code;
        this.invalidate();
        this.isAdmission = data.stage === 'admit' || data.stage === 'mutate';
        tell(
          refusedTexts[data.reason === 'AlreadyExists' ? 'exists' : this.refusalKey]({
            code: data.code,

            kind: this.lead?.kind ?? '',
            name: spokenName(this.lead?.kind ?? '', this.lead?.name ?? ''),
          }),
        );
        return;
      default:
    }
  }

  // ------------------------------------------------------------ storing and answering

  /** Raft batches writes, so this request's write is identified by its key and log index. */
  private seeStore(event: TraceEvent, data: TracedEvent): void {
    if (data.type === 'etcd.proposed' && data.key !== undefined && this.place === Infinity) {
      const { resource, name } = objectOfKey(data.key);
      if (resource === this.lead?.resource && name.slice(name.indexOf('/') + 1) === this.lead.name)
        this.place = data.index;
    }
    if (data.type !== 'etcd.committed' || data.index < this.place || this.isCommitted) return;
    this.isCommitted = true;
    const { members, needed, leader } = etcdAfter(this.context.store.records(), {});
    if (members.length < 2) return;
    this.once('majority');
    const others = members.filter((each) => each !== leader);
    const letters = others
      .slice(0, 3)
      .map((each) =>
        letter(partThing(leader, 'etcd'), partThing(each, 'etcd'), sharedLabels.copy()),
      );
    const params = { node: shortMachine(leader), needed, members: members.length };
    this.tell(
      event,
      'record',
      recordTexts.majority(params),
      members.map((each) => partThing(each, 'etcd')),
      letters,
    );
  }

  private wasStored(
    event: TraceEvent,
    key: string,
    revision: number,
    change: 'create' | 'update' | 'delete',
  ): void {
    const object = objectOfKey(key);
    const name = object.name.slice(object.name.indexOf('/') + 1);
    const at = this.open.findIndex(
      (each) =>
        each.server === event.machine &&
        each.resource === object.resource &&
        (each.name === '' || name === each.name),
    );
    const request = this.open[at];
    if (request === undefined) return;
    this.open.splice(at, 1);
    if (!['', 'scale', 'eviction'].includes(request.subresource)) return;
    if (++this.stored <= mostStored) this.written = request;
    // The story of a drain tells of evictions itself.
    if (request.subresource === 'eviction') return;
    const server = partThing(request.server, 'kube-apiserver');
    const etcd = partThing(this.storeOf(request.server), 'etcd');
    const params = { kind: object.kind, name: spokenName(object.kind, name), revision };
    const letters = [
      this.has('majority')
        ? letter(etcd, server, labels.revision(params))
        : letter(server, etcd, sharedLabels.object(params)),
    ];
    if (this.stored === 1)
      this.tell(
        event,
        'record',
        (this.sequel?.storedText ?? sharedRecordTexts[change])(params),
        [server, etcd],
        letters,
      );
    else if (this.stored <= mostStored)
      this.tell(event, 'record', recordTexts.also(params), [server, etcd], letters);
  }

  /**
   * The machine of the etcd member that this API server is connected to, or else the server's own.
   */
  private storeOf(server: string): string {
    for (const record of this.context.store.records())
      if (
        record.table === 'wire' &&
        record.from.machine === server &&
        record.from.process === 'kube-apiserver' &&
        record.to.process === 'etcd'
      )
        return record.to.machine;
    return server;
  }

  private responded(event: TraceEvent, code: number): void {
    if (this.onlyReads && code < 400)
      this.tell(
        event,
        'answer',
        (this.lead?.verb === 'list' ? readTexts.list : readTexts.one)(),
        [this.server, this.laptop],
        [letter(this.server, this.laptop, labels.answer())],
      );
    if (this.isFromOutside) this.answered(event, code < 400 ? 0 : 1);
  }

  private answered(event: TraceEvent, code: number): void {
    if (this.lead === undefined) return;
    this.isAnswered = true;
    const { client } = this.lead;
    if (this.refusal !== 0) {
      this.tell(
        event,
        'answer',
        refusedTexts.printed({ client }),
        [this.laptop],
        [letter(this.server, this.laptop, labels.error({ code: this.refusal }))],
      );
      const name = this.refusal === 404 ? this.findFullName(this.lead) : undefined;
      if (name !== undefined) this.fail(endings['short-name']({ name }));
      else this.fail(endings[`refused-${this.refusalKey}`]());
    } else if (this.onlyReads) {
      this.tell(event, 'answer', readTexts.printed({ client }), [this.laptop]);
      this.finish(endings.read());
    } else if (this.stored === 0)
      this.finish((this.isDryRun ? endings['dry-run'] : endings['no-change'])());
    else if (this.sequel !== undefined) {
      if (code === 0 && client !== 'Helm') this.tellAnswer(event, this.sequel, client);
      this.sequel.answered(event, code);
      // The object that the sequel follows may be the one that was refused.
      if (code !== 0 && this.subjects.size > 0) this.awaitVerdict();
    }
  }

  /** The pod that the picture shows under the requested name. */
  private findFullName({ resource, name, namespace }: Request): string | undefined {
    for (const record of resource === 'pods' ? this.context.store.records() : [])
      if (
        record.table === 'pod' &&
        record.namespace === namespace &&
        shortPod(record.name) === name
      )
        return record.name;
    return undefined;
  }

  private tellAnswer(event: TraceEvent, sequel: Sequel, client: string): void {
    const usual = this.has('run.started') ? sharedRecordTexts.printed : recordTexts.done;
    const word = this.operation ?? sequel.answerWord;
    const letters = [letter(this.server, this.laptop, sharedLabels.word({ word }))];
    this.tellNow(event, (sequel.answerText ?? usual)({ client, word }), [this.laptop], letters);
  }
}
