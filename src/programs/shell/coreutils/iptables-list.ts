// Turns one table of iptables-save into the listing of `iptables -L -n`. Packets are not counted, so there is no `-v`.

/** How the listing words the options that kube-proxy uses. */
const wordings: readonly (readonly [RegExp, string])[] = [
  [/-m comment --comment "(.*?)"/, '/* $1 */'],
  [/--dport /, 'dpt:'],
  [/--to-destination /, 'to:'],
  [/--to-ports/, 'redir ports'],
  [/--set-xmark (\w+)\S*/, 'MARK or $1'],
  [/-m addrtype/, 'ADDRTYPE match'],
  [/-m recent --set --name (\S+) --mask (\S+) --rsource/, 'recent: SET name: $1 side: source mask: $2'],
  [/ (-m set --|-m |--)/g, ' '],
];
const columnOption = / (! )?-([sdpj]) (\S+)/g;

function formatRule(rule: string): string {
  const cells: Record<string, string> = {};
  for (const [, not, letter = '', value = ''] of rule.matchAll(columnOption)) cells[letter] = (not ? '!' : ' ') + value.replace('/32', '');
  const { j = '', p = ' all', s = ' 0.0.0.0/0', d = ' 0.0.0.0/0' } = cells;
  const rest = wordings.reduce((text, [from, to]) => text.replace(from, to), rule.replace(/^-A \S+/, '').replace(columnOption, ''));
  return `${j.trim().padEnd(9)} ${p.padEnd(5)} -- ${s.padEnd(21)}${d.padEnd(21)}${rest}`;
}

/** All chains, or `only` that one. Empty if it does not exist. */
export function listChains(table: string, saved: string, only: string | undefined, isNumbered: boolean): string {
  const builtIn = table === 'filter' ? ['INPUT', 'FORWARD', 'OUTPUT'] : ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'];
  const own = [...new Set(saved.match(/(?<=-[Aj] )KUBE-\S+/g))].sort();
  const lines = saved.split('\n');
  const list = (chain: string): string => {
    const about = builtIn.includes(chain) ? 'policy ACCEPT' : `${lines.filter((line) => line.endsWith(`-j ${chain}`)).length} references`;
    const rules = lines.filter((line) => line.startsWith(`-A ${chain} `)).map(formatRule);
    const rows = ['target     prot opt source               destination', ...rules];
    return `Chain ${chain} (${about})\n${rows.map((row, at) => `${isNumbered ? `${at || 'num'}`.padEnd(5) : ''}${row}\n`).join('')}`;
  };
  const chains = [...builtIn, ...own].filter((chain) => chain === (only ?? chain));
  return chains.map(list).join('\n');
}
