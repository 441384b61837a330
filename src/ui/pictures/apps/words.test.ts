// Tests the text on a pod's tile and on a card's Service.
import { expect, it } from 'vitest';
import type { Card, Pill } from '#scene/model/apps/graph.ts';
import { say as sayIn } from '#scene/tell/story/testing/words.ts';
import { type } from './testing/tidy-layout.ts';
import { badgeWord, healthWords, podWord } from './words.ts';

it.each([
  ['Error', 0, 'pod.failed'],
  ['Error', 2, 'pod.crashing'],
  ['CrashLoopBackOff', 1, 'pod.crashing'],
  ['ImagePullBackOff', 0, 'pod.noImage'],
])('calls %s after %i restarts %s', (status, restarts, word) => {
  const pod = {
    id: '',
    ref: '',
    name: 'a',
    node: 'w1',
    mark: 'failing',
    verdict: 'failing',
    status,
    restarts,
  } as const;
  expect(podWord(type.say, pod)).toBe(word);
});

it.each([
  [undefined, 'Service web :31761'],
  ['NodePort', 'NodePort web :31761'],
])('names a Service of the public type %s "%s"', (publicType, word) => {
  const service = { name: 'web', port: 31761, publicType } as Pill;
  expect(badgeWord(service, { name: 'web' } as Card, [service])).toBe(word);
});

it('counts the pods that are down, which the workload is not', () => {
  const pod = (verdict: string) => ({ mark: 'ready', verdict, node: 'w1' });
  const pods = [pod('ready'), pod('down'), pod('ready')];
  const card = { health: 'impaired', ready: 2, wanted: 3, sets: [{ pods }] } as unknown as Card;
  const say: typeof type.say = (sentence) => sayIn('en', sentence);
  expect(healthWords(say, card)[0]).toBe('2 of 3 · 1 down');
});

it.each([
  [[], 'no pods'],
  [[{ verdict: 'terminating', node: 'w1' }], 'terminating'],
])('says of a workload that is scaled to zero and has the pods %j: %s', (pods, expected) => {
  const card = { health: 'stopped', ready: 0, wanted: 0, sets: [{ pods }] } as unknown as Card;
  expect(healthWords((sentence) => sayIn('en', sentence), card)).toEqual([expected]);
});
