// The tools that installation guides use to prepare a machine: swapoff, modprobe, lsmod and
// exportfs. Our machines are already prepared.
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import { readExports } from '#wire/files/nfs-exports.ts';
import { simple } from './applet.ts';
import { osOf } from '../os-of.ts';

const loadedModules =
  'br_netfilter bridge ip_tables ip_vs ip_vs_rr ip_vs_sh ip_vs_wrr nf_conntrack nf_tables overlay vxlan'.split(
    ' ',
  );

/** `run` returns the error, if any. */
const onMachine = (
  name: string,
  run: (host: Host, args: readonly string[]) => string | void,
): Program =>
  simple(name, (host, args) => {
    const problem = osOf(host) === undefined ? 'Operation not permitted' : run(host, args);
    if (problem !== undefined) host.output.error(`${name}: ${problem}\n`);
    return problem === undefined ? 0 : 1;
  });

export const nodeSetupTools: readonly Program[] = [
  // No machine has swap, so there is none to turn off or to list.
  onMachine(
    'swapoff',
    (_, args) =>
      readOptions(args, 'a|all v|verbose').operands.map(
        (file) => `${file}: swapoff failed: Invalid argument`,
      )[0],
  ),
  onMachine('swapon', (_, args) =>
    readOptions(args, 's|summary show').operands.length > 0 ? notSimulated('swap') : undefined,
  ),
  onMachine('modprobe', (_, args) => {
    const other = readOptions(args, 'a|all v|verbose').operands.find(
      (name) => !loadedModules.includes(name),
    );

    return other && notSimulated(`the module ${other}`, 'lsmod lists those that are loaded.');
  }),
  onMachine('lsmod', ({ output }, args) => {
    readOptions(args, '');
    output.write(['Module', ...loadedModules, ''].join('\n'));
  }),
  // The server reads /etc/exports at each mount, so -a and -r have nothing to do.
  onMachine('exportfs', ({ disk, output }, args) => {
    const { flags } = readOptions(args, 'a r v');
    if (flags.size > 0 && !flags.has('v')) return;
    for (const { path, client, options } of readExports(disk))
      output.write(`${path}\t${client}${flags.has('v') ? `(${options.join()})` : ''}\n`);
  }),
];
