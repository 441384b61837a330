// MetalLB's speaker runs on every node. For each Service address, one ready node with a speaker
// answers ARP and so receives its packets.
import { hashText } from '#kernel/hash.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { isRequestError } from '#client/api-error.ts';
import { runController } from '#client/controller.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { startInformer } from '#client/informer.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { imageProgram } from '#images/image-content.ts';
import { addressOf, logJson, metallb, serveHealth } from './controller.ts';
import { type IpAddressPool, poolOf } from './pools.ts';

interface Advertisement extends ApiObject {
  readonly spec?: { readonly ipAddressPools?: readonly string[] };
}

/**
 * Chooses the node with the lowest hash of node and address, so that all speakers agree without
 * communicating.
 */
function electNode(nodes: readonly string[], address: string): string | undefined {
  return [...nodes].sort((a, b) => hashText(`${a}#${address}`) - hashText(`${b}#${address}`))[0];
}

/**
 * The real speakers discover each other with memberlist. Ours list the pods, which is all that
 * their role allows.
 */
const memberPeriodMs = 5000;

const isSpeaker = ({ spec, status }: Pod): boolean =>
  status?.phase === 'Running' &&
  spec.containers.some(({ image = '' }) => /\/speaker(:|@|$)/.test(image));

function* announce(host: Host): Task<void> {
  const { server, tls, tokenFile, namespace } = loadInClusterConfig(host);
  const own = host.env['METALLB_NODE_NAME'] ?? host.hostname;
  const client = createApiClient(host, { server, tls, tokenFile, userAgent: 'metallb-speaker' });
  const recorder = createEventRecorder(host, client, { component: 'metallb-speaker' });
  const services = startInformer(host, client, refs.services);
  const nodes = startInformer(host, client, refs.nodes);
  const slices = startInformer(host, client, refs.endpointSlices);
  const pools = startInformer<IpAddressPool & ApiObject>(host, client, metallb('ipaddresspools'), {
    namespace,
  });
  const advertisements = startInformer<Advertisement>(host, client, metallb('l2advertisements'), {
    namespace,
  });

  let members = new Set([own]);
  let membersAtMs = -Infinity;

  function* findMembers(): Task<void> {
    membersAtMs = host.clock.nowMs();
    try {
      const { items } = yield* client.list<Pod>(refs.pods, namespace);
      members = new Set([own, ...items.filter(isSpeaker).map(({ spec }) => spec.nodeName ?? '')]);
    } catch (error) {
      if (!isRequestError(error)) throw error;
      logJson(host, 'error', 'failed to get pod IPs', { error: error.message });
    }
  }

  /** The nodes that can handle packets for the Service. */
  const candidates = ({ metadata, spec }: Service): readonly string[] => {
    const up = nodes
      .list()
      .filter(
        ({ metadata, status }) =>
          members.has(metadata.name) && isConditionTrue(status?.conditions, 'Ready'),
      );
    const serviceEndpoints = slices
      .list(metadata.namespace)
      .filter(
        ({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === metadata.name,
      );
    const ready = serviceEndpoints.flatMap(({ endpoints }) =>
      (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false),
    );
    const names = up.map((node) => node.metadata.name);
    if (ready.length === 0) return [];
    return spec.externalTrafficPolicy === 'Local'
      ? names.filter((name) => ready.some(({ nodeName }) => nodeName === name))
      : names;
  };

  let announced = new Map<string, Service>();

  function* reconcile(): Task<number | undefined> {
    const hasWork = services.list().some((service) => service.spec.type === 'LoadBalancer');
    if (hasWork && host.clock.nowMs() - membersAtMs >= memberPeriodMs) yield* findMembers();

    const next = new Map<string, Service>();
    for (const service of services.list()) {
      const address = service.spec.type === 'LoadBalancer' ? addressOf(service) : undefined;
      const pool = address === undefined ? undefined : poolOf(pools.list(), address);
      const isAdvertised = advertisements
        .list()
        .some(
          ({ spec }) =>
            spec?.ipAddressPools === undefined ||
            (pool !== undefined && spec.ipAddressPools.includes(pool)),
        );
      if (
        address !== undefined &&
        pool !== undefined &&
        isAdvertised &&
        electNode(candidates(service), address) === own
      )
        next.set(address, service);
    }

    for (const address of announced.keys()) if (!next.has(address)) host.network.withdraw(address);
    for (const [address, service] of next) {
      // Announce every time, because a speaker with an outdated member list may have briefly taken
      // the address.
      host.network.announce(address);
      if (announced.has(address)) continue;

      const { namespace: of = '', name } = service.metadata;
      logJson(host, 'info', 'service has IP, announcing', {
        event: 'serviceAnnounced',
        ips: `["${address}"]`,
        protocol: 'layer2',
        service: `${of}/${name}`,
      });
      recorder.event(
        { ...service, apiVersion: 'v1', kind: 'Service' },
        'Normal',
        'nodeAssigned',
        `announcing from node "${own}" with protocol "layer2"`,
      );
    }

    announced = next;
    return hasWork ? memberPeriodMs : undefined;
  }

  yield* runController(host, {
    name: 'speaker',
    watches: [services, nodes, slices, pools, advertisements],
    reconcile,
  });
}

export const speaker: Program = {
  name: imageProgram('metallb-speaker'),
  *main(host, args) {
    host.usage.memoryBytes = 25 << 20;
    logJson(host, 'info', 'MetalLB speaker starting');
    host.tasks.spawn('announce', announce(host));
    return yield* serveHealth(host, args);
  },
};
