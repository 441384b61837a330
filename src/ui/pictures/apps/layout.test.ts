// Tests that running applications are laid out without overlaps, and that no connection crosses a
// card.
import { expect, it } from 'vitest';
import { deriveGraph } from '#scene/draw/apps/derive-graph.ts';
import { applicationIn } from '#scene/draw/apps/testing/situations.ts';
import { layOutApps } from './layout.ts';
import { expectTidyLayout, type } from './testing/tidy-layout.ts';
import { placeGraph } from './place-graph.ts';
import { barTop, mark, seatPods, tile } from './shapes.ts';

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

it("leaves a gap between a card's pods and their bar", () => {
  const bottoms = spaces
    .flatMap(({ nodes }) => nodes.filter((node) => 'sets' in node))
    .flatMap((card) => [seatPods(card, 120), seatPods(card, 480)])
    .flatMap(({ slots, isTiles }) => slots.map(({ y }) => y + (isTiles ? tile.height : mark.size)));

  expect(barTop - Math.max(...bottoms)).toBeGreaterThanOrEqual(4);
});

it('narrows a row whose boxes all call something', () => {
  const ids = ['a', 'b', 'c', 'd'];
  const boxes = ['front', ...ids, ...ids.map((id) => `${id}-db`)].map((id) => ({
    id,
    width: 180,
    height: 60,
  }));
  const link = (from: string, to: string) => ({ id: to, from, to, labelWidth: 0 });
  const links = ids.flatMap((id) => [link('front', id), link(id, `${id}-db`)]);

  expect(placeGraph(boxes, links, 640, false).width).toBeLessThanOrEqual(640);
});
