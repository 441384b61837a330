// A node's Service rules, as printed by each kube-proxy mode's tools: iptables-save, ipvsadm -Ln,
// nft list.
import type { NatService } from '#kernel/host.ts';
import { sha256Hex } from '#lib/sha256.ts';

/**
 * `podAddresses` are the addresses of the node's own pods. The output is abridged: it omits
 * counters and the firewall chains.
 */
export function renderRules(
  mode: string,
  rules: readonly NatService[],
  podAddresses: readonly string[] = [],
): string {
  switch (mode) {
    case 'ipvs':
      return renderIpvs(rules);
    case 'nftables':
      return renderNftables(rules, podAddresses);
    default:
      return saveText(iptablesRules(mode, rules));
  }
}

/** Rules by table. A rule begins with its chain. */
export type Tables = Readonly<Record<'filter' | 'nat', readonly string[]>>;

const builtInChains = {
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
};

/**
 * The rules that kube-proxy maintains in iptables. In ipvs mode there are only a few, regardless of
 * the number of Services.
 */
export function iptablesRules(mode: string | undefined, rules: readonly NatService[]): Tables {
  if (mode === 'iptables') return serviceChains(rules);
  if (mode === 'userspace') return { filter: [], nat: portalRules(rules) };
  return {
    filter: [],
    nat:
      mode === 'ipvs'
        ? [...entryRules, 'KUBE-SERVICES -m set --match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT']
        : [],
  };
}

export const saveText = ({ filter, nat }: Tables): string =>
  tableText('filter', filter) + tableText('nat', nat);

/** The first characters of base32(sha256(text)), which kube-proxy uses to name its chains. */
function hash(text: string, length = 16): string {
  const bits = [...sha256Hex(text).slice(0, 20)]
    .map((digit) => parseInt(digit, 16).toString(2).padStart(4, '0'))
    .join('');
  const letters = bits.match(/.{5}/g) ?? [];
  return letters
    .map((five) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.charAt(parseInt(five, 2)))
    .join('')
    .slice(0, length);
}

const split = (address: string): [string, string] => [
  address.slice(0, address.lastIndexOf(':')),
  address.slice(address.lastIndexOf(':') + 1),
];

export const comment = (text: string): string => `-m comment --comment "${text}"`;

function matchOf({ address, transport, kind }: NatService, text: string, condition = ''): string {
  const [ip, port] = split(address);
  return `${condition}${kind === 'node port' ? '' : `-d ${ip}/32 `}-p ${transport} ${comment(text)} -m ${transport} --dport ${port}`;
}

/**
 * One table as iptables-save prints it: the names of the chains, then their rules, chain by chain.
 */
export function tableText(name: keyof Tables, rules: readonly string[]): string {
  const chains = new Map<string, string>();
  for (const rule of new Set(rules)) {
    const chain = rule.slice(0, rule.indexOf(' '));
    chains.set(chain, `${chains.get(chain) ?? ''}-A ${rule}\n`);

    // A chain without rules exists if another rule jumps to it.
    const target = / -[jg] (\w+-\S+)$/.exec(rule)?.[1];
    if (target !== undefined && !chains.has(target)) chains.set(target, '');
  }

  const builtIn = builtInChains[name];
  const own = [...chains.keys()].filter((chain) => !builtIn.includes(chain)).sort();
  const heads = [
    ...builtIn.map((chain) => `:${chain} ACCEPT [0:0]\n`),
    ...own.map((chain) => `:${chain} - [0:0]\n`),
  ];

  return `*${name}\n${heads.join('')}${[...builtIn, ...own].map((chain) => chains.get(chain) ?? '').join('')}COMMIT\n`;
}

