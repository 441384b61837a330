// Parses the simulated mongosh statements: the usual probes, `use`, insert and find. It runs no
// JavaScript.
import { notSimulated } from '#lib/not-simulated.ts';

export type Document = Readonly<Record<string, unknown>>;

export type MongoStatement =
  /** Once the server has responded, the shell prints `result` or exits with `exitCode`. */
  | { readonly kind: 'ping'; readonly result?: unknown; readonly exitCode?: number }
  | { readonly kind: 'use'; readonly database: string }
  | {
      readonly kind: 'insertOne' | 'insertMany';
      readonly collection: string;
      readonly documents: readonly Document[];
    }
  | { readonly kind: 'find' | 'findOne'; readonly collection: string; readonly filter: Document };

export class MongoGap extends Error {
  constructor(statement: string) {
    const known =
      "It knows db.adminCommand('ping'), use, insertOne, insertMany, and find or findOne with plain values.";
    super(notSimulated(`the statement "${statement.replace(/\s+/g, ' ').slice(0, 200)}"`, known));
  }
}

const stringPattern = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/.source;
const maxDepth = 100;

/**
 * Splits text into complete statements, without comments, and the start of one whose brackets are
 * still open.
 */
export function splitStatements(text: string): {
  readonly statements: readonly string[];
  readonly rest: string;
} {
  const statements: string[] = [];
  let [current, depth] = ['', 0];
  for (const [token] of `${text}\n`.matchAll(new RegExp(`${stringPattern}|//.*|[^]`, 'g'))) {
    if ('([{'.includes(token) && ++depth > maxDepth) throw new MongoGap(current);
    if (')]}'.includes(token)) depth--;
    if (depth <= 0 && (token === ';' || token === '\n')) {
      if (current.trim() !== '') statements.push(current.trim());
      current = '';
    } else if (!token.startsWith('//')) current += token;
  }

  return { statements, rest: current };
}

const ping = String.raw`db\.(?:admin|run)Command\((?:"ping"|\{"?ping"?:1\})\)`;
const isPrimary = String.raw`db\.hello\(\)\.isWritablePrimary(?:\|\|db\.hello\(\)\.secondary)?`;

/**
 * The probes in common charts and manifests, without spaces and with double quotes. A server here
 * is always a single primary.
 */
const probes: readonly (readonly [pattern: string, result: unknown])[] = [
  [ping, { ok: 1 }],
  [String.raw`${ping}\.ok`, 1],
  [isPrimary, true],
  [String.raw`if\(!\(${isPrimary}\)\)\{throw[^{}]*\}`, undefined],
];

/** Throws MongoGap. */
export function parseStatement(text: string): MongoStatement {
  const database = /^use\s+([\w-]+)$/.exec(text)?.[1];
  if (database !== undefined) return { kind: 'use', database };

  const compact = text.replace(/\s+/g, '').replaceAll("'", '"');
  const probe = probes.find(([pattern]) => new RegExp(`^(?:${pattern})$`).test(compact));
  if (probe !== undefined) return { kind: 'ping', result: probe[1] };

  const exitCode = new RegExp(String.raw`^quit\(${ping}\.ok\?(\d{1,2}):\d+\)$`).exec(compact)?.[1];
  if (exitCode !== undefined) return { kind: 'ping', exitCode: Number(exitCode) };

  const [, collection = '', kind, inner = ''] =
    /^db\.(\w+)\.(\w+)\(([^]*?)\)(?:\.pretty\(\))?$/.exec(text) ?? [];
  const value = parseLiteral(inner.trim() || '{}');
  if (kind === 'insertOne' && isDocument(value)) return { kind, collection, documents: [value] };
  if (kind === 'insertMany' && Array.isArray(value) && value.length > 0 && value.every(isDocument))
    return { kind, collection, documents: value };
  if ((kind === 'find' || kind === 'findOne') && isPlainFilter(value))
    return { kind, collection, filter: value };
  throw new MongoGap(text);
}

const isDocument = (value: unknown): value is Document =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Whether a filter only matches plain fields against scalars. Operators, paths, null and nested
 * values have their own rules, which aren't simulated.
 */
const isPlainFilter = (value: unknown): value is Document =>
  isDocument(value) &&
  Object.entries(value).every(([key, each]) => /^\w+$/.test(key) && typeof each !== 'object');

/**
 * Parses JSON with bare keys, single quotes and trailing commas. Returns undefined for anything
 * else.
 */
function parseLiteral(text: string): unknown {
  const json = text.replace(
    new RegExp(String.raw`${stringPattern}|[\w$]+(\s*:)?|,\s*(?=[\]}])`, 'g'),
    (token, colon?: string) => {
      if (token.startsWith("'"))
        return `"${token.slice(1, -1).replace(/\\.|"/g, (each) => ({ "\\'": "'", '"': '\\"' })[each] ?? each)}"`;
      if (token.startsWith(',')) return '';
      return colon === undefined ? token : `"${token.slice(0, -colon.length)}":`;
    },
  );

  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
