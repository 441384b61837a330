// The story of a command or external request: how it is sent, checked and stored, and then its
// consequences (the sequel).
import type { TraceEvent } from '#kernel/world.ts';
import type { Hop } from '../flow/hop-list.ts';
import type { Sentence } from '../sentences.ts';
import type { Flow } from '../flow.ts';
import type { ObjectChange } from '../folds/etcd.ts';
import { objectOfKey, type TracedEvent } from '../describe-event.ts';
import { etcdAfter } from './faults/etcd-group.ts';
import { FileTeller, hasOwnStory } from './file-teller.ts';
import { JudgedTeller } from './judged-teller.ts';
import { Manifest } from './manifest.ts';
import { beginsRequest, RequestTeller } from './request-teller.ts';
import { Drained } from './sequels/drained.ts';
import { shortMachine, shortPod, spokenName } from './names.ts';
import { isClient, isRead, requestOf, type Received, type Request } from './request.ts';
import { isBusy, sequelOf } from './sequels/sequels.ts';
import type { Sequel } from './sequels/sequel.ts';
import { machineThing, partThing, type Thing, type StoryStep } from './story.ts';
import { letter, text, type Params, type StoryContext } from './teller.ts';
import type { Subject } from '../closeups/subject.ts';

const mostStored = 4;
/** Refusals that have a sentence of their own. */
const refusals = new Set([401, 403, 404, 409, 422, 429]);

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
    if (this.refusal !== 0) return text('title.refused');
    return this.onlyReads ? text('title.read') : (this.sequel?.title ?? text('title.command'));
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
    // kubectl may end when the cluster is already further on. The picture then stays.
    if (sentence.key.startsWith('record.')) return this.steps.at(-1)?.closeUp;
    return beat === 'result' ? super.closeUpFor(step) : this.sequel?.closeUpFor(step);
  }

  private get isFromOutside(): boolean {
    return this.root.data.type === 'gateway.request';
  }
  private get isDryRun(): boolean {
    return /--dry-run(?!=none)/.test(this.line);
  }
  private get refusalKey(): string {
    if (this.isAdmission) return 'admission';
    return refusals.has(this.refusal) ? String(this.refusal) : 'other';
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
   * A chart, a file with several stories in it, and a request to an application have tellers of
   * their own. The trace says which this line is.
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
        !isBusy(this.sequel) &&
        this.beats.indexOf(this.steps.at(-1)?.beat ?? '') <= 2
      )
        this.turnTo(request);
      return;
    }
    this.lead = request;
    if (!this.onlyReads) this.sequel = sequelOf(this, request, this.line);
    this.renew();
    const { kind, client } = request;
    const params = {
      kind,
      name: spokenName(kind, request.name),
      client,
      ...this.sequel?.askParams,
    };
    const word = this.onlyReads || request.verb === 'delete' ? 'request' : 'object';
    this.tell(
      event,
      'ask',
      this.sequel?.askKey ?? `ask.${request.verb}`,
      params,
      [this.laptop, this.server],
      [letter(this.laptop, this.server, word, params)],
    );
  }

  /** Handles kubectl being rejected at its first request, before it sent the actual command. */
  private unknown(event: TraceEvent): void {
    const { trace } = this.context;
    const arrival = trace.event(trace.ancestor(event.id, 'apiserver.received', 4));
    if (arrival === undefined) return;
    this.lead = requestOf(this.context, arrival, arrival.data as Received);
    this.context.requests.follow(this.lead, arrival.atMs, [event]);
    this.refusal = 401;
    this.renew();
    this.tell(
      event,
      'ask',
      'ask.knock',
      { client: this.lead.client },
      [this.laptop, this.server],
      [letter(this.laptop, this.server, 'request')],
    );
  }

  /** The line has ended, and the API server was never asked for a change. */
  private endWithoutRequest(event: TraceEvent): void {
    if (this.manifest.hasFailed) {
      this.tell(event, 'ask', 'ask.failed', {}, [this.laptop]);
      this.fail('not-sent');
    } else if (this.operation !== undefined && !this.isDryRun) {
      this.tell(event, 'ask', 'ask.nothing', { word: this.operation }, [this.laptop]);
      this.finish('no-change');
    } else this.stop();
  }

  private turnTo(request: Request): void {
    const next = sequelOf(this, request, this.line);
    if (!isBusy(next)) return;
    this.sequel = next;
    this.renew();
  }

  private check(event: TraceEvent, data: TracedEvent): void {
    const tell = (key: string, params: Params = {}) =>
      this.tell(event, 'check', key, params, [this.server]);
    switch (data.type) {
      case 'apiserver.authenticated':
        tell(`check.who-${data.method}`, { user: data.user });
        return;
      case 'apiserver.authorized': {
        if (!data.allowed) return;
        const isAdmin = data.reason.includes('ClusterRole "cluster-admin"') || data.reason === '';
        tell(isAdmin ? 'check.may-admin' : 'check.may', {
          role: /Role "([^"]+)"/.exec(data.reason)?.[1] ?? '',
        });
        return;
      }
      case 'apiserver.mutated':
        this.defaults += data.changes.length;
        return;
      case 'apiserver.validated':
        if (this.defaults > 0) tell('check.defaults');
        tell('check.fields');
        return;
      case 'apiserver.refused':
        // A disruption budget only delays a drain.
        if (data.code === 429 && this.lead?.subresource === 'eviction') return;
        this.refusal = data.code;
        this.renew();
        this.isAdmission = data.stage === 'admit' || data.stage === 'mutate';
        tell(`refused.${data.reason === 'AlreadyExists' ? 'exists' : this.refusalKey}`, {
          stage: data.stage,
          code: data.code,
          message: data.message,
          kind: this.lead?.kind ?? '',
          name: spokenName(this.lead?.kind ?? '', this.lead?.name ?? ''),
        });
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
      .map((each) => letter(partThing(leader, 'etcd'), partThing(each, 'etcd'), 'copy'));
    const params = { node: shortMachine(leader), needed, members: members.length };
    this.tell(
      event,
      'record',
      'record.majority',
      params,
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
        ? letter(etcd, server, 'revision', params)
        : letter(server, etcd, 'object', params),
    ];
    if (this.stored === 1)
      this.tell(
        event,
        'record',
        this.sequel?.storedKey ?? `record.${change}`,
        params,
        [server, etcd],
        letters,
      );
    else if (this.stored <= mostStored)
      this.tell(event, 'record', 'record.also', params, [server, etcd], letters);
  }

  /** A server's store is on its own machine, or on machines of its own. */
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
        this.lead?.verb === 'list' ? 'read.list' : 'read.one',
        {},
        [this.server, this.laptop],
        [letter(this.server, this.laptop, 'answer')],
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
        'refused.printed',
        { client },
        [this.laptop],
        [letter(this.server, this.laptop, 'error', { code: this.refusal })],
      );
      const name = this.refusal === 404 ? this.findFullName(this.lead) : undefined;
      if (name !== undefined) this.fail('short-name', { name });
      else this.fail(`refused-${this.refusalKey}`);
    } else if (this.onlyReads) {
      this.tell(event, 'answer', 'read.printed', { client }, [this.laptop]);
      this.finish('read');
    } else if (this.stored === 0) this.finish(this.isDryRun ? 'dry-run' : 'no-change');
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
    const isLate = this.has('run.started') && sequel.answerKey === 'record.done';
    const word = this.operation ?? sequel.answerWord;
    const letters = [letter(this.server, this.laptop, 'word', { word })];
    this.tellNow(
      event,
      isLate ? 'record.printed' : sequel.answerKey,
      { client, word },
      [this.laptop],
      letters,
    );
  }
}
