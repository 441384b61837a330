import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { presetNames, type PresetName } from '#actions/run.ts';
import { createTopology } from '#cluster/presets.ts';
import { partsOfDetail } from '#lesson/controls.ts';
import type { MachineRecord, PodRecord } from '#scene/record/records.ts';
import type { MapDetails } from '#scene/draw/map/details.ts';
import { controlPlaneId, namespaceId, noFocus, rowId, type Focus } from '#scene/draw/map/focus.ts';
import { quote, type Fact } from '#scene/draw/map/layer.ts';
import type { Size } from '../../../design/size.ts';
import type { MapContent } from '../content/content.ts';
import { chooseFit, roomIn } from './fit.ts';
import { bottom, overlap, right, type Rect } from './geometry.ts';
import { layoutMap } from './layout.ts';
import { cellsOf, hasFreeFoot } from './node-layout.ts';
import type { MapLayout } from './plan.ts';
import { columnOf, routeBetween, routeOfCall } from '../motion/routes.ts';
import { rowsOf, withComing } from '../content/rows.ts';
import { isScrolledAway, stopFor, viewAt } from './scrolling.ts';
import { content as plainContent, object, ownedBy, pod, service } from '../testing/literals.ts';
import { measure } from './wrap.ts';

/** The room that the map gets in each layout of the page. */
const sizes = {
  'first screen': { width: 750, height: 570 },
  laptop: { width: 800, height: 505 },
  tablet: { width: 660, height: 620 },
  'beside a wide column': { width: 540, height: 470 },
  lesson: { width: 878, height: 400 },
  embed: { width: 682, height: 360 },
  phone: { width: 390, height: 430 },
  'small phone': { width: 344, height: 400 },
  'large screen': { width: 1180, height: 930 },
};

function machinesOf(preset: PresetName, nodes?: number): readonly MachineRecord[] {
  return createTopology(preset, nodes === undefined ? {} : { nodes }).machines.map((plan) => ({
    table: 'machine',
    id: `machine:${plan.name}`,
    zone: 'default',
    on: true,
    images: [],
    ...plan,
  }));
}

interface App {
  readonly workloads: number;
  readonly replicas: number;
  readonly nameLength: number;
}

/** Every other workload has a Service, and every third has a pod without a node. */
function contentOf(
  machines: readonly MachineRecord[],
  app: App,
  more: Partial<MapContent> = {},
): MapContent {
  const workers = machines.filter(({ role }) => role === 'worker');
  const nodes = workers.length > 0 ? workers : machines.filter(({ role }) => role === 'master');
  const workloads = Array.from({ length: app.workloads }, (_, index) => {
    const name = `w${index}`.padEnd(app.nameLength, 'x');
    const pods = Array.from({ length: app.replicas }, (_pod, at) => {
      const node =
        index % 3 === 2 && at === 0 ? '' : (nodes[(index + at) % nodes.length]?.name ?? '');

      return pod(`${name}-${at}`, node, { ...ownedBy('StatefulSet', name), labels: { app: name } });
    });
    const services =
      index % 2 === 0
        ? service(
            name,
            name,
            pods.map((each) => each.name),
          )
        : [];

    return {
      pods,
      objects: [object('StatefulSet', name, { wantedPods: app.replicas }), ...services],
    };
  });
  const pods = workloads.flatMap((each) => each.pods);

  const objects = workloads.flatMap((each) => each.objects);
  return plainContent(machines, rowsOf(pods, objects), {
    timedPods: new Set(pods.filter(({ node }) => node === nodes[0]?.name).map(({ id }) => id)),
    outside: ['docker.io'],
    canAddWorker: true,
    ...more,
  });
}

function layOut(content: MapContent, size: Size): MapLayout {
  const fit = chooseFit(content, size, { isComposed: content.focus.only !== undefined });
  return layoutMap(content, roomIn(size, fit.zoom), fit);
}

