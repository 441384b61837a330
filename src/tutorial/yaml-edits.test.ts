import { expect, test } from 'vitest';
import { mergeFragment } from './yaml-edits.ts';

const file = `# How many
replicas: 1
image:
  name: web
  tag: "1"
limits: {}
env:
  - name: A
    value: a
args:
  - -v
`;

test.each([
  ['replicas: 3', 'replicas: 1', 'replicas: 3'],
  ['image:\n  tag: "2"', 'tag: "1"', 'tag: "2"'],
  ['image:\n  pull: Always', 'tag: "1"', 'tag: "1"\n  pull: Always'],
  ['limits:\n  cpu: 1', 'limits: {}', 'limits:\n  cpu: 1'],
  ['env:\n- name: A\n  value: b', 'value: a', 'value: b'],
])('%j changes only its own fields', (fragment, before, after) =>
  expect(mergeFragment(file, fragment)).toBe(file.replace(before, after)),
);

test.each([
  ['a field without its parent', file, 'tag: "2"'],
  ['a field that skips a level', 'a:\n  b:\n    c: 1', 'a:\n  c: 2'],
  ['a new item', file, 'env:\n- name: B'],
  ['an item without a name', file, 'args: [-q]'],
  ['another type', file, 'image: web:2'],
  ['an ellipsis', file, 'replicas: ...'],
  ['a syntax error', file, 'image: ['],
  ['several documents', `${file}---\n${file}`, 'replicas: 3'],
  ['a template', 'a: {{ .Values.a }}\nb: 1', 'b: 2'],
])('%s is ambiguous', (_, text, fragment) => expect(mergeFragment(text, fragment)).toBeUndefined());

test('other values stay as they were written', () => {
  const rest =
    'defaultMode: 0400\nb: 1.10\nc: 0x1F\nd: 1e3\ne: on\nf: ~\ng:\nh: 12345678901234567890\ni: +1\nj: "1"\n';
  expect(mergeFragment(`mode: "a"\n${rest}`, 'mode: 0644')).toBe(`mode: 0644\n${rest}`);
});
