import { expect, it } from 'vitest';
import { measure } from '#scene/judge/goals/measure.ts';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { inEnglish } from '../testing/in-english.ts';
import { describeBroken, describeNearMiss } from './open-goals.ts';

const pod = {
  table: 'pod',
  namespace: 'default',
  name: 'a',
  labels: { app: 'web' },
  node: 'w1',
  mark: 'ready',
  status: 'Running',
  restarts: 0,
  containers: [{ image: 'nginx:1' }],
};
const goal = {
  word: 'pods',
  namespace: 'default',
  selector: { app: 'web' },
  mark: 'ready',
  node: '',
  notNode: '',
  status: '',
  image: '',
  restarts: { op: '>=', value: 0 },
  count: { op: '=', value: 1 },
} satisfies CheckBody;

it.each([
  [
    { image: 'nginx:2' },
    {},
    'The pod `a` has the image `nginx:1`, so it doesn’t count toward the goal.',
  ],
  [{ node: 'w2' }, {}, 'The pod `a` is on `w1`, so it doesn’t count toward the goal.'],
  [{ notNode: 'w1' }, {}, 'The pod `a` is on `w1`, so it doesn’t count toward the goal.'],
  [{}, { mark: 'pending', status: 'Pending' }, 'The pod `a` isn’t ready. Its status is `Pending`.'],
  [{ count: { op: '=', value: 0 } }, {}, 'The pod `a` is still on `w1`.'],
  [{ count: { op: '=', value: 2 } }, {}, ''],
  [{ image: 'nginx:2', selector: {} }, {}, ''],
])('for the goal %j and the pod %j, says %j', (wanted, actual, expected) => {
  const body = { ...goal, ...wanted } as CheckBody;
  const view = { records: () => [{ ...pod, ...actual }] as unknown as SceneRecord[] };
  const { now } = measure(body, view);
  expect(inEnglish(describeNearMiss({ body, never: false, now }, view))).toBe(expected);
});

it('says what had to stay as it was', () => {
  const changed = (field: string) =>
    inEnglish(
      describeBroken({ body: goal, never: false, now: { kind: 'changed', value: 'Pod a', field } }),
    );
  expect(changed('spec')).toBe('`spec` in `Pod a` has changed, but this step has to keep it.');
  expect(changed('')).toBe('`Pod a` was deleted, but this step has to keep it.');

  const now = { kind: 'count', value: 3, comparison: { op: '<', value: 4 }, starting: 0 } as const;
  expect(inEnglish(describeBroken({ body: goal, never: true, now }))).toBe(
    'The number of ready `app=web` pods fell to 3.',
  );
  expect(describeBroken({ body: goal, never: false, now })).toBeUndefined();
});
