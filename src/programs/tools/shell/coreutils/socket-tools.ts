// netstat and ss: list the open ports and connections.
import { readOptions } from '#client/options.ts';
import type { Host, Program, SocketStatus } from '#kernel/host.ts';
import { simple } from './applet.ts';
import { notSimulated } from '#lib/not-simulated.ts';

const numeric = (address: string): string => address.replace(/^localhost:/, '127.0.0.1:');

const sharedOptions = 'a|all l|listening n|numeric t|tcp u|udp 4';

/**
 * `-t` and `-u` select a protocol, `-l` listening sockets, `-a` all. The default is connections
 * only.
 */
function choose(sockets: readonly SocketStatus[], letters: string): readonly SocketStatus[] {
  const isBoth = letters.includes('t') === letters.includes('u');
  return sockets.filter(({ transport, remote }) => {
    if (!isBoth && !letters.includes(transport === 'tcp' ? 't' : 'u')) return false;
    return letters.includes('a') || letters.includes('l') === (remote === undefined);
  });
}

const stateOf = (
  { transport, remote }: SocketStatus,
  listening: string,
  established: string,
): string => {
  if (remote !== undefined) return established;
  return transport === 'tcp' ? listening : '';
};

/** Undefined if the owner is in another PID namespace. */
function ownerOf(
  { proc }: Host,
  socket: SocketStatus,
): { readonly pid: number; readonly name: string } | undefined {
  const owner = proc.processes().find(({ machinePid }) => machinePid === socket.pid);
  return owner && { pid: owner.pid, name: owner.command.replace(/^.*\//, '') };
}

const netstat = simple('netstat', (host, args) => {
  const letters = [...readOptions(args, `${sharedOptions} p|program`).flags].join('');
  const showsOwners = letters.includes('p');
  const kind = selectionText(letters);
  const ownerHeading = showsOwners ? 'PID/Program name' : '';
  host.output.write(
    `Active Internet connections (${kind})\n` +
      `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${ownerHeading}\n`,
  );

  for (const socket of choose(host.network.sockets(), letters)) {
    const { transport, local, remote } = socket;
    const process = ownerOf(host, socket);
    const owner = process === undefined ? '-' : `${process.pid}/${process.name}`;
    const stateCell = stateOf(socket, 'LISTEN', 'ESTABLISHED').padEnd(11);
    host.output.write(
      `${transport.padEnd(5)}      0      0 ${numeric(local).padEnd(23)} ${numeric(remote ?? '0.0.0.0:*').padEnd(23)} ${stateCell} ${showsOwners ? owner : ''}\n`,
    );
  }

  return 0;
});

const ss = simple('ss', (host, args) => {
  const { flags, operands } = readOptions(args, `${sharedOptions} 6 p|processes`);
  const letters = [...flags].join('');
  const filter = operands.join(' ');
  const [, side, port] = /^\(? ?([sd])port (?:==? |eq )?:?(\d+) ?\)?$/.exec(filter) ?? [];
  if (filter !== '' && side === undefined) {
    host.output.error(
      `ss: ${notSimulated(`the filter "${filter}"`, 'Use "sport = :PORT", "dport = :PORT" or grep.')}\n`,
    );

    return 1;
  }

  const row = (cells: readonly string[]): string =>
    `${(cells[0] ?? '').padEnd(6)}${(cells[1] ?? '').padEnd(10)}${(cells[2] ?? '').padEnd(7)}${(cells[3] ?? '').padEnd(7)}${(cells[4] ?? '').padStart(21)} ${(cells[5] ?? '').padStart(21)} ${cells[6] ?? ''}\n`;
  host.output.write(
    row([
      'Netid',
      'State',
      'Recv-Q',
      'Send-Q',
      'Local Address:Port',
      'Peer Address:Port',
      'Process',
    ]),
  );

  // Every socket here is IPv4.
  for (const socket of flags.has('6') && !flags.has('4')
    ? []
    : choose(host.network.sockets(), letters)) {
    const { transport, local, remote } = socket;
    if (side !== undefined && !(side === 's' ? local : remote)?.endsWith(`:${port}`)) continue;

    const process = ownerOf(host, socket);
    const owner =
      letters.includes('p') && process !== undefined
        ? `users:(("${process.name}",pid=${process.pid},fd=3))`
        : '';
    host.output.write(
      row([
        transport,
        stateOf(socket, 'LISTEN', 'ESTAB') || 'UNCONN',
        '0',
        '0',
        numeric(local),
        numeric(remote ?? '0.0.0.0:*'),
        owner,
      ]),
    );
  }

  return 0;
});

export const socketTools: readonly Program[] = [netstat, ss];

function selectionText(letters: string): string {
  if (letters.includes('a')) return 'servers and established';
  if (letters.includes('l')) return 'only servers';
  return 'w/o servers';
}
