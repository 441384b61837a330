// The application's picture. React Flow renders and pans the frames, cards and pills. The
// connections are drawn on top of them.
import '@xyflow/react/dist/base.css';
import { memo, useEffect, useMemo, useRef, useState, type CSSProperties } from 'react';
import { ReactFlow, ViewportPortal, type Node, type NodeProps } from '@xyflow/react';
import type { Viewport } from '@xyflow/react';
import { shallow } from 'zustand/shallow';
import { parseRef } from '#scene/model/catalog.ts';
import type { Space } from '#scene/model/apps/graph.ts';
import { Button } from '../../design/Button.tsx';
import { phoneWidth, type Size } from '../../design/size.ts';
import { useSize } from '../../design/use-size.ts';
import { useSay } from '../../i18n/say.ts';
import { useLeadingNamespaces } from '../../store/hooks/leading-namespaces.ts';
import { useShownProblems } from '../../store/hooks/shown-problems.ts';
import { useLessonControls } from '../../store/hooks/lesson-controls.ts';
import { ProblemNote } from '../problems/ProblemNote.tsx';
import { nothingCovered, type Edges, type StageProps } from '../stage.ts';
import { useElementEvents } from '../element-events.ts';
import { isInView } from './camera.ts';
import { CardView } from './CardView.tsx';
import { FrameView } from './FrameView.tsx';
import { layOutApps, type AppsLayout, type Frame, type PlacedNode } from './layout.ts';
import { MarksContext, useMarksOfPage, type Marks } from './marks.ts';
import { useMeasure } from '../measure.ts';
import { around, workloadBehind } from './neighbors.ts';
import { Pager, useFocus } from './Pager.tsx';
import { ChipView, PillView } from './pieces.tsx';
import type { Rect } from './place-graph.ts';
import type { Detail } from './shapes.ts';
import { useCamera } from './use-camera.ts';
import { UnknownCalls } from './UnknownCalls.tsx';
import { Wires } from './Wires.tsx';
import { useApps, useStory, usePage } from '../../store/hooks/use-page.ts';
import { asPlainFlow } from '../plain-flow.ts';
import { appsLabels } from '../../labels/apps.ts';
import css from './apps.module.css';

type ShapeNode = Node<{ readonly placed: PlacedNode }, 'shape'>;
type FrameNode = Node<
  { readonly frame: Frame; readonly toggle: (name: string, isOpen: boolean) => void },
  'frame'
>;

const Shape = memo(
  function Shape({ data: { placed } }: NodeProps<ShapeNode>) {
    const { node, width, badges, callers, detail } = placed;
    return node.shape === 'card' ? (
      <CardView card={node} width={width} badges={badges} callers={callers} detail={detail} />
    ) : (
      <PillView pill={node} />
    );
  },
  ({ data: a }, { data: b }) =>
    a.placed.detail === b.placed.detail &&
    a.placed.node === b.placed.node &&
    a.placed.width === b.placed.width &&
    a.placed.callers === b.placed.callers &&
    shallow(a.placed.badges, b.placed.badges),
);
const nodeTypes = {
  shape: Shape,
  frame: ({ data }: NodeProps<FrameNode>) => <FrameView {...data} />,
};
const noEdges: never[] = [];
const noteWidth = 372;
/** The picture's buttons get their own strip at the bottom, if there is spare room. */
const toolsHeight = 44;

/** Buttons for a finger, and the gap above them. */
const pagerHeight = 54;
/** React Flow only renders and pans. The page handles the keyboard and the selection. */
const passive = {
  nodesFocusable: false,
  nodesDraggable: false,
  nodesConnectable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  selectionKeyCode: null,
  deleteKeyCode: null,
  panActivationKeyCode: null,
  zoomOnScroll: false,
  zoomOnDoubleClick: false,
};

/** The part of the canvas that no panel covers. Cards may extend `below` further down. */
function freeRoom(size: Size, clear: Edges): Rect & { readonly below: number } {
  const [x, y] = [Math.max(6, clear.left), Math.max(6, clear.top)];
  return {
    x,
    y,
    width: Math.max(200, size.width - x - Math.max(6, clear.right)),
    height: Math.max(160, size.height - y - Math.max(6, clear.bottom)),
    below: Math.max(0, (clear.spare ?? 0) - toolsHeight),
  };
}

/**
 * The size that the layout is computed for. It changes with the window, the `edges` and the set of
 * workloads, or when the available space grows. Opening any other panel only pans the picture.
 */
