// Tests that `terrarium export` replaces only its own files.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { exportPage } from './export.ts';

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'export-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

test('a second export replaces the first, and keeps the files of the site', () => {
  const site = folderWith({ 'mine.txt': '' });
  exportPage(folderWith({ 'embed.js': '1', 'old.js': '' }), site);
  exportPage(folderWith({ 'embed.js': '2' }), site);
  expect(readdirSync(site).sort()).toEqual(['.terrarium-export.json', 'embed.js', 'mine.txt']);
  expect(readFileSync(join(site, 'embed.js'), 'utf8')).toBe('2');
});

test('it leaves out what a static host never serves', () => {
  const site = folderWith({});
  const names = ['embed.js', 'embed.js.br', 'embed.js.gz', 'serve.mjs'];
  exportPage(folderWith(Object.fromEntries(names.map((name) => [name, '']))), site);
  expect(readdirSync(site).sort()).toEqual(['.terrarium-export.json', 'embed.js']);
});

test("it writes nothing if a file isn't ours, or has been edited", () => {
  const build = folderWith({ 'embed.js': '', 'index.html': 'ours' });
  const site = folderWith({ 'index.html': 'theirs' });
  expect(() => exportPage(build, site)).toThrow('overwrite your files: index.html');
  expect(readdirSync(site)).toEqual(['index.html']);

  exportPage(build, join(site, 'terrarium'));
  writeFileSync(join(site, 'terrarium/embed.js'), 'edited');
  expect(() => exportPage(build, join(site, 'terrarium'))).toThrow('your files: embed.js');
});
