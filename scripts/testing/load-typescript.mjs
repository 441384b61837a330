// `node --import ./scripts/testing/load-typescript.mjs` lets Node import our .ts files. Node only
// strips types, and so can't load a constructor's parameter properties. The compiled files are cached
// in .cache/typescript/.
import { transformSync, version } from 'esbuild';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../../.cache/typescript/', import.meta.url));
const options = { loader: 'ts', target: 'node26', sourcemap: 'inline' };
const hashOf = (text) => createHash('sha1').update(text).digest('hex');

/** Empty if there is no such file, or if Windows refuses to open it while it's being replaced. */
function readCache(path) {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** Other workers read the cache concurrently, and must never see a partial file. */
function writeCache(path, text) {
  const draft = `${path}.${process.pid}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(draft, text);

  try {
    renameSync(draft, path);
  } catch {
    // Windows can't replace a file that another worker has open. That one compiles the same source.
    rmSync(draft, { force: true });
  }
}

/**
 * Each source file has one cache file, whose first line identifies the source that it was compiled
 * from.
 */
function compile(sourcefile) {
  const source = readFileSync(sourcefile, 'utf8');
  const stamp = `${hashOf(version + JSON.stringify(options) + source)}\n`;
  const path = folder + hashOf(sourcefile);
  const cached = readCache(path);
  if (cached.startsWith(stamp)) return cached.slice(stamp.length);

  const { code } = transformSync(source, { ...options, sourcefile });
  writeCache(path, stamp + code);
  return code;
}

function load(url, context, nextLoad) {
  // The bundlers import JSON without the import attribute that Node requires.
  if (url.endsWith('.json'))
    return nextLoad(url, { ...context, importAttributes: { type: 'json' } });
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  return { format: 'module', source: compile(fileURLToPath(url)), shortCircuit: true };
}

registerHooks({ load });