function useHeldRoom(
  room: Size,
  window: Size,
  edges: readonly number[],
  spaces: readonly Space[],
): Size {
  const key = [
    window.width,
    window.height,
    ...edges,
    ...spaces.flatMap(({ nodes }) =>
      nodes.flatMap(({ ref, shape }) => (shape === 'card' ? ref : [])),
    ),
  ].join();
  const [held, hold] = useState({ key, ...room });
  const isStale =
    held.key !== key || room.width > held.width + 40 || room.height > held.height + 40;
  if (isStale) hold({ key, ...room });
  return held;
}

/**
 * The namespace of the step's highlighted objects, if they share one. It's expanded for the step.
 */
function toldSpaceOf(
  spaces: readonly Space[],
  { highlighted = new Set() }: Marks,
): string | undefined {
  const [first, ...others] = new Set([...highlighted].map((ref) => parseRef(ref).namespace));
  const isOwn = spaces.some(({ name, isSystem }) => name === first && !isSystem);
  return isOwn && others.length === 0 ? first : undefined;
}

/**
 * The title of the first problem in each namespace. The result is referentially stable until a
 * title changes.
 */
function useAlerts(): ReadonlyMap<string, string> {
  const say = useSay();
  const alerts = new Map(
    useShownProblems()
      .filter(({ level }) => level !== 'note')
      .toReversed()
      .map(({ object, title }) => [parseRef(object).namespace, say(title)]),
  );
  const [held, hold] = useState(alerts);
  if (!shallow(held, alerts)) hold(alerts);
  return held;
}

/** The layout, with the level of detail and the open namespaces that the user chose. */
function useAppsLayout(spaces: readonly Space[], room: Size, toldSpace: string | undefined) {
  const say = useSay();
  const measure = useMeasure();
  const [detail, setDetail] = useState<Detail>();
  const [opened, setOpened] = useState<Readonly<Record<string, boolean>>>({});
  const alerts = useAlerts();
  const leading = useLeadingNamespaces();
  const layout = useMemo(() => {
    const isOpen = toldSpace === undefined ? opened : { ...opened, [toldSpace]: true };
    return layOutApps({ say, measure }, spaces, { room, detail, isOpen, leading, alerts });
  }, [say, measure, spaces, room, detail, opened, toldSpace, leading, alerts]);
  const nodes = useMemo(
    () => toNodes(layout, (name, isOpen) => setOpened((before) => ({ ...before, [name]: isOpen }))),
    [layout],
  );

  return { layout, nodes, setDetail };
}

/** The namespaces to draw. */
function useSpaces(isSimplified: boolean): readonly Space[] {
  const all = useApps((state) => state.spaces);
  const hidden = usePage().scene.hidden?.name;

  return useMemo(
    () => all.filter(({ name, isSystem }) => name !== hidden && !(isSimplified && isSystem)),
    [all, hidden, isSimplified],
  );
}

/** A phone shows one workload and its neighbors at a time, and a pager leads to the others. */
function usePages(spaces: readonly Space[], marks: Marks, isPhone: boolean) {
  const paging = useFocus(spaces, marks);
  const focus = isPhone ? paging.focus : undefined;
  const shown = useMemo(
    () => (focus ? [around(focus.space, focus.card)] : spaces),
    [focus, spaces],
  );
  const expanded = focus?.space.name ?? toldSpaceOf(spaces, marks);

  return { paging, shown, expanded, hasPager: isPhone && paging.order.length > 1 };
}

/** The problem to explain beside the picture, if there's room for its note. */
function useNotedProblem(isWanted: boolean, spareWidth: number) {
  const problem = useShownProblems().find(({ level }) => level !== 'note');
  return isWanted && noteWidth + 24 <= spareWidth ? problem : undefined;
}

