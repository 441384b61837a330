// The `test` and `[` builtins.
import { absolutePath, contentText, exists, isFile, isFolder } from './files.ts';
import type { Shell } from './shell-api.ts';

export function test(shell: Shell, args: readonly string[]): boolean {
  const or = args.indexOf('-o');
  if (or > 0 && args.length > 3)
    return test(shell, args.slice(0, or)) || test(shell, args.slice(or + 1));

  const and = args.indexOf('-a');
  if (and > 0 && args.length > 3)
    return test(shell, args.slice(0, and)) && test(shell, args.slice(and + 1));
  if (args[0] === '!' && args.length > 1) return !test(shell, args.slice(1));

  const [a = '', b = '', c = ''] = args;
  const path = (text: string): string => absolutePath(shell.host, text, shell.cwd);
  if (args.length === 0) return false;
  if (args.length === 1) return a !== '';
  if (args.length === 2) {
    if (b === '') return a === '-z';
    if (/^-[eLhfbdsrwxS]$/.test(a) && !exists(shell.host.disk, path(b)))
      if (shell.guesses?.mayExist(path(b)) === true) shell.guesses.guess(b);
    switch (a) {
      case '-n':
        return b !== '';
      case '-z':
        return b === '';
      case '-v':
        return shell.get(b) !== undefined;
      case '-e':
        return exists(shell.host.disk, path(b));
      case '-L':
      case '-h':
        return shell.host.disk.readLink(path(b)) !== undefined;
      case '-f':
        return (
          isFile(shell.host.disk, path(b)) &&
          shell.host.disk.attributes(path(b)).isBlockDevice !== true
        );
      case '-b':
        return shell.host.disk.attributes(path(b)).isBlockDevice === true;
      case '-d':
        return !isFile(shell.host.disk, path(b)) && isFolder(shell.host.disk, path(b));
      case '-s':
        return (contentText(shell.host.disk, path(b)) ?? '') !== '';
      case '-r':
        return exists(shell.host.disk, path(b)) && shell.host.disk.mayRead(path(b));
      case '-w':
      case '-x':
        return exists(shell.host.disk, path(b));
      case '-t':
        return false;
    }

    return false;
  }

  switch (b) {
    case '=':
    case '==':
      return a === c;
    case '!=':
      return a !== c;
    case '-eq':
      return Number(a) === Number(c);
    case '-ne':
      return Number(a) !== Number(c);
    case '-lt':
      return Number(a) < Number(c);
    case '-le':
      return Number(a) <= Number(c);
    case '-gt':
      return Number(a) > Number(c);
    case '-ge':
      return Number(a) >= Number(c);
    case '<':
      return a < c;
    case '>':
      return a > c;
  }

  return false;
}
