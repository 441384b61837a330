// The story of one request to an application: its name, the Service, the pod and that pod's own
// calls, to the answer or to the place where it ended. Every step comes from a connection or a
// message that follows from the typed line.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { HttpFrame } from '#wire/http.ts';
import { isRouter } from '../apps/application.ts';
import { policiesOf } from '../apps/cards.ts';
import { parseRef, type Entry, type Ref } from '../apps/catalog.ts';
import type { Connection, Drop } from '../apps/observations.ts';
import { referencesOf } from '../apps/relations.ts';
import { enforcesPolicies } from '../apps/add-ons.ts';
import type { TracedEvent } from '../describe-event.ts';
import { thingsOf } from './verdict.ts';
import { shortMachine, shortPod } from './names.ts';
import {
  machineThing,
  objectThing,
  partThing,
  podThing,
  type Story,
  type Thing,
  type StoryStep,
} from './story.ts';
import { letter, Teller, text, type Params, type StoryContext } from './teller.ts';
import { problemsOf, type Judged } from './verdict.ts';
import type { Subject } from '../closeups/subject.ts';

const maxCallSteps = 6;

/** Whether the event shows that a line talks to an application. */
export function beginsRequest(data: TracedEvent): boolean {
  if (data.type === 'net.opened') return data.family === 'data';
  return (
    data.type === 'net.failed' || data.type === 'net.dropped' || data.type === 'coredns.answered'
  );
}

const thingOf = ({ namespace, name }: Entry<Pod>): Thing => podThing(`${namespace}/${name}`);

export class RequestTeller extends Teller {
  protected readonly title = text('title.request');
  private readonly judged: Judged;
  /** The connection that the line's own program opened. */
  private first: { readonly id: number; readonly from: Thing; to: Thing } | undefined;
  private readonly seen = new Set<number>();
  /** The Services, workloads and Ingresses on the way. */
  private readonly passed: Ref[] = [];
  private asked = '';
  private unknownName = '';
  private status = 0;
  private calls = 0;
  private hasArrived = false;

  constructor(root: TraceEvent, context: StoryContext, event: TraceEvent) {
    super(root, context);
    this.judged = context.judgeAt(event);
    this.see(event);
  }

  /** Not every request has a name to look up, or an entrance to pass. */
  protected get beats(): readonly string[] {
    const opening = ['name', 'entrance'].filter((beat) =>
      this.steps.some((step) => step.beat === beat),
    );
    return [...opening, 'service', 'pod', 'calls', 'way-back'];
  }
  protected override get extras(): Partial<Story> {
    return { picture: 'apps' };
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const thing = (prefix: string) => step.lit.findLast((each) => each.startsWith(prefix));
    const ref = thing('object:Service/')?.slice('object:'.length);
    if (ref === undefined || step.beat !== 'service') return undefined;
    return { name: 'service', ref, focus: 'rules', pod: thing('pod:')?.slice('pod:'.length) ?? '' };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (this.context.trace.root(event.id) !== this.root.id) return;
    if (data.type === 'coredns.answered' && this.first === undefined)
      this.lookedUp(event, data.name.replace(/\.$/, ''), data.values);
    else if (data.type === 'net.opened' && data.family === 'data')
      this.connected(event, data.connection, data);
    else if (data.type === 'net.failed') this.failedToConnect(event, data, data.code);
    else if (data.type === 'net.dropped') this.dropped(event, data);
    else if (
      data.type === 'workload.called' &&
      data.reason?.includes('no such host') === true &&
      this.once(`unknown ${data.host}`)
    )
      this.tell(event, 'calls', 'request.no-name', { name: data.host }, [
        podThing(`${parseRef(this.passed.at(-1) ?? '').namespace}/${event.process.split('/')[1]}`),
      ]);
    else if (data.type === 'shell.done') this.ended(event);
  }

