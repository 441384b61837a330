// Small system tools: sleep, date, hostname, env, uname, uptime, watch and others.
import { readOptions, refuseUse } from '#client/options.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { ascending } from '#lib/order.ts';
import { civilTime, months, weekdays } from '#lib/time.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ownPrefix } from '#images/image-facts.ts';
import { runProgram } from '../launch.ts';
import { absolutePath } from '../files.ts';
import { Interpreter } from '../shell.ts';
import { applet, simple } from './applet.ts';
import { tables } from '../shell-api.ts';
import { osOf } from '../os-of.ts';

/** Parses `10`, `0.5`, `2m`, `1h` or `infinity` into milliseconds. */
function parseSleep(text: string): number | undefined {
  if (text === 'infinity' || text === 'inf') return 1e12;

  const match = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  if (match === null) return undefined;
  return (
    Number(match[1]) *
    ({ s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }[
      match[2] === '' ? 's' : (match[2] as 's')
    ] ?? 1000)
  );
}

const sleep = applet('sleep', function* (host, args) {
  if (args.length === 0) {
    host.output.error('sleep: missing operand\n');
    return 1;
  }

  let total = 0;
  for (const arg of args) {
    const ms = parseSleep(arg);
    if (ms === undefined) {
      host.output.error(`sleep: invalid number '${arg}'\n`);
      return 1;
    }

    total += ms;
  }

  yield* host.clock.sleep(total);
  return 0;
});

export function formatDate(ms: number, format: string): string {
  const civil = civilTime(ms);
  const two = (n: number): string => String(n).padStart(2, '0');
  const table: Record<string, string> = {
    Y: String(civil.year),
    m: two(civil.month),
    d: two(civil.day),
    H: two(civil.hour),
    M: two(civil.minute),
    S: two(civil.second),
    a: weekdays[civil.weekday] as string,
    b: months[civil.month - 1] as string,
    e: String(civil.day).padStart(2),
    Z: 'UTC',
    z: '+0000',
    s: String(Math.floor(ms / 1000)),
    N: String((ms % 1000) * 1e6).padStart(9, '0'),
    n: '\n',
    '%': '%',
    y: two(civil.year % 100),
    I: two(civil.hour % 12 === 0 ? 12 : civil.hour % 12),
    p: civil.hour < 12 ? 'AM' : 'PM',
  };

  return format
    .replace(/%F/g, '%Y-%m-%d')
    .replace(/%R/g, '%H:%M')
    .replace(/%X/g, '%T')
    .replace(/%T/g, '%H:%M:%S')
    .replace(/%D/g, '%m/%d/%y')
    .replace(/%c/g, '%a %b %e %H:%M:%S %Y')
    .replace(/%3N/g, String(Math.floor(ms % 1000)).padStart(3, '0'))
    .replace(/%([a-zA-Z%])/g, (whole, letter: string) => {
      const text = table[letter];
      if (text === undefined) throw refuseUse(`the format ${whole}`);
      return text;
    });
}

const date = simple('date', (host, args) => {
  const { flags, operands } = readOptions(args, 'u|utc I|iso-8601?');
  const [format] = operands;
  if (format?.startsWith('+') === false)
    throw refuseUse('setting the clock with date', "A machine's menu can do that.");

  const iso = flags.has('I');
  host.output.write(
    `${formatDate(host.clock.wallMs(), format?.slice(1) ?? (iso ? '%FT%T+00:00' : '%a %b %e %H:%M:%S UTC %Y'))}\n`,
  );

  return 0;
});

const hostname = simple('hostname', (host, args) => {
  const { flags, operands } = readOptions(args, 'i|I|ip-address f|fqdn|long d|domain s|short');
  if (operands.length > 0) throw refuseUse('changing the host name');

  // A real machine would take the name in this file at its next boot.
  const configured = host.disk.readText('/etc/hostname')?.trim() ?? host.hostname;
  if (host.hostname === host.machine && configured !== host.hostname)
    host.output.error(
      `hostname: ${notSimulated('changing the host name', '/etc/hostname has no effect.')}\n`,
    );

  const entries = (host.disk.readText('/etc/hosts') ?? '')
    .split('\n')
    .map((line) => line.trim().split(/\s+/).slice(1));
  const full = entries.find((names) => names.includes(host.hostname))?.[0] ?? host.hostname;
  let text = host.hostname;
  if (flags.has('i')) text = host.network.addresses.join(' ');
  else if (flags.has('f')) text = full;
  else if (flags.has('d')) text = full.replace(/^[^.]*\.?/, '');
  else if (flags.has('s')) text = text.replace(/\..*/, '');
  host.output.write(`${text}\n`);
  return 0;
});

