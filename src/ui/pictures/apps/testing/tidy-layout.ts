// Invariants that every application layout must satisfy.
import { expect } from 'vitest';
import type { Space } from '#scene/model/apps/graph.ts';
import { layOutApps } from '../layout.ts';
import type { Rect } from '../place-graph.ts';
import type { Typesetting } from '../shapes.ts';

/** Assumes eight pixels per character. */
export const type: Typesetting = {
  say: ({ key }) => key.replace('apps:', ''),
  measure: (text: string) => text.length * 8,
};
const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Asserts that no two cards overlap, and that no connection runs through a card. */
export function expectTidyLayout(spaces: readonly Space[]): void {
  for (const detail of ['full', 'compact', undefined] as const) {
    const { nodes, wires } = layOutApps(type, spaces, {
      room: { width: 1000, height: 700 },
      detail,
      isOpen: {},
    });
    expect(nodes.length).toBeGreaterThan(1);
    expect(
      nodes.flatMap((a) =>
        nodes.flatMap((b) => (a !== b && overlap(a, b) ? `${a.key} ${b.key}` : [])),
      ),
    ).toEqual([]);

    // A curve stays within the bounding box of its two points.
    const crossings = wires.flatMap(({ wire, points }) =>
      points.slice(1).flatMap((to, at) => {
        const from = points[at] ?? to;
        const span = {
          x: Math.min(from.x, to.x),
          y: Math.min(from.y, to.y),
          width: Math.abs(to.x - from.x),
          height: Math.abs(to.y - from.y),
        };
        const others = nodes.filter(
          ({ node, badges }) =>
            ![node, ...badges].some(({ ref }) => ref === wire.from || ref === wire.to),
        );

        return others.flatMap((node) =>
          overlap(span, node) ? `${wire.id} through ${node.key}` : [],
        );
      }),
    );
    expect(crossings).toEqual([]);
  }
}
