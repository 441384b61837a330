// The first boot of a preinstalled cluster. The disk already has the files of `kubeadm init`, so
// only the API phases and Calico's manifest remain. A marker file makes it run once.
import { storage } from '#api/add-ons/storage.ts';
import type { Node } from '#api/generated/core-v1.ts';
import { refs } from '#client/resources.ts';
import type { PrivilegedHost, Program } from '#kernel/host.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { ApiClient } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import type { AddonOptions } from './addon-object.ts';
import { clusterAdmins, clusterInfo, coredns, joinObjects, kubeProxy } from './addons.ts';
import { objectsOf } from './addon-object.ts';
import { calicoObjects } from './calico-addon.ts';
import { kubernetesFolder, pkiFolder } from './certificates.ts';
import { Context } from './context.ts';
import type { KubeadmEvent } from './events.ts';
import { createObjects, markControlPlane, waitForControlPlane } from './set-up.ts';

const marker = `${kubernetesFolder}/first-boot-done`;
export const firstBootConfigPath = `${kubernetesFolder}/first-boot.json`;

export interface FirstBootConfig extends AddonOptions {
  /** Whether to install kube-proxy, CoreDNS, Calico and the objects needed for joining. */
  readonly addons: boolean;
  /** Whether to install a volume provisioner and the default StorageClass that uses it. */
  readonly storage: boolean;
}

export const firstBoot: Program = {
  name: 'first-boot',
  *main(host, args) {
    if (host.disk.exists(marker)) return 0;

    const context = new Context(host as PrivilegedHost, args, 0, {
      simulated: 'masters nodes:int taint:bool',
      others: '',
    });
    const { flags } = context;
    const api = context.api(`${kubernetesFolder}/super-admin.conf`);
    yield* waitForControlPlane(context, api);

    const config = host.disk.read(firstBootConfigPath) as FirstBootConfig;
    context.phase('addon');

    const masters = flags.list('masters');
    const more = config.addons
      ? [
          ...joinObjects(config),
          ...kubeProxy(config),
          ...calicoObjects(config),
          clusterInfo(config.plan, host.disk.readText(`${pkiFolder}/ca.crt`) ?? ''),
        ]
      : [];
    yield* createObjects(context, api, [clusterAdmins, ...more]);

    // Real `kubeadm init` leaves both CoreDNS replicas on the first node. For high availability,
    // install CoreDNS after the others have joined, so that its anti-affinity spreads it.
    const spreads = masters.length > 1;
    if (config.addons && !spreads) yield* createObjects(context, api, coredns(config));
    for (const master of masters)
      yield* markControlPlane(context, api, master, flags.get('taint') !== 'false');
    if (config.addons && spreads) {
      yield* waitForNodes(context, api, flags.number('nodes', masters.length));
      yield* createObjects(context, api, coredns(config));
    }

    if (config.storage) yield* createObjects(context, api, objectsOf(storage));
    host.disk.write(marker, 'done');
    yield* host.disk.sync(marker);
    host.trace.emit<KubeadmEvent>({ type: 'kubeadm.done' });
    return 0;
  },
};

const timeoutMs = 60_000;

/**
 * Waits until `count` nodes are Ready, but at most a minute, so that a late node does not block
 * DNS.
 */
function* waitForNodes(context: Context, api: ApiClient, count: number): Task<void> {
  const untilMs = context.host.clock.nowMs() + timeoutMs;
  yield* context.waitFor('nodes', 2 * timeoutMs, function* () {
    const { items } = yield* api.list(refs.nodes, '');
    return items.filter((node) => isConditionTrue((node as Node).status?.conditions, 'Ready'))
      .length >= count || context.host.clock.nowMs() >= untilMs
      ? true
      : undefined;
  });
}