/** Omits the simulation's internal variables. */
function printEnvironment(host: Host, environment: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(environment))
    if (!name.startsWith(ownPrefix)) host.output.write(`${name}=${value}\n`);
}

const env = applet('env', function* (host, args) {
  const { flags, lists, operands } = readOptions(args, 'i|ignore-environment u|unset=', {
    stopsAtOperand: true,
  });
  const environment: Record<string, string> = flags.has('i') ? {} : { ...host.env };
  for (const name of lists.get('u') ?? []) delete environment[name];
  for (const [at, word] of operands.entries()) {
    const equals = word.indexOf('=');
    if (equals <= 0) return yield* runOther({ ...host, env: environment }, operands.slice(at));
    environment[word.slice(0, equals)] = word.slice(equals + 1);
  }

  printEnvironment(host, environment);
  return 0;
});

/** Runs another program with this one's streams. */
function* runOther(
  host: Host,
  words: readonly string[],
  out?: (text: string) => void,
): Task<number> {
  const shell = new Interpreter(host, words[0] ?? '', tables.appletTable());
  const [name = '', ...rest] = words;
  try {
    return yield* runProgram(shell, name, rest, {
      input: undefined,
      out: out ?? ((text) => host.output.write(text)),
      err: out ?? ((text) => host.output.error(text)),
    });
  } finally {
    // After a timeout or ^C, the program is still running.
    host.proc
      .processes()
      .find(({ machinePid }) => machinePid === shell.lastPid)
      ?.signal('SIGTERM');
  }
}

const uname = simple('uname', (host, args) => {
  const text = unameText(host, args);
  host.output.write(`${text}\n`);
  return 0;
});

