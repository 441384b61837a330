// A Vite plugin that writes `.br` and `.gz` files beside the assets, for `server/static-page.ts`
// and any other host that serves precompressed files.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Plugin } from 'vite';

const compressible = /^assets\/.*\.(js|css|ttf)$/;
/**
 * Brotli's best quality, 11, would slow every build down, and only our own server would benefit.
 * The package and the release leave these files out, and GitHub Pages compresses by itself.
 */
const params = { [constants.BROTLI_PARAM_QUALITY]: 6 };

async function compress(folder: string, name: string): Promise<void> {
  const path = join(folder, name);
  const content = await readFile(path);
  await writeFile(`${path}.br`, await promisify(brotliCompress)(content, { params }));
  await writeFile(`${path}.gz`, await promisify(gzip)(content));
}

export const precompress = (): Plugin => ({
  name: 'precompress',
  async writeBundle({ dir = 'dist' }, bundle) {
    const names = Object.keys(bundle).filter((name) => compressible.test(name));
    await Promise.all(names.map((name) => compress(dir, name)));
  },
});
