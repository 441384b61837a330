import { expect, it } from 'vitest';
import type { NetChange } from '#scene/judge/goals/changes.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { inEnglish } from '../testing/in-english.ts';
import { typed } from '../testing/typed.ts';
import {
  findManagedTarget,
  findRepeatedSelector,
  findOverridden,
  findSwappedPair,
} from './misconceptions.ts';

const records = [
  { table: 'pod', name: 'etcd-m', isStatic: true, owner: null },
  { table: 'pod', name: 'bare', owner: null },
  { table: 'pod', name: 'web-1-a', owner: { kind: 'ReplicaSet', name: 'web-1', uid: 'rs' } },
  { table: 'object', kind: 'ReplicaSet', uid: 'rs', owner: { kind: 'Deployment', name: 'web' } },
  { table: 'object', kind: 'HorizontalPodAutoscaler', name: 'web', uid: 'hpa' },
] as unknown as SceneRecord[];

it.each([
  [
    'pod "etcd-m" deleted',
    '`etcd-m` only mirrors a static pod, so deleting it doesn’t stop the container.',
  ],
  [
    'pod "web-1-a" deleted',
    'The Deployment `web` manages that pod, and its job is to replace missing ones.',
  ],
  [
    'deployment.apps/web scaled',
    'The HPA `web` controls its target’s replica count, and can override one that you set.',
  ],
  ['pod "bare" deleted', ''],
  ['deployment.apps/blog scaled', ''],
])('says who will undo %j', (output, expected) => {
  expect(inEnglish(findOverridden(output, records))).toBe(expected);
});

it('finds a name with its two parts reversed', () => {
  expect(inEnglish(findSwappedPair('curl shop.web', ['curl web.shop']))).toBe(
    'The two parts of `shop.web` are in the wrong order. Replace `shop.web` with `web.shop`.',
  );
  expect(findSwappedPair('curl web.shop', ['curl web.shop'])).toBeUndefined();
});

it.each([
  ['kubectl get pods -l app=web -l env=test', true],
  ['k delete pods --selector=app=web -l env=test', true],
  ['kubectl get pods -l app=web,env=test', false],
  ['kubectl get pods -l app=web | wc -l ', false],
  ['kubectl get pods -l app=web; kubectl get pods -l env=test', false],
])('notices a repeated selector in %j: %s', (line, isRepeated) => {
  expect(findRepeatedSelector(line) !== undefined).toBe(isRepeated);
});

it.each([
  ['web-7d4b9c6f5d-x2k9p', true],
  ['web-test', false],
  ['web-canary-7d4b9c6f5d-x2k9p', false],
])('takes %s for a pod of the Deployment web: %s', (name, isManaged) => {
  const web = { what: 'changed', kind: 'Deployment', namespace: 'default', name: 'web' };
  const turn = typed(`kubectl edit pod ${name}`, { output: `pod/${name} edited` });
  expect(findManagedTarget(turn, [web as NetChange]) !== undefined).toBe(isManaged);
});
