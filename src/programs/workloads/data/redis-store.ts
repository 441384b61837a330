// Redis keys and their commonly used commands: strings, lists, sets, hashes and expiry.
import { joinWildcards } from '#lang/regex/wildcards.ts';

/** `{ok}` is a status, `null` is nil; a string is a value. */
export type Reply =
  | string
  | number
  | null
  | { readonly ok: string }
  | { readonly error: string }
  | readonly Reply[];

type Value = string | string[] | Set<string> | Map<string, string>;
interface Entry {
  readonly value: Value;
  readonly expiresMs?: number;
}
type Command = (store: RedisStore, args: readonly string[]) => Reply;

const ok: Reply = { ok: 'OK' };
const wrongType = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };

class CommandError extends Error {}

export class RedisStore {
  readonly #entries = new Map<string, Entry>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number, saved: readonly SavedKey[] = []) {
    this.#nowMs = nowMs;
    for (const { key, type, items, expiresMs } of saved)
      this.put(key, unpack(type, items), expiresMs);
  }

  get(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry?.expiresMs === undefined || entry.expiresMs > this.#nowMs()) return entry;
    this.#entries.delete(key);
    return undefined;
  }
  put(key: string, value: Value, expiresMs?: number): void {
    this.#entries.set(key, expiresMs === undefined ? { value } : { value, expiresMs });
  }
  delete(key: string): boolean {
    const existed = this.get(key) !== undefined;
    this.#entries.delete(key);
    return existed;
  }
  keys(): string[] {
    return [...this.#entries.keys()].filter((key) => this.get(key) !== undefined);
  }
  clear(): void {
    this.#entries.clear();
  }
  expiryMs = (seconds: number): number => this.#nowMs() + seconds * 1000;
  secondsLeft = (entry: Entry): number =>
    entry.expiresMs === undefined ? -1 : Math.round((entry.expiresMs - this.#nowMs()) / 1000);

  text(key: string): string | undefined {
    const value = this.get(key)?.value;
    if (value !== undefined && typeof value !== 'string') throw new CommandError(wrongType.error);
    return value;
  }
  /**
   * The value of a key that holds a list, a set or a hash. Returns an empty one if there is none
   * yet.
   */
  collection<V extends string[] | Set<string> | Map<string, string>>(
    key: string,
    kind: new () => V,
  ): V {
    const value = this.get(key)?.value;
    if (value === undefined) return new kind();
    if (!(value instanceof kind)) throw new CommandError(wrongType.error);
    return value;
  }
  keep(key: string, value: string[] | Set<string> | Map<string, string>): void {
    const size = Array.isArray(value) ? value.length : value.size;
    if (size === 0) this.#entries.delete(key);
    else this.put(key, value, this.get(key)?.expiresMs);
  }

  run(words: readonly string[]): Reply {
    const [name = '', ...args] = words;
    const upper = name.toUpperCase();
    const command = Object.hasOwn(commands, upper) ? commands[upper] : undefined;
    if (command === undefined) {
      const shown = args.map((arg) => `'${arg}' `).join('');
      return { error: `ERR unknown command '${name}', with args beginning with: ${shown}` };
    }

    const [least, most = least] = arities[upper] ?? [0, Infinity];
    if (args.length < least || args.length > most)
      return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
    try {
      return command(this, args);
    } catch (error) {
      if (error instanceof CommandError) return { error: error.message };
      throw error;
    }
  }

  save(): readonly SavedKey[] {
    return this.keys().map((key) => {
      const { value, expiresMs } = this.get(key) as Entry;
      return { key, ...pack(value), ...(expiresMs === undefined ? {} : { expiresMs }) };
    });
  }
}

/** A key as stored in dump.rdb. */
export interface SavedKey {
  readonly key: string;
  readonly type: 'string' | 'list' | 'set' | 'hash';
  readonly items: readonly string[];
  readonly expiresMs?: number;
}

function pack(value: Value): Pick<SavedKey, 'type' | 'items'> {
  if (typeof value === 'string') return { type: 'string', items: [value] };
  if (Array.isArray(value)) return { type: 'list', items: [...value] };
  return value instanceof Set
    ? { type: 'set', items: [...value] }
    : { type: 'hash', items: [...value].flat() };
}

function unpack(type: SavedKey['type'], items: readonly string[]): Value {
  if (type === 'string') return items[0] ?? '';
  if (type === 'list') return [...items];
  return type === 'set' ? new Set(items) : new Map(pairs(items));
}

const pairs = (words: readonly string[]): [string, string][] =>
  Array.from({ length: words.length >> 1 }, (_, at) => [
    words[2 * at] as string,
    words[2 * at + 1] as string,
  ]);

function whole(text: string | undefined): number {
  if (text === undefined || !/^-?\d+$/.test(text))
    throw new CommandError('ERR value is not an integer or out of range');
  return Number(text);
}

function add(store: RedisStore, key: string, by: number): number {
  const sum = whole(store.text(key) ?? '0') + by;
  store.put(key, `${sum}`, store.get(key)?.expiresMs);
  return sum;
}

function set(store: RedisStore, [key = '', value = '', ...options]: readonly string[]): Reply {
  const upper = options.map((option) => option.toUpperCase());
  const exists = store.get(key) !== undefined;
  if ((upper.includes('NX') && exists) || (upper.includes('XX') && !exists)) return null;

  const ex = upper.indexOf('EX');
  const px = upper.indexOf('PX');
  let seconds: number | undefined;
  if (ex >= 0) seconds = whole(options[ex + 1]);
  if (px >= 0) seconds = whole(options[px + 1]) / 1000;
  store.put(key, value, seconds === undefined ? undefined : store.expiryMs(seconds));
  return ok;
}

function range(
  items: readonly string[],
  start: string | undefined,
  end: string | undefined,
): readonly string[] {
  const at = (text: string | undefined): number =>
    whole(text) < 0 ? items.length + whole(text) : whole(text);

  return items.slice(Math.max(0, at(start)), at(end) + 1);
}

function push(store: RedisStore, [key = '', ...items]: readonly string[], isLeft: boolean): Reply {
  const list = listOf(store, key);
  for (const item of items) {
    if (isLeft) list.unshift(item);
    else list.push(item);
  }

  store.keep(key, list);
  return list.length;
}

function pop(store: RedisStore, [key = '']: readonly string[], isLeft: boolean): Reply {
  const list = listOf(store, key);
  const item = isLeft ? list.shift() : list.pop();
  store.keep(key, list);
  return item ?? null;
}

const listOf = (store: RedisStore, key = ''): string[] =>
  store.collection<string[]>(key, Array as unknown as new () => string[]);
const setOf = (store: RedisStore, key = ''): Set<string> => store.collection<Set<string>>(key, Set);
const hashOf = (store: RedisStore, key = ''): Map<string, string> =>
  store.collection<Map<string, string>>(key, Map);

/** A class such as `[a-z]` is left unchanged. */
function translate(sign: string): string {
  if (sign === '?') return '.';
  return sign.length > 1 ? sign : `\\${sign}`;
}

function matches(pattern: string): RegExp {
  const pieces = pattern
    .split('*')
    .map((piece) => piece.replace(/\[\^?(?:a-z|A-Z|0-9|\w)+\]|[.+^${}()|[\]\\?]/g, translate));

  return new RegExp(`^${joinWildcards(pieces)}$`);
}

const arities: Readonly<Record<string, readonly [number, number?]>> = {
  GET: [1],
  SET: [2, Infinity],
  DEL: [1, Infinity],
  INCR: [1],
  DECR: [1],
  INCRBY: [2],
  DECRBY: [2],
  EXPIRE: [2, 3],
  TTL: [1],
  TYPE: [1],
  KEYS: [1],
  LPUSH: [2, Infinity],
  RPUSH: [2, Infinity],
  LRANGE: [3],
  LLEN: [1],
  SADD: [2, Infinity],
  SMEMBERS: [1],
  HSET: [3, Infinity],
  HGET: [2],
  HGETALL: [1],
  ECHO: [1],
  PING: [0, 1],
};

const commands: Readonly<Record<string, Command>> = {
  PING: (_, [text]) => text ?? { ok: 'PONG' },
  ECHO: (_, [text = '']) => text,
  SELECT: () => ok,
  GET: (store, [key = '']) => store.text(key) ?? null,
  SET: set,
  SETEX: (store, [key = '', seconds, value = '']) => set(store, [key, value, 'EX', seconds ?? '']),
  SETNX: (store, [key = '', value = '']) => (set(store, [key, value, 'NX']) === null ? 0 : 1),
  GETSET: (store, [key = '', value = '']) => {
    const before = store.text(key) ?? null;
    store.put(key, value);
    return before;
  },
  MGET: (store, keys) => keys.map((key) => store.text(key) ?? null),
  MSET: (store, words) => {
    for (const [key, value] of pairs(words)) store.put(key, value);
    return ok;
  },
  APPEND: (store, [key = '', text = '']) => {
    const value = `${store.text(key) ?? ''}${text}`;
    store.put(key, value);
    return value.length;
  },
  STRLEN: (store, [key = '']) => (store.text(key) ?? '').length,
  DEL: (store, keys) => keys.filter((key) => store.delete(key)).length,
  UNLINK: (store, keys) => keys.filter((key) => store.delete(key)).length,
  EXISTS: (store, keys) => keys.filter((key) => store.get(key) !== undefined).length,
  INCR: (store, [key = '']) => add(store, key, 1),
  DECR: (store, [key = '']) => add(store, key, -1),
  INCRBY: (store, [key = '', by]) => add(store, key, whole(by)),
  DECRBY: (store, [key = '', by]) => add(store, key, -whole(by)),
  KEYS: (store, [pattern = '*']) => store.keys().filter((key) => matches(pattern).test(key)),
  SCAN: (store) => ['0', store.keys()],
  DBSIZE: (store) => store.keys().length,
  TYPE: (store, [key = '']) => {
    const value = store.get(key)?.value;
    return { ok: value === undefined ? 'none' : pack(value).type };
  },
  EXPIRE: (store, [key = '', seconds]) => {
    const entry = store.get(key);
    if (entry === undefined) return 0;
    store.put(key, entry.value, store.expiryMs(whole(seconds)));
    return 1;
  },
  PERSIST: (store, [key = '']) => {
    const entry = store.get(key);
    if (entry?.expiresMs === undefined) return 0;
    store.put(key, entry.value);
    return 1;
  },
  TTL: (store, [key = '']) => {
    const entry = store.get(key);
    return entry === undefined ? -2 : store.secondsLeft(entry);
  },
  FLUSHALL: (store) => {
    store.clear();
    return ok;
  },
  FLUSHDB: (store) => {
    store.clear();
    return ok;
  },
  LPUSH: (store, args) => push(store, args, true),
  RPUSH: (store, args) => push(store, args, false),
  LPOP: (store, args) => pop(store, args, true),
  RPOP: (store, args) => pop(store, args, false),
  LLEN: (store, [key]) => listOf(store, key).length,
  LRANGE: (store, [key, start, end]) => range(listOf(store, key), start, end),
  SADD: (store, [key = '', ...items]) => {
    const members = setOf(store, key);
    const added = items.filter((item) => !members.has(item) && members.add(item)).length;
    store.keep(key, members);
    return added;
  },
  SREM: (store, [key = '', ...items]) => {
    const members = setOf(store, key);
    const removed = items.filter((item) => members.delete(item)).length;
    store.keep(key, members);
    return removed;
  },
  SMEMBERS: (store, [key]) => [...setOf(store, key)],
  SCARD: (store, [key]) => setOf(store, key).size,
  SISMEMBER: (store, [key, item = '']) => (setOf(store, key).has(item) ? 1 : 0),
  HSET: (store, [key = '', ...words]) => {
    const hash = hashOf(store, key);
    const before = hash.size;
    for (const [field, value] of pairs(words)) hash.set(field, value);
    store.keep(key, hash);
    return hash.size - before;
  },
  HGET: (store, [key, field = '']) => hashOf(store, key).get(field) ?? null,
  HDEL: (store, [key = '', ...fields]) => {
    const hash = hashOf(store, key);
    const removed = fields.filter((field) => hash.delete(field)).length;
    store.keep(key, hash);
    return removed;
  },
  HGETALL: (store, [key]) => [...hashOf(store, key)].flat(),
  HKEYS: (store, [key]) => [...hashOf(store, key).keys()],
  HVALS: (store, [key]) => [...hashOf(store, key).values()],
  HLEN: (store, [key]) => hashOf(store, key).size,
};

/** Read-only commands. Replicas accept only these, and masters replicate all others. */
export const readingCommands = new Set(
  'PING ECHO SELECT GET MGET STRLEN EXISTS KEYS SCAN DBSIZE TYPE TTL LLEN LRANGE SMEMBERS SCARD SISMEMBER HGET HGETALL HKEYS HVALS HLEN INFO ROLE CONFIG AUTH CLIENT COMMAND TIME SAVE BGSAVE LASTSAVE REPLICAOF SLAVEOF SHUTDOWN'.split(
    ' ',
  ),
);