export function AppsCanvas({
  quiet = false,
  insets = nothingCovered,
  scale = 1,
  explains = false,
  fitsRoom = false,
}: StageProps) {
  const page = usePage();
  const say = useSay();
  const wrapper = useRef<HTMLDivElement>(null);
  const size = useSize(wrapper);
  const marks = useMarksOfPage();
  const events = useElementEvents(quiet);
  const [hovered, setHovered] = useState<string>();
  useEffect(() => page.firstPaint.mark(), [page]);

  // A lesson draws only the learner's applications, except during a story, which may mention system
  // components.
  const hasStory = useStory((state) => state.openStory !== undefined);
  const isSimplified = useLessonControls() !== undefined && !hasStory;
  const spaces = useSpaces(isSimplified);

  // Lay the graph out for the room that the panels leave.
  const { x, y, width, height, below } = freeRoom(size, insets);
  const isPhone = width < phoneWidth && size.width < 900;
  const { paging, shown, expanded, hasPager } = usePages(spaces, marks, isPhone);
  const held = useHeldRoom(
    { width: width / scale, height: (height + below) / scale },
    size,
    fitsRoom ? [x, height] : [x],
    spaces,
  );
  const { layout, nodes, setDetail } = useAppsLayout(shown, held, expanded);

  // The camera gets what the note and the pager leave of that room.
  const problem = useNotedProblem(explains && !hasStory, width - layout.width * scale);
  const room: Rect = {
    x,
    y,
    width: width - (problem === undefined ? 0 : noteWidth + 16),
    height: height + (hasStory ? 0 : below) - (hasPager ? pagerHeight : 0),
  };
  const camera = useCamera(layout, room, scale, marks);
  const { view, moveTo, wanted, show } = camera;
  const hasAllTools = !quiet && !isPhone;

  const placedAt = (target: EventTarget) => {
    const id = (target as Element).closest('[data-id]')?.getAttribute('data-id');
    return layout.nodes.find(({ key }) => key === id);
  };

  // Without clipping, the overflow would show in the gaps between the panels.
  const clip = `inset(${y - 6}px 0 ${Math.max(0, insets.bottom - below - 2)}px ${Math.max(0, x - 12)}px)`;
  const lack = Math.max(0, Math.ceil(layout.height * scale - room.height));
  const toolsBottom = insets.spare ?? 0;
  return (
    <MarksContext value={marks}>
      <div
        ref={wrapper}
        className={css.canvas}
        role="application"
        aria-label={say(appsLabels.label())}
        // An export grows by this much to fit the whole graph.
        data-lacks-width={Math.max(0, Math.ceil(layout.width * scale - room.width))}
        data-lacks-height={lack}
        data-needs-height={lack && size.height + lack}
        {...events}
        onFocus={(event) => {
          events.onFocus(event);

          const placed = placedAt(event.target);
          if (placed !== undefined && event.target.matches(':focus-visible')) show(placed);
        }}
        onClick={(event) => {
          const node = placedAt(event.target)?.node;
          if (isPhone && node?.shape === 'pill' && node.role === 'elsewhere')
            paging.turnTo(workloadBehind(spaces, node.ref));
          else events.onClick(event);
        }}
      >
        <ReactFlow
          ref={asPlainFlow}
          {...passive}
          style={{ '--clip': clip } as CSSProperties}
          nodes={withoutFrames(nodes, camera.cutSpaces)}
          edges={noEdges}
          nodeTypes={nodeTypes}
          onNodeMouseEnter={(_, { id }) => setHovered(id)}
          onNodeMouseLeave={() => setHovered(undefined)}
          viewport={view}
          defaultViewport={view}
          onMove={(event, viewport) => event instanceof Event && moveTo(viewport)}
          minZoom={0.4}
          maxZoom={2}
          panOnScroll={page.can.captureWheel}
          preventScrolling={page.can.captureWheel}
          attributionPosition="bottom-left"
          proOptions={{ hideAttribution: !hasAllTools }}
        >
          <ViewportPortal>
            <Wires layout={layout} hovered={hovered} />
            {!isPhone && !hasStory && !isSimplified && (
              <Legend layout={layout} view={view} room={room} />
            )}
            <StepArrow wanted={wanted} />
          </ViewportPortal>
        </ReactFlow>
        <div className={css.over} style={{ left: x, top: y, width, height: height + toolsBottom }}>
          {spaces.every(({ isSystem }) => isSystem) && layout.nodes.length === 0 && <Empty />}
          {problem !== undefined && (
            <div className={css.aside} style={{ width: noteWidth }}>
              <ProblemNote problem={problem} isOpen isFramed />
            </div>
          )}
          <div className={css.tools}>
            <div className={css.remark} hidden={!hasAllTools || hasStory}>
              <UnknownCalls />
            </div>
            <CameraButtons camera={camera} hasAllTools={hasAllTools} />
            {hasAllTools && !isSimplified && <DetailButton layout={layout} onChange={setDetail} />}
            {hasPager && <Pager {...paging} />}
          </div>
        </div>
      </div>
    </MarksContext>
  );
}

interface CameraButtonsProps {
  readonly camera: ReturnType<typeof useCamera>;
  /** A phone and a quiet picture get only the first button. */
  readonly hasAllTools: boolean;
}

/** Buttons for what is out of view. */
function CameraButtons({ camera, hasAllTools }: CameraButtonsProps) {
  const say = useSay();
  const { outside, show, fitAll } = camera;
  const [first] = outside;

  return (
    <>
      {first !== undefined && (
        <Button onClick={() => show(first)} data-outside={outside.length}>
          {say(appsLabels.outside({ count: outside.length }))}
        </Button>
      )}
      {hasAllTools && first !== undefined && (
        <Button onClick={fitAll} data-fit-all>
          {say(appsLabels.fitAll())}
        </Button>
      )}
    </>
  );
}

