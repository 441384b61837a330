// Where everything stands, in px of the room that is left for the cluster. Fixed slots: a machine's
// place follows from its role and number, and nothing moves because something else came or went.
// Where there is little room, machines show less of themselves; text stays readable. Pure: the
// graph, the letters and the keyboard all read the same answer.
import { phoneWidth, type Size } from '../../design/size.ts';
import type { MachineRecord } from '#scene/records.ts';

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}
/**
 * How much a machine shows of itself. Masters: four tiles in a row, two by two, or one below the
 * other. Nodes: with their agents, or only a name and its pods, or a painted cell. Others: a small
 * card, or a pill.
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
  | 'card'
  | 'pill';
export interface MachineBox extends Rect {
  readonly name: string;
  readonly role: MachineRecord['role'];
  readonly face: Face;
  /** Height at which letters reach this machine. */
  readonly lane: number;
  readonly podArea: Rect | undefined;
  /** Row among the machines, from the top; those at the side have none. */
  readonly row: number;
  /** Lines in which a worker names its agents; 0: there is no room for them. */
  readonly agentLines?: number;
  /** On a phone: the machine around which its row is drawn. */
  readonly isFocus?: boolean;
}
export interface Layout extends Size {
  readonly boxes: ReadonlyMap<string, MachineBox>;
  /** The boxes whose face is `cell`: all workers of a large cluster, else none. */
  readonly cells: readonly MachineBox[];
  /** Between control plane and workers: wires, letters, and pods that have no node yet. */
  readonly gap: Rect;
  /** Where pods wait that have no node yet. */
  readonly pending: Rect | undefined;
  /** Both edges of the ground, where letters change lanes. */
  readonly trunks: readonly number[];
  readonly isPhone: boolean;
  /**
   * Members of etcd, also those that a phone does not show. `isExternal`: they have machines of
   * their own.
   */
  readonly etcd: { readonly members: number; readonly isExternal: boolean };
}
export interface Wish {
  /** Machines outside of the cluster that are to be seen: they take part in what happens. */
  readonly outside?: ReadonlySet<string>;
  /** Machines that a phone should show, the most wanted first. */
  readonly focus?: readonly string[];
}

const maxCards = 60;
const between = 20;
const sideWidth = 118;
const gapHeight = 82;
/** Left of a lone master's pods stand its agents. */
const agentsWidth = 352;
const workerHeight = 280;
export const plate = 50;
/** One of several masters shows its agents and pods from this height on. */
const roomyMaster = 250;
/** The size at which a cluster of three workers is drawn as it was designed. */
export const designed: Size = { width: 994, height: 626 };
/** Less than this cannot be read: the whole picture is made smaller instead. */
const least: Size = { width: 640, height: 380 };
const minOnPhone: Size = { width: 336, height: 268 };

export function isNodeRole(role: MachineRecord['role']): boolean {
  return role === 'master' || role === 'worker' || role === 'etcd';
}

/** How near the picture is looked at when it is fitted into `room`. */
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

