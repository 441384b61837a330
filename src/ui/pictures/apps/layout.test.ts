// Real applications are laid out without overlaps, and no wire runs through a card.
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { example, Workbench } from '#scene/apps/testing/workbench.ts';
import { layOutApps } from './layout.ts';
import type { Rect } from './place-graph.ts';
import type { Type } from './shapes.ts';

const type = {
  t: (key: string) => key,
  measure: (text: string) => text.length * 8,
} as unknown as Type;
const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function check(text: string): void {
  const bench = new Workbench();
  bench.apply(text);
  bench.wait(20);
  const { spaces } = bench.apps();
  for (const detail of ['full', 'compact'] as const) {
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
    // A curve stays within the box of its two points.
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

it('keeps the full card of a single workload within a phone', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment web --image=nginx --replicas=4');
  const room = { width: 366, height: 280 };
  const spaces = bench.apps().spaces.filter(({ isSystem }) => !isSystem);
  const { detail, width } = layOutApps(type, spaces, { room, detail: undefined, isOpen: {} });
  expect([detail, width]).toEqual(['full', room.width]);
});

it.each(['shop', 'notes', 'blog'])('lays out the example %s', (name) => check(example(name)));

for (const name of ['online-boutique', 'voting-app']) {
  const path = `../shared/manifests/${name}.yaml`;
  it.skipIf(!existsSync(path))(`lays out ${name}`, () => check(readFileSync(path, 'utf8')));
}
