// Computes a packet's current path from a pod or machine to an address or Service name, using the
// same rules that route real packets.
import type { Pod } from '#api/generated/core-v1.ts';
import type { PathHop, Random } from '#kernel/host.ts';
import type { SimWorld } from '#kernel/create-world.ts';
import { createRandom } from '#kernel/random.ts';
import { route, type Namespace } from '#kernel/network/route.ts';
import { resolveService } from '#scene/model/causes/name-lookup.ts';
import type { Application } from '#scene/model/application.ts';
import { parseAddress } from '#wire/address.ts';
import { isAddress } from '#wire/dns/dns-resolver.ts';
import type { LiveRun } from '../run/live-run.ts';

export interface PacketPath {
  readonly outcome: 'reached' | 'refused' | 'lost' | 'unreachable' | 'unknown';
  readonly hops: readonly (
    | PathHop
    | {
        readonly machine: string;
        readonly namespace: string;
        readonly kind: 'dns' | 'closed';
        readonly what: string;
      }
  )[];
  /** The process that receives the packet. */
  readonly process?: string;
  readonly problem?: string;
  /** Network policies that drop the packet, as `namespace/name`. */
  readonly droppedBy?: readonly string[];
}

export function packetPath(live: LiveRun, from: string, to: string): PacketPath {
  const world = live.world as SimWorld;
  const app = live.scene.applicationAt(live.nowMs);
  const start = startOf(live, app, from);
  if (start === undefined)
    return { outcome: 'unknown', hops: [], problem: `${from} is neither a pod nor a machine` };

  const target = targetOf(app, start, to);
  if (target === undefined)
    return { outcome: 'unknown', hops: [], problem: `${to} doesn't resolve from ${from}` };

  const random: Random = createRandom(1, 'packet-path', from, to);
  const found = route(
    { machineByAddress: (address) => world.machineByAddress(address), nowMs: world.nowMs, random },
    start.namespace,
    'tcp',
    target.address,
  );
  const place = { machine: start.namespace.machine.name, namespace: start.namespace.name };
  const lookups = [target.lookup ?? []]
    .flat()
    .map((what) => ({ ...place, kind: 'dns', what }) as const);
  const hops = [...lookups, ...found.hops];
  if (found.kind !== 'reached')
    return {
      outcome: found.kind,
      hops,
      ...(found.dropped === undefined ? {} : { droppedBy: found.dropped.policies }),
    };

  const { namespace, ip, port } = found;
  const listener = world.fabric.listenerAt(namespace, 'tcp', ip, port);
  if (listener !== undefined)
    return { outcome: 'reached', hops, process: listener.holder.place.process };
  return {
    outcome: 'refused',
    hops: [
      ...hops,
      {
        machine: namespace.machine.name,
        namespace: namespace.name,
        kind: 'closed',
        what: `connect ${ip}:${port}: connection refused`,
      },
    ],
  };
}

/** Where a packet starts. A machine has no pod. */
interface Start {
  readonly namespace: Namespace;
  readonly pod?: Pod | undefined;
}

/** `from` is a machine's name, or a pod's record id or `namespace/name`. */
function startOf(live: LiveRun, app: Application, from: string): Start | undefined {
  const world = live.world as SimWorld;
  const machine = world.machines.find(({ name }) => from === name || from === `machine:${name}`);
  if (machine !== undefined) return { namespace: world.machine(machine.name).host };

  const record = [...live.scene.store.records()]
    .filter((each) => each.table === 'pod')
    .find(({ id, namespace, name }) => from === id || from === `${namespace}/${name}`);
  if (record === undefined || record.node === '' || record.ip === '') return undefined;

  const node = world.machine(record.node);
  const own = [...node.namespaces.values()].find(({ addresses }) => addresses.includes(record.ip));
  const pod = app.catalog.get('Pod', record.namespace, record.name)?.object;
  return { namespace: own ?? node.host, pod };
}

/** From a machine, Service names are read as in namespace `default`, as the visitors read them. */
const defaultPod: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: '', namespace: 'default' },
  spec: { containers: [] },
};

/** The address to dial for a URL or `host:port`, and the lookup that found it, if any. */
function targetOf(app: Application, { pod = defaultPod }: Start, to: string) {
  const { host, port } = parseAddress(to.replace(/^https?:\/\//, '').replace(/\/.*$/, ''));
  if (isAddress(host)) return { address: `${host}:${port ?? 80}` };

  const machine = app.infrastructure.machines.find(({ name }) => name === host);
  if (machine !== undefined)
    return {
      address: `${machine.address}:${port ?? 80}`,
      lookup: `/etc/hosts: ${host} ${machine.address}`,
    };

  const found = resolveService(app, pod, host);
  if (found === undefined) return undefined;

  const firstPort = found.service.object.spec.ports?.[0]?.port ?? 80;
  return {
    address: `${found.address}:${port ?? firstPort}`,
    lookup: `DNS ${found.fullName} -> ${found.address}`,
  };
}
