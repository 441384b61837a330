// Plays testdata/*.txt: actions, `----`, then the expected story. REWRITE=1 updates the expected
// output; read it aloud.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playStory } from './testing/play.ts';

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

test.each([
  ['60s kubectl get pod missing', 'failed with exit code 1: 60s kubectl get pod missing'],
  ['60s {do: reboot}', 'machine'],
  ['60s {do: reboot, machine: w9-k8s}', 'machine'],
])('a script stops at the setup line %s', (line, error) => {
  expect(() => playStory(`default seed 1\n${line}\n61s kubectl get nodes`)).toThrow(error);
});
