// diff, md5sum and sha256sum, which check whether two files are identical.
import { readOptions } from '#client/options.ts';
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeUtf8 } from '#lib/base64.ts';
import { sha256Hex } from '#lib/sha256.ts';
import { diffHunks } from '#api/printing/diff-hunks.ts';
import type { Program } from '#kernel/host.ts';
import { applet, inputs } from './applet.ts';

/** The output is always unified, as in BusyBox. */
const diff = applet('diff', function* (host, args) {
  const { flags, operands } = readOptions(args, 'q|brief u|unified');
  if (operands.length !== 2) {
    host.output.error('usage: diff [-q] FILE1 FILE2\n');
    return 2;
  }

  const [before, after] = (yield* inputs(host, 'diff', operands)).texts;
  if (before === undefined || after === undefined) return 2;
  if (before.text === after.text) return 0;
  if (flags.has('q')) host.output.write(`Files ${before.name} and ${after.name} differ\n`);
  else
    host.output.write(
      `--- ${before.name}\n+++ ${after.name}\n${diffHunks(before.text, after.text)}`,
    );
  return 1;
});

const checksum = (name: string, hash: (text: string) => string): Program =>
  applet(name, function* (host, args) {
    const { texts, code } = yield* inputs(host, name, readOptions(args, '').operands);
    for (const file of texts) host.output.write(`${hash(file.text)}  ${file.name}\n`);
    return code;
  });

export const compareTools: readonly Program[] = [
  diff,
  checksum('md5sum', (text) => bytesToHex(md5(Uint8Array.from(encodeUtf8(text))))),
  checksum('sha256sum', sha256Hex),
];
