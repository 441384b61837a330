// Reads the files that a tutorial mentions, but never files outside its folder or its repository.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, posix, resolve, sep } from 'node:path';
import type { HomeFile } from '#actions/command.ts';
import { isChartArchive } from '#actions/home.ts';
import { textOfBytes } from '#lib/byte-text.ts';

const maxFiles = 500;
const maxBytes = 2 ** 20;

/** Reads the text file or packed chart with this name, or those in the folder with this name. */
export function readAuthorFiles(folder: string, wanted: string): HomeFile[] {
  const root = join(realpathSync(folder), sep);
  const files: HomeFile[] = [];
  const names = [wanted];
  for (const name of names) {
    const path = join(root, name);
    if (files.length === maxFiles) break;
    if (!existsSync(path) || !join(realpathSync(path), sep).startsWith(root)) continue;

    const stats = statSync(path);
    if (stats.isDirectory()) {
      for (const entry of readdirSync(path, { withFileTypes: true }))
        if (!entry.isSymbolicLink() && !/^\.|^node_modules$/.test(entry.name))
          names.push(posix.join(name, entry.name));
    } else if (stats.isFile() && stats.size <= maxBytes) {
      const text = textOfBytes(readFileSync(path));
      if (!text.includes('\0') || isChartArchive(name)) files.push({ name, text });
    }
  }

  return files;
}

/** Many labs give their paths from the root of the repository. Its hidden files stay private. */
export function readRepositoryFiles(folder: string, wanted: string): HomeFile[] {
  const path = resolve(folder);
  if (/(^|\/)\./.test(wanted) || dirname(path) === path) return [];

  return existsSync(join(path, '.git'))
    ? readAuthorFiles(path, wanted)
    : readRepositoryFiles(dirname(path), wanted);
}
