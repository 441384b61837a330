// redis-server and redis-cli. Keys live in memory and in /data/dump.rdb; a replica follows its
// master and rejects writes.
import { notSimulated } from '#lib/not-simulated.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { civilTime, formatMicroTime, months } from '#lib/time.ts';
import { readOptions } from '#client/options.ts';
import { reportIgnored } from '#images/ignored-settings.ts';
import type { Host, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError } from '#wire/dns/dns-resolver.ts';
import { imageProgram } from '#images/image-content.ts';
import { asTool } from './entry-point.ts';
import { readingCommands, RedisStore, type Reply, type SavedKey } from './redis-store.ts';
import { CommandReader, encodeReply, splitWords } from './resp.ts';
import {
  loopbackOnly,
  serveSessions,
  type Session,
  type TextSession,
  SessionClient,
} from './session-server.ts';

const protocol = 'redis';
type Question = readonly string[];

/**
 * Reads settings from a configuration file (`requirepass x`), flags (`--requirepass x`) and the
 * files that they include. The last value wins.
 */
function readSettings(host: Host, args: readonly string[]): Map<string, string> {
  const settings = new Map<string, string>();
  const included = new Set<string>();
  const apply = (line: string): void => {
    const [name = '', ...values] = line.trim().split(/\s+/);
    const value = values.join(' ').replace(/^"(.*)"$/, '$1');
    if (name !== 'include') return void settings.set(name, value);
    if (included.has(value)) return;
    included.add(value);
    for (const each of (host.disk.readText(value) ?? '').split('\n'))
      if (/^\s*\w/.test(each)) apply(each);
  };

  const [file = '', ...flags] = args.join(' ').split(/(?:^|\s)--/);
  if (file !== '') apply(`include ${file}`);
  for (const flag of flags) apply(flag);
  return settings;
}

const simulatedSettings = new Set(
  'appendonly bind dbfilename dir masterauth port replicaof requirepass save slaveof'.split(' '),
);

const noPasswordConfigured =
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?';

const defaults = new Map(
  Object.entries({
    maxmemory: '0',
    'maxmemory-policy': 'noeviction',
    appendonly: 'no',
    port: '6379',
  }),
);

/**
 * The response to CONFIG GET, which reports sizes in bytes: `2mb` is 2097152, and `2m` is 2000000.
 */
function describeSetting(settings: ReadonlyMap<string, string>, name: string): Reply {
  const value = settings.get(name) ?? defaults.get(name) ?? '';
  const [, digits, unit = '', binary] = /^(\d+)([kmg])(b)?$/i.exec(value) ?? [];
  if (digits === undefined) return [name, value];
  return [
    name,
    `${wholeValue(binary === undefined ? `${digits}${unit.toUpperCase().replace('K', 'k')}` : `${digits}${unit.toUpperCase()}i`)}`,
  ];
}

class RedisServer {
  readonly #host: Host;
  readonly #settings: Map<string, string>;
  readonly #path: string;
  #store: RedisStore;
  #master: string | undefined;
  #isLinked = false;
  /** The write log that replicas catch up from. */
  readonly #writes: Question[] = [];
  readonly #replicas = new Set<string>();