/** Every place in which a layer can say something gets short and long facts, with icons and bars. */
function withFocus(content: MapContent, focus: Focus): MapContent {
  const { machines, rows } = content;
  const facts: readonly Fact[] = [
    quote('10.244.112.113:8080'),
    quote('data-of-a-claim-with-a-long-name, 10Gi, on w1', { icon: 'volume', bar: [] }),
  ];
  const byName = Object.fromEntries(machines.map(({ name }) => [name, facts]));
  const isLayer = focus.layer !== 'status';
  const described = rows.filter(({ elementId }) => isLayer || focus.subject.includes(elementId));
  const actions = { containers: [], port: 80, isAutoscaled: true, isSuspended: false };

  const details: MapDetails = {
    layer: focus.layer,
    title: quote('').text,
    legend: quote('What the facts of these nodes are').text,
    nodes: isLayer ? byName : {},
    pods: Object.fromEntries(described.flatMap(({ pods }) => pods.map(({ id }) => [id, facts]))),
    services: Object.fromEntries(
      rows.flatMap(({ lines }) => lines.map(({ services }) => [services[0].id, facts])),
    ),
    rows: Object.fromEntries(
      described.map(({ elementId, pods }, at) => [
        elementId,
        {
          facts,
          nodeLines: isLayer ? [{ label: facts, cells: byName }] : [],
          waiting: {
            pods: at % 2 === 0 ? pods.map(({ id }) => id) : [],
            cells: isLayer ? byName : {},
            message: quote('0/4 nodes are available: 3 Insufficient cpu.'),
          },
          open: { summary: [facts], jobs: {}, ...actions },
        },
      ]),
    ),
  };

  return { ...content, focus, details: described.length > 0 ? details : undefined };
}

type Named = readonly [name: string, rect: Rect];

const contains = (outer: Rect, inner: Rect) =>
  inner.x >= outer.x - 0.01 &&
  inner.y >= outer.y - 0.01 &&
  right(inner) <= right(outer) + 0.01 &&
  bottom(inner) <= bottom(outer) + 0.01;

function findOverlaps(all: readonly Named[]): readonly string[] {
  return all.flatMap(([name, rect], index) =>
    all
      .slice(index + 1)
      .flatMap(([other, its]) => (overlap(rect, its) > 0.5 ? `${name} overlaps ${other}` : [])),
  );
}

function findDefects(layout: MapLayout): readonly string[] {
  const { boxes, tiles, headings, rows, columns, buttons, nodeNotes, window, width, height } =
    layout;
  const marks = rows.flatMap((row) => row.marks);
  const outlines = boxes.map((box): Named => [box.id, box]);
  const labels: readonly Named[] = [
    ...headings.map((each): Named => [each.row, each]),
    ...Object.entries(buttons).flatMap(([name, rect]): Named[] => (rect ? [[name, rect]] : [])),
  ];
  const fixed: readonly Named[] = [
    ...labels,
    ...tiles.map((tile): Named => [tile.id, tile]),
    ...nodeNotes.map((note): Named => [`facts of ${note.id}`, note]),
  ];
  const partsOf = ({
    row,
    label,
    lines,
    timers,
    notes,
    marks: own,
  }: MapLayout['rows'][number]): Named[] => [
    [`label ${row.name}`, label],
    ...lines.map(({ handle }): Named => [`Service of ${row.name}`, handle]),
    ...timers.map((timer): Named => [`timer of ${row.name}`, timer]),
    ...notes.map((note): Named => [`${note.id} of ${row.name}`, note]),
    ...own.map((mark): Named => [mark.id, mark]),
  ];
  const tooWide = [...nodeNotes, ...rows.flatMap(({ notes }) => notes), ...marks].flatMap(
    ({ id, texts, w }) =>
      texts.flatMap(({ lines }) => lines).some((line) => measure(line.trimEnd()) > w)
        ? `a text of ${id} is too wide`
        : [],
  );
  const outside = tiles
    .filter(({ box }) => box === undefined)
    .map((tile): Named => [tile.id, tile]);

  const homes: readonly (readonly [string, Rect, Rect])[] = [
    ...[...fixed, ...outlines, ['the rows', window] as const].map(
      ([name, rect]) => [name, rect, { x: 0, y: 0, w: width, h: height }] as const,
    ),
    ...rows.flatMap((row) =>
      partsOf(row).map(([name, rect]) => [name, rect, { ...row, x: 0, w: width }] as const),
    ),
    ...tiles.flatMap((tile) => (tile.box ? [[tile.id, tile, tile.box] as const] : [])),
    ...marks.flatMap((mark) =>
      columns
        .filter(({ machines }) => machines.includes(mark.pods[0].node))
        .map(({ well }) => [mark.id, mark, { ...well, h: Infinity }] as const),
    ),
    ...columns
      .filter(({ kind }) => kind === 'shared')
      .flatMap((column) =>
        cellsOf(column).map(
          (cell) =>
            [cell.machine, cell, { x: 0, y: 0, w: column.w, h: column.well.y - column.y }] as const,
        ),
      ),
  ];

  return [
    ...tooWide,
    ...findOverlaps([...fixed, ['the rows', window]]),
    ...rows.flatMap((row) => findOverlaps(partsOf(row))),
    ...findOverlaps([...outlines, ...outside]),
    ...findOverlaps([...outlines, ...labels]),
    ...homes.flatMap(([name, rect, home]) =>
      contains(home, rect) && rect.w >= 0 ? [] : `${name} is clipped`,
    ),
  ];
}