/**
 * The room in the picture's own units. A phone's stays a phone's, however small its picture is
 * drawn.
 */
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
  wish: Wish = {},
): Layout {
  const all = [...machines];
  const of = (...roles: MachineRecord['role'][]) =>
    roles.flatMap((role) =>
      all.filter((machine) => machine.role === role).sort((a, b) => a.slot - b.slot),
    );
  const isSeen = (machine: MachineRecord) => wish.outside?.has(machine.name) === true;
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
      ? layoutPhone(groups, room, wish.focus ?? [])
      : layoutGround(groups, room);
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

function layoutGround(groups: MachineGroups, room: Size): Omit<Layout, 'etcd' | 'cells'> {
  const { masters, members, workers } = groups;
  const width = Math.min(
    Math.max(room.width, least.width),
    workers.length > 5 || masters.length + members.length > 3 ? 1400 : designed.width,
  );
  const height = Math.max(room.height, least.height);
  const boxes = new Map<string, MachineBox>();
  const put = (machine: MachineRecord, box: Omit<MachineBox, 'name' | 'role'>): void => {
    boxes.set(machine.name, { ...box, name: machine.name, role: machine.role });
  };
  const isAlone = workers.length === 0;
  const isWide = masters.length === 1 && members.length === 0;
  const isTight = height < 600 || workers.length > 12;
  // A provider's masters are closed boxes, so they leave the room to the workers.
  const ofSeveral = masters[0]?.provider === undefined ? 286 : 208;
  const full = isWide ? 264 : ofSeveral;
  const upper = isTight
    ? Math.max(isWide ? 196 : 208, Math.min(full, Math.round(height * 0.42)))
    : full;
  const hasControl = masters.length + members.length > 0;
  const top = hasControl ? upper : 0;
  const gap: Rect = { x: 0, y: top, w: width, h: isTight ? 66 : gapHeight };
  const hasSides = isWide && width >= 850;

  // The control plane.
  if (isWide) {
    const [master] = masters as readonly [MachineRecord];
    const w = hasSides ? Math.min(698, width - 2 * (sideWidth + 28)) : width;
    const x = (width - w) / 2;
    const h = isAlone ? height : upper;
    const tile = upper - 146;
    const podArea = isAlone
      ? { x: x + 20, y: upper + 6, w: w - 40, h: h - upper - 24 }
      : { x: x + agentsWidth, y: plate + tile + 46, w: w - agentsWidth - 20, h: 34 };
    put(master, { x, y: 0, w, h, face: 'wide', lane: plate + tile + 18, podArea, row: 0 });
  } else {
    const count = masters.length + members.length;
    const space = count > 3 ? 10 : between;
    // In a narrow picture the members give way, because the masters have the longer names.
    const memberWidth = Math.min(118, Math.floor((0.9 * (width - (count - 1) * space)) / count));
    const own =
      (width - (count - 1) * space - members.length * memberWidth) / Math.max(1, masters.length);
    const w = Math.min(own, 318);
    let x = (width - masters.length * w - members.length * memberWidth - (count - 1) * space) / 2;
    for (const machine of [...masters, ...members]) {
      const isMember = machine.role === 'etcd';
      const own = isMember ? memberWidth : w;
      const face = isMember || own < 260 ? 'rows' : 'quad';
      const podArea =
        isMember || upper < roomyMaster
          ? undefined
          : { x: x + 16, y: upper - 32, w: own - 32, h: 24 };
      put(machine, { x, y: 0, w: own, h: upper, face, lane: top + 18, podArea, row: 0 });
      x += own + space;
    }
  }

  // The workers.
  const rest = Math.max(90, height - top - gap.h);
  const { columns, rows } = gridOf(workers.length, width, rest);
  const hasCells = workers.length > maxCards;
  const cardSpace = rows > 1 || columns > 5 ? 10 : between;
  const space = hasCells ? rest / rows / 8 : cardSpace;
  const w = Math.min((width - (columns - 1) * space) / columns, workers.length < 3 ? 400 : width);
  const h = Math.min(
    (rest - (rows - 1) * space) / rows,
    rows === 1 ? workerHeight + 60 : workerHeight,
  );
  const indent = (width - columns * w - (columns - 1) * space) / 2;
  workers.forEach((machine, at) => {
    const row = Math.floor(at / columns);
    const x = indent + (at % columns) * (w + space);
    const y = top + gap.h + row * (h + space);
    const box = hasCells
      ? { x, y, w, h, face: 'cell' as const, podArea: undefined }
      : workerBox({ x, y, w, h });
    put(machine, { ...box, lane: top + 18, row: row + 1 });
  });
  const workersHeight = isAlone ? 0 : rows * h + (rows - 1) * space;
  const bottom = isAlone && isWide ? height : top + gap.h + workersHeight;

  // The machines outside the cluster.
  const sideLane = [...boxes.values()][0]?.lane ?? 18;
  if (hasSides) {
    groups.left.forEach((machine, at) =>
      put(machine, {
        x: 0,
        y: plate + at * 126,
        w: sideWidth,
        h: sideWidth,
        face: 'card',
        lane: sideLane,
        podArea: undefined,
        row: -1,
      }),
    );
    const one = groups.right.length === 1;
    groups.right.forEach((machine, at) => {
      const rect = {
        x: width - sideWidth - 6,
        y: one ? plate : at * 64,
        w: sideWidth + 6,
        h: one ? sideWidth : 56,
      };
      put(machine, { ...rect, face: 'card', lane: sideLane, podArea: undefined, row: -1 });
    });
  }
  // The balancer's wires fan out above and below it.
  const pillY = top + (groups.balancer.length > 0 ? (gap.h - 30) / 2 : gap.h - 42);
  const pill = (machine: MachineRecord, x: number, w: number) =>
    put(machine, {
      x,
      y: pillY,
      w,
      h: 30,
      face: 'pill',
      lane: top + 18,
      podArea: undefined,
      row: -1,
    });
  groups.balancer.forEach((machine) => pill(machine, width / 2 - 70, 140));
  let rightEnd = width;
  if (!hasSides) {
    groups.left.forEach((machine, at) => pill(machine, at * 110, 100));
    const each = Math.min(156, (width / 2 - 80) / Math.max(1, groups.right.length));
    for (const machine of [...groups.right].reverse()) {
      pill(machine, rightEnd - each + 8, each - 8);
      rightEnd -= each;
    }
  }
  const waiting = isWide
    ? { x: (width - 379) / 2, w: 379 }
    : { x: width / 2 + 84, w: Math.max(60, rightEnd - width / 2 - 92) };
  return {
    boxes,
    width,
    height: Math.max(bottom, top),
    gap,
    pending: isAlone && isWide ? undefined : { ...waiting, y: top + gap.h - 42, h: 36 },
    trunks: hasSides ? [sideWidth / 2 + 14, width - sideWidth / 2 - 14] : [50, width - 50],
    isPhone: false,
  };
}

/** Columns and rows that leave the most room for each of `count` machines. */
function gridOf(
  count: number,
  width: number,
  height: number,
): { readonly columns: number; readonly rows: number } {
  if (count > maxCards) {
    // Cells keep their row and column in any room, so that a worker can be found by its number.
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

/** The face of a worker of this size, and the room that is left for its pods. */
function workerBox(rect: Rect): Pick<MachineBox, keyof Rect | 'face' | 'agentLines' | 'podArea'> {
  const { x, y, w, h } = rect;
  if (w < 170 || h < 84)
    return {
      ...rect,
      face: 'small',
      podArea: { x: x + 4, y: y + 26, w: w - 8, h: Math.max(0, h - 30) },
    };
  const lines = agentRows(w);
  const agentLines = h >= 92 + lines * 22 ? lines : 0;
  const isRoomy = h > 220;
  const head = 44 + agentLines * 22 + (isRoomy ? 8 : 3);
  const inset = w >= 318 ? 18 : 12;
  return {
    ...rect,
    face: 'node',
    agentLines,
    podArea: { x: x + inset, y: y + head, w: w - 2 * inset, h: h - head - (isRoomy ? 44 : 5) },
  };
}

/**
 * In how many lines the agents of a node stand: side by side where there is room for their names.
 */
export function agentRows(width: number): number {
  return width >= 270 ? 1 : 2;
}

/**
 * The most wanted machine of a row and its neighbours: three machines, all of four workers, or one
 * of a provider's masters.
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
 * Masters side by side, so that an election can be seen. Below them the worker that matters is wide
 * and its neighbours are narrow.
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
  const upper = Math.round(
    hasColumns ? Math.min(230, Math.max(170, height * 0.5)) : Math.min(maxAlone, height * 0.37),
  );
  const gap: Rect = { x: 0, y: upper, w: width, h: 46 };
  const boxes = new Map<string, MachineBox>();
  const put = (machine: MachineRecord, box: Omit<MachineBox, 'name' | 'role' | 'lane'>): void => {
    const isFocus = machine === masters.focused || machine === workers.focused;
    boxes.set(machine.name, {
      ...box,
      name: machine.name,
      role: machine.role,
      lane: upper + gap.h / 2,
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

  // The lane holds the pager, the pods without a node, and one machine from outside the cluster.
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
  return { boxes, width, height, gap, pending, trunks: [width / 2], isPhone: true };
}

/** Whether the machine has room to show its agents. */
export function hasAgents({ face, h, agentLines = 0 }: MachineBox): boolean {
  if (face === 'quad' || face === 'rows') return h >= roomyMaster;
  return face === 'wide' || agentLines > 0;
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

/**
 * Where a part of the control plane has its tile inside its machine. `isGrown`: etcd shows its log,
 * the others step back.
 */
export function partRect(
  box: MachineBox,
  part: Part,
  isGrown = false,
  hasEtcd = true,
): Rect | undefined {
  if (part === 'etcd' ? !hasEtcd : box.role === 'etcd') return undefined;
  if (box.role === 'etcd')
    return { x: 8, y: plate, w: box.w - 16, h: Math.min(128, box.h - plate - 12) };
  const shown: readonly Part[] = hasEtcd ? quadOrder : quadOrder.filter((one) => one !== 'etcd');
  const at = shown.indexOf(part);
  const below = shown.filter((one) => one !== 'etcd').findIndex((one) => one === part);
  switch (box.face) {
    case 'wide': {
      const order: readonly Part[] = hasEtcd ? parts : parts.slice(0, 3);
      const w = (box.w - 40 - (order.length - 1) * 12) / order.length;
      // A lone master may be as high as the ground; its tiles are not.
      return {
        x: 20 + order.indexOf(part) * (w + 12),
        y: plate,
        w,
        h: Math.min(118, Math.max(50, box.lane - plate - 18)),
      };
    }
    case 'thumb': {
      const order: readonly Part[] = hasEtcd ? parts : parts.slice(0, 3);
      const w = (box.w - 16 - (order.length - 1) * 5) / order.length;
      return { x: 7 + order.indexOf(part) * (w + 5), y: 44, w, h: Math.min(100, box.h - 53) };
    }
    case 'column': {
      const room = box.h - 30;
      const grown = isGrown && hasEtcd ? Math.max(72, room * 0.42) : 0;
      if (grown > 0 && part === 'etcd') return { x: 4, y: 27, w: box.w - 10, h: grown - 3 };
      const h = grown > 0 ? (room - grown) / 3 : room / shown.length;
      return { x: 4, y: 27 + grown + (grown > 0 ? below : at) * h, w: box.w - 10, h: h - 3 };
    }
    case 'rows': {
      const room = box.h - plate - (hasAgents(box) ? 58 : 4);
      if (!isGrown)
        return {
          x: 10,
          y: plate + at * (room / shown.length),
          w: box.w - 20,
          h: room / shown.length - 6,
        };
      const large = room * 0.46;
      if (part === 'etcd') return { x: 10, y: plate, w: box.w - 20, h: large - 6 };
      return {
        x: 10,
        y: plate + large + below * ((room - large) / 3),
        w: box.w - 20,
        h: (room - large) / 3 - 5,
      };
    }
    default: {
      const room = box.h - plate - (hasAgents(box) ? 60 : 12);
      if (isGrown) {
        const large = Math.min(112, room - 56);
        if (part === 'etcd') return { x: 16, y: plate, w: box.w - 32, h: large };
        const w = (box.w - 32 - 16) / 3;
        return { x: 16 + below * (w + 8), y: plate + large + 8, w, h: room - large - 8 };
      }
      const w = (box.w - 42) / 2;
      const h = (room - 10) / 2;
      return { x: 16 + (at % 2) * (w + 10), y: plate + Math.floor(at / 2) * (h + 10), w, h };
    }
  }
}

export function center(rect: Rect): { readonly x: number; readonly y: number } {
  return { x: rect.x + rect.w / 2, y: rect.y + rect.h / 2 };
}

/** Programs that are drawn on their machine, by the names that their processes have. */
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
