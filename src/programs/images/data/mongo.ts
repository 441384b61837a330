// mongod and its shell, enough for probes and tutorials: ping, version, insert and find.
import { formatMicroTime } from '../../../api/meta/time.ts';
import type { Host, Program } from '../../../kernel/host.ts';
import { NetworkError } from '../../../kernel/network/network-error.ts';
import type { Task } from '../../../kernel/task.ts';
import { DnsError } from '../../../wire/dns-resolver.ts';
import { imageProgram } from '../image-content.ts';
import { connectProblem } from './redis.ts';
import { serveSessions, SessionClient } from './session-server.ts';

const protocol = 'mongodb';
const path = '/data/db/collections';

type Document = Readonly<Record<string, unknown>>;
type Collections = Readonly<Record<string, readonly Document[]>>;

const mongod: Program = {
  name: imageProgram('mongod'),
  *main(host, args) {
    const version = host.env['TERRARIUM_VERSION'] ?? '8.2.3';
    const port = Number(args[args.indexOf('--port') + 1] ?? 27017) || 27017;
    host.usage.memoryBytes = 90_000_000;
    const log = (component: string, id: number, msg: string, attr = ''): void => {
      const timestamp = formatMicroTime(host.clock.wallMs()).slice(0, 23);
      return host.output.write(
        `{"t":{"$date":"${timestamp}+00:00"},"s":"I",  "c":"${component.padEnd(8)}", ` +
          `"id":${id}, "ctx":"initandlisten","msg":"${msg}"${attr}}\n`,
      );
    };
    log(
      'CONTROL',
      4615611,
      'MongoDB starting',
      `,"attr":{"pid":1,"port":${port},"dbPath":"/data/db","architecture":"64-bit","host":"${host.hostname}"}`,
    );
    log('CONTROL', 23403, 'Build Info', `,"attr":{"buildInfo":{"version":"${version}"}}`);
    yield* host.clock.sleep(600);
    log('NETWORK', 23016, 'Waiting for connections', `,"attr":{"port":${port},"ssl":"off"}`);
    let collections = (host.disk.read(path) as Collections | undefined) ?? {};
    return yield* serveSessions<string, string>(host, {
      protocol,
      port,
      open: () => (script) => {
        const { text, next } = evaluate(script, collections, version);
        if (next !== collections) host.disk.write(path, next);
        collections = next;
        return text;
      },
    });
  },
};

/** One line of the shell. */
function evaluate(script: string, collections: Collections, version: string): { readonly text: string; readonly next: Collections } {
  const say = (text: string): { readonly text: string; readonly next: Collections } => ({ text, next: collections });
  if (/ping/.test(script)) return say(/\.ok\b/.test(script) ? '1' : '{ ok: 1 }');
  if (/version\(\)/.test(script)) return say(version);
  if (/^\s*show (dbs|databases)/.test(script)) return say('admin   40.00 KiB\nconfig  12.00 KiB\nlocal   40.00 KiB');
  if (/^\s*show collections/.test(script)) return say(Object.keys(collections).join('\n'));
  if (/hello\(\)|isMaster\(\)/.test(script)) return say('{ isWritablePrimary: true, ok: 1 }');
  const [, name = '', verb = '', inner = ''] =
    /db\.(?:getCollection\(["'](?=\w))?(\w+)(?:["']\))?\.(\w+)\(([\s\S]*)\)\s*;?\s*$/.exec(script) ?? [];
  const documents = collections[name] ?? [];
  const given = readDocuments(inner);
  switch (verb) {
    case 'insertOne':
    case 'insertMany':
    case 'insert':
      if (given === undefined) return say(`SyntaxError: Unexpected token in ${inner}`);
      return { text: '{ acknowledged: true }', next: { ...collections, [name]: [...documents, ...given] } };
    case 'find':
    case 'findOne': {
      const wanted = Object.entries(given?.[0] ?? {});
      const found = documents.filter((document) => wanted.every(([key, value]) => document[key] === value));
      return say(verb === 'findOne' ? JSON.stringify(found[0] ?? null) : JSON.stringify(found, undefined, 2));
    }
    case 'countDocuments':
    case 'count':
      return say(`${documents.length}`);
    default:
      return say('');
  }
}

/** Accepts unquoted keys and single-quoted strings. */
function readDocuments(text: string): readonly Document[] | undefined {
  if (text.trim() === '') return [];
  try {
    const value = JSON.parse(text.replace(/([{,]\s*)([\w$]+)\s*:/g, '$1"$2":').replace(/'([^']*)'/g, '"$1"')) as
      Document | readonly Document[];
    return Array.isArray(value) ? (value as readonly Document[]) : [value as Document];
  } catch {
    return undefined;
  }
}

const shellNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const at = args.indexOf('--eval');
    const address =
      args.find((arg) => /^mongodb:\/\/|^[\w.-]+:\d+/.test(arg))?.replace(/^mongodb:\/\/(?:[^@]*@)?/, '') ?? '127.0.0.1:27017';
    const named = args.indexOf('--host');
    const [target = '', port = '27017'] = (named < 0 ? address : (args[named + 1] ?? '')).replace(/\/.*$/, '').split(':');
    try {
      const client = yield* SessionClient.connect<string, string>(host, protocol, target, Number(port));
      if (at >= 0) host.output.write(`${yield* client.ask(args[at + 1] ?? '', 'eval')}\n`);
      else yield* runPrompt(host, client);
      client.close();
      return 0;
    } catch (error) {
      if (!(error instanceof NetworkError) && !(error instanceof DnsError)) throw error;
      const why = error instanceof DnsError ? `getaddrinfo ENOTFOUND ${target}` : `connect ${error.code} ${target}:${port}`;
      host.output.error(`MongoNetworkError: ${why}${error instanceof NetworkError ? ` (${connectProblem(error)})` : ''}\n`);
      return 1;
    }
  },
});

function* runPrompt(host: Host, client: SessionClient<string, string>): Task<void> {
  const prompt = host.env['TERRARIUM_TTY'] === undefined ? '' : 'test> ';
  host.output.write(prompt);
  for (let text = yield* host.input.read(); text !== undefined; text = yield* host.input.read()) {
    for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
      if (/^\s*(exit|quit)\b/.test(line)) return;
      host.output.write(`${yield* client.ask(line, line.slice(0, 40))}\n`);
    }
    host.output.write(prompt);
  }
}

export const mongoPrograms: readonly Program[] = [mongod, shellNamed('mongosh'), shellNamed('mongo')];