const shop: App = { workloads: 4, replicas: 3, nameLength: 7 };

describe.each(Object.entries(sizes))('%s', (_name, size) => {
  it.each(presetNames)('%s: nothing overlaps or is clipped', async (preset) => {
    const cluster = fc.record({
      nodes: fc.integer({ min: 1, max: 60 }),
      workloads: fc.integer({ min: 1, max: 30 }),
      replicas: fc.constantFrom(1, 2, 3, 7, 40),
      nameLength: fc.constantFrom(3, 12, 50),
      layer: fc.constantFrom<Focus['layer']>('status', 'status', 'network'),
      controlPlane: fc.constantFrom('subject', 'folded', 'neither'),
      openRows: fc.subarray([0, 1, 2]),
      isNamespaceFolded: fc.integer({ min: 0, max: 7 }).map((number) => number === 0),
      only: fc.constantFrom(...Object.values(partsOfDetail), undefined, undefined, undefined),
    });

    await fc.assert(
      fc.property(
        cluster,
        ({ nodes, layer, controlPlane, openRows, isNamespaceFolded, only, ...app }) => {
          const plain = contentOf(machinesOf(preset, nodes), app);
          const subject = openRows.flatMap((at) => plain.rows[at]?.elementId ?? []);
          const folded = isNamespaceFolded && only === undefined ? [namespaceId('default')] : [];
          if (controlPlane === 'subject') subject.push(controlPlaneId);
          if (controlPlane === 'folded') folded.push(controlPlaneId);

          const layout = layOut(withFocus(plain, { subject, folded, layer, only }), size);
          expect(findDefects(layout)).toEqual([]);

          const drawn = layout.rows.flatMap(({ marks }) => marks.flatMap(({ pods }) => pods));
          const once = new Set(drawn);
          const missing = plain.rows
            .flatMap(({ pods }) => pods)
            // A folded namespace has no label in which a pod could wait, and a lesson may have no masters.
            .filter(({ node }) => (node === '' ? folded.length === 0 : columnOf(layout, node)))
            .filter((each) => !once.has(each));
          expect(missing).toEqual([]);
          expect(once.size, 'no pod is drawn twice').toBe(drawn.length);
        },
      ),
      {
        seed: size.width + size.height + presetNames.indexOf(preset),
        numRuns: process.env['LONG_TESTS'] === '1' ? 200 : 3,
        endOnFailure: true,
      },
    );
  });

  it.each(['default', 'ha'] as const)('%s fits its room with thirty workloads', (preset) => {
    const layout = layOut(contentOf(machinesOf(preset), { ...shop, workloads: 30 }), size);
    expect(layout.height * layout.fit.zoom).toBeLessThanOrEqual(size.height);
  });
});

