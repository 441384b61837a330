// Small text filters: head, tail, wc, sort, uniq, cut, tr, seq, shuf, base64, xargs, hexdump.
import { readOptions, refuseUse } from '#client/options.ts';
import { bytesOf, decodeBase64, encodeBase64Bytes } from '#lib/base64.ts';
import { ascending } from '#lib/order.ts';
import { guessesOf, traceAssumed } from '#images/guesses.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { absolutePath, readFileText } from '../files.ts';
import { unescape } from '../escapes.ts';
import { runProgram } from '../launch.ts';
import { checkSize } from '../limits.ts';
import { tables } from '../shell-api.ts';
import { Interpreter } from '../shell.ts';
import { applet, inputs, linesOf, readAll, simple } from './applet.ts';
import { awk } from '../awk/awk.ts';
import { parseSize } from './fallocate.ts';
import { egrep, grep } from './grep.ts';
import { printf } from './printf.ts';
import { sed } from './sed.ts';

const head = applet('head', function* (host, args) {
  const { values, operands } = readOptions(
    args.map((arg) => arg.replace(/^-(\d+)$/, '-n$1')),
    'n|lines= c|bytes=',
  );
  const count = Number(values.get('n') ?? 10);
  const bytes = values.has('c') ? parseSize(values.get('c')) || Number(values.get('c')) : undefined;
  const { texts, code } = yield* inputs(host, 'head', operands, bytes);
  texts.forEach(({ name, text }, index) => {
    if (texts.length > 1) host.output.write(`${index > 0 ? '\n' : ''}==> ${name} <==\n`);
    if (bytes !== undefined) host.output.write(text.slice(0, bytes));
    else {
      const lines = linesOf(text);
      for (const line of count < 0 ? lines.slice(0, count) : lines.slice(0, count))
        host.output.write(`${line}\n`);
    }
  });

  return code;
});

/** `tail /dev/zero` buffers one endless line. It is the usual way to run out of memory. */
function* fillMemory({ usage, proc, clock, output }: Host): Task<number> {
  const before = usage.memoryBytes;
  try {
    for (; usage.memoryBytes < proc.hardware().memoryBytes; yield* clock.sleep(250))
      usage.memoryBytes += 50_000_000;
  } finally {
    usage.memoryBytes = before;
  }

  output.error('Killed\n');
  return 137;
}

const tail = applet('tail', function* (host, args) {
  const { flags, values, operands } = readOptions(
    args.map((arg) => arg.replace(/^-(\d+)$/, '-n$1')),
    'n|lines= f|follow F',
  );
  if (operands[0] === '/dev/zero') return yield* fillMemory(host);

  const wanted = values.get('n') ?? '10';
  const pick = (lines: readonly string[]): readonly string[] =>
    wanted.startsWith('+')
      ? lines.slice(Number(wanted.slice(1)) - 1)
      : lines.slice(Math.max(0, lines.length - Number(wanted)));
  const { texts, code } = yield* inputs(host, 'tail', operands);
  for (const [index, { name, text }] of texts.entries()) {
    if (operands.length > 1) host.output.write(`${index > 0 ? '\n' : ''}==> ${name} <==\n`);
    for (const line of pick(linesOf(text))) host.output.write(`${line}\n`);
  }

  const files = operands.filter((operand) => operand !== '-');
  if (!(flags.has('f') || flags.has('F')) || files.length === 0) return code;

  const isRead = (file: string): boolean => texts.some(({ name }) => name === file);
  const followed = files.filter(
    (file) => flags.has('F') || isRead(file) || assumeWritten(host, file),
  );

  if (followed.length === 0) {
    host.output.error('tail: no files remaining\n');
    return 1;
  }

  let lastShown = texts.at(-1)?.name;

  function* follow(file: string): Task<void> {
    const path = absolutePath(host, file);
    let seen = (readFileText(host.disk, path) ?? '').length;
    const changes = host.disk.watch(path);
    while ((yield* changes.take()) !== undefined) {
      const now = readFileText(host.disk, path) ?? '';
      const added = now.slice(now.length < seen ? 0 : seen);
      seen = now.length;
      if (added === '') continue;
      if (operands.length > 1 && file !== lastShown) host.output.write(`\n==> ${file} <==\n`);
      lastShown = file;
      host.output.write(added);
    }
  }

  const followers = followed.map((file) => host.tasks.spawn('tail', follow(file)));
  try {
    for (const follower of followers) yield* follower.join();
    return 0;
  } finally {
    for (const follower of followers) follower.cancel();
  }
});

