import { expect, it } from 'vitest';
import type { Effect } from '../../judge/effects/effect.ts';
import { subjectOf, type View } from './views.ts';

const pod = 'Pod/shop/web-1';
const write = { event: 7, actor: 'user', data: { type: 'write', key: '/registry/a' } } as Effect;
const start = {
  pod: { metadata: { namespace: 'shop', name: 'web-1' } },
  data: { type: 'kubelet.container-started' },
} as Effect;

it.each<[View, string, Effect | undefined, object | undefined]>([
  ['life', pod, start, { name: 'life', pod: 'shop/web-1' }],
  ['life', 'Deployment/shop/web', start, undefined],
  ['loop', 'Deployment/shop/web', start, { name: 'loop', ref: 'Deployment/shop/web' }],
  ['change', pod, write, { name: 'change', key: '/registry/a', event: 7, actor: 'user' }],
  ['change', pod, start, undefined],
  ['config', 'Secret/shop/a', start, { name: 'config', ref: 'Secret/shop/a', pod: 'shop/web-1' }],
  ['config', 'Secret/shop/a', undefined, { name: 'config', ref: 'Secret/shop/a' }],
  [{ name: 'clocks', sinceMs: 1 }, 'Node//w1', write, { name: 'clocks', sinceMs: 1, node: 'w1' }],
  [{ name: 'match', objects: [] }, pod, write, { name: 'match', objects: [] }],
])('the view %j of %s', (view, object, record, subject) => {
  expect(subjectOf(view, object, record)).toEqual(subject);
});

it("draws the step's object, even if a view names another", () => {
  // @ts-expect-error A view has no field for an object.
  const view: View = { name: 'loop', ref: 'Job/shop/other' };
  expect(subjectOf(view, 'Job/shop/own')).toEqual({ name: 'loop', ref: 'Job/shop/own' });
});