const watch = applet('watch', function* (host, args) {
  const { values, operands: words } = readOptions(args, 'n|interval= d|differences t|no-title', {
    stopsAtOperand: true,
  });
  const everyMs = Number(values.get('n') ?? 2) * 1000;
  if (words.length === 0 || !(everyMs > 0)) {
    host.output.error('usage: watch [-n seconds] command\n');
    return 1;
  }

  for (;;) {
    let text = '';
    const shell = new Interpreter(host, 'watch', tables.appletTable());
    yield* shell.runText(
      words.length === 1
        ? (words[0] as string)
        : words
            .map((word) =>
              /^[\w./:=,@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`,
            )
            .join(' '),
      { input: undefined, out: (more) => (text += more), err: (more) => (text += more) },
    );

    const dateText = formatDate(host.clock.wallMs(), '%a %b %e %H:%M:%S %Y');
    host.output.write(
      `\x1b[H\x1b[2JEvery ${(everyMs / 1000).toFixed(1)}s: ${words.join(' ')}    ${host.hostname}: ${dateText}\n\n${text}`,
    );
    yield* host.clock.sleep(everyMs);
  }
});

const timeout = applet('timeout', function* (host, args) {
  const [limit = '', ...command] = readOptions(args, 's|signal= k|kill-after= foreground', {
    stopsAtOperand: true,
  }).operands;
  const limitMs = parseSleep(limit);
  if (limitMs === undefined) {
    host.output.error('usage: timeout SECONDS COMMAND\n');
    return 125;
  }

  const code = yield* host.tasks.timeout(limitMs, runOther(host, command));
  return code ?? 124;
});

const time = applet('time', function* (host, args) {
  const startedMs = host.clock.nowMs();
  const code = yield* runOther(host, commandIn(args));
  const seconds = (host.clock.nowMs() - startedMs) / 1000;
  host.output.error(`real\t${Math.floor(seconds / 60)}m ${(seconds % 60).toFixed(2)}s\n`);
  return code;
});

const commandIn = (args: readonly string[]): readonly string[] =>
  readOptions(args, '', { stopsAtOperand: true }).operands;

export const systemTools: readonly Program[] = [
  sleep,
  date,
  hostname,
  env,
  uname,
  watch,
  timeout,
  // Nothing sends SIGHUP here.
  applet('nohup', (host, args) => runOther(host, commandIn(args))),
  time,
  simple('sysctl', (host, args) => {
    let code = 0;
    const { flags, operands } = readOptions(args, 'n w p|load system');
    const files = flags.has('system')
      ? host.disk.list('/etc/sysctl.d')
      : operands.map((file) => absolutePath(host, file));
    const settings =
      flags.has('system') || flags.has('p')
        ? readSettings(host, operands.length > 0 ? files : [...files, '/etc/sysctl.conf'])
        : operands;

    for (const setting of settings) {
      const [key = '', wanted] = setting.split(/\s*=\s*/);
      const name = key.replaceAll('/', '.');
      const path = `/proc/sys/${name.replaceAll('.', '/')}`;
      if (wanted !== undefined && osOf(host) === undefined) {
        host.output.error(`sysctl: error setting key '${name}': Read-only file system\n`);
        return 1;
      }

      if (wanted !== undefined) host.disk.write(path, `${wanted}\n`);

      const value = host.disk.readText(path)?.trim();
      if (value === undefined) {
        host.output.error(`sysctl: error: '${name}' is an unknown key\n`);
        code = 1;
      } else host.output.write(args.includes('-n') ? `${value}\n` : `${name} = ${value}\n`);
    }

    return code;
  }),
  simple('expr', (host, args) => {
    const [left = '', operator, right = ''] = args;
    const a = Number(left);
    const b = Number(right);
    const isWhole = /^-?\d+$/.test(left) && /^-?\d+$/.test(right);
    if (
      operator !== undefined &&
      ['+', '-', '*', '/', '%'].includes(operator) &&
      (!isWhole || ('/%'.includes(operator) && b === 0))
    ) {
      host.output.error(isWhole ? 'expr: division by zero\n' : 'expr: non-numeric argument\n');
      return 2;
    }

    const order = isWhole ? a - b : ascending(left, right);
    const results: Readonly<Record<string, string | number>> = {
      '+': a + b,
      '-': a - b,
      '*': a * b,
      '/': Math.trunc(a / b),
      '%': a % b,
      '=': Number(order === 0),
      '!=': Number(order !== 0),
      '<': Number(order < 0),
      '<=': Number(order <= 0),
      '>': Number(order > 0),
      '>=': Number(order >= 0),
      '|': left !== '' && left !== '0' ? left : right,
      '&': left !== '' && left !== '0' && right !== '' && right !== '0' ? left : 0,
    };
    const found = operator === undefined ? left : results[operator];
    if (found === undefined || args.length > 3)
      throw refuseUse('this expression', 'It knows one operator between two values.');

    const result = String(found);
    host.output.write(`${result}\n`);
    return result === '' || result === '0' ? 1 : 0;
  }),
  simple('uptime', ({ clock, output }, args) => {
    readOptions(args, '');
    output.write(
      ` ${formatDate(clock.wallMs(), '%H:%M:%S')} up ${Math.floor(clock.nowMs() / 60_000)} min,  load average: 0.00, 0.00, 0.00\n`,
    );

    return 0;
  }),
  simple('clear', (host, args) => {
    readOptions(args, '');
    host.output.write('\x1b[H\x1b[2J\x1b[3J');
    return 0;
  }),
  applet('sync', function* ({ disk }, args) {
    readOptions(args, 'd|data f|file-system');
    for (const path of ['/', ...disk.mountPoints]) yield* disk.sync(path);
    return 0;
  }),
  simple('printenv', (host, args) => {
    if (args.length === 0) printEnvironment(host, host.env);

    let code = 0;
    for (const name of readOptions(args, '').operands) {
      const value = host.env[name];
      if (value === undefined) code = 1;
      else host.output.write(`${value}\n`);
    }

    return code;
  }),
  simple('yes', (host, args) => {
    // The real `yes` never ends. 200 lines are enough for a pipe here.
    host.output.write(`${args[0] ?? 'y'}\n`.repeat(200));
    return 0;
  }),
  simple('reboot', (host, args) => {
    // Every reboot here begins at once, as with --force.
    readOptions(args, 'f|force');

    const os = osOf(host);
    if (os === undefined) {
      host.output.error('reboot: Operation not permitted\n');
      return 1;
    }

    os.reboot();
    return 0;
  }),
];

function unameText(host: Host, args: readonly string[]): string {
  const { flags } = readOptions(args, 'a|all s n r v m o');
  const parts = {
    s: 'Linux',
    n: host.hostname,
    r: host.proc.kernelRelease,
    v: '#1 SMP',
    m: 'x86_64',
    o: 'GNU/Linux',
  };
  const chosen = Object.entries(parts).filter(([letter]) => flags.has('a') || flags.has(letter));
  return chosen.map(([, text]) => text).join(' ') || parts.s;
}

/** The `name = value` lines of sysctl's files. */
function readSettings({ disk }: Host, files: readonly string[]): readonly string[] {
  return files.flatMap((file) => disk.readText(file)?.match(/^[\w./-]+ *=.*\S/gm) ?? []);
}
