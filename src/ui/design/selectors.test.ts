// Chromium keeps one list of everything that any `:has()` rule can style. Whenever a node is added
// below an element that some `:has()` tests, it restyles the descendants that are on that list.
// One rule like `.a:has(.b) > :first-child` therefore restyles the whole page for every dot and key.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from '#test/testing/files.ts';

/** Reduces `:has(…)` to `:has`, and drops everything else that can hold a space or a comma. */
function withoutArguments(selectors: string): string {
  const shorter = selectors.replaceAll(/\([^()]*\)|\[[^\]]*\]/g, '');
  return shorter === selectors ? selectors : withoutArguments(shorter);
}

/** The selectors with `:has()` that style some other element, and don't name it by a class. */
function findBroadSelectors(sheet: string): readonly string[] {
  const lists = sheet.replaceAll(/\/\*.*?\*\//gs, '').match(/[^{};]+(?=\{)/g) ?? [];
  const selectors = lists.flatMap((list) => withoutArguments(list).split(','));

  return selectors.flatMap((selector) => {
    const compounds = selector.trim().split(/[\s>+~]+/);
    const subject = compounds.pop() ?? '';
    const isBroad = compounds.some((each) => each.includes(':has')) && !subject.includes('.');
    return isBroad ? [selector.trim()] : [];
  });
}

it.each([
  ['.a:has(.b) > :first-child {}', 1],
  ['.c, .a:has(> :nth-child(7)) b {}', 1],
  ["@media (width > 1px) { .a:has([data-b='c d']) li {} }", 1],
  ['.a:has(.b, .c) .d {}', 0],
  ['.a > span:has(~ .b small) {}', 0],
])('finds the broad selectors in %s', (sheet, count) => {
  expect(findBroadSelectors(sheet)).toHaveLength(count);
});

const sheets = filesBelow('src/ui')
  .filter((name) => name.endsWith('.css'))
  .map((name) => readFileSync(`src/ui/${name}`, 'utf8'));

it('has no :hover rule for touch screens, where it would stay on after a tap', () => {
  const unguarded = sheets.join('').replaceAll(/^( *)@media \(hover: hover\).*?^\1\}/gms, '');
  expect(unguarded.match(/.*:hover.*/g)).toBeNull();
});

it('has no :has() rule that restyles the whole page', () => {
  expect(sheets.length).toBeGreaterThan(0);
  expect(sheets.flatMap(findBroadSelectors)).toEqual([]);
});
