// Tests the pure parts of Files: which uploads are accepted, and which line a field is on.
import { strToU8, Zip, ZipPassThrough, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import {
  differingLines,
  findObject,
  lineOf,
  objectAt,
  objectsIn,
} from '#scene/draw/apps/manifest-lines.ts';
import { limits, readIncoming, TooMuch, type Incoming } from './incoming.ts';

const file = (name: string, bytes: Uint8Array): Incoming => ({
  name,
  size: bytes.length,
  bytes: async () => bytes,
});

test('a zip file is unpacked, and what cannot come in is named', async () => {
  const text = strToU8('a: 한\n');
  const large = new Uint8Array(limits.fileBytes + 1);
  const zip = zipSync({
    'a/b.yaml': text,
    'a/.git/HEAD': text,
    'a/.env': text,
    '../c': text,
    'a/large': large,
    'a/d.png': Uint8Array.of(0x89),
  });
  const { files, leftOut } = await readIncoming([
    file('a.zip', zip),
    file('torn.zip', zip.slice(0, 50)),
  ]);
  expect(files).toEqual([{ name: 'a/b.yaml', text: 'a: 한\n' }]);
  expect(leftOut.map(({ name, why }) => `${name} ${why}`)).toEqual([
    '../c unreadable',
    'a/large large',
    'a/.env private',
    'a/d.png binary',
    'torn.zip unreadable',
  ]);
});

test('backslashes in a zip file separate folders', async () => {
  const text = strToU8('a');
  const zip = zipSync({ 'w\\': new Uint8Array(), 'w\\QQ\\w.yaml': text, '..\\c': text });
  expect(await readIncoming([file('a.zip', zip)])).toMatchObject({
    files: [{ name: 'w/QQ/w.yaml', text: 'a' }],
    leftOut: [{ name: '../c', why: 'unreadable' }],
  });
});

/** Makes every entry of a zip file's directory claim that it unpacks to ten bytes. */
function understated(zip: Uint8Array): Incoming {
  const bytes = Buffer.from(zip);
  for (let at = 0; (at = bytes.indexOf('PK\x01\x02', at + 1)) > 0;)
    bytes.writeUInt32LE(10, at + 24);
  return file('a.zip', bytes);
}

test('a zip file that understates its sizes is refused', async () => {
  const text = new Uint8Array(limits.fileBytes).fill(97);
  const stored = zipSync({ a: text, b: text, c: text }, { level: 0 });
  await expect(readIncoming([understated(stored)]).then(() => 'read')).rejects.toThrow(TooMuch);

  expect(await readIncoming([understated(zipSync({ a: text }, { level: 1 }))])).toMatchObject({
    files: [],
    leftOut: [{ name: 'a.zip', why: 'unreadable' }],
  });
});

test('a zip file is refused if its local headers understate the size too', async () => {
  const zip = Buffer.from(zipSync({ a: new Uint8Array(limits.fileBytes) }, { level: 1 }));
  zip.writeUInt32LE(10, 22);
  expect((await readIncoming([understated(zip)])).leftOut).toEqual([
    { name: 'a.zip', why: 'unreadable' },
  ]);
});

test('a streamed zip file may contain another archive', async () => {
  const parts: Uint8Array[] = [];
  const zip = new Zip((_, part) => parts.push(part));
  const contents = {
    'app.jar': zipSync({ 'a.yaml': strToU8('inner') }),
    'a.yaml': strToU8('outer'),
  };

  for (const [name, bytes] of Object.entries(contents)) {
    const entry = new ZipPassThrough(name);
    zip.add(entry);
    entry.push(bytes, true);
  }

  zip.end();
  expect(await readIncoming([file('a.zip', Buffer.concat(parts))])).toMatchObject({
    files: [{ name: 'a.yaml', text: 'outer' }],
    leftOut: [{ name: 'app.jar', why: 'binary' }],
  });
});

test('an entry that the directory does not list is ignored', async () => {
  const hidden = Buffer.from(zipSync({ 'a.yaml': strToU8('hidden') }));
  const zip = Buffer.concat([
    hidden.subarray(0, hidden.indexOf('PK\x01\x02')),
    zipSync({ 'a.yaml': strToU8('listed') }),
  ]);
  expect((await readIncoming([file('a.zip', zip)])).files).toEqual([
    { name: 'a.yaml', text: 'listed' },
  ]);
});

test.each([
  ['UTF-8', Buffer.from('한글').toString('latin1')],
  ['CP949', '\xc7\xd1\xb1\xdb'],
])('a Korean name in %s needs no flag', async (_, name) => {
  const placeholder = 'x'.repeat(name.length);
  const plain = Buffer.from(zipSync({ [placeholder]: strToU8('a') })).toString('latin1');
  const zip = Buffer.from(plain.replaceAll(placeholder, name), 'latin1');
  expect((await readIncoming([file('a.zip', zip)])).files).toEqual([{ name: '한글', text: 'a' }]);
});

test('the archive of a chart comes in, although it is no text', async () => {
  const { files } = await readIncoming([file('a-1.0.0.tgz', Uint8Array.of(0x1f, 0x8b, 0))]);
  expect(files.map(({ name }) => name)).toEqual(['a-1.0.0.tgz']);
});

test('too many files are refused as a whole', async () => {
  const many = Array.from({ length: limits.files + 1 }, (_, at) =>
    file(`${at}.yaml`, strToU8('a')),
  );
  await expect(readIncoming(many)).rejects.toBeInstanceOf(TooMuch);
});

test.each([
  ['venv/lib/python3.12/site-packages/a/', 'r/venv'],
  ['env/bin/', 'r/env'],
  ['web/node_modules/a/node_modules/', 'r/web/node_modules'],
  ['api/vendor/k8s.io/', 'r/api/vendor'],
])('the packages in %s are skipped and named, however many there are', async (folder, named) => {
  const marker = { 'r/env': 'pyvenv.cfg', 'r/api/vendor': 'modules.txt' }[named] ?? 'a';
  const names = [
    ...Array.from({ length: 2000 }, (_, at) => `r/${folder}${at}.py`),
    `${named}/${marker}`,
    'r/vendor/redis.yaml',
  ];
  const zip = zipSync(Object.fromEntries(names.map((name) => [name, strToU8('a')])));

  for (const upload of [names.map((name) => file(name, strToU8('a'))), [file('r.zip', zip)]])
    expect(await readIncoming(upload)).toMatchObject({
      files: [{ name: 'r/vendor/redis.yaml' }],
      leftOut: [],
      dependencies: [named],
    });
});

test('UTF-16 needs a byte order mark, and no other encoding is guessed', async () => {
  const text = 'a: 한\r\n';
  const little = Buffer.from(`\ufeff${text}`, 'utf16le');
  const { files, leftOut } = await readIncoming([
    file('little.yaml', little),
    file('big.yaml', Buffer.from(little).swap16()),
    file('utf8.yaml', Buffer.from(`\ufeff${text}`)),
    file('bare.yaml', little.subarray(2)),
    file('latin.yaml', Buffer.from('a: é', 'latin1')),
  ]);
  expect(files.map((each) => each.text)).toEqual([text, text, `\ufeff${text}`]);
  expect(leftOut.map(({ why }) => why)).toEqual(['encoding', 'encoding']);
});

const objects = objectsIn(`kind: Service
metadata: {name: web, namespace: shop}
---
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: a
    - name: B
      ports:
        - containerPort: 0
`);

test('a field leads to its line, and a line to its object', () => {
  const pod = findObject(objects, 'Pod/default/web');
  expect(pod && lineOf(pod, ['spec', 'containers', 1, 'ports'])).toBe(11);
  expect(pod && lineOf(pod, ['spec', 'containers', 0, 'image'])).toBe(9);
  expect(findObject(objects, 'Service/default/web')).toBeUndefined();
  expect([2, 4].map((line) => objectAt(objects, line)?.kind)).toEqual(['Service', 'Pod']);
  expect(objectsIn('a: [')).toEqual([]);
});

test('only the lines that the stored object contradicts differ from it', () => {
  const containers = [
    { name: 'a', image: 'default' },
    { name: 'b', ports: [{ protocol: 'TCP' }] },
  ];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default' },
    spec: { containers },
  };
  expect(objects.map((object) => differingLines(object, [pod]))).toEqual([[], [10]]);
});

test("a folder leaves its keys behind, and a zip file cannot replace the laptop's settings", async () => {
  const text = strToU8('a');
  const { files, leftOut } = await readIncoming([
    file('a/prod.env', text),
    file('a/id_rsa', text),
    file('a/deploy', strToU8(['-----BEGIN', 'PRIVATE KEY-----'].join(' '))),
    file('a.zip', zipSync({ '.kube/config': text })),
    file('chosen.env', text),
  ]);
  expect(files.map(({ name }) => name)).toEqual(['chosen.env']);
  expect(leftOut.map(({ why }) => why)).toEqual(Array(4).fill('private'));
});
