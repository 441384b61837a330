// Small tools used by scripts and installation guides: mktemp, envsubst, column and gpg --dearmor.
import { folderMarker } from '#wire/files/folder-marker.ts';
import { decodeBase64Bytes, decodeUtf8 } from '#lib/base64.ts';
import { readOptions, refuseUse } from '#client/options.ts';
import type { Program } from '#kernel/host.ts';
import { absolutePath } from '../files.ts';
import { applet, inputs, linesOf, readAll, simple } from './applet.ts';

const mktemp = simple('mktemp', (host, args) => {
  const { flags, operands } = readOptions(args, 'd|directory');
  const name = (operands[0] ?? '/tmp/tmp.XXXXXX').replace(/X{3,}/, ({ length }) =>
    host.random.hex(length),
  );
  host.disk.write(absolutePath(host, flags.has('d') ? `${name}/${folderMarker}` : name), '');
  host.output.write(`${name}\n`);
  return 0;
});

/** With an argument, it replaces only the variables listed in that argument. */
const envsubst = applet('envsubst', function* (host, args) {
  const [only] = readOptions(args, '').operands;
  const values = new Map(Object.entries(host.env));
  const replaced = (yield* readAll(host)).replace(
    /\$([A-Za-z_]\w*|\{[A-Za-z_]\w*\})/g,
    (reference) => {
      const name = reference.replace(/\W/g, '');
      return only === undefined || only.split(/\W+/).includes(name)
        ? (values.get(name) ?? '')
        : reference;
    },
  );
  host.output.write(replaced);
  return 0;
});

const column = applet('column', function* (host, args) {
  const { flags, values, operands } = readOptions(args, 't|table s|separator= o|output-separator=');
  if (!flags.has('t')) throw refuseUse('column without -t');

  const separators = values.get('s');
  const cellsOf = (line: string): string[] => {
    if (separators === undefined) return line.trim().split(/\s+/);
    return [...separators].reduce(
      (cells, each) => cells.flatMap((cell) => cell.split(each)),
      [line],
    );
  };

  const { texts, code } = yield* inputs(host, 'column', operands);
  const lines = texts.flatMap(({ text }) => linesOf(text));
  const rows = lines.filter((line) => line.trim() !== '').map(cellsOf);
  const widths: number[] = [];
  for (const row of rows)
    for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, cell.length);
  for (const row of rows) {
    const cells = widths.map((width, at) =>
      (row[at] ?? '').padEnd(at < widths.length - 1 ? width : 0),
    );
    host.output.write(`${cells.join(values.get('o') ?? '  ')}\n`);
  }

  return code;
});

/** The base64 between the empty line that ends the headers, and the checksum. */
const armored = /^-----BEGIN PGP .*\n(?:.+\n)*\n([A-Za-z\d+/\n]+={0,2})\s*^(?:=.{4}|-----END)/m;

const gpg = applet('gpg', function* (host, args) {
  const { flags, values, operands } = readOptions(args, 'dearmor|dearmour o|output= yes batch');
  if (!flags.has('dearmor')) throw refuseUse('gpg without --dearmor');

  const { texts, code } = yield* inputs(host, 'gpg', operands.slice(0, 1));
  if (code !== 0) return 2;

  const body = armored.exec(texts[0]?.text ?? '')?.[1];
  const bytes = body === undefined ? undefined : decodeBase64Bytes(body);
  if (bytes === undefined) {
    host.output.error('gpg: no valid OpenPGP data found.\n');
    return 2;
  }

  const file = values.get('o') ?? (operands[0] === undefined ? '-' : `${operands[0]}.gpg`);
  if (file === '-') host.output.write(decodeUtf8(bytes, true));
  else host.disk.write(absolutePath(host, file), decodeUtf8(bytes, true));
  return 0;
});

export const scriptTools: readonly Program[] = [mktemp, envsubst, column, gpg];
