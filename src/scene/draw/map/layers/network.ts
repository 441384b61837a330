// The Network layer: the addresses of nodes, pods and Services, and the policies that select a pod.
import { defineTexts } from '#text/text.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { appliesTo } from '#api/networking/policy-rules.ts';
import { policyBoundaryOf } from '../../../model/apps/cards.ts';
import { targetPortOf } from '../../../model/causes/policy-check.ts';
import { shortAddress } from '../../../record/names.ts';
import { enforcesPolicies } from '../../../model/add-ons.ts';
import { hasEnded, type Application } from '../../../model/application.ts';
import type { Entry } from '../../../model/catalog.ts';
import { quote, type Fact, type Layer } from '../layer.ts';
import { pathsOfIngress } from '../../../model/relations.ts';

const texts = defineTexts('map.network', {
  title: 'Network',
  node: 'node {{address}}',
  pods: 'pods {{range}}',
  noAddress: 'no address',
  headless: 'headless: no address',
  policy: 'policy {{name}}',
  onlyFrom: 'only from {{peers}}',
  onlyTo: 'only to {{peers}}',
  noneIn: 'all ingress denied',
  noneOut: 'all egress denied',
  ignored: 'policies are not enforced',
});

/** The ports to which Services send, or else those that the pod declares. */
function portsOf(app: Application, pod: Entry<Pod>): readonly number[] {
  const workload = app.workloadOf(pod);
  if (workload === undefined) return [];

  const targets = app
    .servicesOf(workload)
    .flatMap(({ object }) => object.spec?.ports ?? [])
    .flatMap((port) => targetPortOf(workload, port) ?? []);
  const declared = (pod.object.spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports)
    .map(({ containerPort }) => containerPort);

  return [...new Set(targets.length > 0 ? targets : declared)];
}

const withPorts = (host: string, ports: readonly number[]): string =>
  ports.length === 0 ? host : `${host}:${ports.join(', ')}`;

function ingressesOf({ catalog }: Application, { namespace, name }: Entry<Service>): Fact[] {
  const routes = catalog.list('Ingress', namespace).flatMap(({ object }) => [
    ...(object.spec?.defaultBackend?.service?.name === name ? ['*'] : []),
    ...pathsOfIngress(object)
      .filter(({ service }) => service === name)
      .map(({ host, path }) => (path === '/' ? host : host + path)),
  ]);

  return [...new Set(routes)].map((route) => quote(`Ingress ${route}`));
}

export const network: Layer = {
  title: texts.title(),
  fields: /^(Ingress|NetworkPolicy|HTTPRoute)\b|^Service( spec\.(ports|type|\w*TrafficPolicy)|$)/,

  node({ object: { spec, status } }) {
    const { address } = status?.addresses?.find(({ type }) => type === 'InternalIP') ?? {};
    const sentences = [
      address && texts.node({ address }),
      spec?.podCIDR && texts.pods({ range: spec.podCIDR }),
    ];

    return sentences.flatMap((text) => (text ? { text } : []));
  },

  row(workload, { app }) {
    const boundary = policyBoundaryOf(app, workload);
    // Policies don't apply to pods on the host's network.
    if (boundary === undefined || workload.spec.hostNetwork === true) return [];
    if (!enforcesPolicies(app)) return [{ text: texts.ignored(), tone: 'warn' }];

    const limits = [
      [boundary.from, texts.onlyFrom, texts.noneIn],
      [boundary.to, texts.onlyTo, texts.noneOut],
    ] as const;

    return limits.flatMap(([peers, only, none]) => {
      // A rule without peers allows all of them, to any port (`*`) or to some (`:80`).
      if (peers === undefined || peers.some((peer) => /^(\*|:[\w-]+)$/.test(peer))) return [];
      return { text: peers.length === 0 ? none() : only({ peers: peers.join(', ') }) };
    });
  },

  pod(pod, { app }) {
    const ip = hasEnded(pod) ? undefined : pod.object.status?.podIP;
    const policies = app.catalog
      .list('NetworkPolicy', pod.namespace)
      .filter(({ object }) => appliesTo(object, pod.object.metadata.labels));

    return [
      ip === undefined ? { text: texts.noAddress() } : quote(withPorts(ip, portsOf(app, pod))),
      ...policies.map(({ name }): Fact => ({ text: texts.policy({ name }), icon: 'policy' })),
    ];
  },

  service(service, { app }) {
    const { spec: { clusterIP = '', ports = [] } = {}, status } = service.object;
    const own = withPorts(
      clusterIP,
      ports.map(({ port }) => port),
    );
    const nodePorts = ports.flatMap(({ nodePort }) => nodePort ?? []);
    const external = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname = '' }) =>
      quote(`LoadBalancer ${shortAddress(ip ?? hostname)}`),
    );

    return [
      clusterIP === 'None' ? { text: texts.headless() } : quote(own),
      ...(nodePorts.length > 0 ? [quote(`NodePort ${nodePorts.join(', ')}`)] : []),
      ...external,
      ...ingressesOf(app, service),
    ];
  },
};
