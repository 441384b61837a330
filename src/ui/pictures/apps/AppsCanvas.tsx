// The application's picture. React Flow carries frames, cards and pills, and pans; the wires lie
// above them.
import '@xyflow/react/dist/base.css';
import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { ReactFlow, ViewportPortal, type Node, type NodeProps, type Viewport } from '@xyflow/react';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { parseRef, type Ref } from '#scene/apps/catalog.ts';
import type { Space } from '#scene/apps/graph.ts';
import { Button, IconButton } from '../../design/Button.tsx';
import { phoneWidth, type Size } from '../../design/size.ts';
import { useSize } from '../../design/use-size.ts';
import { useSay } from '../../i18n/say.ts';
import { useShownProblems } from '../../store/shown-problems.ts';
import { ProblemNote } from '../ProblemNote.tsx';
import { nothingCovered, type StageProps } from '../stage.ts';
import { useThingEvents } from '../thing-events.ts';
import { boundsOf, isInView, restingView, reveal } from './camera.ts';
import { CardView } from './CardView.tsx';
import { FrameView } from './FrameView.tsx';
import { layOutApps, type AppsLayout, type Frame, type PlacedNode } from './layout.ts';
import { MarksContext, refsOn, useMarksOfPage, type Marks } from './marks.ts';
import { useMeasure } from './measure.ts';
import { around, orderWorkloads, workloadBehind } from './neighbours.ts';
import { ChipView, PillView } from './pieces.tsx';
import type { Rect } from './place-graph.ts';
import type { Detail } from './shapes.ts';
import { Wires } from './Wires.tsx';
import { useApps, useStory, usePage } from '../../store/use-page.ts';
import css from './apps.module.css';

type ShapeNode = Node<{ readonly placed: PlacedNode; readonly detail: Detail }, 'shape'>;
type FrameNode = Node<
  { readonly frame: Frame; readonly toggle: (name: string, isOpen: boolean) => void },
  'frame'
>;

const Shape = memo(
  function Shape({ data: { placed, detail } }: NodeProps<ShapeNode>) {
    const { node, width, badges } = placed;
    return node.shape === 'card' ? (
      <CardView card={node} width={width} badges={badges} detail={detail} />
    ) : (
      <PillView pill={node} />
    );
  },
  ({ data: a }, { data: b }) =>
    a.detail === b.detail &&
    a.placed.node === b.placed.node &&
    a.placed.width === b.placed.width &&
    a.placed.badges[0] === b.placed.badges[0],
);
const nodeTypes = {
  shape: Shape,
  frame: ({ data }: NodeProps<FrameNode>) => <FrameView {...data} />,
};
const noEdges: never[] = [];
const noteWidth = 372;
/** The picture's buttons have a strip of their own at its foot, wherever there is spare room. */
const toolsHeight = 44;

const refsOf = ({ node, badges }: Pick<PlacedNode, 'node' | 'badges'>): readonly Ref[] => [
  ...(node.shape === 'card' ? refsOn(node) : [node.ref]),
  ...badges.map(({ ref }) => ref),
];

/**
 * The room of the layout. It follows the window and the set of objects; a panel that opens only
 * pans.
 */
