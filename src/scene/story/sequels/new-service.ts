// A new Service: a controller finds its pods, and every node gets its rules. One of type
// LoadBalancer then waits for an external address.
import type { Service } from '#api/generated/core-v1.ts';
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../../describe-event.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { cloudBalancer } from '../../well-known.ts';
import { shortAddress, shortMachine } from '../names.ts';
import type { Request } from '../request.ts';
import { machineThing, partThing, type StoryStep } from '../story.ts';
import { text } from '../teller.ts';
import { Sequel } from './sequel.ts';
import type { Subject } from '../../closeups/subject.ts';

/** A cloud takes about ten seconds for an address. */
const patienceMs = 60_000;

/**
 * A Service without a selector or a cluster IP gets no pods or no rules, so this story does not fit
 * it.
 */
export function leadsToPods({ body }: Request): boolean {
  const spec = (body as Partial<Service> | undefined)?.spec;
  return (
    Object.keys(spec?.selector ?? {}).length > 0 &&
    spec?.clusterIP !== 'None' &&
    spec?.type !== 'ExternalName'
  );
}

export class NewService extends Sequel {
  private readonly isBalanced =
    (this.request.body as Partial<Service> | undefined)?.spec?.type === 'LoadBalancer';
  readonly title = text('title.service', { name: this.request.name });
  readonly beats = ['behind', 'rules', ...(this.isBalanced ? ['external-address'] : [])];
  override readonly answerKey = 'record.printed';
  private endpoints = -1;
  /** The last node whose kube-proxy wrote rules for the Service. */
  private proxy: string | undefined;
  /** The address or host name in the Service's status. */
  private address: string | undefined;

  override closeUpFor(step: StoryStep): Subject | undefined {
    if (step.beat === 'external-address') return undefined;
    return { name: 'service', ref: this.ref, focus: step.beat === 'behind' ? 'slice' : 'rules' };
  }

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    const { name, namespace } = this.request;
    if (parts.namespace !== namespace) return;
    if (parts.resource === 'services' && parts.name === name) {
      const [ingress] = (after as Service | null)?.status?.loadBalancer?.ingress ?? [];
      this.address = ingress?.hostname === undefined ? ingress?.ip : shortAddress(ingress.hostname);
    }
    const slice = after as EndpointSlice | null;
    if (
      parts.resource !== 'endpointslices' ||
      slice?.metadata?.labels?.['kubernetes.io/service-name'] !== name
    )
      return;
    this.endpoints =
      slice.endpoints?.filter((each) => each.conditions?.ready !== false).length ?? 0;
    if (!this.teller.once('slice')) return;
    const key = this.endpoints === 0 ? 'service.nobody' : 'service.behind';
    this.teller.tell(event, 'behind', key, { name, count: this.endpoints }, [
      partThing(this.request.server, 'kube-controller-manager'),
    ]);
  }

  override see(event: TraceEvent): void {
    if (this.teller.has('rules')) return this.awaitAddress(event);
    const { name, namespace } = this.request;
    const data = event.data as TracedEvent;
    const isAboutIt =
      data.type === 'kube-proxy.rules' &&
      data.changes.some((each) => each.startsWith(`${namespace}/${name}`));
    // The masters of a cloud run kube-proxy too, but they are no nodes.
    const isFromNode =
      isAboutIt && this.teller.context.store.get(`node:${data.node}`) !== undefined;
    if (isFromNode) this.proxy = data.node;
    // An empty slice changes no rule, so the rules that came before it are the last.
    if (this.proxy === undefined || this.endpoints < 0 || (this.endpoints > 0 && !isFromNode))
      return;
    this.teller.once('rules');
    this.teller.tell(event, 'rules', 'service.rules', { node: shortMachine(this.proxy) }, [
      partThing(this.proxy, 'kube-proxy'),
    ]);
    if (!this.isBalanced) this.finish('service');
  }

  private finish(conclusion: string): void {
    this.teller.finish(this.endpoints === 0 ? 'service-empty' : conclusion);
  }

  private awaitAddress(event: TraceEvent): void {
    const { address, teller } = this;
    const balancer = machineThing(cloudBalancer);
    const server = partThing(this.request.server, 'kube-apiserver');
    if (address !== undefined) {
      const isCloud = teller.context.store.get(balancer) !== undefined;
      teller.tell(
        event,
        'external-address',
        isCloud ? 'service.cloud' : 'service.address',
        { address },
        [isCloud ? balancer : server],
      );
      this.finish(isCloud ? 'service-cloud' : 'service-address');
    } else if (event.atMs > teller.latestMs + patienceMs) {
      teller.tell(event, 'external-address', 'service.pending', {}, [server]);
      teller.fail('service-pending');
    }
  }
}
