// Checks that both languages have every text, and use the same plural forms.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formatText } from '#actions/formats.ts';
import { filesBelow } from '#test/testing/files.ts';

function keysOf(texts: object, prefix = ''): string[] {
  return Object.entries(texts).flatMap(([key, value]) =>
    typeof value === 'object' ? keysOf(value, `${prefix}${key}.`) : prefix + key,
  );
}

const read = (language: string, file: string) =>
  keysOf(JSON.parse(readFileSync(`${import.meta.dirname}/${language}/${file}`, 'utf8')));

it.each(filesBelow(`${import.meta.dirname}/en`))('%s has the same keys in Korean', (file) => {
  const [en, ko] = [read('en', file), read('ko', file)];
  // A single Korean text may cover every count.
  const withoutCount = (keys: string[]) =>
    new Set(keys.map((key) => key.replace(/_(one|other)$/, '')));
  expect(withoutCount(ko)).toEqual(withoutCount(en));
  expect(
    ko.filter((key) => key.endsWith('_other') && !ko.includes(key.replace(/other$/, 'one'))),
  ).toEqual([]);
});

it('chooses a Korean text by its count', () => {
  const text = { en: '', ko: { zero: '없음', one: '하나뿐', other: '{{count}}대' } };
  expect([0, 1, 3].map((count) => formatText(text, { count }, 'ko'))).toEqual([
    '없음',
    '하나뿐',
    '3대',
  ]);
});
