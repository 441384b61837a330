// Tests packet filters: new connections are dropped unless a rule accepts them, existing ones
// continue, and the machine itself is never blocked.
import { describe, expect, it } from 'vitest';
import { createWorld } from '../create-world.ts';
import type { FilterChain, FilterRule, PacketFilter, PrivilegedHost, Program } from '../host.ts';
import type { TraceEvent } from '../world.ts';
import { FilterTable } from './filter.ts';

describe('a chain', () => {
  const chain = (...rules: FilterRule[]): FilterChain => ({ policies: ['a/b'], rules });
  const tcp = (first: number, last = first) => ({ transport: 'tcp' as const, first, last });
  it.each<[string, FilterChain, boolean]>([
    ['without rules drops', chain(), false],
    ['with an empty rule accepts', chain({}), true],
    ['accepts a listed address', chain({ peers: [{ addresses: new Set(['10.0.0.9']) }] }), true],
    ['drops others', chain({ peers: [{ addresses: new Set(['10.0.0.8']) }] }), false],
    ['accepts a block', chain({ peers: [{ cidr: '10.0.0.0/24', except: [] }] }), true],
    [
      'drops an exception',
      chain({ peers: [{ cidr: '10.0.0.0/24', except: ['10.0.0.8/31'] }] }),
      false,
    ],
    ['accepts a port of a range', chain({ ports: [tcp(79, 81)] }), true],
    ['drops a port beside it', chain({ ports: [tcp(81, 90), tcp(1, 79)] }), false],
    ['minds the protocol', chain({ ports: [{ transport: 'udp', first: 80, last: 80 }] }), false],
    [
      'accepts a socket',
      chain({ ports: [{ transport: 'tcp', sockets: new Set(['10.0.1.2:80']) }] }),
      true,
    ],
    [
      'needs peer and port of the same rule',
      chain({ peers: [{ cidr: '10.9.0.0/16', except: [] }] }, { ports: [tcp(81)] }),
      false,
    ],
  ])('%s', (_, ingress, isAccepted) => {
    const table = new FilterTable();
    table.set('test', [{ address: '10.0.1.2', ingress }]);

    const drop = table.findDrop('10.0.1.2', 'ingress', {
      transport: 'tcp',
      source: '10.0.0.9',
      target: '10.0.1.2',
      port: 80,
    });
    expect(drop === undefined).toBe(isAccepted);
  });
});

const server: Program = {
  name: 'server',
  *main(host) {
    const listener = host.network.listen(':80');
    for (;;) {
      const connection = yield* listener.accept();
      if (connection === undefined) return 0;
      host.tasks.spawn(
        'echo',
        (function* () {
          for (;;) {
            const message = yield* connection.receive();
            if (message === undefined) return;
            connection.send(message);
          }
        })(),
      );
    }
  },
};

/** Dials before and after the filter is installed, and reports the result of both connections. */
const client: Program = {
  name: 'client',
  *main(host) {
    yield* host.clock.sleep(100);

    const old = yield* host.network.dial('10.1.0.2:80');
    yield* host.clock.sleep(1000);
    old.send('still there');
    said.push(`${host.machine}: ${String(yield* old.receive(5000))}`);
    try {
      yield* host.network.dial('10.1.0.2:80', { timeoutMs: 2000 });
      said.push(`${host.machine}: open`);
    } catch (error) {
      said.push(`${host.machine}: ${(error as Error).message}`);
    }

    return 0;
  },
};
let said: string[] = [];

const agent = (filters: readonly PacketFilter[]): Program => ({
  name: 'agent',
  *main(host) {
    const { os } = host as PrivilegedHost;
    os.createNamespace('pod');
    os.addAddress('pod', '10.1.0.2');
    os.spawn({ program: 'server', namespace: 'pod' });
    yield* host.clock.sleep(500);
    os.setFilters('test', filters);
    yield* host.clock.sleep(1e9);
    return 0;
  },
});
const router: Program = {
  name: 'router',
  *main(host) {
    (host as PrivilegedHost).os.setRoutes('test', [
      { destination: '10.1.0.0/24', via: '10.0.0.1', owner: 'test' },
    ]);
    yield* host.clock.sleep(1e9);
    return 0;
  },
};

it('lets old connections and the machine itself through, drops new ones, and says where and why', () => {
  said = [];

  const drops: TraceEvent[] = [];
  const filters = [{ address: '10.1.0.2', ingress: { policies: ['shop/db'], rules: [] } }];
  const world = createWorld({ seed: 1, programs: [server, client, agent(filters), router] });
  world.onTrace((event) => void (event.data.type === 'net.dropped' && drops.push(event)));

  const units = [{ program: 'client', restart: false }];
  world
    .addMachine({
      name: 'node',
      address: '10.0.0.1',
      units: [...units, { program: 'agent', privileged: true }],
    })
    .powerOn();
  world
    .addMachine({
      name: 'far',
      address: '10.0.0.2',
      units: [...units, { program: 'router', privileged: true }],
    })
    .powerOn();
  world.run(10_000);
  expect(said.sort()).toEqual([
    'far: dial tcp 10.1.0.2:80: i/o timeout',
    'far: still there',
    'node: open',
    'node: still there',
  ]);
  expect(drops.map(({ machine, data }) => ({ machine, ...data }))).toEqual(
    [1, 2].map(() => ({
      dial: {
        remote: '10.1.0.2:80',
        path: ['route', 'link', 'dropped'].map((kind): unknown =>
          expect.objectContaining({ kind }),
        ),
      },
      machine: 'node',
      type: 'net.dropped',
      from: { machine: 'far', process: 'client' },
      source: '10.0.0.2',
      target: '10.1.0.2:80',
      transport: 'tcp',
      direction: 'ingress',
      policies: ['shop/db'],
    })),
  );
});
