// ip, iptables-save, ipvsadm, nft: a machine's addresses, its routes and the rules for Services, as they are programmed at this moment.
import type { Host, NatService, OperatingSystem, Program, Route } from '../../../kernel/host.ts';
import { clusterIps, iptablesBesideIpvs, renderRules } from '../../../wire/service-rules.ts';
import { osOf } from '../shell.ts';
import { getopt, simple } from './applet.ts';
import { sha256Hex } from '../../../api/meta/sha256.ts';
import { listChains } from './iptables-list.ts';

const ip = simple('ip', (host, args) => {
  const [what = 'addr', verb = '', ...rest] = args.filter((arg) => !arg.startsWith('-') && arg !== 'dev' && arg !== 'name');
  const os = osOf(host);
  const machine = host.network.namespace === 'host' ? os : undefined;
  if (['add', 'del', 'delete', 'set', 'replace'].includes(verb)) {
    let problem: string | undefined = 'Operation not permitted';
    if (os !== undefined) problem = 'link'.startsWith(what) ? changeLink(host, verb, rest) : 'Operation not supported';
    if (problem === undefined) return 0;
    // busybox's ip (in containers) prefixes its errors with its name; iproute2's (on machines) does not.
    host.output.error(`${machine === undefined ? 'ip: ' : ''}RTNETLINK answers: ${problem}\n`);
    return 2;
  }
  if ('route'.startsWith(what)) host.output.write(machine === undefined ? podRoutes : machineRoutes(host, machine));
  else if ('address'.startsWith(what) || 'link'.startsWith(what)) return showDevices(host, machine, rest[0], 'address'.startsWith(what));
  else {
    host.output.error(`Object "${what}" is unknown, try "ip help".\n`);
    return 1;
  }
  return 0;
});

const virtualDevices = '/sys/devices/virtual/net';

/** Adds or deletes a dummy device, which carries no traffic. Returns the error, if any. */
function changeLink({ disk }: Host, verb: string, [name = '', ...rest]: readonly string[]): string | undefined {
  if (!/^[\w-]{1,15}$/.test(name)) return 'Invalid argument';
  const path = `${virtualDevices}/${name}`;
  const isAdding = verb === 'add' && rest.join(' ') === 'type dummy';
  if (/^(lo|eth\d)$/.test(name) || !(isAdding || verb.startsWith('del'))) return 'Operation not supported';
  if (disk.exists(path) === isAdding) return isAdding ? 'File exists' : 'No such device';
  if (isAdding) disk.write(path, '');
  else disk.remove(path);
  return undefined;
}

const podRoutes = 'default via 169.254.1.1 dev eth0\n169.254.1.1 dev eth0 scope link\n';

function machineRoutes(host: Host, os: OperatingSystem): string {
  const { address } = host.network;
  const subnet = address.replace(/\d+$/, '');
  // Each pod has an interface of its own on the machine's side.
  const prefix = host.disk.exists('/var/lib/calico/nodename') ? 'cali' : 'veth';
  const pods = os.podAddresses().map((pod) => `${pod} dev ${prefix}${sha256Hex(pod).slice(0, 11)} scope link`);
  const own = `${subnet}0/24 dev eth0 proto kernel scope link src ${address}`;
  return [`default via ${subnet}1 dev eth0`, ...[...os.routes().map(routeText), ...pods].sort(), own, ''].join('\n');
}

function routeText({ destination, via, owner }: Route): string {
  const bare = destination.replace(/\/32$/, '');
  const protocol = owner === 'calico' ? 'bird' : 'static';
  return via === undefined ? `blackhole ${bare} proto ${protocol}` : `${bare} via ${via} dev eth0 proto ${protocol}`;
}

type Device = readonly [name: string, state: string, addresses: readonly string[]];