const entryRules = [
  `PREROUTING ${comment('kubernetes service portals')} -j KUBE-SERVICES`,
  `OUTPUT ${comment('kubernetes service portals')} -j KUBE-SERVICES`,
  'KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000',
  `POSTROUTING ${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`,
  'KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN',
  'KUBE-POSTROUTING -j MARK --set-xmark 0x4000/0x0',
  `KUBE-POSTROUTING ${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
];

const portals = `-m conntrack --ctstate NEW ${comment('kubernetes service portals')} -j KUBE-SERVICES`;
const externalPortals = `-m conntrack --ctstate NEW ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES`;
const filterEntryRules = [
  `INPUT ${externalPortals}`,
  `FORWARD ${portals}`,
  `FORWARD ${externalPortals}`,
  `OUTPUT ${portals}`,
];

function serviceChains(rules: readonly NatService[]): Tables {
  const rejects = rules
    .filter(({ backends }) => backends.length === 0)
    .map((rule) => {
      const chain = rule.kind === undefined ? 'KUBE-SERVICES' : 'KUBE-EXTERNAL-SERVICES';
      if (rule.allBackends?.length)
        return `${chain} ${matchOf(rule, `${rule.name} has no local endpoints`)} -j DROP`;
      return `${chain} ${matchOf(rule, `${rule.name} has no endpoints`)} -j REJECT --reject-with icmp-port-unreachable`;
    });
  const last = comment(
    'kubernetes service nodeports; NOTE: this must be the last rule in this chain',
  );
  const nat = [
    ...entryRules,
    ...rules.flatMap(natRules),
    `KUBE-SERVICES ${last} -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS`,
  ];

  return { filter: [...filterEntryRules, ...rejects], nat };
}

/** With externalTrafficPolicy Local, external traffic has its own list of backends. */
const isLocalOnly = ({ kind, masquerade }: NatService): boolean =>
  kind !== undefined && masquerade !== true;

function natRules(rule: NatService): readonly string[] {
  const { name, transport, backends, kind, clusterCidr, affinitySeconds } = rule;
  if (backends.length === 0) return [];

  const id = hash(name + transport);
  const chain = `KUBE-${isLocalOnly(rule) ? 'SVL' : 'SVC'}-${id}`;
  const label = kind === 'node port' ? name : `${name} ${kind ?? 'cluster IP'}`;
  const first = kind === undefined ? chain : `KUBE-EXT-${id}`;
  const lines = [
    `KUBE-${kind === 'node port' ? 'NODEPORTS' : 'SERVICES'} ${matchOf(rule, label)} -j ${first}`,
  ];
  if (clusterCidr !== undefined)
    lines.push(`${chain} ${matchOf(rule, label, `! -s ${clusterCidr} `)} -j KUBE-MARK-MASQ`);
  if (rule.masquerade === true)
    lines.push(
      `${first} ${comment(`masquerade traffic for ${name} external destinations`)} -j KUBE-MARK-MASQ`,
    );
  if (first !== chain) lines.push(`${first} -j ${chain}`);
  for (const [index, backend] of backends.entries()) {
    const endpoint = `KUBE-SEP-${hash(name + transport + backend)}`;
    const left = backends.length - index;
    // The kernel stores a probability in 31 bits, so one third prints as 0.33333333349.
    const chance =
      left === 1
        ? ''
        : ` -m statistic --mode random --probability ${(Math.round(0x8000_0000 / left) / 0x8000_0000).toFixed(11)}`;
    const sticky =
      affinitySeconds === undefined
        ? ''
        : ` -m recent --set --name ${endpoint} --mask 255.255.255.255 --rsource`;
    lines.push(
      `${chain} ${comment(`${name} -> ${backend}`)}${chance} -j ${endpoint}`,
      `${endpoint} -s ${split(backend)[0]}/32 ${comment(name)} -j KUBE-MARK-MASQ`,
      `${endpoint} -p ${transport} ${comment(name)}${sticky} -m ${transport} -j DNAT --to-destination ${backend}`,
    );
  }

  return lines;
}

function renderIpvs(rules: readonly NatService[]): string {
  const lines = [
    'IP Virtual Server version 1.2.1 (size=4096)',
    'Prot LocalAddress:Port Scheduler Flags',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
  ];

  for (const rule of rules) {
    const persistence =
      rule.affinitySeconds === undefined ? '' : ` persistent ${rule.affinitySeconds}`;
    lines.push(`${rule.transport.toUpperCase()}  ${rule.address} rr${persistence}`);
    for (const backend of rule.backends)
      lines.push(`  -> ${backend.padEnd(28)} Masq    1      0          0`);
  }

  return `${lines.join('\n')}\n`;
}

const nftBlock = (head: string, lines: readonly string[]): string =>
  `\t${head} {\n${lines.map((line) => `\t\t${line}\n`).join('')}\t}\n`;

function nftSet(head: string, type: string, elements: readonly string[]): string {
  const list =
    elements.length === 0
      ? []
      : [`elements = { ${[...new Set(elements)].join(',\n\t\t\t     ')} }`];

  return nftBlock(head, [`type ${type}`, ...list]);
}

function nftChain(rule: NatService): string {
  const [service, port = ''] = rule.name.split(':');
  const name = `${service}/${rule.transport}/${port}`;
  return `${isLocalOnly(rule) ? 'local' : 'service'}-${hash(name, 8)}-${name}`;
}

function nftVerdict(rule: NatService): string {
  if (rule.backends.length > 0) return `goto ${nftChain(rule)}`;
  return rule.allBackends?.length ? 'drop' : 'goto reject-chain';
}

function renderNftables(rules: readonly NatService[], podAddresses: readonly string[]): string {
  const verdict = (rule: NatService): string =>
    `${rule.transport} . ${split(rule.address)[1]} : ${nftVerdict(rule)}`;
  const hairpins = rules.flatMap(({ transport, backends }) =>
    backends
      .map(split)
      .filter(([ip]) => podAddresses.includes(ip))
      .map(([ip, port]) => `${ip} . ${ip} . ${transport} . ${port}`),
  );
  const byAddress = rules
    .filter(({ kind }) => kind !== 'node port')
    .map((rule) => `${split(rule.address)[0]} . ${verdict(rule)}`);
  const nodePorts = rules.filter(({ kind }) => kind === 'node port');
  const chains = rules
    .filter(({ backends }) => backends.length > 0)
    .map((rule) => {
      const targets = rule.backends.map(
        (backend, index) => `${index} : ${split(backend).join(' . ')}`,
      );
      const line = `meta l4proto ${rule.transport} dnat ip to numgen random mod ${targets.length} map { ${targets.join(', ')} }`;
      return nftBlock(`chain ${nftChain(rule)}`, [line]);
    });
  const mark =
    'meta mark set meta mark | 0x00004000 comment "masquerade clusterIP traffic from outside cluster"';
  const blocks = [
    nftSet(
      'set hairpin-connections',
      'ipv4_addr . ipv4_addr . inet_proto . inet_service',
      hairpins,
    ),
    nftSet('set cluster-ips', 'ipv4_addr', clusterIps(rules)),
    nftSet(
      'set nodeport-ips',
      'ipv4_addr',
      nodePorts.map(({ address }) => split(address)[0]),
    ),
    nftSet('map service-ips', 'ipv4_addr . inet_proto . inet_service : verdict', byAddress),
    nftSet('map service-nodeports', 'inet_proto . inet_service : verdict', nodePorts.map(verdict)),
    nftBlock('chain services', [
      ...(rules[0]?.clusterCidr === undefined
        ? []
        : [`ip daddr @cluster-ips ip saddr != ${rules[0].clusterCidr} ${mark}`]),
      'ip daddr . meta l4proto . th dport vmap @service-ips',
      'ip daddr @nodeport-ips meta l4proto . th dport vmap @service-nodeports',
    ]),
    nftBlock('chain reject-chain', ['reject']),
    ...new Set(chains),
  ];

  return `table ip kube-proxy {\n${blocks.join('\n')}}\n`;
}

export const clusterIps = (rules: readonly NatService[]): readonly string[] => [
  ...new Set(
    rules.filter(({ kind }) => kind === undefined).map(({ address }) => split(address)[0]),
  ),
];

/** In userspace mode (until 1.25), a rule's only backend is a port on kube-proxy itself. */
function portalRules(rules: readonly NatService[]): readonly string[] {
  return rules.flatMap((rule) => {
    const chain = rule.kind === 'node port' ? 'KUBE-NODEPORT' : 'KUBE-PORTALS';
    return rule.backends.flatMap((proxy) => [
      `${chain}-CONTAINER ${matchOf(rule, rule.name)} -j REDIRECT --to-ports ${split(proxy)[1]}`,
      `${chain}-HOST ${matchOf(rule, rule.name)} -j DNAT --to-destination ${proxy}`,
    ]);
  });
}
