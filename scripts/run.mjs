// Runs a TypeScript entry point in Node by bundling it to .cache/ first, because Node's type stripping
// can't load parameter properties. Packages stay external.
// `node scripts/run.mjs src/server/cli/serve.ts --preset ha`
import { build } from 'esbuild';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [entry, ...rest] = process.argv.slice(2);
if (entry === undefined) {
  console.error('usage: node scripts/run.mjs <entry.ts> [arguments]');
  process.exit(2);
}

// A fresh clone has no generated sources yet.
if (!existsSync('src/api/generated/core-v1.ts'))
  execFileSync(process.execPath, ['scripts/generate/generate-api.mjs'], { stdio: 'ignore' });

// One output file per entry and process, so that several can run concurrently while the sources
// change.
const name = createHash('sha1').update(resolve(entry)).digest('hex').slice(0, 8);
const outfile = resolve(`.cache/run/${name}-${process.pid}.mjs`);
await build({
  entryPoints: [entry],
  outfile,
  bundle: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  packages: 'external',
  // Node can't find the named exports of this package's CommonJS build.
  alias: { gifenc: './node_modules/gifenc/dist/gifenc.esm.js' },
  sourcemap: 'inline',
  logLevel: 'error',
});
process.on('exit', () => rmSync(outfile, { force: true }));
process.argv = [process.argv[0], outfile, ...rest];
await import(pathToFileURL(outfile).href);
