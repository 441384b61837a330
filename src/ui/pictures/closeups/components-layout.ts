// Positions the boxes, lines and labels of the components close-up. All lengths are in em.
import type { Component, ComponentName, ComponentsModel } from '#scene/closeups/components.ts';

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}
type Point = readonly [x: number, y: number];

const boxHeight = 3.1;
const podHeight = 2.4;
const podGap = 0.4;
/** The distance between the tops of two rows of components. */
const rowPitch = 5.4;
const titleHeight = 2.7;
const arrowLength = 0.7;

const box = (left: number, top: number, width: number, height = boxHeight): Box => ({
  left,
  top,
  width,
  height,
});
const rightOf = ({ left, width }: Box): number => left + width;
const bottomOf = ({ top, height }: Box): number => top + height;
const centerOf = ({ left, width }: Box): number => left + width / 2;

function wideControlPlane(width: number) {
  const center = width * 0.485;
  const row = titleHeight + rowPitch;
  return {
    frame: box(7.8, 0, width - 7.8, row + boxHeight + 1.5),
    kubectl: box(0, row, 6.1),
    'kube-scheduler': box(center - 12.4, titleHeight, 11),
    'kube-controller-manager': box(center + 0.6, titleHeight, 14.3),
    'kube-apiserver': box(center - 5.7, row, 11.4),
    etcd: box(width * 0.8 - 1.4, row, width * 0.2),
  };
}

/** kubectl moves to the top, and its line passes between the scheduler and the controller manager. */
function narrowControlPlane(width: number) {
  const center = width * 0.39;
  const top = boxHeight + 0.8;
  const row = top + titleHeight + rowPitch;
  return {
    frame: box(0, top, width, titleHeight + rowPitch + boxHeight + 1),
    kubectl: box(center - 3, 0, 6),
    'kube-scheduler': box(0.5, top + titleHeight, center - 1),
    'kube-controller-manager': box(center + 0.5, top + titleHeight, width - center - 1),
    'kube-apiserver': box(center - 5, row, 10),
    etcd: box(width - 6, row, 5.5),
  };
}

function layOutWorker({ left, top, width }: Box, podRows: number, isNarrow: boolean) {
  const [padding, gap, share] = isNarrow ? [0.4, 0.3, 0.42] : [1, 1.5, 0.5];
  const inner = width - 2 * padding;
  const kubelet = box(left + padding, top + titleHeight, (inner - gap) * share);
  const proxy = box(rightOf(kubelet) + gap, kubelet.top, inner - gap - kubelet.width);
  const containerd = box(
    kubelet.left,
    kubelet.top + rowPitch + 0.3,
    isNarrow ? inner : kubelet.width,
  );
  const podsHeight = podRows * (podHeight + podGap);
  const pods = isNarrow
    ? box(kubelet.left, bottomOf(containerd) + podGap, inner, podsHeight)
    : box(proxy.left - 0.5, containerd.top + podGap, proxy.width + 0.5, podsHeight);
  const frame = box(left, top, width, bottomOf(pods) + padding - top);
  return { frame, kubelet, 'kube-proxy': proxy, containerd, pods };
}

export function layOutComponents(model: ComponentsModel, width: number) {
  const isNarrow = width < 44;
  const controlPlane = isNarrow ? narrowControlPlane(width) : wideControlPlane(width);
  const top = bottomOf(controlPlane.frame) + (isNarrow ? 2.5 : 4.2);
  const gap = isNarrow ? 0.5 : 1.4;
  const podRows = Math.max(1, ...model.workers.map(({ pods }) => pods.length));
  const workers = model.workers.map((worker, at) => {
    const column = box((at * (width + gap)) / 2, top, (width - gap) / 2);
    return { worker, ...layOutWorker(column, podRows, isNarrow) };
  });

  function boxOf({ machine, program }: Component): Box {
    const boxes: Partial<Record<ComponentName, Box>> =
      workers.find(({ worker }) => worker.machine === machine) ?? controlPlane;

    return boxes[program] ?? controlPlane.frame;
  }

  /** The top-left or top-right corner of a connection's label, clear of every line. */
  function labelAt(from: Component, to: Component) {
    const start = boxOf(from);
    const below = bottomOf(start) + 0.55;
    if (to.program === 'containerd') return { left: centerOf(start) + 0.9, top: below };
    if (to.program === 'etcd') return { right: 1.4, top: start.top - 1.7 };
    if (from.program === 'kubectl') return { left: rightOf(start) + 2.2, top: start.top };
    if (from.program === 'kube-scheduler')
      return { right: width - centerOf(start) + 0.5, top: below };
    if (from.program === 'kube-controller-manager')
      return { left: centerOf(start) + 0.5, top: below };
    return start.left < width / 2 ? { left: 0, top: top - 3.6 } : { right: 0, top: top - 3.6 };
  }

  const height = bottomOf((workers[0] ?? controlPlane).frame);
  return { isNarrow, height, controlPlane: controlPlane.frame, workers, boxOf, labelAt };
}

function endsOf(from: Box, to: Box): { start: Point; end: Point; direction: Point } {
  if (from.top === to.top) {
    const y = from.top + from.height / 2;
    if (from.left < to.left)
      return { start: [rightOf(from), y], end: [to.left, y], direction: [1, 0] };
    return { start: [from.left, y], end: [rightOf(to), y], direction: [-1, 0] };
  }

  // Lines fan out along the target's edge in the order of their sources, so they never cross.
  const offset = centerOf(from) - centerOf(to);
  const x =
    from.left === to.left
      ? centerOf(from)
      : centerOf(to) + (offset / (Math.abs(offset) + 12)) * to.width * 0.6;
  if (from.top < to.top)
    return { start: [centerOf(from), bottomOf(from)], end: [x, to.top], direction: [0, 1] };
  // It starts to the right of center, to avoid the worker's title.
  return {
    start: [from.left + from.width * 0.78, from.top],
    end: [x, bottomOf(to)],
    direction: [0, -1],
  };
}

/** The SVG paths of a line between two boxes, and of its arrowhead. */
export function connect(from: Box, to: Box): { line: string; head: string } {
  const { start, end, direction } = endsOf(from, to);
  const [dx, dy] = [direction[0] * arrowLength, direction[1] * arrowLength];
  const [x, y] = [end[0] - dx, end[1] - dy];
  const middle = (start[1] + y) / 2;
  return {
    line: `M${start.join()} C${start[0]},${middle} ${x},${middle} ${x},${y} l${dx * 0.8},${dy * 0.8}`,
    head: `M${end.join()} L${x - dy * 0.6},${y - dx * 0.6} L${x + dy * 0.6},${y + dx * 0.6}Z`,
  };
}
