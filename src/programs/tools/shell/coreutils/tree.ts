// tree, which courses use to show a chart or a Kustomize folder.
import { readOptions } from '#client/options.ts';
import { absolutePath, entriesOf, isFolder } from '../files.ts';
import { simple } from './applet.ts';

const counted = (count: number, one: string, many: string): string =>
  `${count} ${count === 1 ? one : many}`;

export const tree = simple('tree', (host, args) => {
  const { flags, values, operands } = readOptions(args, 'a L=');
  const maxDepth = Number(values.get('L') ?? Infinity);
  let [folders, files, code] = [0, 0, 0];

  function draw(folder: string, indent: string, depth: number): void {
    const entries =
      depth > maxDepth
        ? []
        : entriesOf(host.disk, folder).filter((entry) => flags.has('a') || !entry.startsWith('.'));
    folders++;
    for (const entry of entries) {
      const [name, isLast] = [entry.replace(/\/$/, ''), entry === entries.at(-1)];
      host.output.write(`${indent}${isLast ? '└──' : '├──'} ${name}\n`);
      if (name === entry) files++;
      else draw(absolutePath(host, name, folder), `${indent}${isLast ? ' ' : '│'}   `, depth + 1);
    }
  }

  for (const operand of operands.length === 0 ? ['.'] : operands) {
    const path = absolutePath(host, operand);
    const isReadable = isFolder(host.disk, path);
    host.output.write(isReadable ? `${operand}\n` : `${operand}  [error opening dir]\n`);
    if (isReadable) draw(path, '', 1);
    else code = 2;
  }

  host.output.write(
    `\n${counted(folders, 'directory', 'directories')}, ${counted(files, 'file', 'files')}\n`,
  );

  return code;
});
