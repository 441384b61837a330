// ZooKeeper: a tree of nodes replicated on every server in the ensemble. A write goes to all
// reachable peers; there is no quorum.
import { formatMicroTime } from '#lib/time.ts';
import type { Host, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError } from '#wire/dns/dns-resolver.ts';
import { imageProgram } from '#images/image-content.ts';
import { isUp, serveSessions, SessionClient } from './session-server.ts';

const protocol = 'zookeeper';
type Question = readonly string[];
type Tree = Readonly<Record<string, string>>;

class Ensemble {
  readonly #host: Host;
  readonly #peers: readonly string[];
  readonly #path: string;
  #nodes: Tree;

  constructor(host: Host, folder: string, servers: number) {
    this.#host = host;
    this.#path = `${folder}/version-2/snapshot.0`;
    this.#nodes = (host.disk.read(this.#path) as Tree | undefined) ?? { '/zookeeper': '' };

    // Derive the peers' names from this StatefulSet pod's name and its domain in /etc/hosts.
    const [, base = '', own = ''] = /^(.*)-(\d+)$/.exec(host.hostname) ?? [];
    const domain = new RegExp(`\\s${host.hostname}\\.(\\S+)`).exec(
      host.disk.readText('/etc/hosts') ?? '',
    )?.[1];
    const others = Array.from({ length: servers }, (_, at) => at).filter(
      (at) => at !== Number(own),
    );
    this.#peers = domain === undefined ? [] : others.map((at) => `${base}-${at}.${domain}`);
  }

  /** Copies the tree from a peer. */
  *join(): Task<void> {
    for (const peer of this.#peers) {
      const text = yield* this.#ask(peer, ['snapshot']);
      if (text === undefined) continue;
      this.#keep(JSON.parse(text) as Tree);
      return;
    }
  }

  answer(question: Question): string {
    const [command = '', path = '', value = ''] = question;
    if (command === 'snapshot') return JSON.stringify(this.#nodes);
    if (command === 'follow') {
      this.#keep(JSON.parse(path) as Tree);
      return '';
    }

    const known = this.#nodes[path];
    if (command === 'ls')
      return `[${[...new Set(Object.keys(this.#nodes).map((each) => each.split('/')[1]))].join(', ')}]`;
    if (command === 'create' && known !== undefined) return `Node already exists: ${path}`;
    if (command !== 'create' && known === undefined) return `Node does not exist: ${path}`;
    if (command === 'get') return known ?? '';

    const { [path]: _, ...others } = this.#nodes;
    this.#keep(command === 'delete' ? others : { ...others, [path]: value });
    for (const peer of this.#peers)
      this.#host.tasks.spawn(
        `tell ${peer}`,
        this.#ask(peer, ['follow', JSON.stringify(this.#nodes)]),
      );
    return command === 'create' ? `Created ${path}` : '';
  }

  get size(): number {
    return Object.keys(this.#nodes).length;
  }

  #keep(nodes: Tree): void {
    this.#nodes = nodes;
    this.#host.disk.write(this.#path, nodes);
  }

  *#ask(peer: string, question: Question): Task<string | undefined> {
    try {
      const client = yield* SessionClient.connect<Question, string>(
        this.#host,
        protocol,
        peer,
        2181,
        3000,
      );
      const response = yield* client.ask(question, question[0] ?? '');
      client.close();
      return response;
    } catch (error) {
      if (error instanceof NetworkError || error instanceof DnsError) return undefined;
      throw error;
    }
  }
}

const server: Program = {
  name: imageProgram('start-zookeeper'),
  *main(host, args) {
    const flag = (name: string): string | undefined =>
      new RegExp(`--${name}=(\\S+)`).exec(args.join(' '))?.[1];
    const port = Number(flag('client_port') ?? 2181);
    const servers = Number(flag('servers') ?? 1);
    const folder = flag('data_dir') ?? '/data';
    const myId = Number(/-(\d+)$/.exec(host.hostname)?.[1] ?? 0) + 1;
    const version = host.env['TERRARIUM_VERSION'] ?? '3.9.4';
    const log = (text: string): void =>
      host.output.write(
        `${formatMicroTime(host.clock.wallMs()).slice(0, 23).replace('T', ' ')} [myid:${myId}] - INFO  ${text}\n`,
      );
    host.usage.memoryBytes = 90_000_000;
    host.disk.write(`${folder}/myid`, `${myId}\n`);
    log('[main:QuorumPeerConfig@134] - Reading configuration from: /opt/zookeeper/conf/zoo.cfg');
    log(
      servers > 1
        ? '[main:QuorumPeerMain@127] - Starting quorum peer'
        : '[main:ZooKeeperServerMain@122] - Starting server',
    );

    const ensemble = new Ensemble(host, folder, servers);
    yield* ensemble.join();
    log(`[main:NIOServerCnxnFactory@89] - binding to port 0.0.0.0/0.0.0.0:${port}`);
    return yield* serveSessions<Question, string>(host, {
      protocol,
      port,
      open: () => (question) => ensemble.answer(question),
      openText: () => (text) => {
        if (text.trim() === 'ruok') return 'imok';
        if (!['stat', 'srvr', 'mntr'].includes(text.trim())) return undefined;
        return `Zookeeper version: ${version}\nMode: ${modeOf(servers, myId)}\nNode count: ${ensemble.size}\n`;
      },
    });
  },
};

/** The highest id becomes the leader, as in a real election between servers with equal logs. */
function modeOf(servers: number, myId: number): string {
  if (servers === 1) return 'standalone';
  return myId === servers ? 'leader' : 'follower';
}

const ready: Program = {
  name: imageProgram('zookeeper-ready'),
  *main(host, [port = '2181']) {
    return (yield* isUp(host, protocol, Number(port))) ? 0 : 1;
  },
};

const control: Program = {
  name: imageProgram('zkServer.sh'),
  *main(host, args) {
    if (args[0] !== 'status') return yield* server.main(host, []);

    const isRunning = yield* isUp(host, protocol, 2181);
    host.output.write(
      `ZooKeeper JMX enabled by default\n${isRunning ? 'Mode: standalone' : 'Error contacting service. It is probably not running.'}\n`,
    );

    return isRunning ? 0 : 1;
  },
};

const client: Program = {
  name: imageProgram('zkCli.sh'),
  *main(host, args) {
    const words = args[0] === '-server' ? args.slice(2) : args;
    const session = yield* SessionClient.connect<Question, string>(
      host,
      protocol,
      '127.0.0.1',
      2181,
    );
    const answer = yield* session.ask(words, words.join(' '));
    host.output.write(
      `Connecting to localhost:2181\n\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n${answer}\n`,
    );
    session.close();
    return 0;
  },
};

export const zookeeperPrograms: readonly Program[] = [server, ready, control, client];
