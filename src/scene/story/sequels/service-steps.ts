// The last part of a workload's story: its ready pods join a Service, and the nodes learn the way.
import { defineTexts } from '#actions/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import { matchesMap, type Labels } from '#api/meta/labels.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { refOf, type Ref } from '../../apps/catalog.ts';
import { isReadyEndpoint, isSliceOf } from '../../closeups/service.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { shortMachine } from '../names.ts';
import { objectThing, partThing } from '../story.ts';
import { letter, watchLetter, type Teller } from '../teller.ts';
import { sharedLabels, sharedServiceTexts } from '../shared-texts.ts';

const serviceTexts = defineTexts('service', {
  joined: {
    en: {
      one: 'The ready pod joins the Service {{name}}: a controller lists its address.',
      other:
        'The ready pods join the Service {{name}}: a controller lists {{count, word}} addresses.',
    },
    ko: {
      one: '준비된 파드가 {{name}} 서비스에 들어가요. 컨트롤러가 그 주소를 적어 둬요.',
      other: '준비된 파드가 {{name}} 서비스에 들어가요. 컨트롤러가 주소 {{count}}개를 적어 둬요.',
    },
  },
});

/** The story waits this long for kube-proxy, which writes its rules at most once a second. */
const patienceMs = 5000;

export class ServiceSteps {
  readonly ref: Ref;
  private readonly teller: Teller;
  private readonly namespace: string;
  private readonly name: string;
  /** The addresses in each node's latest rules for the Service. */
  private readonly rules = new Map<string, readonly string[]>();

  /** Returns undefined if no Service with a cluster IP selects pods with these labels. */
  static find(teller: Teller, namespace: string, labels: Labels): ServiceSteps | undefined {
    const { keys } = teller.context;
    for (const { value } of keys.list(`/registry/services/specs/${namespace}/`, {
      atMs: Infinity,
    })) {
      const { metadata, spec } = value as Partial<Service>;
      const selects = spec?.selector !== undefined && matchesMap(spec.selector, labels);
      if (metadata !== undefined && selects && spec.clusterIP !== 'None')
        return new ServiceSteps(teller, namespace, metadata.name);
    }
    return undefined;
  }

  private constructor(teller: Teller, namespace: string, name: string) {
    this.teller = teller;
    this.namespace = namespace;
    this.name = name;
    this.ref = refOf('Service', namespace, name);
  }

  /** Call this for every event from the time at which the pods start. */
  see({ data }: TraceEvent): void {
    const event = data as TracedEvent;
    if (event.type !== 'kube-proxy.rules') return;
    const key = `${this.namespace}/${this.name}`;
    const ports = Object.entries(event.backends).filter(([port]) => port.split(':')[0] === key);
    // The masters of a cloud run kube-proxy too, but they are no nodes.
    if (ports.length > 0 && this.teller.context.store.get(`node:${event.node}`) !== undefined)
      this.rules.set(
        event.node,
        ports.flatMap(([, backends]) => backends),
      );
  }

  /** Tells what has become true, once all `pods` are ready. Returns whether no more will come. */
  tell(event: TraceEvent, pods: readonly string[]): boolean {
    const { teller, name } = this;
    if (event.atMs > teller.latestMs + patienceMs) return true;
    const endpoints = this.readyEndpoints();
    const listed = endpoints.map(({ targetRef }) => `${this.namespace}/${targetRef?.name}`);
    if (!pods.every((pod) => listed.includes(pod))) return false;
    if (teller.once('service.behind')) {
      const machine = leaderOf(teller.context.store.records(), 'kube-controller-manager') ?? '';
      const controllers = partThing(machine, 'kube-controller-manager');
      const server = teller.serverOf(machine, 'kube-controller-manager');
      const slice = { kind: 'EndpointSlice', name };
      teller.tell(
        event,
        'behind',
        serviceTexts.joined({ name, count: endpoints.length }),
        [controllers, objectThing(this.ref)],
        server === undefined ? [] : [letter(controllers, server, sharedLabels.object(slice))],
      );
    }
    const hasAll = (backends: readonly string[]) =>
      endpoints.every(({ addresses }) =>
        backends.some((each) => each.startsWith(`${addresses[0]}:`)),
      );
    if (this.rules.size === 0 || ![...this.rules.values()].every(hasAll)) return false;
    const node = [...this.rules.keys()].sort().at(-1) ?? '';
    const proxy = partThing(node, 'kube-proxy');
    const server = teller.serverOf(node, 'kube-proxy');
    teller.tell(
      event,
      'rules',
      sharedServiceTexts.rules({ node: shortMachine(node) }),
      [...this.rules.keys()]
        .slice(0, 12)
        .map((each) => partThing(each, 'kube-proxy'))
        .concat(proxy),
      server === undefined
        ? []
        : [watchLetter(server, proxy, sharedLabels.object({ kind: 'EndpointSlice', name }))],
    );
    return true;
  }

  private readyEndpoints() {
    const prefix = `/registry/endpointslices/${this.namespace}/${this.name}`;
    return [...this.teller.context.keys.list(prefix, { atMs: Infinity })]
      .map(({ value }) => value as EndpointSlice)
      .filter((slice) => isSliceOf(slice, this.name))
      .flatMap((slice) => slice.endpoints ?? [])
      .filter(isReadyEndpoint);
  }
}
