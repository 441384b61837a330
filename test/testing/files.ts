// Lists the repository's files in the same way on every system.
import { readdirSync } from 'node:fs';

/** Finder and Explorer leave these in any folder that they show. */
const isStray = (name: string): boolean =>
  /^(\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/.test(name);

/** The files in and below a folder, sorted, as paths from that folder with forward slashes. */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !isStray(name))
    .flatMap((entry) =>
      entry.isDirectory()
        ? filesBelow(`${folder}/${entry.name}`).map((path) => `${entry.name}/${path}`)
        : entry.name,
    )
    .sort();
}
