// ip: the devices, addresses and routes of a machine or a pod, as its network add-on has set them
// up.
import { refuseOption, refuseUse } from '#client/options.ts';
import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOfText } from '#lib/byte-text.ts';
import type { Host, OperatingSystem } from '#kernel/host.ts';
import { formatIpv4, isInRanges, parseCidr } from '#kernel/network/cidr.ts';
import type { AddressStore } from '#wire/node/host-local.ts';
import { clusterIps } from '#wire/node/service-rules.ts';
import { simple } from './applet.ts';
import { osOf } from '../os-of.ts';

/** The operating system, if the process sees the machine's own network. */
const machineOf = (host: Host): OperatingSystem | undefined =>
  host.network.namespace === 'host' ? osOf(host) : undefined;

export const ip = simple('ip', (host, args) => {
  const unknown = args.find((arg) => /^-(?!(4|br(ief)?|c(olor)?)$)/.test(arg));
  if (unknown !== undefined) throw refuseOption(unknown, 'It knows -4 and -brief.');

  const [what = 'addr', verb = '', ...rest] = args.filter(
    (arg) => !arg.startsWith('-') && arg !== 'dev' && arg !== 'name',
  );
  const os = osOf(host);
  const machine = machineOf(host);
  if (['add', 'del', 'delete', 'set', 'replace'].includes(verb)) {
    const problem =
      os === undefined ? 'Operation not permitted' : changeLink(host, what, verb, rest);
    if (problem === undefined) return 0;
    // busybox's ip (in containers) prefixes its errors with its name; iproute2's (on machines) does
    // not.
    host.output.error(`${machine === undefined ? 'ip: ' : ''}RTNETLINK answers: ${problem}\n`);
    return 2;
  }

  if ('route'.startsWith(what)) {
    const routes = routesOf(host);
    host.output.write(
      verb === 'get'
        ? findRoute(routes, rest[0] ?? '', host.network.address)
        : showRoutes(routes, rest.join(' ')),
    );

    return 0;
  }

  if ('address'.startsWith(what) || 'link'.startsWith(what)) {
    const [only, type] = rest;
    if (only === 'type' && type !== 'bridge')
      throw refuseOption(`type ${type}`, 'It knows type bridge.');
    // Only flannel creates a bridge.
    if (only === 'type' && !devicesOf(host).some(({ name }) => name === 'cni0')) return 0;

    const isBrief = args.some((arg) => /^-br/.test(arg));
    return showDevices(
      host,
      devicesOf(host),
      only === 'type' ? 'cni0' : only,
      'address'.startsWith(what),
      isBrief,
    );
  }

  throw refuseUse(`ip ${what}`, 'It knows address, link and route.');
});

const virtualDevices = '/sys/devices/virtual/net';

/** Adds or deletes a dummy device, which carries no traffic. Returns the error, if any. */
function changeLink(
  { disk }: Host,
  what: string,
  verb: string,
  [name = '', ...rest]: readonly string[],
): string | undefined {
  const path = `${virtualDevices}/${name}`;
  const isAdding = verb === 'add' && rest.join(' ') === 'type dummy';
  if (
    !'link'.startsWith(what) ||
    /^(lo|eth\d)$/.test(name) ||
    !(isAdding || verb.startsWith('del'))
  )
    throw refuseUse(
      `this use of ip ${what} ${verb}`,
      'It can add and delete only a link of the type dummy.',
    );
  if (!/^[\w-]{1,15}$/.test(name)) return 'Invalid argument';
  if (disk.exists(path) === isAdding) return isAdding ? 'File exists' : 'No such device';
  if (isAdding) disk.write(path, '');
  else disk.remove(path);
  return undefined;
}

/** The host end of a pod's veth pair. */
export interface PodLink {
  readonly name: string;
  readonly address: string;
  readonly isBridged: boolean;
}

const sha1Hex = (text: string): string => bytesToHex(sha1(bytesOfText(text)));
const calicoEndpoints = '/var/lib/calico/endpoints';

