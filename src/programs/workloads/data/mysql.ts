// mysqld (and mariadbd) with their tools: mysql, mysqladmin, healthcheck.sh.
import { notSimulated } from '#lib/not-simulated.ts';
import { readOptions } from '#client/options.ts';
import { formatMicroTime } from '#lib/time.ts';
import { otherFlags, reportIgnored } from '#images/ignored-settings.ts';
import type { Host, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError } from '#wire/dns/dns-resolver.ts';
import { imageProgram } from '#images/image-content.ts';
import {
  askPassword,
  flagValue,
  readVariable,
  runInitScripts,
  asTool,
  unsimulatedTool,
} from './entry-point.ts';
import { loopbackOnly, SessionClient } from './session-server.ts';
import type { SqlError, SqlResult, StoredData } from './sql-engine.ts';
import { isLoopback, serveSql, type SqlAnswer, type SqlQuestion } from './sql-server.ts';
import type { Value } from './sql-syntax.ts';

const protocol = 'mysql';
const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys'];

/** MariaDB's image accepts its variables under both names. */
const variable = (host: Host, name: string): string | undefined =>
  readVariable(host, `MYSQL_${name}`) ?? readVariable(host, `MARIADB_${name}`);

function initialize(host: Host): StoredData | undefined {
  const root = variable(host, 'ROOT_PASSWORD') ?? '';
  const mayBeOpen = [
    'ALLOW_EMPTY_PASSWORD',
    'ALLOW_EMPTY_ROOT_PASSWORD',
    'RANDOM_ROOT_PASSWORD',
  ].some((name) => (variable(host, name) ?? '') !== '');
  if (root === '' && !mayBeOpen) return undefined;

  const database = variable(host, 'DATABASE');
  const user = variable(host, 'USER');
  return {
    databases: Object.fromEntries(
      [...systemDatabases, ...(database === undefined ? [] : [database])].map((name) => [name, {}]),
    ),
    accounts: { root, ...(user === undefined ? {} : { [user]: variable(host, 'PASSWORD') ?? '' }) },
  };
}

/** InnoDB retries once a second, this many times, before it gives up. */
const lockAttempts = 100;

function* lockData(host: Host, path: string): Task<boolean> {
  for (let attempt = 0; attempt < lockAttempts; attempt++) {
    if (host.disk.tryLock(path)) return true;
    host.output.error(
      `${formatMicroTime(host.clock.wallMs())} 1 [ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11\n`,
    );
    yield* host.clock.sleep(1000);
  }

  return false;
}

const serverNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const version = host.env['TERRARIUM_VERSION'] ?? '9.5.0';
    const product = name === 'mariadbd' ? 'MariaDB' : 'MySQL';
    const note = (level: string, text: string): void =>
      host.output.write(
        `${formatMicroTime(host.clock.wallMs()).slice(0, 19).replace('T', ' ')}+00:00 [${level}] [Entrypoint]: ${text}\n`,
      );
    const log = (code: string, text: string): void =>
      host.output.error(
        `${formatMicroTime(host.clock.wallMs())} 0 [System] [${code}] [Server] ${text}\n`,
      );
    host.usage.memoryBytes = 380_000_000;
    note('Note', `Entrypoint script for ${product} Server ${version} started.`);
    reportIgnored(host, [
      ...otherFlags(args, ['--datadir', '--server-id', '--bind-address']),
      ...(configOf(host).match(/^[a-z][\w-]*/gm) ?? []).filter((key) => key !== 'server-id'),
    ]);

    const path = `${flagValue(args, 'datadir') ?? '/var/lib/mysql'}/ibdata1`;
    if (!(yield* lockData(host, path))) return 1;

    let kept = host.disk.read(path) as StoredData | undefined;
    const isNew = kept === undefined;
    if (kept === undefined) {
      kept = initialize(host);
      if (kept === undefined) {
        const names = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD']
          .map((each) => `    - MYSQL_${each}\n`)
          .join('');
        note('ERROR', 'Database is uninitialized and password option is not specified');
        host.output.error(
          `    You need to specify one of the following as an environment variable:\n${names}`,
        );

        return 1;
      }

      note('Note', 'Initializing database files');
      yield* host.clock.sleep(4000);
      host.disk.commit(path, kept);
      note('Note', 'MySQL init process done. Ready for start up.'.replace('MySQL', product));
    }

    yield* host.clock.sleep(800);
    log('MY-010116', `/usr/sbin/mysqld (mysqld ${version}) starting as process 1`);
    log(
      'MY-010931',
      `/usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  ${product} Server.`,
    );

    const serverId =
      /--server-id=(\d+)/.exec(args.join(' '))?.[1] ??
      /^\s*server-id\s*=\s*(\d+)/m.exec(configOf(host))?.[1] ??
      '1';

    if (isNew) {
      const env = {
        ...host.env,
        MYSQL_PWD: kept.accounts['root'] ?? '',
        MYSQL_DATABASE: variable(host, 'DATABASE') ?? '',
      };
      host.tasks.spawn(
        'init scripts',
        runInitScripts(host, { '.sql': 'mysql -uroot $MYSQL_DATABASE < "$0"' }, env),
      );
    }

    return yield* serveSql(host, {
      protocol,
      ip: loopbackOnly(flagValue(args, 'bind-address')),
      port: 3306,
      path,
      kept,
      defaultDatabase: () => '',
      functions: (login, current) => (asked) =>
        (
          {
            'version()': version,
            '@@version': version,
            'now()': formatMicroTime(host.clock.wallMs()).slice(0, 19).replace('T', ' '),
            'user()': `${login.user}@localhost`,
            'current_user()': `${login.user}@%`,
            'database()': current() === '' ? null : current(),
            '@@hostname': host.hostname,
            '@@server_id': Number(serverId),
          } as Readonly<Record<string, Value>>
        )[asked],
      explain,
      refuse({ user, password, database }, remote, reason) {
        if (reason === 'database')
          return `ERROR 1049 (42000): Unknown database '${database ?? ''}'`;

        const from = isLoopback(remote) ? 'localhost' : remote.slice(0, remote.lastIndexOf(':'));
        return `ERROR 1045 (28000): Access denied for user '${user}'@'${from}' (using password: ${password === undefined ? 'NO' : 'YES'})`;
      },
      onTerminate: () =>
        log(
          'MY-010910',
          `/usr/sbin/mysqld: Shutdown complete (mysqld ${version})  ${product} Server.`,
        ),
    });
  },
});

