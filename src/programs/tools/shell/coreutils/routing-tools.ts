// iptables, ipset, ipvsadm, nft, conntrack: show a machine's current rules for Services and
// NetworkPolicies, and their effect.
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import type {
  Host,
  NatService,
  OperatingSystem,
  Program,
  TrackedConnection,
} from '#kernel/host.ts';
import { splitAddress } from '#kernel/network/cidr.ts';
import {
  iptablesRules,
  renderRules,
  saveText,
  tableText,
  type Tables,
} from '#wire/node/service-rules.ts';
import { simple } from './applet.ts';
import { CalicoChains, type IpSet } from './calico-chains.ts';
import { ip, podLinks } from './ip.ts';
import { listChains, listCommands } from './iptables-list.ts';
import { osOf } from '../os-of.ts';

const rulesOf = (os: OperatingSystem, mode: string): readonly NatService[] =>
  os
    .nat()
    .flatMap((table) =>
      table.owner === 'kube-proxy' && table.mode === mode ? table.services : [],
    );

/** A read-only tool that requires root. `print` returns the text, or an error. */
function rulesTool(
  name: string,
  print: (os: OperatingSystem, args: readonly string[], host: Host) => string | { error: string },
): Program {
  return simple(name, (host, args) => {
    const os = osOf(host);
    const result =
      os === undefined
        ? { error: `${name}: Permission denied (you must be root)` }
        : print(os, args, host);
    if (typeof result === 'string') host.output.write(result);
    else host.output.error(`${result.error}\n`);
    return typeof result === 'string' ? 0 : 1;
  });
}

const readOnly = (command: string) => ({
  error: notSimulated('this use of the tool', `It only lists rules: ${command}`),
});

const calicoOf = (host: Host, os: OperatingSystem): CalicoChains =>
  new CalicoChains(
    podLinks(host, os).filter(({ name }) => name.startsWith('cali')),
    os.filters(),
  );

function tablesOf(host: Host, os: OperatingSystem): Tables {
  const proxy = os.nat().find(({ owner }) => owner === 'kube-proxy');
  const { filter, nat } = iptablesRules(proxy?.mode, proxy?.services ?? []);
  return { filter: [...calicoOf(host, os).rules, ...filter], nat };
}

const isTable = (name: string): name is keyof Tables => name === 'filter' || name === 'nat';
const noTable = { error: notSimulated('this table', 'It has filter and nat.') };

function setsOf(host: Host, os: OperatingSystem): ReadonlyMap<string, IpSet> {
  const { sets } = calicoOf(host, os);
  const members = rulesOf(os, 'ipvs').flatMap(({ kind, address, transport }) =>
    kind ? [] : [address.replace(':', `,${transport}:`)],
  );

  return members.length === 0
    ? sets
    : sets.set('KUBE-CLUSTER-IP', { type: 'hash:ip,port', members });
}

/** One line, or none if the entry has expired. */
function trackedText(
  { transport, original, reply, closedMs }: TrackedConnection,
  nowMs: number,
): readonly string[] {
  const isTcp = transport === 'tcp';
  const [state, lifeSeconds] =
    closedMs === undefined ? ['ESTABLISHED', 86_400] : ['TIME_WAIT', 120];
  const seconds = (isTcp ? lifeSeconds : 30) - Math.ceil((nowMs - (closedMs ?? nowMs)) / 1000);
  const tuples = [original, reply].map(([source, destination]) => {
    const [from, to] = [splitAddress(source), splitAddress(destination)];
    return `src=${from.ip} dst=${to.ip} sport=${from.port} dport=${to.port}`;
  });
  const text = isTcp
    ? `tcp      6 ${seconds} ${state} ${tuples.join(' ')} [ASSURED]`
    : `udp      17 ${seconds} ${tuples.join(' ')}`;

  return seconds > 0 ? [`${text} mark=0 use=1\n`] : [];
}

export const routingTools: readonly Program[] = [
  ip,
  rulesTool('iptables-save', (os, args, host) => {
    const table = readOptions(args, 't|table=').values.get('t');
    if (table === undefined) return saveText(tablesOf(host, os));
    return isTable(table) ? tableText(table, tablesOf(host, os)[table]) : noTable;
  }),
  rulesTool('iptables', (os, args, host) => {
    const { flags, values, operands } = readOptions(
      args,
      't|table= L|list S|list-rules n|numeric v|verbose w|wait line-numbers',
    );
    const table = values.get('t') ?? 'filter';
    const isList = flags.has('L');
    if (!isList && !flags.has('S'))
      return readOnly('iptables -t nat -L|-S [CHAIN], or iptables-save');
    if (!isTable(table)) return noTable;

    const saved = tableText(table, tablesOf(host, os)[table]);
    const text = isList
      ? listChains(saved, operands[0], flags.has('line-numbers'))
      : listCommands(saved, operands[0]);

    return text || { error: 'iptables: No chain/target/match by that name.' };
  }),
  rulesTool('ipset', (os, args, host) => {
    const [verb, only] = args.filter((arg) => arg === '-L' || !arg.startsWith('-'));
    if (verb !== 'list' && verb !== '-L') return readOnly('ipset list [NAME]');

    const shown = [...setsOf(host, os)].filter(([name]) => name === (only ?? name));
    if (only !== undefined && shown.length === 0)
      return { error: 'ipset: The set with the given name does not exist' };

    const lines = shown.map(([name, { type, members }]) => [
      `Name: ${name}`,
      `Type: ${type}`,
      `Number of entries: ${members.length}`,
      'Members:',
      ...members,
      '',
    ]);

    return lines.map((each) => each.join('\n')).join('\n');
  }),
  rulesTool('conntrack', (os, args, host) => {
    const { flags, values } = readOptions(args, 'L C p= s= d= dport=');
    if (!flags.has('L') && !flags.has('C'))
      return readOnly('conntrack -L [-p PROTOCOL] [-s IP] [-d IP] [--dport PORT], or -C');

    const isWanted = ({ transport, original }: TrackedConnection): boolean => {
      const { ip: d, port } = splitAddress(original[1]);
      const facts = { p: transport, s: splitAddress(original[0]).ip, d, dport: String(port) };
      return Object.entries(facts).every(([option, fact]) => (values.get(option) ?? fact) === fact);
    };

    const lines = os
      .connections()
      .filter(isWanted)
      .flatMap((each) => trackedText(each, host.clock.nowMs()));

    return flags.has('C') ? `${lines.length}\n` : lines.join('');
  }),
  rulesTool('ipvsadm', (os, args) =>
    args.every((arg) => /^(-[Lln]+|--list|--numeric)$/.test(arg))
      ? renderRules('ipvs', rulesOf(os, 'ipvs'))
      : readOnly('ipvsadm -Ln'),
  ),
  rulesTool('nft', (os, [verb, what]) => {
    const rules = rulesOf(os, 'nftables');
    if (verb !== 'list') return readOnly('nft list table ip kube-proxy');
    if (rules.length === 0)
      return what === 'table' ? { error: 'Error: No such file or directory' } : '';
    return what === 'tables'
      ? 'table ip kube-proxy\n'
      : renderRules('nftables', rules, os.podAddresses());
  }),
];
