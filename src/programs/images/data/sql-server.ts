// Shared code of postgres and mysqld: accounts, sessions on one engine, and files that outlive the process.
import type { Host } from '../../../kernel/host.ts';
import type { Task } from '../../../kernel/task.ts';
import { type Databases, type Functions, SqlEngine, SqlError, type SqlResult } from './sql-engine.ts';
import { parseSql, SqlSyntaxError } from './sql-syntax.ts';
import { serveSessions, type Session } from './session-server.ts';

export interface Login {
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string | undefined;
}
export type SqlQuestion = { readonly login: Login } | { readonly sql: string };
export interface SqlAnswer {
  readonly results: readonly SqlResult[];
  /** The server's error message. */
  readonly error?: string;
  readonly tables?: readonly string[];
  readonly version?: string;
  readonly database?: string;
}

/** The data stored in the server's folder. */
export interface StoredData {
  readonly databases: Databases;
  /** User -> password; '' for none. */
  readonly accounts: Readonly<Record<string, string>>;
}

export interface SqlServerOptions {
  readonly protocol: 'postgres' | 'mysql';
  readonly port: number;
  readonly path: string;
  readonly kept: StoredData;
  readonly defaultDatabase: (login: Login) => string;
  readonly functions: (login: Login, current: () => string) => Functions;
  readonly explain: (error: SqlError | SqlSyntaxError, sql: string) => string;
  readonly refuse: (login: Login, remote: string, reason: 'password' | 'database') => string;
  readonly version: string;
  readonly onTerminate: () => void;
}

export function* serveSql(host: Host, options: SqlServerOptions): Task<number> {
  let { databases } = options.kept;
  const { accounts } = options.kept;
  const keep = (next: Databases): void => {
    databases = next;
    host.disk.write(options.path, { databases, accounts } satisfies StoredData);
  };
  return yield* serveSessions<SqlQuestion, SqlAnswer>(host, {
    protocol: options.protocol,
    port: options.port,
    onTerminate: options.onTerminate,
    open: (remote): Session<SqlQuestion, SqlAnswer> => {
      let engine: SqlEngine | undefined;
      return (question) => {
        if ('login' in question) {
          const { login } = question;
          const isLocal = options.protocol === 'postgres' && isOwnAddress(host, remote);
          const expected = accounts[login.user];
          if (expected === undefined || (expected !== (login.password ?? '') && !isLocal))
            return { results: [], error: options.refuse(login, remote, 'password') };
          const database = login.database ?? options.defaultDatabase(login);
          if (database !== '' && databases[database] === undefined)
            return { results: [], error: options.refuse(login, remote, 'database') };
          const made: SqlEngine = new SqlEngine(
            databases,
            database,
            options.functions(login, () => made.current),
          );
          engine = made;
          return { results: [], version: options.version };
        }
        if (engine === undefined) return undefined;
        return answer(engine, question.sql, databases, keep, options);
      };
    },
  });
}

/** Whether the client is in the same pod. */
export function isOwnAddress(host: Host, remote: string): boolean {
  const address = remote.slice(0, remote.lastIndexOf(':'));
  return address.startsWith('127.') || host.network.addresses.includes(address);
}

function answer(
  engine: SqlEngine,
  sql: string,
  databases: Databases,
  keep: (next: Databases) => void,
  { explain }: Pick<SqlServerOptions, 'explain'>,
): SqlAnswer {
  const results: SqlResult[] = [];
  // Sessions see each other's work.
  engine.databases = databases;
  try {
    for (const statement of parseSql(sql)) results.push(engine.run(statement));
  } catch (error) {
    if (!(error instanceof SqlError) && !(error instanceof SqlSyntaxError)) throw error;
    return { results, error: explain(error, sql), database: engine.current };
  } finally {
    if (engine.databases !== databases) keep(engine.databases);
  }
  const tables = engine.databases[engine.current] === undefined ? [] : engine.tableNames();
  return { results, database: engine.current, tables };
}