function explain({ code, subject, cell, use }: SqlError): string {
  if (code === 'no-database' && subject === '')
    return 'ERROR 1046 (3D000) at line 1: No database selected';

  const key = cell?.column.key === 'primary' ? 'PRIMARY' : cell?.column.name;
  return {
    'no-table': `ERROR 1146 (42S02) at line 1: Table '${subject}' doesn't exist`,
    'no-column': `ERROR 1054 (42S22) at line 1: Unknown column '${subject}' in '${use === 'where' ? 'where clause' : 'field list'}'`,
    'no-database': `ERROR 1049 (42000) at line 1: Unknown database '${subject}'`,
    'table-exists': `ERROR 1050 (42S01) at line 1: Table '${subject}' already exists`,
    'database-exists': `ERROR 1007 (HY000) at line 1: Can't create database '${subject}'; database exists`,
    'user-exists': `ERROR 1396 (HY000) at line 1: Operation CREATE USER failed for '${subject}'@'%'`,
    duplicate: `ERROR 1062 (23000) at line 1: Duplicate entry '${cell?.value}' for key '${subject}.${key}'`,
    null: `ERROR 1048 (23000) at line 1: Column '${cell?.column.name}' cannot be null`,
  }[code];
}

/** All files in its configuration folder. */
const configOf = ({ disk }: Host): string =>
  disk
    .list('/etc/mysql/conf.d')
    .map((file) => disk.readText(file) ?? '')
    .join('\n');

interface Target {
  readonly name: string;
  readonly port: number;
  readonly user: string;
  readonly password: string | undefined;
  readonly statement: string | undefined;
  readonly asksForPassword: boolean;
  readonly flags: ReadonlySet<string>;
  readonly operands: readonly string[];
}

const connectionOptions =
  'h|host= P|port= u|user= p|password? s|silent protocol= connect-timeout|connect_timeout=';

/** `-h mysql -uroot -psecret database`. `known` lists the tool's own options. */
function readTarget(args: readonly string[], env: Host['env'], known = ''): Target {
  const { flags, values, operands } = readOptions(args, `${connectionOptions} ${known}`);
  const database = values.get('D');
  return {
    name: values.get('h') ?? 'localhost',
    port: Number(values.get('P') ?? 3306),
    user: values.get('u') ?? 'root',
    password: values.get('p') ?? env['MYSQL_PWD'],
    statement: values.get('e'),
    asksForPassword: flags.has('p') && !values.has('p'),
    flags,
    operands: database === undefined ? operands : [database, ...operands],
  };
}

function* connect(
  host: Host,
  target: Target,
  database?: string,
): Task<SessionClient<SqlQuestion, SqlAnswer> | string> {
  const isLocal = target.name === 'localhost';
  try {
    const client = yield* SessionClient.connect<SqlQuestion, SqlAnswer>(
      host,
      protocol,
      isLocal ? '127.0.0.1' : target.name,
      target.port,
    );
    const { error } = yield* client.ask(
      { login: { user: target.user, password: target.password, database } },
      `login ${target.user}`,
    );
    if (error === undefined) return client;
    client.close();
    return error;
  } catch (error) {
    if (error instanceof DnsError)
      return `ERROR 2005 (HY000): Unknown MySQL server host '${target.name}' (-2)`;
    if (!(error instanceof NetworkError)) throw error;
    return isLocal
      ? "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
      : `ERROR 2003 (HY000): Can't connect to MySQL server on '${target.name}:${target.port}' (${error.code === 'ETIMEDOUT' ? 110 : 111})`;
  }
}

const clientNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    let target = readTarget(
      args,
      host.env,
      'e|execute= D|database= t|table N|skip-column-names B|batch A|no-auto-rehash',
    );
    const isTerminal = host.env['TERRARIUM_TTY'] !== undefined;
    if (target.asksForPassword)
      target = { ...target, password: yield* askPassword(host, 'Enter password: ') };
    else if (target.password !== host.env['MYSQL_PWD'] && name === 'mysql')
      host.output.error(
        'mysql: [Warning] Using a password on the command line interface can be insecure.\n',
      );

    const client = yield* connect(host, target, target.operands[0]);
    if (typeof client === 'string') {
      host.output.error(`${client}\n`);
      return 1;
    }

    const isBoxed =
      target.flags.has('t') || (isTerminal && !target.flags.has('B') && !target.flags.has('s'));
    const hasTitles = !target.flags.has('N');
    const run = function* (sql: string): Task<boolean> {
      const { results, error } = yield* client.ask({ sql }, sql.slice(0, 60));
      for (const result of results) host.output.write(show(result, isBoxed, hasTitles));
      if (error !== undefined)
        host.output.error(`${isTerminal ? error.replace(' at line 1', '') : error}\n`);
      return error === undefined;
    };

    try {
      if (target.statement !== undefined) return (yield* run(target.statement)) ? 0 : 1;
      if (isTerminal)
        host.output.write('Welcome to the MySQL monitor.  Commands end with ; or \\g.\n\nmysql> ');

      let text = '';
      for (
        let chunk = yield* host.input.read();
        chunk !== undefined;
        chunk = yield* host.input.read()
      ) {
        text += chunk;
        if (/^\s*(exit|quit|\\q);?\s*$/.test(text)) return 0;
        if (!isTerminal || !/;\s*$/.test(text)) continue;
        yield* run(text);
        text = '';
        host.output.write('mysql> ');
      }

      return text.trim() === '' || (yield* run(text)) ? 0 : 1;
    } finally {
      client.close();
    }
  },
});

function show(
  { titles, rows = [], affected }: SqlResult,
  isBoxed: boolean,
  hasTitles: boolean,
): string {
  if (titles === undefined)
    return isBoxed ? `Query OK, ${affected} row${affected === 1 ? '' : 's'} affected\n\n` : '';

  const texts = rows.map((row) => row.map((value) => (value === null ? 'NULL' : `${value}`)));
  if (!isBoxed)
    return [...(hasTitles && rows.length > 0 ? [titles] : []), ...texts]
      .map((row) => `${row.join('\t')}\n`)
      .join('');
  if (rows.length === 0) return 'Empty set\n\n';

  const widths = titles.map((title, at) =>
    Math.max(title.length, ...texts.map((row) => (row[at] as string).length)),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (row: readonly string[], isHead = false): string => {
    const cells = row
      .map(
        (text, at) =>
          ` ${!isHead && typeof rows[0]?.[at] === 'number' ? text.padStart(widths[at] as number) : text.padEnd(widths[at] as number)} `,
      )
      .join('|');

    return `|${cells}|\n`;
  };

  const pluralEnding = rows.length === 1 ? '' : 's';
  return `${rule}${line(titles, true)}${rule}${texts.map((row) => line(row)).join('')}${rule}${rows.length} row${pluralEnding} in set\n\n`;
}

const adminNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const target = readTarget(args, host.env);
    const [command = ''] = target.operands;
    if (command !== 'ping' && command !== 'status') {
      host.output.error(
        `${notSimulated(`${name} ${command}`.trim(), 'It knows ping and status.')}\n`,
      );

      return 1;
    }

    const client = yield* connect(host, target);
    const isRefused = typeof client === 'string' && client.includes('Access denied');
    if (typeof client !== 'string') client.close();
    else {
      const reason = client.replace(/^ERROR \d+ \(\w+\): /, '');
      host.output.error(
        `${name}: connect to server at '${target.name}' failed\nerror: '${reason}'\n`,
      );
      if (!isRefused && target.name === 'localhost')
        host.output.error(
          "Check that mysqld is running and that the socket: '/var/run/mysqld/mysqld.sock' exists!\n",
        );
      // A server that rejects the password still counts as alive.
      return isRefused && command === 'ping' ? 0 : 1;
    }

    if (command === 'ping') host.output.write('mysqld is alive\n');
    else host.output.write('Uptime: 60  Threads: 2  Questions: 5  Slow queries: 0\n');
    return 0;
  },
});

const healthcheck: Program = {
  name: imageProgram('healthcheck.sh'),
  *main(host) {
    const client = yield* connect(host, readTarget([], host.env));
    if (typeof client !== 'string') client.close();
    return typeof client === 'string' && !client.includes('Access denied') ? 1 : 0;
  },
};

export const mysqlPrograms: readonly Program[] = [
  ...['mysqld', 'mariadbd'].map(serverNamed),
  ...['mysql', 'mariadb'].map(clientNamed),
  ...['mysqladmin', 'mariadb-admin'].map(adminNamed),
  ...['mysqldump', 'mariadb-dump'].map(unsimulatedTool),
  healthcheck,
].map(asTool((name, version) => `${name}  Ver ${version} for Linux on x86_64`));
