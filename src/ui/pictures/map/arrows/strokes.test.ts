import { expect, it } from 'vitest';
import { createTopology } from '#cluster/presets.ts';
import { verbatim } from '#text/text.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import { chooseFit, roomIn } from '../layout/fit.ts';
import { bottom } from '../layout/geometry.ts';
import { layoutMap } from '../layout/layout.ts';
import { columnOf } from '../motion/routes.ts';
import { content } from '../testing/literals.ts';
import { noDiagram } from './diagram.ts';
import { badgeAbove } from './obstacles.ts';
import { routeArrows } from './strokes.ts';

const [kubelet, server] = ['part:w2-k8s/kubelet', 'part:m1-k8s/kube-apiserver'];
const discRadius = 8;

function layOutOnPhone(isOn: boolean) {
  const machines = createTopology('ha', {}).machines.map((plan): MachineRecord => ({
    table: 'machine',
    id: `machine:${plan.name}`,
    zone: 'default',
    on: isOn || plan.name !== 'w2-k8s',
    images: [],
    ...plan,
  }));
  const [drawn, pane] = [content(machines, []), { width: 380, height: 420 }];
  return layoutMap(drawn, roomIn(pane, 1), chooseFit(drawn, pane));
}

it('gives an arrow one route, even if it is both lit and labeled', () => {
  const stage = { layout: layOutOnPhone(true), podsByElementId: new Map(), scrollY: 0 };
  const arrow = { text: verbatim(''), lost: false, from: kubelet, to: server } as const;
  const diagram = { lit: [{ chapter: undefined, arrows: [arrow] }], labeled: [arrow], faint: [] };
  expect(routeArrows(diagram, stage)).toHaveLength(1);
});

it.each([true, false])("on a phone, a cross is below its node's badge (power: %s)", (isOn) => {
  const layout = layOutOnPhone(isOn);
  const node = columnOf(layout, 'w2-k8s')!;

  const lost = { text: verbatim(''), lost: true };
  for (const arrow of [
    { ...lost, from: kubelet, to: server, isSilence: true },
    { ...lost, from: server, to: kubelet },
  ] as const) {
    const stage = { layout, podsByElementId: new Map(), scrollY: 0 };
    const [route] = routeArrows({ ...noDiagram, faint: [arrow] }, stage);
    const { y } = route!.strokes.at(-1)!.line.at(-1)!;

    expect(y - discRadius).toBeGreaterThan(bottom(badgeAbove(node)));
    expect(y + discRadius).toBeLessThan(node.y + node.headerHeight);
  }
});