/**
 * Whether a container's command assumes that a missing file on a volume exists. The assumption is
 * traced. We can't know what the pod's other containers write there, or when (decision 25).
 */
function assumeWritten(host: Host, file: string): boolean {
  const path = absolutePath(host, file);
  const isOnVolume = host.disk.mountPoints.some((mount) => path.startsWith(`${mount}/`));
  if (guessesOf(host) === undefined || !isOnVolume) return false;
  traceAssumed(host, 'step', file);
  return true;
}

const wc = applet('wc', function* (host, args) {
  const { flags, operands } = readOptions(args, 'l|lines w|words c|bytes m');
  const { texts, code } = yield* inputs(host, 'wc', operands);
  const only = ['l', 'w', 'c', 'm'].filter((flag) => flags.has(flag));
  const count = (text: string): string[] => {
    const all: Record<string, number> = {
      l: text.split('\n').length - 1,
      w: text.split(/\s+/).filter((word) => word !== '').length,
      c: text.length,
      m: text.length,
    };

    return (only.length === 0 ? ['l', 'w', 'c'] : only).map((flag) => String(all[flag]));
  };

  for (const { name, text } of texts) {
    const cells = count(text);
    host.output.write(
      `${cells.length === 1 ? cells[0] : cells.map((cell) => cell.padStart(7)).join(' ')}${name === '-' ? '' : ` ${name}`}\n`,
    );
  }

  return code;
});

const sort = applet('sort', function* (host, args) {
  const { flags, values, operands } = readOptions(
    args,
    'k|key= t|field-separator= n|numeric-sort|numeric r|reverse u|unique',
  );
  const { texts, code } = yield* inputs(host, 'sort', operands);
  const separator = values.get('t');
  const field = Number.parseInt(values.get('k') ?? '0', 10);
  const numeric = flags.has('n') || (values.get('k') ?? '').includes('n');
  const reverse = flags.has('r') || (values.get('k') ?? '').includes('r');
  const key = (line: string): string =>
    field > 0
      ? (separator === undefined ? line.trim().split(/\s+/) : line.split(separator))
          .slice(field - 1)
          .join(separator ?? ' ')
      : line;
  let lines = texts
    .flatMap(({ text }) => linesOf(text))
    .sort((a, b) => {
      const x = key(a);
      const y = key(b);
      const order = numeric
        ? (Number.parseFloat(x) || 0) - (Number.parseFloat(y) || 0) || ascending(a, b)
        : ascending(x, y);

      return reverse ? -order : order;
    });
  if (flags.has('u'))
    lines = lines.filter(
      (line, index) => index === 0 || key(line) !== key(lines[index - 1] as string),
    );
  for (const line of lines) host.output.write(`${line}\n`);
  return code;
});

const uniq = applet('uniq', function* (host, args) {
  const { flags, operands } = readOptions(args, 'c|count d|repeated u|unique');
  const { texts, code } = yield* inputs(host, 'uniq', operands);
  const groups: { line: string; count: number }[] = [];
  for (const line of texts.flatMap(({ text }) => linesOf(text))) {
    const last = groups[groups.length - 1];
    if (last?.line === line) last.count++;
    else groups.push({ line, count: 1 });
  }

  for (const { line, count } of groups) {
    if ((flags.has('d') && count < 2) || (flags.has('u') && count > 1)) continue;
    host.output.write(`${flags.has('c') ? `${String(count).padStart(7)} ` : ''}${line}\n`);
  }

  return code;
});

