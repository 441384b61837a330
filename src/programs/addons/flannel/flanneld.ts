// flanneld runs on every node. It writes the node's pod subnet to a file and maintains routes to
// the other nodes' pods.
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import { ascending } from '#lib/order.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { isRequestError } from '#client/api-error.ts';
import { startInformer } from '#client/informer.ts';
import { klog } from '#client/klog.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { mergePatch, refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { Host, PrivilegedHost, Program, Route } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { serveTasks } from '#images/http-app.ts';
import { imageProgram } from '#images/image-content.ts';
import { textResponse } from '#wire/http/http-responses.ts';

const annotation = (name: string): string => `flannel.alpha.coreos.com/${name}`;
const addressOf = ({ status }: Node): string | undefined =>
  status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;

/** One tunnel route to each other node's pod CIDR. */
function computeTunnels(nodes: readonly Node[], own: string): readonly Route[] {
  const routes: Route[] = [];
  for (const node of nodes) {
    const [destination = '', via] = [node.spec?.podCIDR, addressOf(node)];
    if (node.metadata.name !== own && destination !== '' && via !== undefined)
      routes.push({ destination, via, owner: 'flannel' });
  }

  return routes.sort((a, b) => ascending(a.destination, b.destination));
}

class Agent {
  isReady = false;
  readonly #host: PrivilegedHost;

  constructor(host: PrivilegedHost) {
    this.#host = host;
  }

  *run(): Task<void> {
    const host = this.#host;
    const { server, tls, tokenFile } = loadInClusterConfig(host);
    const client = createApiClient(host, { server, tls, tokenFile, userAgent: 'flanneld' });
    const own = host.hostname;
    const nodes = startInformer(host, client, refs.nodes);
    const changed = host.tasks.mailbox<true>();
    nodes.onChange(({ object, old }) => {
      if (
        old === undefined ||
        old.spec?.podCIDR !== object.spec?.podCIDR ||
        addressOf(old) !== addressOf(object)
      )
        changed.put(true);
    });
    yield* nodes.waitForSync();
    klog(host, 'I', 'kube.go:152', 'Node controller sync successful');
    for (;;) {
      const node = nodes.get(own);
      const subnet = node?.spec?.podCIDR;
      if (node === undefined || subnet === undefined || subnet === '')
        klog(
          host,
          'E',
          'main.go:359',
          `Error registering network: failed to acquire lease: node "${own}" pod cidr not assigned`,
        );
      else if (!this.isReady) {
        yield* this.#annotate(() =>
          client.patch(
            refs.nodes,
            '',
            own,
            mergePatch,
            { metadata: { annotations: annotationsOf(node) } },
            { subresource: 'status' },
          ),
        );
        this.#writeSubnet(subnet);
        this.isReady = true;
      }

      host.os.setRoutes('flannel', computeTunnels(nodes.list(), own));
      yield* changed.take();
    }
  }

  *#annotate(patch: () => Task<unknown>): Task<void> {
    for (;;) {
      try {
        yield* patch();
        return;
      } catch (error) {
        if (!isRequestError(error)) throw error;
        klog(this.#host, 'E', 'kube.go:409', 'Failed to set annotations', { err: error.message });
        yield* this.#host.clock.sleep(1000);
      }
    }
  }

  /** The plugin reads this file for every pod. */
  #writeSubnet(subnet: string): void {
    const host = this.#host;
    const configuration = JSON.parse(
      host.disk.readText('/etc/kube-flannel/net-conf.json') ?? '{}',
    ) as { readonly Network?: string };
    const gateway = subnet.replace(/\d+\/(\d+)$/, '1/$1');
    host.disk.write(
      '/run/flannel/subnet.env',
      `FLANNEL_NETWORK=${configuration.Network ?? '10.244.0.0/16'}\nFLANNEL_SUBNET=${gateway}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`,
    );
    klog(host, 'I', 'main.go:438', 'Wrote subnet file to /run/flannel/subnet.env');
    klog(host, 'I', 'main.go:442', 'Running backend.');
  }
}

function annotationsOf(node: Node): Readonly<Record<string, string>> {
  return {
    [annotation('backend-data')]: '{"VNI":1,"VtepMAC":"00:00:00:00:00:00"}',
    [annotation('backend-type')]: 'vxlan',
    [annotation('kube-subnet-manager')]: 'true',
    [annotation('public-ip')]: addressOf(node) ?? '',
  };
}

const flanneld: Program = {
  name: imageProgram('flanneld'),
  *main(host, args) {
    host.usage.memoryBytes = 20 << 20;
    logIgnoredFlags(host, 'flannel', args, /^(healthz-port|ip-masq|kube-subnet-mgr)$/);

    const port = Number(/--healthz-port=(\d+)/.exec(args.join(' '))?.[1] ?? 0);
    const agent = new Agent(host as PrivilegedHost);
    host.tasks.spawn('flannel', agent.run());
    return yield* serveTasks(host, port === 0 ? [] : [port], function* ({ path }) {
      const isHealthy = path === '/healthz' || (path === '/readyz' && agent.isReady);
      return textResponse(isHealthy ? 200 : 503, isHealthy ? 'flanneld is running\n' : '');
    });
  },
};

/** The init container that installs the network configuration on the node. */
const installConf: Program = {
  name: imageProgram('install-conf'),
  *main(host: Host, [from = '', to = '']) {
    const text = host.disk.readText(from);
    if (text === undefined) {
      host.output.error(`open ${from}: no such file or directory\n`);
      return 1;
    }

    host.disk.write(to, text);
    yield* host.disk.sync(to);
    return 0;
  },
};

export const flannelPrograms: readonly Program[] = [flanneld, installConf];
