// `node --import ./scripts/load-typescript.mjs` lets Node import .ts files, which Node 20 cannot do
// by itself.
import { transform } from 'esbuild';
import { readFile } from 'node:fs/promises';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

// Node runs the hook in a thread of its own, which imports this file again.
if (isMainThread) register(import.meta.url);

export async function load(url, context, nextLoad) {
  // The bundlers import JSON without the attribute that Node asks for.
  if (url.endsWith('.json'))
    return nextLoad(url, { ...context, importAttributes: { type: 'json' } });
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  const sourcefile = fileURLToPath(url);
  const { code } = await transform(await readFile(sourcefile), {
    loader: 'ts',
    target: 'node20',
    sourcefile,
    sourcemap: 'inline',
  });
  return { format: 'module', source: code, shortCircuit: true };
}
