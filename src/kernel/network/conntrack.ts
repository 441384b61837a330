// The `conntrack -L` table: the open connections through a machine, and the most recently closed
// ones whose destination a NAT rule rewrote.
import type { PathHop, TrackedConnection, Transport } from '../host.ts';
import type { NetworkProcess } from './network-process.ts';
import type { Socket } from './connection.ts';

const maxClosed = 256;

/**
 * A tracked connection. It doesn't reference the socket, which would keep its process in memory.
 */
interface Flow {
  readonly transport: Transport;
  readonly path: readonly PathHop[];
  readonly clientIp: string | undefined;
  readonly dialed: string;
  /** Both addresses as the server sees them. */
  readonly client: string;
  readonly server: string;
  readonly closedMs?: number;
}

const isDialer = ({ id }: Socket): boolean => (id & 1) === 0;
const isNat = ({ kind }: PathHop): boolean => kind === 'nat';

function flowOf({ transport, path, holder, local, remote, peer }: Socket): Flow {
  return {
    transport,
    path,
    clientIp: (holder as NetworkProcess).namespace.addresses[0],
    dialed: remote,
    client: local,
    server: peer.local,
  };
}

export class Conntrack {
  private readonly ended: Flow[] = [];
  private count = 0;

  closed(end: Socket, closedMs: number): void {
    if (isDialer(end) && end.path.some(isNat))
      this.ended[this.count++ % maxClosed] = { ...flowOf(end), closedMs };
  }

  list(machine: string, sockets: Iterable<Socket>): readonly TrackedConnection[] {
    const flows = [...[...sockets].filter(isDialer).map(flowOf), ...this.ended];
    return flows
      .filter(({ path }) => path.some((hop) => hop.machine === machine))
      .map((flow) => seenFrom(machine, flow));
  }
}

/**
 * The flow as this machine sees it. The original tuple reflects NAT before this machine, and the
 * reply tuple also includes this machine's NAT.
 */
function seenFrom(
  machine: string,
  { transport, path, clientIp, dialed, client, server, closedMs }: Flow,
): TrackedConnection {
  const port = client.slice(client.lastIndexOf(':'));
  let [source, destination] = path.some(isNat) ? [`${clientIp}${port}`, dialed] : [client, server];
  let original: TrackedConnection['original'] | undefined;
  for (const hop of path) {
    if (hop.machine === machine) original ??= [source, destination];
    else if (original !== undefined) break;
    if (!isNat(hop)) continue;

    const [, how, address = ''] = / (->|as) (\S+)$/.exec(hop.what) ?? [];
    if (how === 'as') source = address + port;
    else destination = address;
  }

  return {
    transport,
    original: original ?? [source, destination],
    reply: [destination, source],
    ...(closedMs === undefined ? {} : { closedMs }),
  };
}
