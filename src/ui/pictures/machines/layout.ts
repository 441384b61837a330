// Computes all positions in the Machines picture, in pixels. A machine's position depends on its
// role and number, so nothing moves when something else appears. In a small space, machines show
// less detail so that text stays readable. The graph, the arrows and keyboard navigation share the
// result.
import { phoneWidth, type Size } from '../../design/size.ts';
import type { MachineRecord } from '#scene/records.ts';

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}
/**
 * How a machine is drawn. Control plane nodes have four tiles: in a row (`wide`, or `thumb` on a
 * phone), two by two (`quad`), or one below the other (`rows`, or `column` on a phone). Workers are
 * a `node`, a `small` one with only a name and pods, or a painted `cell`. Other machines are pills.
 */
export type Face =
  | 'wide'
  | 'quad'
  | 'rows'
  | 'thumb'
  | 'column'
  | 'node'
  | 'small'
  | 'cell'
  | 'pill';
/** The area for a node's pods. With `hasAddresses`, each pod gets a second line. */
export interface PodArea extends Rect {
  readonly hasAddresses?: boolean;
}
export interface MachineBox extends Rect {
  readonly name: string;
  readonly role: MachineRecord['role'];
  readonly face: Face;
  readonly podArea: PodArea | undefined;
  /** Its row among the machines, from the top; -1 for a pill. */
  readonly row: number;
  /** For a control plane node, the height that its tiles share. */
  readonly tilesHeight?: number;
  /** On a phone, whether this is the focused machine of its row. */
  readonly isFocus?: boolean;
}
export interface Layout extends Size {
  readonly boxes: ReadonlyMap<string, MachineBox>;
  /** The boxes whose face is `cell`: all workers in a large cluster, and otherwise none. */
  readonly cells: readonly MachineBox[];
  /**
   * The lane between the control plane and the workers, for connections, arrows and unscheduled
   * pods.
   */
  readonly gap: Rect;
  /** Where unscheduled pods wait. */
  readonly pending: Rect | undefined;
  readonly isPhone: boolean;
  /**
   * The etcd members, including those that a phone doesn't show. `isExternal`: they run on
   * dedicated machines.
   */
  readonly etcd: { readonly members: number; readonly isExternal: boolean };
}
export interface LayoutOptions {
  /** Machines outside the cluster that should be shown because they're active. */
  readonly outside?: ReadonlySet<string>;
  /** Machines to show on a phone, in priority order. */
  readonly focus?: readonly string[];
  /** Whether the control plane nodes run visible pods, and so need room for them. */
  readonly hasMasterPods?: boolean;
  readonly hasAddresses?: boolean;
}

const maxCards = 60;
/** The height of a machine's name. */
const plate = 40;
const pillHeight = 34;
/** The reference size of the layout, for a three-worker cluster. */
export const designed: Size = { width: 1020, height: 640 };
/** The smallest readable size. Below it, the whole picture is scaled down instead. */
const least: Size = { width: phoneWidth, height: 290 };
const minOnPhone: Size = { width: 336, height: 268 };

export function isNodeRole(role: MachineRecord['role']): boolean {
  return role === 'master' || role === 'worker' || role === 'etcd';
}

/** The zoom at which the picture fits into `room`. */
export function fittingZoom(room: Size, scale = 1): number {
  if (room.width < phoneWidth)
    return Math.max(
      0.4,
      Math.min(1, room.width / minOnPhone.width, room.height / minOnPhone.height),
    );

  const near = Math.min(room.width / designed.width, room.height / designed.height);
  if (near > 1.08 * scale) return Math.min(near, 1.4 * scale);
  return Math.min(
    scale,
    Math.max(0.3, Math.min(room.width / least.width, room.height / least.height)),
  );
}

/** The available space in the picture's own units. A phone keeps the phone layout at any zoom. */
export function roomAt(room: Size, zoom: number): Size {
  const width = Math.floor(room.width / zoom);
  return {
    width: room.width < phoneWidth ? Math.min(width, phoneWidth - 1) : width,
    height: Math.floor(room.height / zoom),
  };
}