const cut = applet('cut', function* (host, args) {
  const { values, operands } = readOptions(args, 'd|delimiter= f|fields= c|b=');
  const { texts, code } = yield* inputs(host, 'cut', operands);
  const ranges = (values.get('f') ?? values.get('c') ?? '1').split(',').map((part) => {
    const [from = '', to] = part.split('-');
    return { from: Number(from || 1), to: to === '' ? Infinity : Number(to ?? from) };
  });
  const wanted = (n: number): boolean => ranges.some((range) => n >= range.from && n <= range.to);
  const delimiter = values.get('d') ?? '\t';
  for (const line of texts.flatMap(({ text }) => linesOf(text))) {
    if (values.has('c'))
      host.output.write(`${[...line].filter((_, index) => wanted(index + 1)).join('')}\n`);
    else if (!line.includes(delimiter)) host.output.write(`${line}\n`);
    else
      host.output.write(
        `${line
          .split(delimiter)
          .filter((_, index) => wanted(index + 1))
          .join(delimiter)}\n`,
      );
  }

  return code;
});

const tr = applet('tr', function* (host, args) {
  // Options end at the first set, because the second set may look like an option: `tr .: --`.
  const { flags, operands } = readOptions(args, 'c d s', { stopsAtOperand: true });
  const [from = '', to = ''] = operands.map(expandSet);
  const text = yield* readAll(host);
  let out = '';
  for (const c of text) {
    const at = from.indexOf(c);
    if (flags.has('d')) {
      if (flags.has('c') ? at >= 0 : at < 0) out += c;
    } else if (at < 0) out += c;
    else {
      const mapped = to === '' ? c : (to[Math.min(at, to.length - 1)] as string);
      if (!(flags.has('s') && out.endsWith(mapped))) out += mapped;
    }
  }

  host.output.write(out);
  return 0;
});

function expandSet(text: string): string {
  const named = text
    .replace('[:alnum:]', '0-9A-Za-z')
    .replace('[:alpha:]', 'A-Za-z')
    .replace('[:lower:]', 'a-z')
    .replace('[:upper:]', 'A-Z')
    .replace('[:digit:]', '0-9')
    .replace('[:space:]', ' \\t\\n');

  return unescape(named).replace(/(.)-(.)/gs, (_, a: string, b: string) => {
    let out = '';
    for (let code = a.charCodeAt(0); code <= b.charCodeAt(0); code++)
      out += String.fromCharCode(code);
    return out;
  });
}

const seq = simple('seq', (host, args) => {
  const { flags, values, operands } = readOptions(args, 's= w', { stopsAtOperand: true });
  const numbers = operands.map(Number);
  const [from = 1, step = 1] = numbers.slice(0, -1);
  const to = numbers.slice(0, 3).at(-1) as number;
  const out: string[] = [];
  for (let n = from; step > 0 ? n <= to : n >= to; n += step) {
    out.push(
      flags.has('w') ? String(n).padStart(String(Math.max(from, to)).length, '0') : String(n),
    );
    if (step === 0) break;
    checkSize(out.length * (String(n).length + 1));
  }

  if (out.length > 0) host.output.write(out.join(values.get('s') ?? '\n') + '\n');
  return 0;
});

const shuf = simple('shuf', (host, args) => {
  const { values } = readOptions(args, 'i|input-range= n|head-count=');
  const [, low, high] = (/^(\d{1,9})-(\d{1,9})$/.exec(values.get('i') ?? '') ?? []).map(Number);
  if (low === undefined || high === undefined || high < low || values.get('n') !== '1')
    throw refuseUse('this use of shuf', 'It draws one number: shuf -i 1-6 -n 1.');
  host.output.write(`${low + host.random.below(high - low + 1)}\n`);
  return 0;
});