function showDevices(host: Host, machine: OperatingSystem | undefined, only: string | undefined, withAddresses: boolean): number {
  const up = '<BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP';
  const dummy = '<BROADCAST,NOARP> mtu 1500 qdisc noop state DOWN';
  const own = host.network.addresses.filter((address) => !address.startsWith('127.'));
  const devices: Device[] = [
    ['lo', '<LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN', ['127.0.0.1/8']],
    ...own.map((address, index): Device => [`eth${index}`, up, [`${address}/${machine === undefined ? 32 : 24}`]]),
    ...host.disk.list(virtualDevices).map((path): Device => [path.slice(virtualDevices.length + 1), dummy, []]),
  ];
  const virtual = machine === undefined ? [] : clusterIps(rulesOf(machine, 'ipvs'));
  if (virtual.length > 0) devices.push(['kube-ipvs0', dummy, virtual.map((address) => `${address}/32`)]);
  if (only !== undefined && !devices.some(([name]) => name === only)) {
    host.output.error(`Device "${only}" does not exist.\n`);
    return 1;
  }
  for (const [index, [name, state, addresses]] of devices.entries()) {
    const lines = addresses.map((address) => `    inet ${address} scope ${name === 'lo' ? 'host' : 'global'} ${name}\n`);
    if ((only ?? name) === name) host.output.write(`${index + 1}: ${name}: ${state}\n${withAddresses ? lines.join('') : ''}`);
  }
  return 0;
}

const rulesOf = (os: OperatingSystem, mode: string): readonly NatService[] =>
  os.nat().flatMap((table) => (table.owner === 'kube-proxy' && table.mode === mode ? table.services : []));

/** A tool for root that only prints. `print` returns the text, or an error. */
function rulesTool(name: string, print: (os: OperatingSystem, args: readonly string[]) => string | { error: string }): Program {
  return simple(name, (host, args) => {
    const os = osOf(host);
    const result = os === undefined ? { error: `${name}: Permission denied (you must be root)` } : print(os, args);
    if (typeof result === 'string') host.output.write(result);
    else host.output.error(`${result.error}\n`);
    return typeof result === 'string' ? 0 : 1;
  });
}

const readOnly = (command: string) => ({ error: `In Terrarium this tool only lists rules: ${command}` });

/** All tables, or only the named one. */
function iptablesText(os: OperatingSystem, table = ''): string {
  const mode = os.nat().find(({ owner }) => owner === 'kube-proxy')?.mode;
  let text = '*filter\nCOMMIT\n*nat\nCOMMIT\n';
  if (mode === 'ipvs') text = iptablesBesideIpvs();
  else if (mode === 'iptables' || mode === 'userspace') text = renderRules(mode, rulesOf(os, mode));
  return text
    .split(/^(?=\*)/m)
    .filter((part) => part.startsWith(`*${table}`))
    .join('');
}

export const routingTools: readonly Program[] = [
  ip,
  rulesTool('iptables-save', (os, args) => iptablesText(os, getopt(args, 't:').values.get('t'))),
  rulesTool('iptables', (os, args) => {
    const { flags, values, operands } = getopt(args, 't:');
    const table = values.get('t') ?? 'filter';
    if (flags.has('L') || flags.has('list')) {
      const text = listChains(table, iptablesText(os, table), operands[0], flags.has('line-numbers'));
      return text || { error: 'iptables: No chain/target/match by that name.' };
    }
    if (!flags.has('S')) return readOnly('iptables -t nat -L|-S [CHAIN], or iptables-save');
    const prefix = ['-A', ...operands, ''].join(' ');
    return iptablesText(os, table)
      .split(/^/m)
      .filter((line) => line.startsWith(prefix))
      .join('');
  }),
  rulesTool('ipvsadm', (os, args) =>
    args.every((arg) => /^(-[Lln]+|--list|--numeric)$/.test(arg)) ? renderRules('ipvs', rulesOf(os, 'ipvs')) : readOnly('ipvsadm -Ln'),
  ),
  rulesTool('nft', (os, [verb, what]) => {
    const rules = rulesOf(os, 'nftables');
    if (verb !== 'list') return readOnly('nft list table ip kube-proxy');
    if (rules.length === 0) return what === 'table' ? { error: 'Error: No such file or directory' } : '';
    return what === 'tables' ? 'table ip kube-proxy\n' : renderRules('nftables', rules, os.podAddresses());
  }),
];