export function layoutMachines(
  machines: Iterable<MachineRecord>,
  room: Size = designed,
  options: LayoutOptions = {},
): Layout {
  const all = [...machines];
  const of = (...roles: MachineRecord['role'][]) =>
    roles.flatMap((role) =>
      all.filter((machine) => machine.role === role).sort((a, b) => a.slot - b.slot),
    );
  const isSeen = (machine: MachineRecord) => options.outside?.has(machine.name) === true;
  const groups: MachineGroups = {
    masters: of('master'),
    members: of('etcd'),
    workers: of('worker'),
    left: of('client'),
    balancer: of('load-balancer'),
    right: of('traffic', 'cloud', 'registry').filter(isSeen),
  };
  const isExternal = groups.members.length > 0;
  const places =
    room.width < phoneWidth
      ? layoutPhone(groups, room, options.focus ?? [])
      : layoutGround(groups, room, options);
  const cells = [...places.boxes.values()].filter(({ face }) => face === 'cell');
  return {
    ...places,
    cells,
    etcd: { members: (isExternal ? groups.members : groups.masters).length, isExternal },
  };
}

interface MachineGroups {
  readonly masters: readonly MachineRecord[];
  readonly members: readonly MachineRecord[];
  readonly workers: readonly MachineRecord[];
  readonly left: readonly MachineRecord[];
  readonly balancer: readonly MachineRecord[];
  readonly right: readonly MachineRecord[];
}

type Place = Omit<MachineBox, 'name' | 'role'>;
type Placed = readonly (readonly [MachineRecord, Place])[];

/** Places the control plane nodes and any external etcd machines side by side at the top. */
function placeMasters(
  { masters, members }: MachineGroups,
  width: number,
  roominess: number,
  options: LayoutOptions,
): Placed {
  const count = masters.length + members.length;
  const space = count > 3 ? 14 : Math.max(14, width / 56);
  // In a narrow picture, shrink the etcd members first, because the control plane nodes have longer
  // names.
  const memberWidth = Math.min(118, Math.floor((0.9 * (width - (count - 1) * space)) / count));
  const shared = width - (count - 1) * space - members.length * memberWidth;
  const w = Math.min(shared / Math.max(1, masters.length), count === 1 ? 680 : 328);
  const several = w < 160 ? 'rows' : 'quad';
  const face = count === 1 ? 'wide' : several;
  const tile = Math.round(28 + 48 * Math.min(1, roominess * 1.25));
  const tilesHeight = {
    wide: Math.max(tile, 34),
    quad: 2 * tile + 6,
    rows: Math.max(2 * tile + 6, 104),
  }[face];
  const podsHeight = options.hasMasterPods === true ? 26 + Math.round(34 * roominess) : 0;
  const h = plate + tilesHeight + podsHeight + 12;
  let x = (width - masters.length * w - members.length * memberWidth - (count - 1) * space) / 2;
  return [...masters, ...members].map((machine) => {
    const isMember = machine.role === 'etcd';
    const own = { x, y: 0, w: isMember ? memberWidth : w, h };
    x += own.w + space;

    const hasPods = podsHeight > 0 && !isMember;
    const podArea = hasPods
      ? { x: own.x + 11, y: h - podsHeight - 8, w: w - 22, h: podsHeight - 4 }
      : undefined;

    return [machine, { ...own, face: isMember ? 'rows' : face, tilesHeight, podArea, row: 0 }];
  });
}

/** Places the workers in a grid that starts at the top of `area`. */
function placeWorkers(
  workers: readonly MachineRecord[],
  area: Rect,
  options: LayoutOptions,
): Placed {
  const { columns, rows } = gridOf(workers.length, area.w, area.h);
  const hasCells = workers.length > maxCards;
  const cardSpace = rows > 1 || columns > 5 ? 10 : Math.max(14, area.w / 56);
  const space = hasCells ? area.h / rows / 8 : cardSpace;
  const w = Math.min((area.w - (columns - 1) * space) / columns, workers.length < 3 ? 400 : area.w);
  const h = Math.min((area.h - (rows - 1) * space) / rows, 280);
  const indent = (area.w - columns * w - (columns - 1) * space) / 2;
  return workers.map((machine, at) => {
    const row = Math.floor(at / columns);
    const rect = { x: indent + (at % columns) * (w + space), y: area.y + row * (h + space), w, h };
    const box = hasCells
      ? { ...rect, face: 'cell' as const, podArea: undefined }
      : workerBox(rect, options);

    return [machine, { ...box, row: row + 1 }];
  });
}

