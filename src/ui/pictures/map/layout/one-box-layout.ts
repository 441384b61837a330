// Places a figure's control plane as one box, however many masters it has.
import type { MachineRecord } from '#scene/record/records.ts';
import { componentElementId } from '#scene/tell/story/story.ts';
import { tileIn, type ControlPlaneBand } from './control-plane-layout.ts';
import { bottom, bottomOf, leftOf, midX, right, rightOf, rounded } from './geometry.ts';
import { spread, type Box, type Edge, type Frame, type Tile } from './plan.ts';

const programs = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const heights = { header: 35, tile: 32, padding: 10 };
/** A narrower box also takes the space of the rows' labels, and packs its tiles closely. */
const roomyWidth = 400;

export function layoutOneBox(masters: readonly MachineRecord[], frame: Frame): ControlPlaneBand {
  const [first = '', ...others] = masters.map(({ name }) => name);
  const isRoomy = frame.width - frame.side >= roomyWidth;
  const { x, inset, gap } = isRoomy
    ? { x: frame.side, inset: 8, gap: 18 }
    : { x: 0, inset: 4, gap: 6 };
  const box: Box = {
    id: 'one-box',
    kind: 'one-box',
    machines: [first, ...others],
    headerHeight: heights.header,
    x,
    y: 2,
    w: frame.width - x,
    h: heights.header + heights.tile + heights.padding,
  };

  const places = spread(x + inset, right(box) - inset, programs.length, gap, Infinity);
  const tiles = programs.map((program, at) => ({
    ...tileIn(box, program, { x, w: 0, ...places[at], y: box.y + heights.header, h: heights.tile }),
    standsFor: box.machines.map((machine) => componentElementId(machine, program)),
  }));

  // The scheduler's messages pass below the controllers.
  const [etcd, api, controllers, scheduler] = tiles as readonly Tile[] as [Tile, Tile, Tile, Tile];
  const turn = { x: right(api) - 14, y: bottom(box) + 3 };
  const below = [
    bottomOf(scheduler),
    { ...turn, x: midX(scheduler) },
    turn,
    { ...turn, y: bottom(api) },
  ];
  const edges: Edge[] = [
    { from: api, to: etcd, line: [leftOf(api), rightOf(etcd)], kind: 'passing' },
    { from: controllers, to: api, line: [leftOf(controllers), rightOf(api)], kind: 'passing' },
    { from: scheduler, to: api, line: rounded(below, 5), kind: 'passing' },
  ];

  const exits = [{ tile: api, line: [bottomOf(api), { x: midX(api), y: bottom(box) }] }];
  return { boxes: [box], tiles, edges, height: bottom(box), headings: [], exits };
}