  constructor(host: Host, settings: Map<string, string>) {
    this.#host = host;
    this.#settings = settings;
    this.#path = `${settings.get('dir') ?? '/data'}/${settings.get('dbfilename') ?? 'dump.rdb'}`;
    this.#store = new RedisStore(
      () => host.clock.wallMs(),
      (host.disk.read(this.#path) as readonly SavedKey[] | undefined) ?? [],
    );
    this.#master = settings.get('replicaof') ?? settings.get('slaveof');
  }

  get port(): number {
    return Number(this.#settings.get('port') ?? 6379);
  }

  log(mark: string, text: string): void {
    this.#host.output.write(
      `1:${this.#master === undefined ? 'M' : 'S'} ${logTime(this.#host.clock.wallMs())} ${mark} ${text}\n`,
    );
  }

  *run(): Task<number> {
    const version = this.#host.env['TERRARIUM_VERSION'] ?? '8.8.0';
    const started = logTime(this.#host.clock.wallMs());
    this.#host.output.write(`1:C ${started} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n`);
    this.#host.output.write(
      `1:C ${started} * Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started\n`,
    );
    this.log('*', `Running mode=standalone, port=${this.port}.`);
    reportIgnored(
      this.#host,
      [...this.#settings.keys()].filter((name) => !simulatedSettings.has(name)),
    );
    this.log('*', 'Server initialized');
    this.log('*', 'Ready to accept connections tcp');
    if (this.#master !== undefined) this.#host.tasks.spawn('replication', this.#follow());
    return yield* serveSessions<Question, Reply>(this.#host, {
      protocol,
      ip: loopbackOnly(this.#settings.get('bind')),
      port: this.port,
      open: (remote) => this.#open(remote),
      openText: (remote) => this.#openText(remote),
      onTerminate: () => this.#endWithSave(),
    });
  }

  #endWithSave(): void {
    this.log('#', 'User requested shutdown...');
    if (this.#settings.get('save') !== '') this.#save();
    this.log('#', 'Redis is now ready to exit, bye bye...');
  }

  #save(): void {
    const refusal = this.#host.disk.refusesWrite(this.#path);
    if (refusal !== undefined)
      return this.log('#', `Failed opening the temp RDB file for saving: ${refusal}`);
    this.#host.disk.write(this.#path, this.#store.save());
    this.log('*', 'DB saved on disk');
  }

  #openText(remote: string): TextSession {
    const answer = this.#open(remote);
    const reader = new CommandReader();
    return (text) => {
      const replies = reader
        .push(text)
        .map((words) => encodeReply(answer(words) ?? null))
        .join('');

      return reader.problem === undefined
        ? replies
        : { lastWords: replies + encodeReply({ error: reader.problem }) };
    };
  }

  #open(remote: string): Session<Question, Reply> {
    const password = this.#settings.get('requirepass') ?? '';
    let isTrusted = password === '';
    return (words) => {
      const name = words[0]?.toUpperCase() ?? '';
      if (name === 'QUIT') return { ok: 'OK' };
      if (name === 'AUTH') {
        if (password === '') return { error: noPasswordConfigured };
        if (words.at(-1) !== password)
          return { error: 'WRONGPASS invalid username-password pair or user is disabled.' };
        isTrusted = true;
        return { ok: 'OK' };
      }

      if (!isTrusted) return { error: 'NOAUTH Authentication required.' };
      return this.#execute(name, words, remote);
    };
  }