describe('who gets the space', () => {
  const size = sizes['first screen'];
  const workload = (namespace: string, name: string) => ({
    pods: [
      pod(`${name}-x7c4q`, 'w1-k8s', {
        namespace,
        ...ownedBy('StatefulSet', name),
        labels: { app: name },
      }),
    ],
    objects: [object('StatefulSet', name, { wantedPods: 1 }), ...service(name, name, [])].map(
      (each) => ({ ...each, namespace }),
    ),
  });

  /** The demo shop, and these workloads of the user's. */
  function withShop(names: readonly string[], more: Partial<MapContent> = {}): MapContent {
    const all = [
      ...['web', 'catalog', 'cart'].map((name) => workload('shop', name)),
      ...names.map((name) => workload('default', name)),
    ];
    const rows = rowsOf(
      all.flatMap(({ pods }) => pods),
      all.flatMap(({ objects }) => objects),
    );

    return plainContent(machinesOf('ha'), rows, {
      leadingNamespaces: [names.length > 0 || more.rows ? 'default' : 'shop'],
      ...more,
    });
  }

  const open = (...subject: string[]) => ({ focus: { ...noFocus, subject } });
  const many = Array.from({ length: 25 }, (_, at) => `app${at}`);

  const coming = many.map((name) => rowId('Deployment', 'default', name));

  it.each([
    ['the first screen', withShop([], { reservesRow: true }), 'roomy', false],
    ['its app with a Service', withShop(['hello']), 'roomy', false],
    ['three apps', withShop(['a', 'b', 'c']), 'roomy', true],
    [
      'a manifest that is about to appear',
      withShop([], { rows: withComing(withShop([]).rows, coming) }),
      'folded',
      true,
    ],
    [
      'an open row',
      withShop(['a', 'b'], open(rowId('StatefulSet', 'default', 'a'))),
      'roomy',
      true,
    ],
    ['many apps', withShop(many), 'folded', true],
    ['many apps, and an opened control plane', withShop(many, open(controlPlaneId)), 'roomy', true],
  ])('%s', (_name, content, controlPlane, areExtrasFolded) => {
    expect(chooseFit(content, size)).toMatchObject({ controlPlane, areExtrasFolded, zoom: 1 });
  });

  it('keeps every name and the word Service, however many rows there are', () => {
    const { rows } = layOut(withShop(many), size);
    const own = rows.filter(({ row }) => row.kind === 'workload');
    expect(own.map(({ label }) => label.lines.join(''))).toEqual(many);
    expect(new Set(own.flatMap(({ marks }) => marks.map(({ form }) => form)))).toEqual(
      new Set(['named']),
    );
    expect(new Set(own.flatMap(({ lines }) => lines.map(({ title }) => title)))).toEqual(
      new Set(['Service']),
    );
  });

  it('tells rows with long names apart on a phone', () => {
    const names = ['photoalbum-front', 'photoalbum-api', 'photoalbum-store'];
    const { rows } = layOut(withShop(names), sizes.phone);
    const own = rows.filter(({ row }) => row.namespace === 'default');
    expect(own.map(({ label, heading }) => heading?.prefix ?? label.lines.join(''))).toEqual([
      'photoalbum-',
      'front',
      'api',
      'store',
    ]);
  });

  it('shows more rows in a larger pane', () => {
    const visibleIn = (pane: Size) => {
      const { rows, window } = layOut(withShop(many), pane);
      return rows.filter((row) => bottom(row) <= bottom(window)).length;
    };

    expect(visibleIn({ ...size, height: 908 })).toBeGreaterThan(1.8 * visibleIn(size));
  });

  it('magnifies a lone node with one pod', () => {
    const content = plainContent(machinesOf('default'), rowsOf([pod('hello', 'w3-k8s')], []), {
      focus: { ...noFocus, only: ['hosts'] },
    });
    expect(chooseFit(content, { width: 884, height: 548 }, { isComposed: true })).toMatchObject({
      zoom: 2,
      side: 0,
    });
  });

  const placesOf = ({ boxes, rows, fit, visitorsY }: MapLayout) => ({
    boxes,
    fit,
    visitorsY,
    rows: rows.map(({ y }) => y),
  });

  it.each(['first screen', 'laptop', 'tablet', 'large screen'] as const)(
    '%s: an Apply beside the shop folds nothing, and moves no machine',
    (name) => {
      const before = layOut(withShop([], { reservesRow: true }), sizes[name]);
      const after = layOut(withShop(['hello']), sizes[name]);
      expect(after.boxes).toEqual(before.boxes);
      expect(after.visitorsY).toBe(before.visitorsY);
      expect(after.fit.areExtrasFolded).toBe(false);
      expect(after.headings).toHaveLength(3);
      expect(after.rowsHeight).toBeLessThanOrEqual(after.window.h);
    },
  );

  it.each(Object.entries(sizes))(
    "%s: nothing moves, whatever a workload's pods do",
    async (_, pane) => {
      const content = withShop(['a', 'reservations', 'c']);
      const still = placesOf(layOut(content, pane));
      const anyPod = fc.record({
        node: fc.constantFrom('', 'w1-k8s', 'w2-k8s'),
        mark: fc.constantFrom<PodRecord['mark']>('ready', 'failing', 'terminating'),
        status: fc.constantFrom('Error', 'Init:CreateContainerConfigError'),
      });

      await fc.assert(
        fc.property(fc.array(anyPod, { maxLength: 40, size: 'max' }), fc.boolean(), (looks, on) => {
          const pods = looks.map((look, at) => pod(`p-${at}`, look.node, look));
          const changed = {
            ...content,
            machines: content.machines.map((machine) => ({ ...machine, on })),
            rows: content.rows.map((row) => ({ ...row, pods })),
            timedPods: new Set(['pod:p-0']),
          };
          const layout = layOut(changed, pane);
          expect(placesOf(layout)).toEqual(still);
          expect(findDefects(layout)).toEqual([]);
        }),
        { seed: pane.width, numRuns: 20 },
      );
    },
  );

  it('has tall pods only while all rows fit', () => {
    const pane = { ...size, height: 680 };
    const heightFor = (names: string[]) => layOut(withShop(names), pane).rows.at(-1)?.marks[0]?.h;
    expect(heightFor(['a'])).toBeGreaterThan(22);
    expect(heightFor(many)).toBe(22);
  });

  it('knows which pods are scrolled out of view', () => {
    const layout = layOut(withShop(many), size);
    const pods = layout.rows.at(-1)?.row.pods ?? [];
    expect(isScrolledAway(layout, 0, pods)).toBe(true);
    expect(isScrolledAway(layout, stopFor(layout, layout.rowsHeight), pods)).toBe(false);
  });

  it('shows nine workloads at 1280x720', () => {
    const { rowsHeight, window } = layOut(withShop(many.slice(0, 9)), size);
    expect(rowsHeight).toBeLessThanOrEqual(window.h);
  });

  it('magnifies for the window, and not for the rows', () => {
    const zoomFor = (names: string[]) => chooseFit(withShop(names), sizes['large screen']).zoom;
    expect([zoomFor([]), zoomFor(many)]).toEqual([1.25, 1.25]);
  });

  it('keeps what is folded, except for a fault that the user has not folded away', () => {
    const current = chooseFit(withShop(many), size);
    const fault = { current, needsControlPlane: true };
    const closed = withShop(many, { focus: { ...noFocus, folded: [controlPlaneId] } });
    expect(chooseFit(withShop(['a']), size, { current })).toEqual(current);
    expect(chooseFit(withShop(many), size, fault).controlPlane).toBe('roomy');
    expect(chooseFit(closed, size, fault).controlPlane).toBe('folded');
  });

  it("doesn't push every pod out of a short embed for a step in the control plane", () => {
    const fit = chooseFit(withShop([]), { width: 690, height: 308 }, { needsControlPlane: true });
    expect(fit.controlPlane).toBe('folded');
  });

  it('folds without reordering the components', () => {
    const orderFor = (names: string[]) =>
      layOut(withShop(names), size)
        .tiles.filter(({ machine }) => /^[mw]1/.test(machine))
        .sort((a, b) => a.y - b.y || a.x - b.x)
        .map(({ program }) => program);

    const order = [
      'etcd',
      'kube-apiserver',
      'kube-scheduler',
      'kube-controller-manager',
      'kubelet',
      'kube-proxy',
      'containerd',
    ];
    expect([orderFor([]), orderFor(many)]).toEqual([order, order]);
  });

  it('scrolls to each row without cutting another', () => {
    const layout = layOut(withShop(many), size);
    const ends = layout.rows.map((row) => bottom(row) - layout.window.y);

    for (const end of ends) {
      const top = stopFor(layout, end);
      const shownEnd = top + viewAt(layout, top).height;
      expect([0, ...ends]).toContain(top);
      expect(ends).toContain(Math.min(shownEnd, layout.rowsHeight));
      expect(shownEnd).toBeGreaterThanOrEqual(end);
    }
  });

  it('folds the control plane for the cards that a rollout of many pods will need', () => {
    const foldingFor = (replicas: number) => {
      const content = contentOf(machinesOf('default', 10), { ...shop, workloads: 1, replicas });
      const subject = content.rows.map(({ elementId }) => elementId);
      const open = { ...content, focus: { ...noFocus, subject }, hasVisitors: false };
      return chooseFit(open, { width: 666, height: 548 }).controlPlane;
    };

    expect([foldingFor(3), foldingFor(100)]).toEqual(['roomy', 'folded']);
  });

  it("leaves out a status that a narrow card would cut to pieces, unless it's a failure", () => {
    const pods = [
      pod('a', 'w1-k8s', { mark: 'creating', status: 'ContainerCreating' }),
      pod('b', 'w2-k8s', { mark: 'failing', status: 'ErrImagePull' }),
    ];
    const focus = { ...noFocus, subject: [rowId('Pod', 'default', '')] };
    const statusesAmong = (workers: number) =>
      layOut(
        plainContent(machinesOf('default', workers), rowsOf(pods, []), { focus }),
        sizes.tablet,
      ).rows.flatMap(({ marks }) => marks.flatMap(({ texts }) => texts.map(({ whole }) => whole)));

    expect(statusesAmong(3)).toEqual(['ContainerCreating', 'ErrImagePull']);
    expect(statusesAmong(10)).toEqual(['ErrImagePull']);
  });

  it('keeps a column for an involved worker, among a thousand', () => {
    const content = contentOf(machinesOf('default', 1000), shop, {
      involvedMachines: ['w700-k8s'],
    });
    const layout = layOut(content, size);
    expect(layout.columns.slice(-2).map(({ id }) => id)).toEqual(['node:w700-k8s', 'shared']);
    expect(findDefects(layout)).toEqual([]);
  });

  /** The marks of a row whose pods are on these workers. The first has a countdown. */
  function marksOn(workers: readonly number[], look: Partial<PodRecord>) {
    const pods = workers.map((worker, at) =>
      pod(`db-${at}`, `w${worker}-k8s`, { ...ownedBy('StatefulSet', 'db'), ...look }),
    );
    const rows = rowsOf(pods, [object('StatefulSet', 'db')]);
    const content = plainContent(machinesOf('ha'), rows, { timedPods: new Set(['pod:db-0']) });
    return layOut(content, size).rows.flatMap((row) => row.marks);
  }

  it.each([
    [[1, 2, 3], 'named', 'ImagePullBackOff'],
    [[2, 1, 1, 3], 'named', 'ImagePullBackOff'],
    [[2, 1, 1, 1], 'named', 'ImagePull'],
    [[2, 1, 1, 1, 1, 1, 1, 1], 'plain', undefined],
  ])(
    'draws the failing pods on the workers %j alike, and wraps before it shrinks',
    (workers, form, status) => {
      const marks = marksOn(workers, { mark: 'failing', status: 'ImagePullBackOff' });
      expect(marks).toHaveLength(workers.length);
      for (const mark of marks) expect([mark.form, mark.status]).toEqual([form, status]);
    },
  );

  it.each([size, { width: 390, height: 600 }])(
    'shows the status of a failing pod in a full cell, and moves nothing, at $width px',
    (room) => {
      const layoutWith = (look: Partial<PodRecord>) => {
        const pods = Array.from({ length: 24 }, (_, at) =>
          pod(`hello-${at}`, `w${1 + (at % 3)}-k8s`, {
            ...ownedBy('StatefulSet', 'hello'),
            ...(at === 7 ? look : {}),
          }),
        );
        const rows = rowsOf(pods, [
          object('StatefulSet', 'hello'),
          ...service('hello', 'hello', []),
        ]);

        return layOut(plainContent(machinesOf('ha'), rows), room);
      };

      const placesIn = ({ rows }: MapLayout) =>
        rows.flatMap((row) => [row, ...row.marks]).map(({ y, h }) => [y, h]);

      const failing = layoutWith({ mark: 'failing', status: 'OOMKilled' });
      const [note] = failing.rows.flatMap((row) => row.notes);
      expect(note?.texts[0]?.whole).toContain('OOMKilled');
      expect(note?.w).toBeGreaterThan(measure('OOMKilled'));
      expect(placesIn(failing)).toEqual(placesIn(layoutWith({})));
      expect(findDefects(failing)).toEqual([]);
    },
  );

  it.each([
    ['down', 'down', 0],
    ['starting', 'starting', 0],
    ['failing', 'exited', 0],
    ['running', undefined, 1],
  ] as const)('draws and counts a pod that is reported Ready and is %s', (actual, word, ready) => {
    const [mark] = marksOn([1], { mark: 'ready', actual });
    expect([mark?.status, mark?.row.ready]).toEqual([word, ready]);
  });

  it.each([
    ['phone', [1], 'x7c4q'],
    ['small phone', [1], 'x7c4q'],
    ['laptop', [1, 1], 'x7c4q'],
  ] as const)('%s: a narrow pod that is down has its name and its word', (pane, workers, name) => {
    const pods = workers.map((worker, at) =>
      pod(`web${at}-${name}`, `w${worker}-k8s`, { ...ownedBy('DaemonSet', 'web'), actual: 'down' }),
    );
    const content = plainContent(machinesOf('ha'), rowsOf(pods, [object('DaemonSet', 'web')]));
    const fit = { ...chooseFit(content, sizes[pane]), podHeight: undefined };
    const layout = layoutMap(content, roomIn(sizes[pane], fit.zoom), fit);

    for (const mark of layout.rows.flatMap((row) => row.marks))
      expect([mark.name.replace(/^…/, ''), mark.status]).toEqual([name, 'down']);
    expect(findDefects(layout)).toEqual([]);
  });

  it.each([
    ['phone', 'subject'],
    ['laptop', 'folded'],
  ] as const)(
    '%s, %s: a control loop gets the room for its name, and nothing else moves',
    (pane, how) => {
      const layoutWith = (...namedLoops: string[]) =>
        layOut(
          withShop([], { namedLoops, focus: { ...noFocus, [how]: [controlPlaneId] } }),
          sizes[pane],
        );
      const others = ({ tiles }: MapLayout) =>
        tiles.filter(({ id }) => !/m1-k8s\/kube-(scheduler|controller)/.test(id));

      for (const id of ['part:m1-k8s/kube-scheduler', 'part:m1-k8s/kube-controller-manager']) {
        const widthIn = ({ tiles }: MapLayout) => tiles.find((tile) => tile.id === id)?.w;
        expect(widthIn(layoutWith())).toBeLessThan(measure('controllers', true));
        expect(widthIn(layoutWith(id))).toBeGreaterThan(measure('controllers', true));
        expect(others(layoutWith(id))).toEqual(others(layoutWith()));
        expect(findDefects(layoutWith(id))).toEqual([]);
      }
    },
  );

  it.each([
    ['cache-0', 'cache-0'],
    ['postgresql-primary-12', '…ry-12'],
  ])('a narrow pod called %s is drawn as %s', (name, drawn) => {
    const rows = rowsOf(
      [pod(name, 'w1-k8s', ownedBy('StatefulSet', 'db'))],
      [object('StatefulSet', 'db')],
    );
    const layout = layOut(plainContent(machinesOf('ha'), rows), sizes.phone);
    expect(layout.rows.flatMap(({ marks }) => marks)[0]?.name).toBe(drawn);
  });

  it('draws CoreDNS in the only master while it is down, and no line to nothing where that has no room', () => {
    const system = { namespace: 'kube-system' };
    const fields = {
      ...system,
      ...ownedBy('Deployment', 'coredns'),
      labels: { app: 'dns' },
      actual: 'down',
    } as const;
    const objects = [
      object('Deployment', 'coredns', { wantedPods: 2 }),
      ...service('kube-dns', 'dns', []),
    ];
    const rows = rowsOf(
      ['coredns-x7c4q', 'coredns-9fz2k'].map((name) => pod(name, 'm-k8s', fields)),
      objects.map((each) => ({ ...each, ...system })),
    );
    const drawn = plainContent(machinesOf('default'), rows);

    for (const pane of [sizes.laptop, sizes['first screen'], sizes.tablet, sizes.phone]) {
      const { masterPods, boxes, tiles, rows: left } = layOut(drawn, pane);
      expect(masterPods.map(({ name }) => name.slice(0, 7))).toEqual(['coredns', 'coredns']);
      expect(left).toEqual([]);
      for (const mark of masterPods) {
        expect(contains(boxes[0]!, mark)).toBe(true);
        expect([...tiles, ...masterPods].filter((each) => overlap(each, mark) > 0)).toEqual([mark]);
      }
    }

    const narrow = layOut(drawn, { width: 290, height: 430 });
    expect(narrow.rows.at(-1)).toMatchObject({ row: { name: 'coredns' }, lines: [] });
  });

  it('ends the edges of a machine without power at its border', () => {
    const machines = machinesOf('ha').map((each) => ({ ...each, on: each.name !== 'w2-k8s' }));
    const layout = layOut(contentOf(machines, shop), size);
    const ends = layout.edges.filter(
      ({ from, to }) => from.machine === 'w2-k8s' && to.id === 'hub',
    );
    expect(ends.map(({ line }) => line[0]?.y)).toEqual([0, 1].map(() => layout.columns[1]?.y));
  });

  it('keeps the name of a pod with a countdown', () =>
    expect(marksOn([2, 1], { mark: 'ready' }).map(({ name }) => name)).toContain('db-0'));
});

