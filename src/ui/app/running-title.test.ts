import { expect, it } from 'vitest';
import { requestsIdOf, type PodRecord, type SceneRecord } from '#scene/record/records.ts';
import { object, pod } from '../pictures/map/testing/literals.ts';
import { SceneStore } from '../store/mirror/scene-store.ts';
import { countServingPods } from './running-title.ts';

const nowMs = 100_000;

/** One pod for each time of a latest answer. */
function count(answersMs: readonly number[], failed = 0, last: Partial<PodRecord> = {}) {
  const pods = answersMs.flatMap((answeredMs, at): SceneRecord[] => [
    pod(`p${at}`, 'w1', { labels: { app: 'web' }, ...(at === answersMs.length - 1 && last) }),
    {
      table: 'requests',
      id: requestsIdOf(`pod:p${at}`),
      answered: 9,
      failed: 0,
      isFailing: false,
      answeredMs,
    },
  ]);
  const seconds = [{ atMs: nowMs, ok: 5, failed, meanMs: 1 }];

  const scene = new SceneStore();
  scene.restart([
    ...pods,
    object('Service', 'web', { selector: { app: 'web' } }),
    {
      table: 'traffic',
      id: 'traffic:a',
      name: 'a',
      target: 'web.default:80',
      ratePerSecond: 5,
      seconds,
    },
  ]);

  return countServingPods(scene.state);
}

it('counts only the pods that have answered lately', () => {
  expect(count([nowMs, nowMs])).toEqual({ name: 'web', reached: 2, count: 2 });
  expect(count([nowMs, 1000])).toEqual({ name: 'web', reached: 1, count: 2 });
});

it('says nothing while a request fails, or a pod is down', () => {
  expect(count([nowMs, nowMs], 1)).toBeUndefined();
  expect(count([nowMs, nowMs], 0, { actual: 'down' })).toBeUndefined();
});