function useHeldRoom(room: Size, window: Size, spaces: readonly Space[]): Size {
  const key = [
    window.width,
    window.height,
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
 * On a phone: the workload that is shown, and the way to the others. A story or a choice turns to
 * its workload.
 */
function useFocus(spaces: readonly Space[], { lit, selected, trouble }: Marks) {
  const order = useMemo(() => orderWorkloads(spaces), [spaces]);
  const [turned, turnTo] = useState<Ref>();
  const behindLit = [...(lit ?? [])].reverse().map((ref) => workloadBehind(spaces, ref));
  const named =
    behindLit.map((ref) => order.find(({ card }) => refsOn(card).includes(ref))).find(Boolean) ??
    order.find(({ card }) => card.id === selected);
  if (named !== undefined && named.card.ref !== turned) turnTo(named.card.ref);
  const focus =
    order.find(({ card }) => card.ref === turned) ??
    order.find(({ card }) => trouble.has(card.ref)) ??
    order[0];
  return { order, focus, turnTo };
}

export function AppsCanvas({
  quiet = false,
  clear = nothingCovered,
  scale = 1,
  explains = false,
}: StageProps) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const wrapper = useRef<HTMLDivElement>(null);
  const size = useSize(wrapper);
  const measure = useMeasure();
  const marks = useMarksOfPage();
  const spaces = useApps((state) => state.spaces);
  const isTold = useStory((state) => state.told !== undefined || state.offered !== undefined);
  const [problem] = useShownProblems().filter(({ level }) => level !== 'note');
  const events = useThingEvents(quiet);
  const [detail, setDetail] = useState<Detail>();
  const [opened, setOpened] = useState<Readonly<Record<string, boolean>>>({});
  const [moved, setMoved] = useState<Viewport>();

  const [left, top] = [Math.max(6, clear.left), Math.max(6, clear.top)];
  const spare = clear.spare ?? 0;
  const spareForCards = Math.max(0, spare - toolsHeight);
  const isSpareTaken = isTold && spareForCards > 0;
  const width = Math.max(200, size.width - left - Math.max(6, clear.right));
  const height = Math.max(160, size.height - top - Math.max(6, clear.bottom));
  const isPhone = width < phoneWidth && size.width < 900;
  const held = useHeldRoom(
    { width: width / scale, height: (height + spareForCards) / scale },
    size,
    spaces,
  );
  const { order, focus, turnTo } = useFocus(spaces, marks);
  // A namespace opens when a story speaks of it alone.
  const [litSpace, ...otherLit] = new Set(
    [...(marks.lit ?? [])].map((ref) => parseRef(ref).namespace),
  );
  const toldSpace =
    otherLit.length === 0 && spaces.some(({ name, isSystem }) => name === litSpace && !isSystem)
      ? litSpace
      : undefined;
  const layout = useMemo(() => {
    const shown = isPhone && focus !== undefined ? [around(focus.space, focus.card)] : spaces;
    const isOpen = toldSpace === undefined ? opened : { ...opened, [toldSpace]: true };
    return layOutApps({ t, measure }, shown, { room: held, detail, isOpen });
  }, [t, measure, spaces, isPhone, focus, held, detail, opened, toldSpace]);

  const hasNote =
    explains && !isTold && problem !== undefined && layout.width * scale + noteWidth + 24 <= width;
  const room: Rect = {
    x: left,
    y: top,
    width: width - (hasNote ? noteWidth + 16 : 0),
    height: height + (isSpareTaken ? 0 : spareForCards) - (isPhone && order.length > 1 ? 40 : 0),
  };
  const { lit, selected, pointed } = marks;
  const wanted = layout.nodes.filter(
    (each) =>
      each.node.id === selected || refsOf(each).some((ref) => ref === pointed || lit?.has(ref)),
  );
  const bounds = boundsOf(wanted);
  const fits =
    bounds !== undefined &&
    bounds.width * scale < room.width &&
    bounds.height * scale < room.height;
  const subject = fits ? bounds : wanted.at(-1);
  // The reader's own view holds until the subject or the picture changes.
  const occasion = JSON.stringify([subject, layout.width, layout.height]);
  const [lastOccasion, setLastOccasion] = useState(occasion);
  const resting = restingView(layout, room, scale);
  if (occasion !== lastOccasion) {
    setLastOccasion(occasion);
    const isRoomy = layout.width * scale <= room.width && layout.height * scale <= room.height;
    setMoved(
      moved === undefined || isRoomy
        ? undefined
        : reveal(
            moved,
            subject ?? { x: layout.width / 2, y: layout.height / 2, width: 0, height: 0 },
            room,
          ),
    );
  }
  const view = moved ?? (subject === undefined ? resting : reveal(resting, subject, room));
  const outside = [
    ...layout.nodes,
    ...layout.frames.filter(({ look }) => look === 'folded'),
  ].filter((each) => !isInView(view, each, room, 0.8));

  const nodes = useMemo(
    () => toNodes(layout, (name, isOpen) => setOpened((before) => ({ ...before, [name]: isOpen }))),
    [layout],
  );
  const placedAt = (target: EventTarget) =>
    layout.nodes.find(
      ({ key }) => key === (target as Element).closest('[data-id]')?.getAttribute('data-id'),
    );
  useEffect(() => page.firstPaint.mark(), [page]);
  const isCalled = ({ space, card }: (typeof order)[number]) =>
    space.wires.some(
      ({ from, to }) => to === card.ref && space.wires.some((wire) => wire.to === from),
    );
  const hasLooseCards =
    order.length > 1 &&
    order.some(
      (each) => !isCalled(each) && !each.space.wires.some(({ from }) => from === each.card.ref),
    );
  const hasAllowed = layout.wires.some(({ wire }) => wire.kind === 'allowed');
  const legend = (hasAllowed && t('dashesMean')) || (hasLooseCards ? t('linesMean') : '');
  const at = order.findIndex((each) => each === focus);
  return (
    <MarksContext value={marks}>
      <div
        ref={wrapper}
        className={css.canvas}
        role="application"
        aria-label={t('label')}
        {...events}
        onFocus={(event) => {
          events.onFocus(event);
          const placed = event.target.matches(':focus-visible')
            ? placedAt(event.target)
            : undefined;
          if (placed !== undefined) setMoved(reveal(view, placed, room));
        }}
        onClick={(event) => {
          const node = placedAt(event.target)?.node;
          if (isPhone && node?.shape === 'pill' && node.role === 'elsewhere')
            turnTo(workloadBehind(spaces, node.ref));
          else events.onClick(event);
        }}
      >
        <ReactFlow
          // What does not fit would show in the gaps between the panels.
          style={
            {
              '--clip': `inset(${top - 6}px 0 ${Math.max(0, clear.bottom - spareForCards - 2)}px ${Math.max(0, left - 12)}px)`,
            } as React.CSSProperties
          }
          nodes={nodes}
          edges={noEdges}
          nodeTypes={nodeTypes}
          viewport={view}
          defaultViewport={view}
          onMove={(event, viewport) => event instanceof Event && setMoved(viewport)}
          nodesFocusable={false}
          nodesDraggable={false}
          nodesConnectable={false}
          elementsSelectable={false}
          disableKeyboardA11y
          selectionKeyCode={null}
          deleteKeyCode={null}
          panActivationKeyCode={null}
          minZoom={0.4}
          maxZoom={2}
          panOnScroll={page.can.captureWheel}
          zoomOnScroll={false}
          zoomOnDoubleClick={false}
          preventScrolling={page.can.captureWheel}
          attributionPosition="bottom-left"
          proOptions={{ hideAttribution: quiet || isPhone }}
        >
          <ViewportPortal>
            <Wires layout={layout} />
            {legend !== '' && !isPhone && !isTold && (
              <small
                className={css.legend}
                style={{ left: layout.width / 2, top: layout.height + 10 }}
              >
                {legend}
              </small>
            )}
            <StepLetter
              beside={wanted.findLast(({ node }) => node.shape === 'card') ?? wanted.at(-1)}
            />
          </ViewportPortal>
        </ReactFlow>
        <div
          className={css.over}
          style={{ left, top, width, height: height + (isSpareTaken ? 0 : spare) }}
        >
          {spaces.every(({ isSystem }) => isSystem) && layout.nodes.length === 0 && <Empty />}
          {hasNote && (
            <div className={css.aside} style={{ width: noteWidth }}>
              <ProblemNote problem={problem} isOpen />
            </div>
          )}
          <div className={css.tools}>
            {outside[0] !== undefined && (
              <Button
                onClick={() => setMoved(reveal(view, outside[0] as Rect, room))}
                data-outside={outside.length}
              >
                {t('outside', { count: outside.length })}
              </Button>
            )}
            {!quiet && !isPhone && layout.nodes.length > 0 && (
              <Button
                onClick={() => setDetail(layout.detail === 'full' ? 'compact' : 'full')}
                data-detail={layout.detail}
              >
                {t(layout.detail === 'full' ? 'lessDetail' : 'moreDetail')}
              </Button>
            )}
            {isPhone && order.length > 1 && (
              <div className={css.pager}>
                <IconButton
                  label={t('previous')}
                  onClick={() => turnTo(order.at(at - 1)?.card.ref)}
                >
                  <ChevronLeft size={18} />
                </IconButton>
                {order.some(({ space }) => space !== focus?.space) && `${focus?.space.name} · `}
                {t('count', { ready: at + 1, wanted: order.length })}
                <IconButton
                  label={t('following')}
                  onClick={() => turnTo(order[(at + 1) % order.length]?.card.ref)}
                >
                  <ChevronRight size={18} />
                </IconButton>
              </div>
            )}
          </div>
        </div>
      </div>
    </MarksContext>
  );
}

function toNodes(
  { frames, nodes, detail }: AppsLayout,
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
      data: { placed, detail },
    })),
  ];
}

/** Nothing is stored yet. While a story sends a file, its objects are drawn dashed. */
function Empty() {
  const { t } = useTranslation('apps');
  const subjects = useStory(({ told }) =>
    told?.isAtEnd === false && told.story.steps.length === 1 ? told.story.subjects : undefined,
  );
  if (subjects === undefined || subjects.length === 0)
    return <p className={css.empty}>{t('empty')}</p>;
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
 * What travels in a step of a request's story. The letters between the parts of the control plane
 * have no place here.
 */
function StepLetter({ beside }: { readonly beside: Rect | undefined }) {
  const say = useSay();
  const letter = useStory(({ told }) =>
    told?.isAtEnd === false ? told.story.steps.at(-1)?.letters[0] : undefined,
  );
  if (
    letter === undefined ||
    beside === undefined ||
    ![letter.from, letter.to].some((thing) => thing.startsWith('pod:'))
  )
    return null;
  return (
    <span className={css.letter} style={{ left: beside.x, top: beside.y - 34 }}>
      {say(letter.text)}
    </span>
  );
}