  override message(event: TraceEvent, { connection: id, body }: MessageEvent): void {
    const frame = body as HttpFrame | null | undefined;
    if (this.context.trace.root(event.id) !== this.root.id) return;
    if (frame?.kind === 'request') {
      const connection = this.context.observations.connections.get(id);
      if (id === this.first?.id) this.asked = `${frame.request.method} ${frame.request.path}`;
      if (connection === undefined) return;
      this.connected(event, id, connection);
      this.arrived(event, connection);
    } else if (frame?.kind === 'response' && id === this.first?.id && this.status === 0) {
      this.status = frame.response.status;
      const { from, to } = this.first;
      const params = { status: this.status };
      this.tell(
        event,
        'way-back',
        'request.answer',
        params,
        [to, from, ...this.passed.slice(0, 1).map(objectThing)],
        [letter(to, from, 'status', params)],
      );
    }
  }

  private lookedUp(event: TraceEvent, name: string, [address]: readonly string[]): void {
    if (address === undefined) this.unknownName = name;
    else if (this.once('name')) {
      const service = this.judged.app.serviceAt(address);
      const lit = [
        podThing(`kube-system/${event.process.split('/')[1]}`),
        ...(service === undefined ? [] : [objectThing(service.ref)]),
      ];
      this.tell(event, 'name', 'request.name', { name, address }, lit);
    }
  }

  /** Both ends of a connection, as the stored objects name them. */
  private endsOf(
    event: TraceEvent,
    { source, remote, target }: Pick<Connection, 'source' | 'remote' | 'target'>,
  ) {
    const { app } = this.judged;
    const [sender, pod] = [app.podAt(source), app.podAt(target)];
    const [caller, callee, service] = [
      app.workloadOf(sender),
      app.workloadOf(pod),
      app.serviceAt(remote),
    ];
    const refs = [service?.ref, callee?.ref].filter((ref) => ref !== undefined);
    this.passed.push(...refs.filter((ref) => !this.passed.includes(ref)));
    const from = sender === undefined ? machineThing(event.machine) : thingOf(sender);
    const params = {
      caller: caller?.name ?? '',
      service: service?.name ?? remote,
      pod: shortPod(pod?.name ?? ''),
      port: target.split(':')[1] ?? '',
      address: remote,
    };
    const lit = [from, service && objectThing(service.ref), pod && thingOf(pod)].filter(
      (thing) => thing !== undefined,
    );
    return { pod, caller, callee, service, from, params, lit };
  }

  private connected(event: TraceEvent, id: number, connection: Connection): void {
    if (this.seen.has(id) || this.status !== 0) return;
    this.seen.add(id);
    const { pod, caller, callee, service, from, params, lit } = this.endsOf(event, connection);
    const opened = event.data as TracedEvent;
    const to =
      pod === undefined
        ? machineThing(opened.type === 'net.opened' ? opened.to.machine : event.machine)
        : thingOf(pod);
    const tell = (beat: string, key: string, more: Params = {}, things = lit) =>
      this.tell(event, beat, key, { ...params, ...more }, things, [letter(from, to, 'request')]);
    this.first ??= { id, from, to };
    if (this.hasArrived) {
      const isNew = this.once(`call ${params.caller} ${params.service}`);
      if (isNew && ++this.calls <= maxCallSteps && pod !== undefined)
        tell('calls', 'request.calls');
      return;
    }
    if (pod === undefined) return void tell('entrance', 'request.outside', {}, [from, to]);
    if (callee !== undefined && isRouter(callee)) return void tell('entrance', 'request.to-router');
    const count = service === undefined ? 0 : this.judged.app.endpointsOf(service).length;
    const rule = connection.path.find(({ kind }) => kind === 'nat');
    const node = pod.object.spec?.nodeName ?? '';
    if (caller !== undefined && isRouter(caller) && service !== undefined) {
      this.routed(event, from, service);
      tell('service', 'request.router-picks', { count });
    } else if (rule !== undefined && service !== undefined) {
      const hop = rule.machine === node ? to : machineThing(rule.machine);
      const picked = { ...params, count, node: shortMachine(rule.machine) };
      this.tell(
        event,
        'service',
        'request.rule-picks',
        picked,
        [...lit, partThing(rule.machine, 'kube-proxy')],
        [letter(from, hop, 'request')],
      );
    } else tell('service', 'request.direct');
    const start = rule?.machine ?? event.machine;
    if (start !== node && (rule !== undefined || caller !== undefined))
      this.tell(
        event,
        'pod',
        'request.crosses',
        { ...params, from: shortMachine(start), node: shortMachine(node) },
        [machineThing(start), machineThing(node), to],
        [letter(machineThing(start), to, 'request')],
      );
    const policies =
      callee === undefined || !enforcesPolicies(this.judged.app)
        ? []
        : policiesOf(this.judged.app, callee);
    const guards = policies.filter(({ object }) => object.spec?.policyTypes?.includes('Ingress'));
    if (guards.length > 0)
      this.tell(event, 'pod', 'request.let-in', params, [
        to,
        ...guards.map(({ ref }) => objectThing(ref)),
      ]);
    this.hasArrived = true;
  }

