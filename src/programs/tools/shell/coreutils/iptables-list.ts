// Converts one iptables-save table to the listings of `iptables -L -n` and `-S`. Packets are not
// counted, so there is no `-v`.

/** How the listing displays the options that kube-proxy and Calico use. */
const wordings: readonly (readonly [RegExp, string])[] = [
  [/-m comment --comment "(.*?)"/, '/* $1 */'],
  [/--dport /, 'dpt:'],
  [/--to-destination /, 'to:'],
  [/--to-ports/, 'redir ports'],
  [/--set-xmark 0x0\/0x10000/, 'MARK and 0xfffeffff'],
  [/--set-xmark (\w+)\/0x0/, 'MARK xor $1'],
  [/--set-xmark (\w+)\S*/, 'MARK or $1'],
  [/-m addrtype/, 'ADDRTYPE match'],
  [
    /-m recent --set --name (\S+) --mask (\S+) --rsource/,
    'recent: SET name: $1 side: source mask: $2',
  ],
  [/ -[io] \S+| -m conntrack| -m set(?= !)/g, ''],
  [/-m mark (! )?--mark /, 'mark match $1'],
  [/ (-m set --|-m |--)/g, ' '],
];
const columnOption = / (! )?-([sdpjg]) (\S+)/g;

function formatRule(rule: string): string {
  const cells: Record<string, string> = {};
  for (const [, not, letter = '', value = ''] of rule.matchAll(columnOption))
    cells[letter] = (not ? '!' : ' ') + value.replace('/32', '');
  const { g = '', j = g, p = ' all', s = ' 0.0.0.0/0', d = ' 0.0.0.0/0' } = cells;
  const rest = wordings.reduce(
    (text, [from, to]) => text.replace(from, to),
    rule.replace(/^-A \S+/, '').replace(columnOption, ''),
  );

  return `${j.trim().padEnd(9)} ${p.padEnd(5)} -- ${s.padEnd(21)}${d.padEnd(21)}${rest}`;
}

const isBuiltIn = (chain: string): boolean => !chain.includes('-');
const chainsOf = (saved: string, only: string | undefined): readonly string[] =>
  (saved.match(/(?<=^:)\S+/gm) ?? []).filter((chain) => chain === (only ?? chain));

/** Lists all chains, or just the chain `only`. Empty if it does not exist. */
export function listChains(saved: string, only: string | undefined, isNumbered: boolean): string {
  const lines = saved.split('\n');
  const list = (chain: string): string => {
    const about = isBuiltIn(chain)
      ? 'policy ACCEPT'
      : `${lines.filter((line) => line.endsWith(` ${chain}`)).length} references`;
    const rules = lines.filter((line) => line.startsWith(`-A ${chain} `)).map(formatRule);
    const rows = ['target     prot opt source               destination', ...rules];
    return `Chain ${chain} (${about})\n${rows.map((row, at) => `${isNumbered ? `${at || 'num'}`.padEnd(5) : ''}${row}\n`).join('')}`;
  };

  return chainsOf(saved, only).map(list).join('\n');
}

/** Like `listChains`, but as the commands that would create the chains. */
export function listCommands(saved: string, only: string | undefined): string {
  const heads = chainsOf(saved, only).map((chain) =>
    isBuiltIn(chain) ? `-P ${chain} ACCEPT\n` : `-N ${chain}\n`,
  );

  return [
    ...heads,
    ...saved
      .split(/^/m)
      .filter((line) => line.startsWith(only === undefined ? '-A ' : `-A ${only} `)),
  ].join('');
}