it.each([
  { workloads: 0, scrolls: false, hasRoom: true },
  { workloads: 1, scrolls: false, hasRoom: true },
  { workloads: 4, scrolls: false, hasRoom: false },
  { workloads: 25, scrolls: true, hasRoom: false },
])('a countdown takes two lines only below the last pod: %o', ({ workloads, ...expected }) => {
  const app = { workloads, replicas: 3, nameLength: 5 };
  const layout = layOut(contentOf(machinesOf('default'), app), sizes.phone);

  expect({
    scrolls: layout.rowsHeight > layout.window.h,
    hasRoom: layout.columns.some((column) => hasFreeFoot(layout, column)),
  }).toEqual(expected);
});

describe('routes', () => {
  const layout = layOut(contentOf(machinesOf('ha'), shop), sizes['first screen']);
  const edgesBetween = (from: string, to: string) => routeBetween(layout, from, to).length;

  it('reaches a kubelet through the load balancer, and a scheduler directly', () => {
    expect(edgesBetween('part:m2-k8s/kube-apiserver', 'part:w3-k8s/kubelet')).toBe(2);
    expect(edgesBetween('part:m2-k8s/kube-apiserver', 'part:m2-k8s/kube-scheduler')).toBe(1);
  });

  it.each([
    ['egress', 'w1-k8s'],
    ['ingress', 'w3-k8s'],
  ] as const)('marks a drop by an %s policy on %s', (direction, machine) => {
    const [caller, , callee] =
      layout.rows.find(({ row }) => row.kind === 'workload')?.row.pods ?? [];
    const failure = { kind: 'dropped', policies: [], direction } as const;
    const ends = { caller, callerMachine: 'w1-k8s', callee, machine: 'w3-k8s' };
    const x =
      routeOfCall(layout, { ...ends, entry: undefined, service: undefined, failure })?.at(-1)?.x ??
      0;
    expect(layout.columns.find((each) => each.x < x && x < right(each))?.machines).toEqual([
      machine,
    ]);
  });

  it('gives kubectl its own edge to the API server of a single master', () => {
    const { edges } = layOut(contentOf(machinesOf('default'), shop), sizes.laptop);
    const own = edges.filter(({ from }) => from.machine === 'laptop');
    expect(own.map(({ to }) => to.program)).toEqual(['kube-apiserver']);
  });

  it('invents no way between components that only talk to the API server', () => {
    expect(edgesBetween('part:m1-k8s/kube-scheduler', 'part:w1-k8s/kubelet')).toBe(0);
    expect(edgesBetween('part:w1-k8s/kubelet', 'part:w2-k8s/kubelet')).toBe(0);
  });
});