  #execute(name: string, words: Question, remote: string): Reply {
    switch (name) {
      case 'SYNC': {
        // A replica first requests all keys (-1), and then the writes since its last sync.
        const seen = Number(words[1]);
        this.#replicas.add(remote.slice(0, remote.lastIndexOf(':')));
        if (seen < 0) return [`${this.#writes.length}`, JSON.stringify(this.#store.save())];
        return [`${this.#writes.length}`, JSON.stringify(this.#writes.slice(seen))];
      }
      case 'INFO':
        return this.#info(words[1]?.toLowerCase() ?? 'all');
      case 'ROLE':
        return this.#master === undefined
          ? ['master', this.#writes.length, []]
          : ['slave', ...this.#master.split(' ')];
      case 'SAVE':
      case 'BGSAVE':
        this.#save();
        return { ok: name === 'SAVE' ? 'OK' : 'Background saving started' };
      case 'CONFIG':
        if (words[1]?.toUpperCase() !== 'SET')
          return describeSetting(this.#settings, words[2] ?? '');
        this.#settings.set(words[2] ?? '', words[3] ?? '');
        return { ok: 'OK' };
      case 'REPLICAOF':
      case 'SLAVEOF':
        return this.#changeMaster(words.slice(1));
    }

    const isWrite = !readingCommands.has(name);
    if (isWrite && this.#master !== undefined)
      return { error: "READONLY You can't write against a read only replica." };

    const reply = this.#store.run(words);
    if (isWrite && !(typeof reply === 'object' && reply !== null && 'error' in reply)) {
      this.#writes.push(words);
      this.#host.usage.memoryBytes = 8_000_000 + this.#writes.length * 100;
      if (this.#settings.get('appendonly') === 'yes')
        this.#host.disk.write(this.#path, this.#store.save());
    }

    return reply;
  }

  #changeMaster([name = '', port = '']: readonly string[]): Reply {
    const before = this.#master;
    this.#master = name.toUpperCase() === 'NO' ? undefined : `${name} ${port}`;
    this.#isLinked = false;
    if (before === undefined && this.#master !== undefined)
      this.#host.tasks.spawn('replication', this.#follow());
    return { ok: 'OK' };
  }

  #info(section: string): string {
    const [masterHost = '', masterPort = ''] = this.#master?.split(' ') ?? [];
    const replication =
      this.#master === undefined
        ? [`role:master`, `connected_slaves:${this.#replicas.size}`]
        : [
            'role:slave',
            `master_host:${masterHost}`,
            `master_port:${masterPort}`,
            `master_link_status:${this.#isLinked ? 'up' : 'down'}`,
          ];
    const text = [
      '# Server',
      `redis_version:${this.#host.env['TERRARIUM_VERSION'] ?? '8.8.0'}`,
      'redis_mode:standalone',
      `tcp_port:${this.port}`,
      '',
      '# Replication',
      ...replication,
      '',
      '# Keyspace',
      `db0:keys=${this.#store.keys().length},expires=0,avg_ttl=0`,
      '',
    ].join('\r\n');
    if (['all', 'default', 'everything'].includes(section)) return text;
    return (
      text.split(/\r\n(?=#)/).find((each) => each.toLowerCase().startsWith(`# ${section}`)) ?? ''
    );
  }

  *#follow(): Task<void> {
    let seen = -1;
    for (let master = this.#master; master !== undefined; master = this.#master) {
      const [name = '', port = '6379'] = master.split(' ');
      let client: SessionClient<Question, Reply> | undefined;
      try {
        client = yield* SessionClient.connect<Question, Reply>(
          this.#host,
          protocol,
          name,
          Number(port),
        );
        this.log('*', 'MASTER <-> REPLICA sync started');

        const password = this.#settings.get('masterauth');
        if (password !== undefined) yield* client.ask(['AUTH', password], 'AUTH');
        while (this.#master === master) {
          const reply = (yield* client.ask(['SYNC', `${seen}`], 'SYNC')) as
            | readonly [string, string]
            | { readonly error: string };
          if ('error' in reply) throw new NetworkError('ECONNRESET', reply.error);

          const [position, text] = reply;
          if (seen < 0) {
            this.#store = new RedisStore(
              () => this.#host.clock.wallMs(),
              JSON.parse(text) as readonly SavedKey[],
            );
            this.log('*', 'MASTER <-> REPLICA sync: Finished with success');
          } else
            for (const words of JSON.parse(text) as readonly Question[]) this.#store.run(words);
          seen = Number(position);
          this.#isLinked = true;
          yield* this.#host.clock.sleep(1000);
        }
      } catch (error) {
        if (!(error instanceof NetworkError) && !(error instanceof DnsError)) throw error;
        this.log('#', `Error condition on socket for SYNC: ${error.message}`);
        // The master may have restarted, so resync fully.
        seen = -1;
        this.#isLinked = false;
        yield* this.#host.clock.sleep(1000);
      } finally {
        client?.close();
      }
    }
  }
}

/** `22 Dec 2026 14:00:00.123` */
function logTime(wallMs: number): string {
  const { day, month, year } = civilTime(wallMs);
  return `${`${day}`.padStart(2, '0')} ${months[month - 1] ?? ''} ${year} ${formatMicroTime(wallMs).slice(11, 23)}`;
}

const redisServerNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    if (args[0] === '--version' || args[0] === '-v') {
      host.output.write(
        `Redis server v=${host.env['TERRARIUM_VERSION'] ?? '8.8.0'} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`,
      );

      return 0;
    }

    if (name === 'redis-sentinel' || args.includes('--sentinel')) {
      host.output.error(`${notSimulated('Redis Sentinel')}\n`);
      return 1;
    }

    // A Service named `redis` sets REDIS_PORT to a URL, which often ends up here.
    const settings = readSettings(host, args);
    const port = settings.get('port');
    if (port !== undefined && !/^\d+$/.test(port)) {
      host.output.error(
        `\n*** FATAL CONFIG FILE ERROR ***\n>>> 'port "${port}"'\nargument couldn't be parsed into an integer\n`,
      );

      return 1;
    }

    host.usage.memoryBytes = 8_000_000;
    try {
      return yield* new RedisServer(host, settings).run();
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      host.output.write(
        `# Warning: Could not create server TCP listening socket *:6379: bind: Address already in use\n`,
      );

      return 1;
    }
  },
});

interface CliOptions {
  host: string;
  port: number;
  password: string | undefined;
  readonly words: readonly string[];
}

function readCliOptions(args: readonly string[], env: Host['env']): CliOptions {
  const { values, operands } = readOptions(args, 'h= p= a|pass= u= c raw no-auth-warning', {
    stopsAtOperand: true,
  });
  const [, password, host, port] =
    /^rediss?:\/\/(?:[^:@]*:([^@]*)@)?([^:/]+)(?::(\d+))?/.exec(values.get('u') ?? '') ?? [];

  return {
    host: host ?? values.get('h') ?? '127.0.0.1',
    port: Number(port ?? values.get('p') ?? 6379),
    password: password ?? values.get('a') ?? env['REDISCLI_AUTH'],
    words: operands,
  };
}

/** Formats a reply for a terminal, or else as raw values, one per line. */
function show(reply: Reply, isTerminal: boolean, indent = ''): string {
  if (reply === null) return isTerminal ? '(nil)' : '';
  if (typeof reply === 'number') return isTerminal ? `(integer) ${reply}` : `${reply}`;
  if (typeof reply === 'string')
    return isTerminal && !reply.includes('\r\n') ? JSON.stringify(reply) : reply;
  if ('ok' in reply) return reply.ok;
  if ('error' in reply) return isTerminal ? `(error) ${reply.error}` : reply.error;
  if (reply.length === 0) return isTerminal ? '(empty array)' : '';
  if (!isTerminal) return reply.map((each) => show(each, false)).join('\n');
  return reply
    .map((each, at) => `${at === 0 ? '' : indent}${at + 1}) ${show(each, true, `${indent}   `)}`)
    .join('\n');
}

const redisCliNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const { words, ...options } = readCliOptions(args, host.env);
    const isTerminal = host.env['TERRARIUM_TTY'] !== undefined && !args.includes('--raw');
    let client: SessionClient<Question, Reply>;
    try {
      client = yield* SessionClient.connect<Question, Reply>(
        host,
        protocol,
        options.host,
        options.port,
      );
    } catch (error) {
      if (!(error instanceof NetworkError) && !(error instanceof DnsError)) throw error;

      const why = error instanceof DnsError ? 'Name or service not known' : connectProblem(error);
      host.output.error(`Could not connect to Redis at ${options.host}:${options.port}: ${why}\n`);
      return 1;
    }

    try {
      if (options.password !== undefined) {
        if (options.password !== host.env['REDISCLI_AUTH'] && !args.includes('--no-auth-warning'))
          host.output.error(
            "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
          );

        const answer = show(yield* client.ask(['AUTH', options.password], 'AUTH'), false);
        if (answer !== 'OK') host.output.error(`AUTH failed: ${answer}\n`);
      }

      if (words.length > 0) {
        host.output.write(`${show(yield* client.ask(words, words.join(' ')), isTerminal)}\n`);
        return 0;
      }

      const prompt = isTerminal ? `${options.host}:${options.port}> ` : '';
      host.output.write(prompt);
      for (
        let text = yield* host.input.read();
        text !== undefined;
        text = yield* host.input.read()
      ) {
        for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
          const typed = splitWords(line);
          if (['exit', 'quit'].includes(typed[0] ?? '')) return 0;
          host.output.write(`${show(yield* client.ask(typed, line), isTerminal)}\n`);
        }

        host.output.write(prompt);
      }

      return 0;
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      host.output.error('Error: Server closed the connection\n');
      return 1;
    } finally {
      client.close();
    }
  },
});

/** libc's error text. */
export function connectProblem(error: NetworkError): string {
  const texts: Partial<Record<NetworkError['code'], string>> = {
    ECONNREFUSED: 'Connection refused',
    ETIMEDOUT: 'Connection timed out',
    EHOSTUNREACH: 'No route to host',
    ENETUNREACH: 'Network is unreachable',
  };

  return texts[error.code] ?? error.message;
}

export const redisPrograms: readonly Program[] = [
  ...['redis-server', 'valkey-server', 'redis-sentinel'].map(redisServerNamed),
  ...['redis-cli', 'valkey-cli']
    .map(redisCliNamed)
    .map(asTool((name, version) => `${name} ${version}`)),
];
