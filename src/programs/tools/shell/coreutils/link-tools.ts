// ln, readlink and realpath.
import { readOptions } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import { absolutePath, exists, isFile, isFolder } from '../files.ts';
import { simple } from './applet.ts';

export function makeLink({ disk }: Host, path: string, linkTo: string): void {
  disk.remove(path);
  disk.write(path, '');
  disk.setAttributes(path, { linkTo });
}

/** Resolves the links in a path's folders, but not a link at its end. */
export function entryPathOf({ disk }: Host, path: string): string {
  const slash = path.lastIndexOf('/');
  return disk.realPath(path.slice(0, slash) || '/').replace(/\/$/, '') + path.slice(slash);
}

export const isRealFolder = ({ disk }: Host, path: string): boolean =>
  disk.readLink(path) === undefined && !isFile(disk, path) && isFolder(disk, path);

/** Without -s it copies the file, because the disk has no hard links. */
const ln = simple('ln', (host, args) => {
  const { disk, output } = host;
  const { flags, operands } = readOptions(args, 's|symbolic f|force n T');
  const name = operands.length > 1 ? (operands.at(-1) as string) : '.';
  const goal = absolutePath(host, name);
  const isInside =
    isFolder(disk, goal) &&
    !flags.has('T') &&
    !(flags.has('n') && disk.readLink(goal) !== undefined);

  const fail = (subject: string, why: string): number => {
    output.error(`ln: ${subject}: ${why}\n`);
    return 1;
  };

  if (operands.length === 0) return fail('missing operand', 'give a target and a name');
  for (const target of operands.slice(0, Math.max(1, operands.length - 1))) {
    const path = isInside
      ? absolutePath(host, `${goal}/${/[^/]*(?=\/*$)/.exec(target)?.[0] ?? ''}`)
      : goal;
    if (!flags.has('f') && (exists(disk, path) || disk.readLink(path) !== undefined))
      return fail(name, 'File exists');
    if (target === '') return fail(name, 'No such file or directory');
    if (isRealFolder(host, path)) return fail(name, 'cannot overwrite directory');
    if (
      isFile(disk, path) &&
      flags.has('s') &&
      disk.realPath(target.startsWith('/') ? target : `${path}/../${target}`) ===
        entryPathOf(host, path)
    )
      return fail(name, `'${target}' and '${name}' are the same file`);
    if (flags.has('s')) makeLink(host, path, target);
    else if (isFile(disk, absolutePath(host, target)))
      disk.write(path, disk.read(absolutePath(host, target)));
    else return fail(target, 'No such file or directory');
  }

  return 0;
});

/** The path with links resolved; undefined if its folder does not exist. */
function realPathOf(host: Host, operand: string): string | undefined {
  const path = host.disk.realPath(absolutePath(host, operand));
  return isFolder(host.disk, path.slice(0, path.lastIndexOf('/')) || '/') ? path : undefined;
}

const readlink = simple('readlink', (host, args) => {
  const { flags, operands } = readOptions(args, 'f e m n');
  const follows = flags.has('f') || flags.has('e') || flags.has('m');
  const found = operands.map((each) =>
    follows ? realPathOf(host, each) : host.disk.readLink(absolutePath(host, each)),
  );
  for (const path of found)
    if (path !== undefined) host.output.write(flags.has('n') ? path : `${path}\n`);
  return found.includes(undefined) ? 1 : 0;
});

const realpath = simple('realpath', (host, args) => {
  let code = 0;
  for (const operand of readOptions(args, '').operands) {
    const path = realPathOf(host, operand);
    if (path === undefined) {
      host.output.error(`realpath: ${operand}: No such file or directory\n`);
      code = 1;
    } else host.output.write(`${path}\n`);
  }

  return code;
});

export const linkTools: readonly Program[] = [ln, readlink, realpath];