const base64 = applet('base64', function* (host, args) {
  const { flags, values, operands } = readOptions(args, 'd|D|decode w|wrap=');
  const { texts, code } = yield* inputs(host, 'base64', operands);
  for (const { text } of texts) {
    if (flags.has('d')) {
      const plain = decodeBase64(text.replace(/\s+/g, ''));
      if (plain === undefined) {
        host.output.error('base64: invalid input\n');
        return 1;
      }

      host.output.write(plain);
    } else {
      const encoded = encodeBase64Bytes(bytesOf(text));
      const width = Number(values.get('w') ?? 76);
      host.output.write(
        width > 0
          ? encoded.replace(new RegExp(`(.{${width}})`, 'g'), '$1\n').replace(/\n?$/, '\n')
          : encoded,
      );
    }
  }

  return code;
});

const xargs = applet('xargs', function* (host, args) {
  const { values, operands } = readOptions(args, 'I= L= n|max-args= r|no-run-if-empty', {
    stopsAtOperand: true,
  });
  const replace = values.get('I');
  const perCall = Number(values.get('L') ?? values.get('n') ?? 5000);
  const byLines = values.has('L');
  if (!(perCall >= 1)) {
    host.output.error(
      `xargs: value ${perCall} for -${byLines ? 'L' : 'n'} option should be >= 1\n`,
    );

    return 1;
  }

  const command = operands.length === 0 ? ['echo'] : operands;
  const text = yield* readAll(host);
  const items = (replace === undefined && !byLines ? text.split(/\s+/) : linesOf(text)).filter(
    (item) => item.trim() !== '',
  );
  const { appletTable } = tables;
  const shell = new Interpreter(host, 'xargs', appletTable());
  const streams = {
    input: undefined,
    out: (out: string) => host.output.write(out),
    err: (err: string) => host.output.error(err),
  };
  let code = 0;
  const call = function* (words: readonly string[]) {
    const [name = '', ...rest] = words;
    const failed =
      name === 'echo'
        ? (host.output.write(`${rest.join(' ')}\n`), 0)
        : yield* runProgram(shell, name, rest, streams);
    if (failed !== 0) code = 123;
  };

  if (replace !== undefined)
    for (const item of items) yield* call(command.map((word) => word.replaceAll(replace, item)));
  else if (items.length > 0)
    for (let i = 0; i < items.length; i += Math.min(perCall, items.length))
      yield* call([
        ...command,
        ...items.slice(i, i + perCall).flatMap((item) => item.trim().split(/\s+/)),
      ]);
  return code;
});

/** `hexdump -C`: sixteen bytes per line, with their characters. */
const hexdump = applet('hexdump', function* (host, args) {
  const { operands } = readOptions(args, 'C');
  const { texts, code } = yield* inputs(host, 'hexdump', operands);
  const bytes = texts.flatMap(({ text }) => bytesOf(text));
  const hex = (value: number, width: number): string => value.toString(16).padStart(width, '0');
  for (let at = 0; at < bytes.length; at += 16) {
    const row = bytes.slice(at, at + 16);
    const left = row
      .slice(0, 8)
      .map((byte) => hex(byte, 2))
      .join(' ');
    const right = row
      .slice(8)
      .map((byte) => hex(byte, 2))
      .join(' ');
    const printable = row
      .map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.'))
      .join('');
    host.output.write(`${hex(at, 8)}  ${`${left}  ${right}`.padEnd(50)}|${printable}|\n`);
  }

  if (bytes.length > 0) host.output.write(`${hex(bytes.length, 8)}\n`);
  return code;
});

export const textTools: readonly Program[] = [
  head,
  tail,
  grep,
  egrep,
  wc,
  sort,
  uniq,
  cut,
  tr,
  sed,
  seq,
  shuf,
  printf,
  base64,
  xargs,
  awk,
  hexdump,
];