/**
 * From the top: the control plane nodes, a lane with the laptop and the load balancer, the workers,
 * and a lane for visitors and registries. That lane is always reserved, so nothing moves when one
 * of them appears.
 */
function layoutGround(
  groups: MachineGroups,
  room: Size,
  options: LayoutOptions,
): Omit<Layout, 'etcd' | 'cells'> {
  const isLarge = groups.workers.length > 5 || groups.masters.length + groups.members.length > 3;
  const width = Math.min(Math.max(room.width, least.width), isLarge ? 1400 : designed.width);
  const height = Math.max(room.height, least.height);
  // Ranges from 0 to 1. A large cluster gives more space to its workers.
  const roominess = Math.min(
    groups.workers.length > 12 ? 0.3 : 1,
    (height - least.height) / (designed.height - least.height),
  );
  const masters = placeMasters(groups, width, roominess, options);
  const top = masters[0]?.[1].h ?? 0;
  const gap = { x: 0, y: top, w: width, h: Math.round(50 + 86 * roominess) };
  const footHeight = Math.round(40 + 34 * roominess);
  const area = { ...gap, y: top + gap.h, h: Math.max(60, height - top - gap.h - footHeight) };
  const workers = placeWorkers(groups.workers, area, options);
  const last = workers.at(-1)?.[1];

  // A single-machine cluster runs its pods on the control plane node, below the tiles.
  const [only] = last === undefined && masters.length === 1 ? masters : [];
  const alone: Placed = (only === undefined ? [] : [only]).map(([machine, place]) => {
    const h = height - gap.h - footHeight;
    const y = plate + (place.tilesHeight ?? 0) + 10;
    return [
      machine,
      { ...place, h, podArea: { x: place.x + 11, y, w: place.w - 22, h: h - y - 8 } },
    ];
  });
  const lane = { ...gap, y: alone[0]?.[1].h ?? top };
  const bottom = (last === undefined ? lane.y + lane.h : last.y + last.h) + footHeight;

  const pill = (x: number, y: number, w: number): Place => ({
    x,
    y,
    w,
    h: pillHeight,
    face: 'pill',
    podArea: undefined,
    row: -1,
  });
  const laneY = lane.y + (lane.h - pillHeight) / 2;
  const pills: Placed = [
    ...groups.left.map((machine, at) => [machine, pill(at * 98, laneY, 88)] as const),
    ...groups.balancer.map((machine) => [machine, pill(width / 2 - 60, laneY, 120)] as const),
    ...footPlaces(groups.right, width).map(
      ({ machine, x, w }) => [machine, pill(x, bottom - pillHeight, w)] as const,
    ),
  ];
  const placed = [...(alone.length > 0 ? alone : masters), ...workers, ...pills];
  const waitingX = width / 2 + (groups.balancer.length > 0 ? 72 : 16);
  return {
    boxes: new Map(placed.map(([{ name, role }, place]) => [name, { ...place, name, role }])),
    width,
    height: bottom,
    gap: lane,
    pending: { x: waitingX, y: laneY + 1, w: width - waitingX, h: pillHeight },
    isPhone: false,
  };
}

