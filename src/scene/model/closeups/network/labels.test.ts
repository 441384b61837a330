// The labels close-up: which pods and which of their labels match a selector.
import { expect, it } from 'vitest';
import { labelsModel } from './labels.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

function select(selector: string) {
  const history = new LiteralHistory()
    .pod('a', { metadata: { labels: { app: 'web', tier: 'front', 'pod-template-hash': 'x' } } })
    .pod('b', { metadata: { labels: { app: 'web', tier: 'back' } } })
    .pod('c')
    .pod('elsewhere', { metadata: { namespace: 'other' } })
    .pod('leaving', { metadata: { deletionTimestamp: '1970-01-01T00:00:30Z' } });

  return labelsModel(history.snapshot(), { name: 'labels', namespace: 'shop', selector });
}

it.each([
  ['', 4],
  ['app=web', 2],
  ['app=web,tier=back', 1],
  ['app=db', 0],
])('"%s" matches %i of the four pods', (selector, found) => {
  expect(select(selector)).toMatchObject({ found, total: 4 });
});

it('marks the labels that match', () => {
  expect(select('tier=back')?.pods.shown).toMatchObject([
    { isFound: false, labels: [{ isAskedFor: false }, { text: 'tier=front', isAskedFor: false }] },
    { isFound: true, labels: [{ isAskedFor: false }, { text: 'tier=back', isAskedFor: true }] },
    { isFound: false, labels: [] },
    { isFound: false, labels: [] },
  ]);
});

it("shows a controller's label if the selector names it", () => {
  expect(select('pod-template-hash=x')?.pods.shown[0]?.labels).toHaveLength(3);
});

it('needs a valid selector', () => {
  expect(select('app in (')).toBeUndefined();
});
