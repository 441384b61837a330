// Tests that only the page's files are served, and that no request crashes the server.
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { pageServer } from './static-page.ts';

const folder = mkdtempSync(join(tmpdir(), 'static-page-'));
const server = createServer(pageServer(join(folder, 'dist')));

beforeAll(async () => {
  mkdirSync(join(folder, 'dist/assets'), { recursive: true });
  writeFileSync(join(folder, 'secret.txt'), 'secret');
  writeFileSync(join(folder, 'dist/index.html'), 'the page');
  writeFileSync(join(folder, 'dist/assets/a.js'), 'let a;');
  writeFileSync(join(folder, 'dist/assets/a.js.br'), brotliCompressSync('let a;'));
  writeFileSync(join(folder, 'dist/assets/a.js.gz'), gzipSync('let a;'));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterAll(async () => {
  server.close();
  // The last file may still be closing, and until then Windows can't delete its folder.
  await rm(folder, { recursive: true, maxRetries: 10 });
});

/** Send the raw path, because `fetch` would normalize it. */
function get(
  path: string,
  options: { readonly method?: string; readonly range?: string } = {},
): Promise<string> {
  const headers = options.range === undefined ? {} : { range: options.range };
  const { port } = server.address() as AddressInfo;
  return new Promise((resolve, reject) => {
    request(
      { host: '127.0.0.1', port, path, method: options.method ?? 'GET', headers, agent: false },
      (answer) => {
        let text = '';
        answer.on('data', (part: Buffer) => (text += part.toString()));
        answer.on('end', () =>
          resolve(`${answer.statusCode} ${answer.headers['content-type']} ${text}`),
        );
      },
    )
      .on('error', reject)
      .end();
  });
}

it('serves the files of the page with their types', async () => {
  expect(await get('/?preset=ha')).toBe('200 text/html;charset=utf-8 the page');
  expect(await get('/assets/a.js')).toBe('200 text/javascript let a;');
  expect(await get('/assets/a.js', { range: 'bytes=3-1' })).toBe('200 text/javascript let a;');
  expect(await get('/', { method: 'POST' })).toMatch(/^405 /);
});

it.each([
  '/%00',
  '/%zz',
  '/a\\..\\b',
  '/../secret.txt',
  '/%2e%2e/secret.txt',
  '/..%2fsecret.txt',
  '//',
  '/assets',
  `/${'a'.repeat(5000)}`,
])('answers %s, and goes on', async (path) => {
  const answer = await get(path);
  expect(answer).not.toContain('secret');
  expect(answer).toMatch(/^(404 |200 .* the page)/);
  expect(await get('/')).toContain('the page');
});

const urlOf = (path: string) => `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;

it.each([
  ['gzip, deflate, br', 'br'],
  ['gzip', 'gzip'],
  ['identity', null],
])('answers Accept-Encoding: %s with %s', async (accepted, encoding) => {
  const response = await fetch(urlOf('/assets/a.js'), { headers: { 'accept-encoding': accepted } });
  expect(response.headers.get('content-encoding')).toBe(encoding);
  expect(response.headers.get('vary')).toBe('Accept-Encoding');
  expect(await response.text()).toBe('let a;');
});

it.each([
  ['/assets/a.js', 'public, max-age=31536000, immutable'],
  ['/', 'no-cache'],
  ['/assets/missing.js', null],
])('serves %s with Cache-Control: %s', async (path, expected) => {
  expect((await fetch(urlOf(path))).headers.get('cache-control')).toBe(expected);
});