/** Visitors go in the middle, and the others fill the positions next to them. */
function footPlaces(machines: readonly MachineRecord[], width: number) {
  const visitorsWidth = 208;
  const others = machines.filter(({ role }) => role !== 'traffic');
  const perSide = Math.max(1, Math.ceil(others.length / 2));
  const each = Math.min(140, (width - visitorsWidth) / 2 / perSide - 8);
  return machines.map((machine) => {
    if (machine.role === 'traffic')
      return { machine, x: (width - visitorsWidth) / 2, w: visitorsWidth };

    const at = others.indexOf(machine);
    const offset = Math.floor(at / 2) * (each + 8);
    return { machine, x: at % 2 === 0 ? width - each - offset : offset, w: each };
  });
}

/** The columns and rows that leave the most room for each of `count` machines. */
function gridOf(
  count: number,
  width: number,
  height: number,
): { readonly columns: number; readonly rows: number } {
  if (count > maxCards) {
    // Cells keep their row and column at any size, so that a worker can be found by its number.
    const columns = 10 * Math.ceil(Math.sqrt(count) / 8);
    return { columns, rows: Math.ceil(count / columns) };
  }

  let best = { columns: Math.max(1, count), rows: 1 };
  if (count <= 3) return best;

  let most = 0;
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const roomy = Math.min(width / columns / 318, height / rows / 200);
    if (roomy <= most) continue;
    most = roomy;
    best = { columns, rows };
  }

  return best;
}

/** Whether a worker's card reserves a line below its pods. */
export const hasFoot = ({ h }: Rect): boolean => h > 130;

/** The face of a worker of this size, and the space left for its pods. */
function workerBox(
  rect: Rect,
  { hasAddresses = false }: LayoutOptions = {},
): Pick<MachineBox, keyof Rect | 'face' | 'podArea'> {
  const { x, y, w, h } = rect;
  if (w < 150 || h < 84) {
    const podArea = { x: x + 4, y: y + 26, w: w - 8, h: Math.max(0, h - 30) };
    return { ...rect, face: 'small', podArea };
  }

  const foot = hasFoot(rect) ? 28 : 4;
  const podArea = { x: x + 11, y: y + plate + 2, w: w - 22, h: h - plate - 2 - foot, hasAddresses };
  return { ...rect, face: 'node', podArea };
}

/**
 * The machines of a row that a phone shows, around the focused one. That's three, except for a row
 * of four workers (all) and a provider's control plane nodes (one).
 */
function windowOf(row: readonly MachineRecord[], focus: readonly string[]) {
  const at =
    focus
      .map((name) => row.findIndex((machine) => machine.name === name))
      .find((found) => found >= 0) ?? 0;
  const workers = row.length === 4 ? 4 : 3;
  const masters = row[0]?.provider === undefined ? 3 : 1;
  const size = row[0]?.role === 'worker' ? workers : masters;
  const first = Math.max(0, Math.min(size > 1 ? at - 1 : at, row.length - size));
  return { focused: row[at], shown: row.slice(first, first + size), hasMore: row.length > size };
}

/**
 * Control plane nodes go side by side, so that an election is visible. Below them, the focused
 * worker is wide and its neighbors are narrow.
 */