  /** The ingress controller has chosen a Service. */
  private routed(event: TraceEvent, router: Thing, service: Entry<Service>): void {
    const { catalog } = this.judged.app;
    const routes = [
      ...catalog.list('Ingress', service.namespace),
      ...catalog.list('custom', service.namespace),
    ].filter(({ object }) => referencesOf(object).some(({ target }) => target === service.ref));
    const lit = [router, ...[...routes, service].map(({ ref }) => objectThing(ref))];
    this.passed.push(...routes.map(({ ref }) => ref));
    this.tell(
      event,
      'entrance',
      'request.routed',
      { asked: this.asked, service: service.name },
      lit,
    );
  }

  private arrived(event: TraceEvent, connection: Connection): void {
    const { pod, params, lit, from } = this.endsOf(event, connection);
    if (pod === undefined || !this.hasArrived || !this.once('arrived')) return;
    const word = letter(from, thingOf(pod), 'word', { word: this.asked });
    this.tell(event, 'pod', 'request.arrives', { ...params, asked: this.asked }, lit.slice(1), [
      word,
    ]);
  }

  private failedToConnect(event: TraceEvent, connection: Connection, code: string): void {
    const { pod, service, params, lit } = this.endsOf(event, connection);
    const last = connection.path.at(-1);
    const where = { ...params, node: shortMachine(last?.machine ?? event.machine) };
    let key = 'request.lost';
    if (last?.kind === 'refused' && service !== undefined) key = 'request.no-endpoints';
    else if (code === 'ECONNREFUSED') key = pod === undefined ? 'request.nobody' : 'request.closed';
    if (this.once(`${key} ${connection.remote}`))
      this.tell(event, this.hasArrived ? 'calls' : 'service', key, where, lit);
  }

  private dropped(event: TraceEvent, { source, target, policies, direction }: Drop): void {
    const { params, lit } = this.endsOf(event, { source, remote: target, target });
    const refs = policies.map((policy) => `NetworkPolicy/${policy}`);
    const names = policies.map((policy) => policy.split('/')[1]).join(', ');
    const key = params.port === '53' ? 'request.dropped-dns' : `request.dropped-${direction}`;
    this.tell(event, this.hasArrived ? 'calls' : 'service', key, { ...params, policies: names }, [
      ...lit,
      ...refs.map(objectThing),
    ]);
    this.fail('request-dropped');
  }

  private ended(event: TraceEvent): void {
    const { status } = this;
    if (this.steps.length === 0 && this.unknownName !== '') {
      this.tell(
        event,
        'name',
        'request.no-name',
        { name: this.unknownName.split('.')[0] ?? '' },
        [],
      );
      return this.fail('request-no-name');
    }
    if (this.first === undefined && this.passed.length === 0 && this.has('name'))
      return this.finish('request-name');
    if (status === 0 && this.first !== undefined) return this.finish('request-connected');
    if (status > 0 && status < 400)
      return this.finish(this.calls > maxCallSteps ? 'request-many' : 'request', {
        status,
        count: this.calls,
        told: maxCallSteps,
      });
    const services = this.judged.app.catalog
      .list('Service')
      .filter(({ ref }) => this.passed.includes(ref));
    const behind = services.flatMap((service) =>
      this.judged.app.selectedBy(service).map(({ ref }) => ref),
    );
    const [problem] = problemsOf(this.judged, [...this.passed, ...behind]).filter(
      ({ level }) => level === 'broken',
    );
    if (problem !== undefined)
      this.tellSentence(
        event,
        this.currentBeat,
        problem.sentence,
        thingsOf(this.judged, [problem.object]),
      );
    this.fail(status === 0 ? 'request-unanswered' : 'request-error', { status });
  }
}
