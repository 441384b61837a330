// calico-node runs on every node. It maintains routes to the other nodes' pod CIDRs and enforces
// network policies.
import { ascending } from '#lib/order.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { refs } from '#client/resources.ts';
import type { Host, PrivilegedHost, Program, Route } from '#kernel/host.ts';
import { parseFlags } from '#client/flags.ts';
import { loadInClusterConfig, loadKubeconfig } from '#client/kubeconfig.ts';
import { type ApiClientOptions, createApiClient } from '#client/rest-client.ts';
import { startInformer } from '#client/informer.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import type { CalicoEvent } from './events.ts';
import { enforcePolicies } from './policy-agent.ts';

export const calicoNode: Program = {
  name: 'calico-node',
  *main(host: Host, args) {
    const { os } = host as PrivilegedHost;
    const node = host.env['NODENAME'] ?? host.hostname;
    const kubeconfig = parseFlags(args).get('kubeconfig');
    const client = createApiClient(host, {
      ...connectionOf(host, kubeconfig),
      userAgent: 'calico-node/v3.31.3',
    });
    host.usage.memoryBytes = 80 << 20;
    host.disk.write('/var/lib/calico/nodename', node);

    const router = host.env['POD_ROUTER'];
    const nodes = startInformer(
      host,
      client,
      refs.nodes,
      router === undefined ? {} : { fieldSelector: `metadata.name=${node}` },
    );
    host.output.write(`[INFO][startup] Starting node ${node} with version v3.31.3\n`);

    let isReady = false;
    host.tasks.spawn(
      'health',
      serveHttp(
        host,
        host.network.listen('localhost:9099', { family: 'probe' }),
        function* (request) {
          if (request.path === '/liveness' || isReady)
            return { status: request.path === '/liveness' ? 200 : 204, headers: {} };
          return {
            status: 503,
            headers: {},
            body: 'calico/node is not ready: felix is not ready: readiness probe reporting 503',
          };
        },
      ),
    );
    // Start the policy agent only when the first policy exists, because it caches every pod of the
    // cluster. When calico-node runs as a unit, it models a plain bridge network without policies.
    if (kubeconfig === undefined)
      os.onFirstEvent('apiserver.network-policy', () => {
        host.tasks.spawn('policies', enforcePolicies(host as PrivilegedHost, client, node, router));
      });

    const changes = host.tasks.mailbox<true>();
    nodes.onChange(({ type, object, old }) => {
      // Nodes update often. Only a changed pod CIDR or address matters here.
      if (
        type === 'update' &&
        old !== undefined &&
        old.spec?.podCIDR === object.spec?.podCIDR &&
        internalAddress(old) === internalAddress(object)
      )
        return;
      if (changes.size === 0) changes.put(true);
    });
    yield* nodes.waitForSync();

    let programmed = '';
    for (;;) {
      const routes =
        router === undefined
          ? computeRoutes(nodes.list(), node)
          : [{ destination: host.env['CALICO_IPV4POOL_CIDR'] ?? '', via: router, owner: 'calico' }];
      const text = routes.map((route) => `${route.destination} via ${route.via}`).join('\n');
      if (text !== programmed) {
        const known = new Set(programmed.split('\n'));
        programmed = text;
        os.setRoutes('calico', routes);
        for (const line of text.split('\n'))
          if (line !== '' && !known.has(line)) host.output.write(`[INFO][felix] route: ${line}\n`);
        host.trace.emit<CalicoEvent>({
          type: 'calico.routes',
          node,
          routes: routes.map((route) => ({ destination: route.destination, via: route.via ?? '' })),
        });
      }

      if (!isReady) {
        isReady = true;
        host.trace.emit<CalicoEvent>({
          type: 'calico.ready',
          node,
          podCIDR: nodes.get(node)?.spec?.podCIDR ?? '',
        });
      }

      // A long table is rewritten in batches.
      if (routes.length > 10) yield* host.clock.sleep(1000);
      yield* changes.take();
    }
  },
};

/** A pod uses its service account; a unit uses a kubeconfig. */
function connectionOf(
  host: Host,
  kubeconfig: string | undefined,
): Pick<ApiClientOptions, 'server' | 'tls' | 'tokenFile'> {
  if (kubeconfig !== undefined) {
    const { server, tls } = loadKubeconfig(host, kubeconfig);
    return { server, tls };
  }

  const { server, tls, tokenFile } = loadInClusterConfig(host);
  const endpoint = host.env['KUBERNETES_ENDPOINT'];
  return { server: endpoint === undefined ? server : `https://${endpoint}`, tls, tokenFile };
}

/** One route to each other node's pod CIDR, via that node's address. */
export function computeRoutes(nodes: readonly Node[], self: string): readonly Route[] {
  const routes: Route[] = [];
  for (const node of nodes) {
    const destination = node.spec?.podCIDR;
    const via = internalAddress(node);
    if (
      node.metadata.name === self ||
      destination === undefined ||
      destination === '' ||
      via === undefined
    )
      continue;
    routes.push({ destination, via, owner: 'calico' });
  }

  return routes.sort((a, b) => ascending(a.destination, b.destination));
}

function internalAddress(node: Node): string | undefined {
  return node.status?.addresses?.find((address) => address.type === 'InternalIP')?.address;
}
