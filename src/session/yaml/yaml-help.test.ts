// Tests what the editor says about a field.
import { expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import { explainYaml } from './yaml-help.ts';

const explain = (line: string, word: string) =>
  explainYaml(
    `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n${line}`,
    6,
    line.indexOf(word) + 2,
  );

it.each([
  ['nginx', 'Always'],
  ['nginx:1.28', 'IfNotPresent'],
])('gives the default that %s would get', (image, value) => {
  const help = explain(`  - {image: "${image}", imagePullPolicy: Never}`, 'imagePull');
  expect(help).toMatchObject({ name: 'imagePullPolicy', type: 'string' });
  expect(help?.lines.at(-1)?.params).toEqual({ value });
});

it('describes a field in text that does not parse, but not a value or a comment', () => {
  const [description] = explain('  - {image: nginx, ', 'image')!.lines;
  expect(formatText(description!.text, {}, 'ko')).toMatch(/요\.$/);
  expect(explain('  - name: image:1', 'image')).toBeUndefined();
  expect(explain('  - name: a # image: b', 'image')).toBeUndefined();
});