function DetailButton({
  layout,
  onChange,
}: {
  readonly layout: AppsLayout;
  readonly onChange: (detail: Detail) => void;
}) {
  const say = useSay();
  if (layout.nodes.length === 0) return null;

  const isFull = layout.detail === 'full';
  return (
    <Button onClick={() => onChange(isFull ? 'compact' : 'full')} data-detail={layout.detail}>
      {say(appsLabels[isFull ? 'lessDetail' : 'moreDetail']())}
    </Button>
  );
}

interface LegendProps {
  readonly layout: AppsLayout;
  readonly view: Viewport;
  readonly room: Rect;
}

const legendLineHeight = 19;

/** Explains the lines when some are guesses, or when a workload has no known calls. */
function Legend({ layout: { nodes, wires, width, height }, view, room }: LegendProps) {
  const measure = useMeasure();
  const say = useSay();
  const canEdit = usePage().can.runCommands;
  const cards = nodes.filter(({ node }) => node.shape === 'card');
  const calls = wires.filter(({ wire }) => wire.kind === 'call' || wire.kind === 'allowed');
  const hasGuess = calls.some(({ wire }) => wire.kind === 'allowed' || wire.isGuess === true);
  const lacksCalls = cards.length > 1 && calls.length < cards.length - 1;
  if (!hasGuess && !lacksCalls) return null;

  const known = calls.length === 0 ? 'legend.none' : 'legend.lines';
  const text = `${say(appsLabels[hasGuess ? 'legend.guesses' : known]())} ${canEdit ? say(appsLabels['legend.add']()) : ''}`;
  const wide = Math.min(640, room.width / view.zoom - 16);
  const lines = Math.ceil((1.1 * measure(text, 'small')) / wide);
  const rect = {
    x: (width - wide) / 2,
    y: height + 10,
    width: wide,
    height: lines * legendLineHeight,
  };
  // Half a sentence is worse than none. It appears once the user has panned to it.
  if (!isInView(view, rect, { ...room, height: room.height - toolsHeight }, 1)) return null;

  return (
    <small className={css.legend} style={{ left: rect.x, top: rect.y, width: wide }}>
      {text}
    </small>
  );
}

function toNodes(
  { frames, nodes }: AppsLayout,
  toggle: FrameNode['data']['toggle'],
): (ShapeNode | FrameNode)[] {
  const place = ({ x, y, width, height }: Rect) => ({
    position: { x, y },
    width,
    height,
    measured: { width, height },
  });

  return [
    ...frames.map((frame): FrameNode => ({
      id: `frame ${frame.space.name}`,
      type: 'frame',
      ...place(frame),
      data: { frame, toggle },
    })),
    ...nodes.map((placed): ShapeNode => ({
      id: placed.key,
      type: 'shape',
      ...place(placed),
      data: { placed },
    })),
  ];
}

const withoutFrames = (nodes: (ShapeNode | FrameNode)[], names: readonly string[]) =>
  names.length === 0
    ? nodes
    : nodes.filter((node) => node.type !== 'frame' || !names.includes(node.data.frame.space.name));

/** Shown when nothing is stored yet. While a story sends a file, its objects are drawn dashed. */
function Empty() {
  const say = useSay();
  const subjects = useStory(({ openStory }) =>
    openStory?.isAtEnd === false && openStory.story.steps.length === 1
      ? openStory.story.subjects
      : undefined,
  );
  if (subjects === undefined || subjects.length === 0)
    return <p className={css.empty}>{say(appsLabels.empty())}</p>;
  return (
    <div className={css.coming} inert>
      {subjects.map((ref) => (
        <ChipView
          key={ref}
          chip={{ ...parseRef(ref), ref, id: '', detail: '', isMissing: false, planned: 'new' }}
        />
      ))}
    </div>
  );
}

/**
 * The label of a step's message to or from a pod. Messages within the control plane are not shown
 * in this picture.
 */
function StepArrow({ wanted }: { readonly wanted: readonly PlacedNode[] }) {
  const say = useSay();
  const beside = wanted.findLast(({ node }) => node.shape === 'card') ?? wanted.at(-1);
  const arrow = useStory(({ openStory }) =>
    openStory?.isAtEnd === false ? openStory.story.steps.at(-1)?.arrows[0] : undefined,
  );
  if (
    arrow === undefined ||
    beside === undefined ||
    ![arrow.from, arrow.to].some((elementId) => elementId.startsWith('pod:'))
  )
    return null;
  return (
    <span className={css.letter} style={{ left: beside.x, top: beside.y - 34 }}>
      {say(arrow.text)}
    </span>
  );
}
