// Checks the rules that apply to every typed text and its Korean. The compiler has already checked
// the parameters of the English.
import { expect, it } from 'vitest';
import type { Template } from '#text/text.ts';
import { formatText } from '#text/formats.ts';
import { findGaps, findMistakes, updateEntries } from '../texts/compare.ts';
import { readEntries, toCatalog } from '../texts/po-file.ts';
import { findTexts } from './find-texts.ts';

const declared = findTexts();
const entries = updateEntries(declared, readEntries('ko'));
const korean = toCatalog(entries);
const texts = declared.map((text) => ({ ...text, ko: korean[text.key] }));
const formsOf = (template: Template | undefined): string[] =>
  typeof template === 'string' ? [template] : Object.values(template ?? {});
const valuesIn = (template: Template | undefined): string[] =>
  [
    ...new Set(
      formsOf(template)
        .join()
        .match(/(?<={{)\w+/g),
    ),
  ].sort();

it(`finds ${texts.length} texts`, () => {
  expect(texts.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['input.reboot', 'problem.refused.title']),
  );
});

it('gives the Korean every parameter that it uses', () => {
  expect(findMistakes(declared, entries)).toEqual([]);
});

it('ships every current translation', () => {
  const gaps = findGaps(entries).join('\n');
  expect(texts.filter(({ key, ko }) => ko === undefined && !gaps.includes(key))).toEqual([]);
});

it('gives each text a key of its own', () => {
  const keys = texts.map(({ key }) => key);
  expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([]);
});

it('has no empty text, plural form or key', () => {
  const isEmpty = (template: Template | undefined) =>
    formsOf(template).length === 0 || formsOf(template).includes('');
  const broken = texts.filter(
    ({ key, en, ko }) =>
      key.split('.').includes('') || isEmpty(en) || (ko !== undefined && isEmpty(ko)),
  );
  expect(broken).toEqual([]);
});

it('names only formats that exist', () => {
  for (const { key, en, ko } of texts)
    for (const form of [...formsOf(en), ...formsOf(ko)])
      expect(() => formatText({ en: form }, {}, 'en'), key).not.toThrow();
});

it('shows the same values in both languages, in actions', () => {
  for (const { key, file, en, ko } of texts)
    if (ko !== undefined && file.startsWith('src/actions/'))
      expect(valuesIn(ko), key).toEqual(valuesIn(en));
});

it('ends the Korean of hops and moments as a sentence, with a noun before each particle', () => {
  const hops = texts.filter(({ file }) =>
    /^src\/scene\/record\/(describe-event|moments)/.test(file),
  );
  expect(hops).not.toEqual([]);
  for (const { key, ko } of hops)
    for (const form of formsOf(ko)) {
      expect(form, key).toMatch(/요(\.|\?|:|\(| |$)|요$|[.:] \{\{\w+\}\}$/);
      expect(form, key).not.toMatch(/\}\}(이|가|은|는|을|를|와|과|로|으로)( |$)/);
    }
});

it('keeps the sentences of stories short, and ends the Korean ones as they should', () => {
  // `did` is a row of the summary's tree.
  const label = /^(letter|offer|beat|title|did)\.|\.did([A-Z]\w*)?$/;
  const told = texts.filter(
    ({ file, key }) =>
      /^src\/scene\/(tell\/story|judge\/(effects|attribution|find-blockers|diagnosis\/impact)|reason|record\/request\.ts)/.test(
        file,
      ) && !label.test(key),
  );
  expect(told.length).toBeGreaterThan(400);
  for (const { key, en, ko } of told) {
    const sentences = key.startsWith('end.')
      ? []
      : formsOf(en).flatMap((form) => form.split(/[.:?] /));
    for (const sentence of sentences)
      expect(sentence.split(' ').length, key).toBeLessThanOrEqual(16);
    // A program's own message may be quoted after the sentence.
    for (const form of formsOf(ko))
      expect(form, key).toMatch(/([요죠]|이에요\}\})(: `[^`]+`)?[.?]?$/);
  }
});
