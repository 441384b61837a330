// Assigns each node a subnet of the cluster's pod network (--allocate-node-cidrs).
import { isNotFound } from '#client/api-error.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { CidrSet } from './cidr-set.ts';
import { waitForSync } from '#client/informer.ts';
import { cidrContains, parseCidr, type Cidr } from '#kernel/network/cidr.ts';
import { notSimulated } from '#lib/not-simulated.ts';

export function startNodeIpamController(context: ControllerContext): void {
  const clusterCidr = context.flags.get('cluster-cidr');
  if (!context.flags.bool('allocate-node-cidrs', false) || clusterCidr === undefined) return;

  const mask = context.flags.number('node-cidr-mask-size', 24);
  const whole = parseCidr(clusterCidr);
  const fail = (message: string): void => context.fail('node-ipam-controller', message);
  if (clusterCidr.includes(':')) return fail(notSimulated('IPv6 and dual-stack pod networks'));
  if (whole === undefined) return fail(`invalid CIDR address: ${clusterCidr}`);
  if (whole.bits > mask)
    return fail(
      'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family',
    );

  const client = context.client('node-controller');
  const recorder = context.recorder('cidrAllocator', client);
  const nodes = context.informer(refs.nodes);
  const queue = context.queue('cidrallocator_node');
  const range = new CidrSet(clusterCidr, mask);
  const serviceRange = context.flags.get('service-cluster-ip-range');
  if (serviceRange !== undefined) range.occupy(serviceRange);

  /** Allocated, but not yet seen in the cache. */
  const given = new Map<string, string>();
  nodes.onChange(({ type, object }) => {
    const cidr = object.spec?.podCIDR;
    if (type === 'delete' || cidr !== undefined) given.delete(object.metadata.name);
    if (type === 'delete') {
      if (cidr !== undefined) range.release(cidr);
    } else if (cidr !== undefined) range.occupy(cidr);
    else queue.add(object.metadata.name);
  });

  function* reconcile(name: string): Task<void> {
    const node = nodes.get(name);
    if (node === undefined || node.spec?.podCIDR !== undefined || given.has(name)) return;

    const cidr = range.allocate();
    if (cidr === undefined) {
      recorder.event(
        { ...node, apiVersion: 'v1', kind: 'Node' },
        'Normal',
        'CIDRNotAvailable',
        `Node ${name} status is now: CIDRNotAvailable`,
      );

      return;
    }

    given.set(name, cidr);
    try {
      yield* client.patch(refs.nodes, '', name, strategicPatch, {
        spec: { podCIDR: cidr, podCIDRs: [cidr] },
      });
    } catch (error) {
      range.release(cidr);
      given.delete(name);
      if (!isNotFound(error)) throw error;
    }
  }

  /** As in upstream, only the nodes that exist at startup must be in the range. */
  function* checkNodes(range: Cidr): Task<void> {
    yield* waitForSync(nodes);
    for (const { metadata, spec } of nodes.list()) {
      const own = parseCidr(spec?.podCIDR ?? '');
      if (own !== undefined && !cidrContains(range, own.base))
        return fail(
          `failed to mark cidr[${spec?.podCIDR}] at idx [0] as occupied for node: ${metadata.name}: cidr ${spec?.podCIDR} is out the range of cluster cidr ${clusterCidr}`,
        );
    }
  }

  context.host.tasks.spawn('node-ipam check', checkNodes(whole));
  context.start({ name: 'node-ipam', queue, workers: 1, watches: [nodes], reconcile });
}
