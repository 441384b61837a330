// ifconfig and route: the same data as `ip`, in the older net-tools format. They are read-only.
import { readOptions } from '#client/options.ts';
import { ascending } from '#lib/order.ts';
import type { Host } from '#kernel/host.ts';
import { formatIpv4 } from '#kernel/network/cidr.ts';
import { simple } from './applet.ts';
import { devicesOf, routesOf } from './ip.ts';

const netmaskOf = (bits: string): string =>
  formatIpv4(bits === '0' ? 0 : (-1 << (32 - Number(bits))) >>> 0);

/** In the order in which ifconfig prints them. */
const flagBits = { UP: 1, BROADCAST: 2, LOOPBACK: 8, RUNNING: 64, NOARP: 128, MULTICAST: 4096 };

function refuse({ output }: Host, call: string): number {
  output.error(`${call}: Operation not permitted\n`);
  return 1;
}

export const ifconfig = simple('ifconfig', (host, args) => {
  const [only, change] = readOptions(args, 'a').operands;
  if (change !== undefined) return refuse(host, 'SIOCSIFFLAGS');

  const shown = devicesOf(host)
    .map((device) => ({ ...device, name: device.name.replace(/@.*/, '') }))
    .filter(({ name, state }) =>
      only === undefined ? args.includes('-a') || state !== 'DOWN' : name === only,
    )
    .sort((a, b) => ascending(a.name, b.name));

  for (const { name, flags, mtu, addresses } of shown) {
    const set = Object.entries(flagBits).filter(([flag]) =>
      flags.replace('LOWER_UP', 'RUNNING').split(',').includes(flag),
    );
    host.output.write(
      `${name}: flags=${set.reduce((sum, [, bit]) => sum + bit, 0)}<${set.map(([flag]) => flag).join()}>  mtu ${mtu}\n`,
    );

    const [address, bits = '32'] = addresses[0]?.split('/') ?? [];
    host.output.write(
      address === undefined ? '\n' : `        inet ${address}  netmask ${netmaskOf(bits)}\n\n`,
    );
  }

  if (shown.length === 0)
    host.output.error(`${only}: error fetching interface information: Device not found\n`);
  return shown.length === 0 ? 1 : 0;
});

export const route = simple('route', (host, args) => {
  if (readOptions(args, 'n 4').operands.length > 0) return refuse(host, 'SIOCADDRT');
  host.output.write(
    'Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n',
  );

  for (const [destination, way] of routesOf(host)) {
    const [network = '', bits = '32'] = destination.replace('blackhole ', '').split('/');
    const gateway = /via (\S+)/.exec(way)?.[1];
    const addresses = [
      bits === '0' && !args.includes('-n') ? 'default' : network,
      gateway ?? '0.0.0.0',
      netmaskOf(bits),
    ];
    const flags = `U${gateway === undefined ? '' : 'G'}${bits === '32' ? 'H' : ''}`;
    const device = /dev (\S+)/.exec(way)?.[1] ?? '*';
    host.output.write(
      `${addresses.map((each) => each.padEnd(16)).join('')}${flags.padEnd(6)}0      0        0 ${device}\n`,
    );
  }

  return 0;
});
