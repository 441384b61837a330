// Plays testdata/*.txt: actions, `----`, then the expected story. REWRITE=1 updates the
// expectation; read it aloud.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { playStory } from './testing/play.ts';
import { textsOf } from './testing/words.ts';

const folder = join(import.meta.dirname, 'testdata');
const only = process.env['STORY'] ?? '';

for (const name of readdirSync(folder).filter(
  (each) => each.endsWith('.txt') && each.startsWith(only),
)) {
  test(name.replace('.txt', '').replaceAll('-', ' '), () => {
    const path = join(folder, name);
    const text = readFileSync(path, 'utf8');
    const script = text.split('----\n')[0] as string;
    const played = `${script}----\n${playStory(script)}`;
    if (process.env['REWRITE'] !== undefined) writeFileSync(path, played);
    else expect(played).toBe(text);
    expect(played).not.toMatch(/(^|\s)!\w|\{\{/m);
    expect(played, 'a story ends with a conclusion').not.toMatch(/^\((over|goes on)\)$/m);
  });
}

describe('the texts', () => {
  const [en, ko] = [textsOf('en'), textsOf('ko')];

  it('are the same in both languages', () => {
    expect(Object.keys(ko).sort()).toEqual(Object.keys(en).sort());
  });

  it('use the same parameters', () => {
    const used = (text = '') =>
      [...new Set([...text.matchAll(/\{\{(\w+)/g)].map((match) => match[1]))].sort();
    for (const [key, text] of Object.entries(en))
      for (const name of used(ko[key]))
        expect(used(text).concat('count', 'pod', 'node', 'name', 'nodes'), key).toContain(name);
  });

  it('are short, and Korean sentences end as they should', () => {
    for (const [key, text] of Object.entries(en))
      if (!/^(end|letter|offer|beat|title)\./.test(key))
        expect(
          text.split(/[.:?] /).every((each) => each.split(' ').length <= 16),
          key,
        ).toBe(true);
    for (const [key, text] of Object.entries(ko))
      if (!/^(letter|offer|beat|title)\./.test(key))
        expect(text, key).toMatch(/([요죠]|이에요\}\})[.?]?$/);
  });
});
