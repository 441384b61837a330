// Tests that running applications are laid out without overlaps, and that no connection crosses a
// card.
import { expect, it } from 'vitest';
import { deriveGraph } from '#scene/apps/derive-graph.ts';
import { applicationIn } from '#scene/apps/testing/situations.ts';
import { layOutApps } from './layout.ts';
import { expectTidyLayout, type } from './testing/tidy-layout.ts';

const { spaces } = deriveGraph(applicationIn('healthy'));

it('keeps the full card of a single workload within a phone', () => {
  const room = { width: 366, height: 280 };
  const single = spaces.filter(({ name }) => name === 'single');
  const { detail, width } = layOutApps(type, single, { room, detail: undefined, isOpen: {} });
  expect([detail, width]).toEqual(['full', room.width]);
});

it.each(['shop', 'notes', 'blog', 'ticket-shop', 'voting-app'])('lays out %s', (namespace) =>
  expectTidyLayout(spaces.filter(({ name, isSystem }) => isSystem || name === namespace)),
);
