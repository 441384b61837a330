// Download sizes: for the first picture, for a running cluster, and for the worker's deferred code.
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

type Manifest = Readonly<
  Record<string, { readonly file: string; readonly imports?: readonly string[] }>
>;

export function measureChunks(): Record<string, number> {
  // `npm run build` shows the bundler's warnings. Only errors matter here.
  execFileSync('npm', ['run', '-s', 'build', '--', '--logLevel', 'error'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });

  const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8')) as Manifest;
  const first = new Set<string>();
  const add = (key: string): void => {
    if (first.has(key)) return;
    first.add(key);
    manifest[key]?.imports?.forEach(add);
  };

  add('index.html');

  const assets = readdirSync('dist/assets');
  const named = (pattern: RegExp): readonly string[] =>
    assets.filter((name) => pattern.test(name)).map((name) => `assets/${name}`);

  return {
    firstChunkGzipKiB: gzipKiB([...first].map((key) => (manifest[key] as Manifest[string]).file)),
    workerChunkGzipKiB: gzipKiB(named(/^simulation-.*\.js$/)),
    toolsChunkGzipKiB: gzipKiB(named(/^deferred-modules-.*\.js$/)),
  };
}

function gzipKiB(files: readonly string[]): number {
  if (files.length === 0) throw new Error('the build has no such file');
  return files.reduce(
    (total, file) => total + gzipSync(readFileSync(`dist/${file}`), { level: 9 }).length / 1024,
    0,
  );
}
