// Examples of slips and their repairs. `lesson/slips.test.ts` tries them in every lesson's manifests.
import { expect, it } from 'vitest';
import { withRepair } from '#lesson/tutor/repairs.ts';
import { checkAndRepair, findRepair } from './repair.ts';

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: tickets
spec:
  containers:
    - name: tickets
      image: httpd:2.4
      command: [sleep, "3"]
`;

const settings = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  COLOR: green\n';

it.each([
  ['image: httpd', 'image:httpd', 'space', 8],
  ['  name: tickets', '  name:tickets', 'space', 4],
  ['COLOR: green', 'COLOR:green', 'space', 16],
  ['"3"', '3', 'quote', 9],
  ['"3"', '"3”', 'curly', 9],
  ['"3"', '"3', 'unclosed', 9],
  ['image: httpd', 'image = httpd', 'equals', 8],
  ['COLOR: green', 'COLOR=green', 'equals', 16],
  ['kind: Pod', 'kind: pod', 'spelling', 2],
  ['containers', 'container', 'spelling', 6],
  ['containers:', 'containers', 'colon', 6],
  ['- name', '  name', 'dash', 7],
  ['  image', '- image', 'stray-dash', 8],
  ['  image', 'image', 'indent', 8],
  ['  name: tickets', '\tname: tickets', 'tab', 4],
])('restores %j from %j', (right, wrong, slip, line) => {
  const original = `${pod}---\n${settings}`.replace(/ {6}command.*\n/, (command) =>
    slip === 'stray-dash' ? '' : command,
  );

  expect(findRepair(original.replace(right, wrong))).toMatchObject({
    slip,
    line,
    corrected: original.split('\n')[line - 1],
  });
});

it.each([
  ['no space after any colon', pod.replaceAll(/(name|image): /g, '$1:'), [4, 7, 8]],
  ['tabs throughout', settings.replaceAll('  ', '\t'), [4, 6]],
  ['two different slips', pod.replace('image: ', 'image:').replace('Pod', 'pod'), [8, 2]],
  ['two numbers', pod.replace('"3"', '3, 4'), [9, 9]],
])('leads through %s, one line at a time', (_, slipped, expected) => {
  const lines: number[] = [];
  let text = slipped;
  for (let repair = findRepair(text); repair !== undefined; repair = findRepair(text)) {
    lines.push(repair.line);
    text = withRepair(text, repair);
  }

  expect([lines, checkAndRepair(text).problems]).toEqual([expected, []]);
});

it.each([
  ['is valid', pod],
  ['lacks a line', pod.replace('  name: tickets\n', '')],
  // Both a pod and a container have `resources`.
  ['has two repairs', `${pod}    resources:\n        limits: {cpu: 1}\n`],
  ['is huge', pod.replace('image: ', 'image:') + '      # a comment\n'.repeat(300)],
])('offers nothing for a manifest that %s', (_, text) => {
  expect(findRepair(text)).toBeUndefined();
});

it('searches only the document with the error, and keeps the problems of the others', () => {
  const text = `${`${settings}---\n`.repeat(100)}${pod.replace('name: ', 'name:')}---\nkind: Pod\n`;

  expect(checkAndRepair(text).problems).toMatchObject([
    { repair: { line: 704 } },
    { message: 'apiVersion is missing' },
  ]);
});

it('reports what pasting has done instead of the errors that follow from it', () => {
  expect(checkAndRepair(pod + settings).problems).toMatchObject([
    { severity: 'error', line: 10, repair: { cause: 'no-separator', isEnough: true } },
  ]);
});

it('warns of curly quotes that are valid, after the errors that have another cause', () => {
  const text = settings.replace('green', '“1”').replace('name', 'nme');
  expect(checkAndRepair(text).problems.at(-1)).toMatchObject({ severity: 'warning', line: 6 });
  expect(checkAndRepair(text).problems[0]).toMatchObject({ kind: 'unknown-field-near' });
});