/** Calico names a device after the pod. Flannel's are on the bridge cni0. */
export function podLinks({ disk }: Host, os: OperatingSystem): readonly PodLink[] {
  const bridged =
    (disk.read('/var/lib/cni/networks/cbr0') as AddressStore | undefined)?.taken ?? {};
  const files = disk.exists('/var/lib/calico/nodename') ? disk.list(calicoEndpoints) : [];
  const pods = new Map(
    files.map((file) => [
      disk.readText(file),
      file.slice(calicoEndpoints.length + 1).replace('_', '.'),
    ]),
  );

  return os.podAddresses().map((address) => {
    const isBridged = bridged[address] !== undefined;
    const pod = isBridged ? undefined : pods.get(address);
    return {
      name:
        pod === undefined
          ? `veth${sha1Hex(address).slice(0, 8)}`
          : `cali${sha1Hex(pod).slice(0, 11)}`,
      address,
      isBridged,
    };
  });
}

/** The address of flannel's bridge, e.g. `10.244.1.1/24`. */
const flannelGateway = ({ disk }: Host): string | undefined =>
  /^FLANNEL_SUBNET=(.+)$/m.exec(disk.readText('/run/flannel/subnet.env') ?? '')?.[1];
const addressOf = (cidr: string): string => cidr.replace(/\/.*/, '');
const subnetOf = (cidr: string): string =>
  cidr.replace(/^[^/]+/, formatIpv4(parseCidr(cidr)?.base ?? 0));

/** `way` is the next hop and the device. */
type RouteLine = readonly [destination: string, way: string, notes?: string];

const connected = (cidr: string, device: string): RouteLine => [
  subnetOf(cidr),
  `dev ${device}`,
  `proto kernel scope link src ${addressOf(cidr)}`,
];
const routeText = (line: RouteLine): string =>
  `${line.join(' ').replace('0.0.0.0/0', 'default').replace('/32', '')}\n`;

export function routesOf(host: Host): readonly RouteLine[] {
  const machine = machineOf(host);
  return machine === undefined ? podRoutes(host) : machineRoutes(host, machine);
}

function podRoutes({ network: { address, gateway } }: Host): readonly RouteLine[] {
  if (gateway === undefined)
    return [
      ['0.0.0.0/0', 'via 169.254.1.1 dev eth0'],
      ['169.254.1.1/32', 'dev eth0', 'scope link'],
    ];
  return [
    ['0.0.0.0/0', `via ${addressOf(gateway)} dev eth0`],
    connected(gateway.replace(/^[^/]+/, address), 'eth0'),
  ];
}

function machineRoutes(host: Host, os: OperatingSystem): readonly RouteLine[] {
  const { address } = host.network;
  const links = podLinks(host, os);
  const gateway = flannelGateway(host);
  const routes = os.routes().map(({ destination, via, owner }): RouteLine => {
    if (owner === 'flannel')
      return [destination, `via ${addressOf(destination)} dev flannel.1`, 'onlink'];

    const protocol = `proto ${owner === 'calico' ? 'bird' : 'static'}`;
    return via === undefined
      ? [`blackhole ${destination}`, protocol]
      : [destination, `via ${via} dev eth0`, protocol];
  });
  for (const link of links)
    if (!link.isBridged) routes.push([`${link.address}/32`, `dev ${link.name}`, 'scope link']);
  if (gateway !== undefined && links.some(({ isBridged }) => isBridged))
    routes.push(connected(gateway, 'cni0'));
  routes.push(
    ['0.0.0.0/0', `via ${address.replace(/\d+$/, '1')} dev eth0`],
    connected(`${address}/24`, 'eth0'),
  );

  const rank = ([destination]: RouteLine): number =>
    parseCidr(destination.replace('blackhole ', ''))?.base ?? 0;

  return routes.sort((a, b) => rank(a) - rank(b));
}

/** `wanted` is one destination, or empty for all. */
function showRoutes(routes: readonly RouteLine[], wanted: string): string {
  if (!/^(default|[\d./]*)$/.test(wanted))
    throw refuseUse(`the filter "${wanted}"`, 'Name a destination, or use grep.');
  return routes
    .map(routeText)
    .filter((line) => wanted === '' || line.replace('blackhole ', '').startsWith(`${wanted} `))
    .join('');
}

