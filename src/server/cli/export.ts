// `terrarium export DIR`: copies the built page into a site's public folder.
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';

/**
 * Lists the exported files with their hashes, so that the next export can identify which are ours.
 */
const recordName = '.terrarium-export.json';
/** Static hosts compress files themselves, and never serve our precompressed copies. */
const onlyForOurServer = /^\.|^serve\.mjs$|\.(br|gz)$/;
const usage = `terrarium export DIR   writes the static files into DIR, such as static/terrarium`;

function hashOf(path: string): string | undefined {
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() !== true) return undefined;
  return createHash('sha256').update(readFileSync(path)).digest('hex');
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => lstatSync(join(folder, name)).isFile())
    .map((name) => name.replaceAll('\\', '/'));
}

/** The files from the last export that haven't been modified. */
function findOurFiles(target: string): string[] {
  const path = join(target, recordName);
  if (!existsSync(path)) return [];

  const schema = v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.string()));
  const { success, output } = v.safeParse(schema, readFileSync(path, 'utf8'));
  if (!success) throw new Error(`${path} is damaged. Export into an empty folder.`);
  return listFiles(target).filter(
    (name) => name in output && output[name] === hashOf(join(target, name)),
  );
}

/**
 * Replaces an earlier export, and returns the number of files.
 * @throws before writing anything, if that would overwrite a file that we didn't write.
 */
export function exportPage(source: string, target: string): number {
  if (!existsSync(join(source, 'embed.js'))) throw new Error('Build the page first: npm run build');

  const names = listFiles(source).filter((name) => !onlyForOurServer.test(name));
  const hashes = Object.fromEntries(names.map((name) => [name, hashOf(join(source, name))]));
  const ours = findOurFiles(target);
  const conflicts = names.filter((name) => {
    const path = join(target, name);
    const exists = lstatSync(path, { throwIfNoEntry: false }) !== undefined;
    return exists && !ours.includes(name) && hashOf(path) !== hashes[name];
  });
  if (conflicts.length > 0)
    throw new Error(
      `Nothing was written, because it would overwrite your files: ${conflicts.join(', ')}\n` +
        `Use a separate folder, such as ${join(target, 'terrarium')}.`,
    );
  mkdirSync(target, { recursive: true });
  for (const name of ours) rmSync(join(target, name));
  for (const name of names) cpSync(join(source, name), join(target, name));
  writeFileSync(join(target, recordName), `${JSON.stringify(hashes, undefined, 2)}\n`);
  return names.length;
}

/** Returns the exit code. */
export function runExport(source: string, [target, ...rest]: readonly string[]): number {
  if (target === '--help' || target === '-h') {
    console.log(usage);
    return 0;
  }

  try {
    if (!target || target.startsWith('-') || rest.length > 0) throw new Error(usage);
    console.log(`Wrote ${exportPage(source, target)} files to ${target}.`);
    console.log('Add this to your pages, with the URL at which your site serves that folder:');
    console.log('  <script src="/terrarium/embed.js" data-run-blocks="article" defer></script>');
    return 0;
  } catch (error) {
    console.error((error as Error).message);
    return 2;
  }
}
