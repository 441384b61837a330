// Tests how outputs are cut, and which changes make a recording stale.
import { expect, it } from 'vitest';
import { cutOutput, findDifference } from './output-files.ts';

const recorded = `## look
$ kubectl get pods -o wide
  web-64bf787f5f-58tds   1/1   Running   2 (4s ago)   15s   10.244.1.2   w1-k8s
$ kubectl describe pod
  Tolerations: unreachable for 300s
`;

it.each([
  ['58tds', 'x5zpb'],
  ['15s', '2m8s'],
  ['4s ago', '9s ago'],
  ['10.244.1.2', '10.244.1.17'],
])('stays fresh if %s becomes %s', (before, after) => {
  expect(findDifference(recorded, recorded.replace(before, after))).toBeUndefined();
});

it.each([
  ['Running', 'Pending'],
  ['1/1', '0/1'],
  ['web', 'api'],
  ['w1-k8s', 'w2-k8s'],
  ['300s', '30s'],
  ['describe', 'get'],
  ['## look', '## other'],
  ['300s\n', '300s\n$ ls\n'],
])('is stale if %j becomes %j', (before, after) => {
  expect(findDifference(recorded, recorded.replace(before, after))).toBeDefined();
});

it('cuts a long output to the wanted line and its heading', () => {
  const text = `${'Field: value\n'.repeat(12)}Events:\n  Pulled\n  BackOff\n  Started\n`;
  expect(cutOutput(text, ['BackOff'])).toBe('…\nEvents:\n…\n  BackOff\n…');
});
