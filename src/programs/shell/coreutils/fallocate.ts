// fallocate and dd: create a file that takes up disk space and has no content. They are the way to fill a disk here.
import type { Host, Program } from '../../../kernel/host.ts';
import { absolutePath, isFolder, usedBytes } from '../files.ts';
import { getopt, simple } from './applet.ts';
import { freeBytes } from './df.ts';

/** `10M` in bytes; NaN if the text is no size. */
function parseSize(text = ''): number {
  const [, digits, unit = ' ', suffix] = /^(\d+)(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  let bytes = Number(digits);
  for (let power = ' KMGT'.indexOf(unit.toUpperCase()); power > 0; power--) bytes *= suffix === 'B' ? 1000 : 1024;
  return bytes;
}

/** Returns the error, if any. A file that does not fit takes all the room that is left, as on ext4. */
function allocate(host: Host, file: string, allocatedBytes: number): string | undefined {
  const path = absolutePath(host, file);
  if (path === '/dev/null') return undefined;
  if (isFolder(host.disk, path)) return 'Is a directory';
  const room = freeBytes(host.disk, path) + usedBytes(host.disk, path);
  if (host.disk.read(path) === undefined) host.disk.write(path, '');
  host.disk.setAttributes(path, { allocatedBytes: Math.min(allocatedBytes, room) });
  return allocatedBytes > room ? 'No space left on device' : undefined;
}

export const fallocate: Program = simple('fallocate', (host, args) => {
  const { values, operands } = getopt(args, 'l:');
  const bytes = parseSize(values.get('l') ?? values.get('length'));
  if (Number.isNaN(bytes) || operands[0] === undefined) {
    host.output.error('fallocate: usage: fallocate -l LENGTH[K|M|G|T] FILE\n');
    return 1;
  }
  const problem = allocate(host, operands[0], bytes);
  if (problem !== undefined) host.output.error(`fallocate: fallocate failed: ${problem}\n`);
  return problem === undefined ? 0 : 1;
});

export const dd: Program = simple('dd', (host, args) => {
  const value = (name: string): string | undefined => args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const [file, count] = [value('of'), parseSize(value('count'))];
  const bytes = parseSize(value('bs') ?? '512') * count;
  if (!/^\/dev\/(zero|u?random)$/.test(value('if') ?? '') || file === undefined || Number.isNaN(bytes)) {
    host.output.error('dd: Terrarium has only this form: dd if=/dev/zero of=FILE bs=SIZE count=N\n');
    return 1;
  }
  const problem = allocate(host, file, bytes);
  host.output.error(
    problem === undefined ? `${count}+0 records in\n${count}+0 records out\n` : `dd: error writing '${file}': ${problem}\n`,
  );
  return problem === undefined ? 0 : 1;
});