function layoutPhone(
  groups: MachineGroups,
  room: Size,
  focus: readonly string[],
): Omit<Layout, 'etcd' | 'cells'> {
  const width = Math.max(minOnPhone.width, room.width);
  const height = Math.max(minOnPhone.height, room.height);
  const [space, narrow, pillWidth, pagerWidth] = [6, 56, 136, 52];
  const masters = windowOf([...groups.masters, ...groups.members], focus);
  const workers = windowOf(groups.workers, focus);
  const isAlone = workers.shown.length === 0;
  const hasColumns = masters.shown.length > 1;
  const maxAlone = masters.focused?.provider === undefined ? 156 : 100;
  const mastersHeight = Math.round(
    hasColumns ? Math.min(230, Math.max(170, height * 0.5)) : Math.min(maxAlone, height * 0.37),
  );
  const upper = masters.shown.length === 0 ? 0 : mastersHeight;
  const gap: Rect = { x: 0, y: upper, w: width, h: 46 };
  const boxes = new Map<string, MachineBox>();
  const put = (machine: MachineRecord, box: Place): void => {
    const isFocus = machine === masters.focused || machine === workers.focused;
    boxes.set(machine.name, {
      ...box,
      name: machine.name,
      role: machine.role,
      isFocus,
    });
  };

  masters.shown.forEach((machine, at) => {
    const w = (width + space) / masters.shown.length - space;
    const podArea =
      isAlone && !hasColumns ? { x: 12, y: 156, w: w - 24, h: height - 166 } : undefined;
    put(machine, {
      x: at * (w + space),
      y: 0,
      w,
      h: isAlone ? height : upper,
      face: hasColumns ? 'column' : 'thumb',
      podArea,
      row: 0,
    });
  });

  let x = 0;
  for (const machine of workers.shown) {
    const w =
      machine === workers.focused ? width - (workers.shown.length - 1) * (narrow + space) : narrow;
    put(machine, { ...workerBox({ x, y: upper + gap.h, w, h: height - upper - gap.h }), row: 1 });
    x += w + space;
  }

  // The lane holds the pager, unscheduled pods, and one machine from outside the cluster.
  const outside = [...groups.left, ...groups.balancer, ...groups.right];
  const [guest = groups.right[0]] = focus.flatMap((wanted) =>
    outside.filter(({ name }) => name === wanted),
  );
  if (guest !== undefined && !isAlone)
    put(guest, {
      x: width - pillWidth,
      y: upper + 9,
      w: pillWidth,
      h: 28,
      face: 'pill',
      podArea: undefined,
      row: -1,
    });

  const from = [masters, workers].filter((row) => row.hasMore).length * pagerWidth;
  const to = guest === undefined ? width : width - pillWidth - space;
  const pending = isAlone ? undefined : { x: from, y: upper + 9, w: to - from, h: 28 };
  return { boxes, width, height, gap, pending, isPhone: true };
}

export const parts = [
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'etcd',
] as const;
export type Part = (typeof parts)[number];
export const agents = ['kubelet', 'containerd', 'kube-proxy', 'calico-node'] as const;
const quadOrder: readonly Part[] = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
];

export const isPart = (program: string): program is Part => parts.some((part) => part === program);

/** The position of a control plane component's tile inside its machine, if it runs there. */
export function partRect(box: MachineBox, part: Part, isEtcdExternal: boolean): Rect | undefined {
  if (box.row !== 0) return undefined;

  let shown = box.face === 'wide' || box.face === 'thumb' ? [...parts] : [...quadOrder];
  if (box.role === 'etcd') shown = ['etcd'];
  else if (isEtcdExternal) shown = shown.filter((each) => each !== 'etcd');

  const at = shown.indexOf(part);
  if (at < 0) return undefined;

  const isOnPhone = box.face === 'thumb' || box.face === 'column';
  const [margin, space] = isOnPhone || box.w < 110 ? [4, 3] : [10, 6];
  const top = box.face === 'column' ? 27 : plate;
  const height = box.tilesHeight ?? Math.min(box.h - top - 8, box.face === 'thumb' ? 76 : Infinity);
  const inRow = box.face === 'wide' || box.face === 'thumb' ? shown.length : 1;
  const columns = box.face === 'quad' ? 2 : inRow;
  const rows = Math.ceil(shown.length / columns);
  const w = (box.w - 3 - 2 * margin + space) / columns;
  const h = (height + space) / rows;
  return {
    x: margin + (at % columns) * w,
    y: top + Math.floor(at / columns) * h,
    w: w - space,
    h: h - space,
  };
}

export function center(rect: Rect): { readonly x: number; readonly y: number } {
  return { x: rect.x + rect.w / 2, y: rect.y + rect.h / 2 };
}

/** Programs that are drawn on their machine, by process name. */
const drawnPrograms = [
  ...parts,
  ...agents,
  'kubectl',
  'shell',
  'load-balancer',
  'registry',
  'traffic',
];

export function chipProgram(process: {
  readonly program: string;
  readonly name: string;
}): string | undefined {
  const first = process.name.split('/')[0] ?? '';
  return (
    drawnPrograms.find((name) => name === process.program) ??
    drawnPrograms.find((name) => name === first)
  );
}
