// Bundles the npm package's command, library and declarations into build/node/. Dependencies are bundled too, so installing needs nothing
// else.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';
import ts from 'typescript';

const outdir = 'build/node';
const library = 'src/session/bridge/library/index.ts';
const common = { bundle: true, platform: 'node', target: 'node20', logLevel: 'error' };

rmSync(outdir, { recursive: true, force: true });
await build({
  ...common,
  entryPoints: { index: library, worker: 'src/session/bridge/library/worker.ts', terrarium: 'src/session/cli/terrarium.ts' },
  outdir,
  format: 'esm',
  splitting: true,
  banner: { js: 'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);' },
});
// Jest loads CommonJS.
await build({
  ...common,
  entryPoints: [library],
  outfile: `${outdir}/index.cjs`,
  format: 'cjs',
  define: { 'import.meta.url': '__url' },
  banner: { js: 'const __url = require("node:url").pathToFileURL(__filename).href;' },
});
const { outputText } = ts.transpileDeclaration(readFileSync(library, 'utf8'), {});
for (const name of ['index.d.ts', 'index.d.cts']) writeFileSync(`${outdir}/${name}`, outputText);
