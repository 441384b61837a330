// df and du: how full the file systems are that a process sees (the root, and those in memory), and how much a path takes.
import type { Disk, Program } from '../../../kernel/host.ts';
import { absolutePath, exists, usedBytes } from '../files.ts';
import { getopt, simple } from './applet.ts';
import { rootDisk } from '../../images/root-disk.ts';

interface FileSystem {
  readonly name: string;
  readonly path: string;
  /** KiB. */
  readonly size: number;
  readonly used: number;
}

/** Every machine here has the same disk, as far as its programs can tell. */
const root: FileSystem = { name: 'overlay', path: '/', size: rootDisk.sizeBytes / 1024, used: rootDisk.systemBytes / 1024 };

function fileSystems(disk: Disk): readonly FileSystem[] {
  const allocated = disk.list('/').reduce((sum, path) => sum + (disk.attributes(path).allocatedBytes ?? 0), 0);
  // Only containers have mounts.
  const name = disk.mountPoints.length === 0 ? '/dev/sda1' : root.name;
  const found: FileSystem[] = [{ ...root, name, used: Math.min(root.size, root.used + Math.ceil(allocated / 1024)) }];
  for (const path of [...disk.mountPoints].sort()) {
    const { sizeBytes } = disk.attributes(path);
    if (sizeBytes === undefined) continue;
    found.push({ name: 'tmpfs', path, size: Math.floor(sizeBytes / 1024), used: Math.ceil(usedBytes(disk, path) / 1024) });
  }
  return found;
}

/** `39.2G` as busybox says it. */
function readable(kilobytes: number): string {
  if (kilobytes === 0) return '0';
  const units = ['K', 'M', 'G', 'T'];
  let value = kilobytes;
  let unit = 0;
  for (; value >= 1024 && unit < units.length - 1; unit++) value /= 1024;
  return `${value.toFixed(1)}${units[unit] ?? ''}`;
}

export const df: Program = simple('df', (host, args) => {
  const { flags, operands } = getopt(args, '');
  const all = fileSystems(host.disk);
  const holding = (path: string): FileSystem =>
    all.filter((each) => each.path === '/' || path === each.path || path.startsWith(`${each.path}/`)).at(-1) ?? root;
  const shown = operands.length === 0 ? all : operands.map((operand) => holding(absolutePath(host, operand)));
  const amount = flags.has('h') ? readable : String;
  const row = (cells: readonly string[]): string =>
    `${(cells[0] ?? '').padEnd(20)} ${(cells[1] ?? '').padStart(9)} ${(cells[2] ?? '').padStart(9)} ` +
    `${(cells[3] ?? '').padStart(9)} ${(cells[4] ?? '').padStart(4)} ${cells[5] ?? ''}\n`;
  host.output.write(row(['Filesystem', flags.has('h') ? 'Size' : '1K-blocks', 'Used', 'Available', 'Use%', 'Mounted on']));
  for (const { name, path, size, used } of shown)
    host.output.write(
      row([name, amount(size), amount(used), amount(size - used), `${size === 0 ? 0 : Math.ceil((used / size) * 100)}%`, path]),
    );
  return 0;
});

/** Prints one total for each path, as with -s. */
export const du: Program = simple('du', (host, args) => {
  const { flags, operands } = getopt(args, 'd:');
  let code = 0;
  for (const operand of operands.length === 0 ? ['.'] : operands) {
    const path = absolutePath(host, operand);
    const kilobytes = Math.ceil(usedBytes(host.disk, path) / 4096) * 4;
    if (exists(host.disk, path)) host.output.write(`${flags.has('h') ? readable(kilobytes) : kilobytes}\t${operand}\n`);
    else {
      host.output.error(`du: ${operand}: No such file or directory\n`);
      code = 1;
    }
  }
  return code;
});