/** `ip route get`: the longest prefix wins. */
function findRoute(routes: readonly RouteLine[], address: string, source: string): string {
  const length = ([destination]: RouteLine): number => parseCidr(destination)?.bits ?? 0;
  const [best] = routes
    .filter(([destination]) => isInRanges([destination], address))
    .sort((a, b) => length(b) - length(a));

  return best === undefined
    ? `Error: any valid prefix is expected rather than "${address}".\n`
    : `${address} ${best[1]} src ${source}\n`;
}

interface Device {
  readonly name: string;
  readonly flags: string;
  readonly mtu: number;
  readonly state: 'UP' | 'DOWN' | 'UNKNOWN';
  readonly addresses: readonly string[];
  readonly master?: string;
}

export function devicesOf(host: Host): readonly Device[] {
  const machine = machineOf(host);
  const up = {
    flags: 'BROADCAST,MULTICAST,UP,LOWER_UP',
    mtu: 1500,
    state: 'UP',
    addresses: [],
  } as const;
  // VXLAN adds 50 bytes of overhead to each packet.
  const tunnelled = { ...up, mtu: 1450 };
  const dummy = { flags: 'BROADCAST,NOARP', mtu: 1500, state: 'DOWN', addresses: [] } as const;
  const { addresses, gateway: podGateway } = host.network;
  const length = machine === undefined ? (podGateway?.split('/')[1] ?? 32) : 24;
  const devices: Device[] = [
    {
      name: 'lo',
      flags: 'LOOPBACK,UP,LOWER_UP',
      mtu: 65_536,
      state: 'UNKNOWN',
      addresses: ['127.0.0.1/8'],
    },
    ...addresses
      .filter((address) => !address.startsWith('127.'))
      .map((address, index) => ({
        ...(podGateway === undefined ? up : tunnelled),
        name: `eth${index}`,
        addresses: [`${address}/${length}`],
      })),
    ...host.disk
      .list(virtualDevices)
      .map((path) => ({ ...dummy, name: path.slice(virtualDevices.length + 1) })),
  ];
  if (machine === undefined) return devices;

  const virtual = clusterIps(
    machine.nat().flatMap(({ mode, services }) => (mode === 'ipvs' ? services : [])),
  );
  if (virtual.length > 0)
    devices.push({
      ...dummy,
      name: 'kube-ipvs0',
      addresses: virtual.map((address) => `${address}/32`),
    });

  const links = podLinks(host, machine);
  const gateway = flannelGateway(host);
  if (gateway !== undefined) {
    devices.push({
      ...tunnelled,
      name: 'flannel.1',
      state: 'UNKNOWN',
      addresses: [`${addressOf(subnetOf(gateway))}/32`],
    });
    if (links.some(({ isBridged }) => isBridged))
      devices.push({ ...tunnelled, name: 'cni0', addresses: [gateway] });
  }

  return [
    ...devices,
    ...links.map(({ name, isBridged }) => ({
      ...(isBridged ? { ...tunnelled, master: 'cni0' } : up),
      name: `${name}@if2`,
    })),
  ];
}

function showDevices(
  host: Host,
  devices: readonly Device[],
  only: string | undefined,
  withAddresses: boolean,
  isBrief: boolean,
): number {
  const shown = devices.filter(({ name }) => only === undefined || name.split('@')[0] === only);
  if (shown.length === 0) host.output.error(`Device "${only}" does not exist.\n`);
  for (const device of shown) {
    const { name, flags, mtu, state, addresses, master } = device;
    if (isBrief) {
      host.output.write(
        `${name.padEnd(16)} ${state.padEnd(14)} ${withAddresses ? addresses.join(' ') : `<${flags}>`}\n`,
      );
      continue;
    }

    const queue = `qdisc ${state === 'DOWN' ? 'noop' : 'noqueue'}${master === undefined ? '' : ` master ${master}`}`;
    host.output.write(
      `${devices.indexOf(device) + 1}: ${name}: <${flags}> mtu ${mtu} ${queue} state ${state}\n`,
    );
    for (const address of withAddresses ? addresses : [])
      host.output.write(`    inet ${address} scope ${name === 'lo' ? 'host' : 'global'} ${name}\n`);
  }

  return shown.length === 0 ? 1 : 0;
}
