import { expect, it } from 'vitest';
import type { ObjectRecord, PodRecord } from '#scene/record/records.ts';
import { lacksPods } from './current-health.ts';

const owner = { kind: 'ReplicaSet', name: 'hello-1', uid: 'set' };
const byIndex = <T>(records: readonly object[]) =>
  new Map(records.map((record, at) => [String(at), record as T]));

it.each([
  [3, ['ready', 'ready', 'ready'], false],
  [4, ['ready', 'ready', 'ready'], true],
  [3, ['ready', 'ready', 'pending'], true],
  [2, ['ready', 'ready', 'terminating'], false],
])('a Deployment of %i with the pods %j lacks some: %s', (wantedPods, marks, expected) => {
  const objects = byIndex<ObjectRecord>([
    { owner: null, wantedPods },
    { owner, wantedPods },
  ]);
  const pods = byIndex<PodRecord>([
    ...marks.map((mark) => ({ owner, mark })),
    { owner: null, mark: 'ready' },
  ]);

  expect(lacksPods({ objects, pods })).toBe(expected);
});
