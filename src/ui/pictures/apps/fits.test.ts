// Tests that a large application fits on a small screen.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { layOutApps } from './layout.ts';
import { type } from './testing/tidy-layout.ts';

it('fits fifteen workloads in five rows into 1280x720, and folds what they all call', () => {
  const rows = [['front'], ['shop', 'admin'], ['cart', 'search', 'orders', 'users']];
  rows.push(['stock', 'payment', 'mail', 'index'], ['stock-db', 'payment-db', 'users-db']);

  const bench = new Workbench();
  for (const [at, row] of [...rows, ['collector']].entries())
    for (const [column, name] of row.entries()) {
      const callees = (rows[at + 1] ?? []).filter((_, each) => each % row.length === column);
      const hosts = [...callees, 'collector'].map((host) => `http://${host}`).join(' ');
      bench.run(`kubectl create deployment ${name} --image=example.com/${name} -- run ${hosts}`);
      bench.run(`kubectl expose deployment ${name} --port=80`);
    }

  const room = { width: 1240, height: 520 };
  const { nodes, wires, hubWires } = layOutApps(type, bench.apps().spaces, {
    room,
    detail: undefined,
    isOpen: {},
  });
  expect(nodes).toHaveLength(15);
  expect(
    nodes.filter((each) => each.x + each.width > room.width || each.y + each.height > room.height),
  ).toEqual([]);
  expect(nodes.flatMap(({ node, callers }) => (callers ? [[node.name, callers]] : []))).toEqual([
    ['collector', 14],
  ]);
  expect([wires.length, hubWires.length]).toEqual([13, 14]);
});

it('gives the room that is left to the card that has the most to show', () => {
  const bench = new Workbench();
  for (const [name, callee] of Object.entries({ web: 'api', api: 'cache', cache: 'localhost' })) {
    bench.run(`kubectl create deployment ${name} --image=example.com/${name}`);
    bench.run(`kubectl set env deployment/${name} NAME=${callee} 'URL=http://$(NAME):80'`);
    bench.run(`kubectl expose deployment ${name} --port=80`);
  }

  bench.run('kubectl scale deployment api --replicas=3');

  const options = { room: { width: 900, height: 460 }, detail: undefined, isOpen: {} };
  const { nodes, wires } = layOutApps(type, bench.apps().spaces, options);
  expect(Object.fromEntries(nodes.map(({ node, detail }) => [node.name, detail]))).toEqual({
    web: 'compact',
    api: 'full',
    cache: 'compact',
  });
  // Both addresses are built from another variable.
  expect(wires).toHaveLength(2);
});

it('ends arrows with long labels on their Service', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80');
  for (const name of ['orders', 'customers', 'invoices'])
    bench.run(`kubectl create ingress ${name} --rule=/api/v1/internal/${name}=web:80`);
  for (const detail of ['full', 'compact'] as const) {
    const { wires } = layOutApps(type, bench.apps().spaces, {
      room: { width: 1200, height: 600 },
      detail,
      isOpen: {},
    });
    const hits = wires
      .filter(({ wire }) => wire.kind === 'route')
      .map(({ points, target }) => {
        const x = points.at(-1)?.x ?? 0;
        return x > target.x && x < target.x + target.width;
      });
    expect(hits).toEqual([true, true, true]);
  }
});
