// fallocate and dd: create a file that takes up disk space but has no content. This is how to fill
// a disk here. truncate frees the space again.
import { readOptions, refuseUse } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { isEndlessDevice, readDevice } from '../devices.ts';
import { absolutePath, isFolder, readFileText, usedBytes } from '../files.ts';
import { applet, simple } from './applet.ts';
import { freeBytes } from './df.ts';

/** Parses a size such as `10M` into bytes. Returns NaN if the text isn't a size. */
export function parseSize(text = ''): number {
  const [, digits, unit = ' ', suffix] = /^(\d+)(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  let bytes = Number(digits);
  for (let power = ' KMGT'.indexOf(unit.toUpperCase()); power > 0; power--)
    bytes *= suffix === 'B' ? 1000 : 1024;
  return bytes;
}

/**
 * Returns the error, if any. A file that does not fit takes all the remaining space, as on ext4.
 */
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
  const { values, operands } = readOptions(args, 'l|length=');
  const bytes = parseSize(values.get('l'));
  if (Number.isNaN(bytes) || operands[0] === undefined) {
    host.output.error('fallocate: usage: fallocate -l LENGTH[K|M|G|T] FILE\n');
    return 1;
  }

  const problem = allocate(host, operands[0], bytes);
  if (problem !== undefined) host.output.error(`fallocate: fallocate failed: ${problem}\n`);
  return problem === undefined ? 0 : 1;
});

/** A file is padded with real zeros, because the disk has no sparse files. */
const maxPaddingBytes = 1 << 20;

function resize({ disk }: Host, path: string, bytes: number): string | undefined {
  if (isFolder(disk, path)) return 'Is a directory';

  const text = readFileText(disk, path) ?? '';
  const { allocatedBytes } = disk.attributes(path);
  const isShrinking = allocatedBytes !== undefined && bytes <= allocatedBytes;
  if (!isShrinking && bytes > text.length + maxPaddingBytes)
    return 'Terrarium has no sparse files; fallocate makes a large one';
  disk.write(path, isShrinking ? text.slice(0, bytes) : text.slice(0, bytes).padEnd(bytes, '\0'));
  if (allocatedBytes !== undefined) disk.setAttributes(path, { allocatedBytes: bytes });
  return undefined;
}

export const truncate: Program = simple('truncate', (host, args) => {
  const { flags, values, operands } = readOptions(args, 'c s|size=');
  const bytes = parseSize(values.get('s'));
  if (Number.isNaN(bytes) || operands.length === 0) {
    host.output.error('truncate: usage: truncate [-c] -s SIZE[K|M|G|T] FILE...\n');
    return 1;
  }

  let code = 0;
  for (const file of operands) {
    const path = absolutePath(host, file);
    const problem =
      flags.has('c') && host.disk.read(path) === undefined ? undefined : resize(host, path, bytes);
    if (problem === undefined) continue;
    host.output.error(`truncate: ${file}: ${problem}\n`);
    code = 1;
  }

  return code;
});

export const dd: Program = applet('dd', function* (host, args) {
  const value = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const [source = '', file, blockBytes] = [
    value('if'),
    value('of'),
    parseSize(value('bs') ?? '512'),
  ];
  const count = value('count') === undefined ? Infinity : parseSize(value('count'));
  const other = args.find(
    (arg) => !/^((if|of|bs|count|status)=|conv=f(data)?sync$|oflag=(direct|d?sync)$)/.test(arg),
  );
  if (other !== undefined || !isEndlessDevice(source) || Number.isNaN(blockBytes * count))
    throw refuseUse(
      other ?? 'this form of dd',
      'It knows dd if=/dev/zero|/dev/urandom [of=FILE] [bs=SIZE] [count=N].',
    );
  if (file === '/dev/null' && count === Infinity) return yield* copyForever(host, blockBytes);
  if (file === undefined)
    host.output.write(
      readDevice(host, source, count === Infinity ? undefined : blockBytes * count) ?? '',
    );

  const problem = file === undefined ? undefined : allocate(host, file, blockBytes * count);
  if (problem !== undefined) host.output.error(`dd: error writing '${file ?? ''}': ${problem}\n`);
  else if (value('status') !== 'none')
    host.output.error(`${count}+0 records in\n${count}+0 records out\n`);
  return problem === undefined ? 0 : 1;
});

/** Keeps one core busy and holds one block in memory, a common way to generate load. */
function* copyForever({ usage, clock }: Host, blockBytes: number): Task<never> {
  usage.memoryBytes += blockBytes;
  try {
    for (;;) {
      yield* clock.sleep(1000);
      usage.cpuMs += 1000;
    }
  } finally {
    usage.memoryBytes -= blockBytes;
  }
}
