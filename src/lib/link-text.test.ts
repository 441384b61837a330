import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { decodeLinkText, encodeLinkText } from './link-text.ts';

const texts = Array.from({ length: 500 }, (_, n) =>
  JSON.stringify(Array.from({ length: 40 }, (_each, at) => n * at * 7919)),
);
const pack = (text: string) => deflateSync(strToU8(text), { level: 9 });
const unpack = (link: string) => strFromU8(inflateSync(decodeLinkText(link) as Uint8Array));

test('a link ends in a letter or a digit, and opens', () => {
  for (const text of texts) {
    const link = encodeLinkText(pack(text));
    expect(link).toMatch(/[A-Za-z0-9]$/);
    expect(unpack(link)).toBe(text);
  }
});

test('an older link opens, also after Markdown has dropped its last underscore', () => {
  const older = texts.map((text) => ({
    text,
    link: Buffer.from(pack(text)).toString('base64url'),
  }));
  expect(older.filter(({ link }) => link.endsWith('_')).length).toBeGreaterThan(5);

  for (const { text, link } of older) {
    expect(unpack(link)).toBe(text);
    expect(unpack(link.replace(/_+$/, ''))).toBe(text);
  }
});
