// A new Ingress: a controller takes it. Each rule then leads to a Service.
import type { Ingress } from '#api/generated/networking-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { thingsOf } from '../verdict.ts';
import { shortAddress, shortMachine } from '../names.ts';
import { objectThing, type Thing } from '../story.ts';
import type { Params } from '../teller.ts';
import { Awaited } from './awaited.ts';

const mostRules = 3;
/** The Services of the same file are stored by then. */
const restOfFileMs = 200;

export class NewIngress extends Awaited<Ingress> {
  readonly beats = ['taken', 'routes'];

  private spec: Ingress['spec'] | undefined;
  private takenMs = Infinity;

  /** A cloud's controller builds a load balancer, and writes its address. */
  protected updated(event: TraceEvent, { spec, status }: Ingress): void {
    this.spec = spec;
    const [entrance] = status?.loadBalancer?.ingress ?? [];
    if (entrance !== undefined)
      this.take(
        event,
        'ingress.address',
        { address: shortAddress(entrance.ip ?? entrance.hostname ?? '') },
        [],
      );
  }

  override see(event: TraceEvent): void {
    super.see(event);
    const data = event.data as TracedEvent;
    const { namespace, name } = this.request;
    if (data.type === 'ingress.taken' && data.ingress === `${namespace}/${name}`) {
      const judged = this.teller.context.judgeAt(event);
      const pod = event.process.slice(event.process.indexOf('/') + 1);
      const routers = judged.app.workloads.flatMap(({ ref, pods }) =>
        pods.some((each) => each.name === pod) ? ref : [],
      );
      this.take(
        event,
        'ingress.taken',
        { node: shortMachine(event.machine) },
        thingsOf(judged, routers),
      );
    }
    if (event.atMs > this.takenMs + restOfFileMs && this.teller.once('routes'))
      this.tellRules(event);
  }

  private take(event: TraceEvent, key: string, params: Params, lit: readonly Thing[]): void {
    if (!this.teller.once('taken')) return;
    this.takenMs = event.atMs;
    this.teller.tell(event, 'taken', key, params, [this.thing, ...lit]);
  }

  private tellRules(event: TraceEvent): void {
    const { teller, thing, spec } = this;
    const judged = teller.context.judgeAt(event);
    const rules = [
      ...(spec?.rules ?? []).flatMap(({ host = '', http }) =>
        (http?.paths ?? []).map(({ path = '/', backend }) => ({ where: host + path, backend })),
      ),
      ...(spec?.defaultBackend === undefined ? [] : [{ where: '', backend: spec.defaultBackend }]),
    ];
    for (const { where, backend } of rules.slice(0, mostRules)) {
      const service = judged.app.catalog.get(
        'Service',
        this.request.namespace,
        backend.service?.name ?? '',
      );
      if (service === undefined) continue;
      const params = { where, name: service.name, count: judged.app.endpointsOf(service).length };
      teller.tell(event, 'routes', where === '' ? 'ingress.default' : 'ingress.rule', params, [
        thing,
        objectThing(service.ref),
      ]);
    }
    if (rules.length > mostRules)
      teller.tell(event, 'routes', 'ingress.more', { count: rules.length - mostRules }, [thing]);
    teller.finish('ingress');
  }
}
