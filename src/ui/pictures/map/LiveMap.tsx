// The live map. Machines and components are React Flow nodes, and their connections are its edges.
// The workload rows, the dots and the tokens are layers above them.
import '@xyflow/react/dist/base.css';
import { memo, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { Position, ReactFlow, ReactFlowProvider, ViewportPortal } from '@xyflow/react';
import type { Edge as FlowEdge, EdgeProps, NodeHandle } from '@xyflow/react';
import { useShallow } from 'zustand/shallow';
import { prefersReducedMotion } from '../../design/media.ts';
import type { Size } from '../../design/size.ts';
import { contentSizeOf, useSize } from '../../design/use-size.ts';
import { useSay } from '../../i18n/say.ts';
import { holdsTime } from '../../store/lesson/lesson-store.ts';
import {
  useLesson,
  usePage,
  useRun,
  useScene,
  useStory,
  useView,
} from '../../store/hooks/use-page.ts';
import { elementIdOf, useElementEvents } from '../element-events.ts';
import { nothingCovered, type StageProps } from '../stage.ts';
import { ComponentNode, type ComponentNodeType } from './machines/ComponentNode.tsx';
import { edgeLook, outlineLook, peersOf, serverBehindHub } from './machines/connections.ts';
import type { MapContent } from './content/content.ts';
import { CutLayer } from './machines/CutLayer.tsx';
import { margin, neededHeight } from './layout/fit.ts';
import { clamp, pathOf } from './layout/geometry.ts';
import { Labels } from './Labels.tsx';
import { MachineNode, type MachineNodeType } from './machines/MachineNode.tsx';
import { LayoutContext, PeersContext } from './map-context.ts';
import type { Edge, MapLayout, Tile } from './layout/plan.ts';
import { RowWindow } from './rows/RowWindow.tsx';
import { useMapContent } from './content/use-content.ts';
import { useLayoutFor } from './layout/use-fit.ts';
import { asPlainFlow } from '../plain-flow.ts';
import { uiLabels } from '../../labels/ui.ts';
import css from './map.module.css';
import { isSpotlit } from '../../store/mirror/story-store.ts';

type ConnectionType = FlowEdge<
  { readonly edge: Edge; readonly server: Tile | undefined },
  'connection'
>;

const Connection = memo(function Connection({ data }: EdgeProps<ConnectionType>) {
  const { edge, server } = data as NonNullable<typeof data>;
  const isOutline = useRun((run) => run.isOutline);
  const { state, wire } = useScene(
    useShallow((scene) => (isOutline ? outlineLook(edge) : edgeLook(scene, edge, server))),
  );
  const isChosen = useView((view) => wire !== undefined && view.selected === wire);
  if (state === 'absent') return null;

  const path = pathOf(edge.line);
  return (
    <g
      className={css.edge}
      data-edge={`${edge.from.id} ${edge.to.id}`}
      data-connection={state}
      data-thing={wire}
      data-chosen={isChosen}
    >
      <path d={path} />
      {wire !== undefined && <path d={path} className={css.edgeTarget} />}
    </g>
  );
});

const nodeTypes = { machine: MachineNode, component: ComponentNode };
const edgeTypes = { connection: Connection };
/** Declared in advance, so that the edges are in the first paint. */
const handles: NodeHandle[] = [
  { type: 'source', position: Position.Top, x: 0, y: 0 },
  { type: 'target', position: Position.Top, x: 0, y: 0 },
];
/** As long as `--refocus` in the style sheet. */
const refocusMs = 300;

function toFlow({ boxes, tiles, edges }: MapLayout, hasConnections: boolean) {
  const machines = boxes.map((box): MachineNodeType => ({
    id: `box:${box.id}`,
    type: 'machine',
    position: { x: box.x, y: box.y },
    width: box.w,
    height: box.h,
    // Edges run inside the machines too.
    zIndex: -1,
    data: { box },
  }));
  const components = tiles.map((tile): ComponentNodeType => ({
    id: tile.id,
    type: 'component',
    ...(tile.box && { parentId: `box:${tile.box.id}` }),
    position: { x: tile.x - (tile.box?.x ?? 0), y: tile.y - (tile.box?.y ?? 0) },
    width: Math.max(1, tile.w),
    height: Math.max(1, tile.h),
    handles,
    data: { tile },
  }));
  const server = serverBehindHub(edges);
  const connections = edges.map((edge): ConnectionType => ({
    id: `${edge.from.id} ${edge.to.id}`,
    type: 'connection',
    source: edge.from.id,
    target: edge.to.id,
    // A screen reader gets the connections from a component's inspector.
    domAttributes: { 'aria-hidden': true },
    data: { edge, server },
  }));

  return { nodes: [...machines, ...components], edges: hasConnections ? connections : [] };
}

/** A column's height changes with its rows, but the components in it don't depend on that. */
const shapeOf = (element: object): string =>
  JSON.stringify(element, function (this: object, key, value) {
    return key === 'box' && 'program' in this ? value?.id : value;
  });

/** React Flow renders each node and edge that is a new object, so those that are unchanged are kept. */
function useKept<Element extends object>(elements: readonly Element[]): Element[] {
  const [kept, setKept] = useState(() => new Map(elements.map((each) => [shapeOf(each), each])));
  const shapes = useMemo(() => elements.map(shapeOf), [elements]);
  if (shapes.join() !== [...kept.keys()].join())
    setKept(
      new Map(shapes.map((shape, at) => [shape, kept.get(shape) ?? (elements[at] as Element)])),
    );

  return useMemo(() => [...kept.values()], [kept]);
}

/** Pausing the cluster freezes the dots and the token where they are. */
function useFreezeOnPause(wrapper: React.RefObject<HTMLElement | null>): boolean {
  const isPlaying = useRun((run) => run.playing);
  useEffect(() => {
    const moving = wrapper.current?.querySelectorAll(`.${css.dots} > *, .${css.traveler}`) ?? [];
    for (const animation of [...moving].flatMap((element) => element.getAnimations()))
      if (animation.playState !== 'finished') animation[isPlaying ? 'play' : 'pause']();
  }, [wrapper, isPlaying]);

  return !isPlaying;
}

/** Whether the pane has had this size for a moment. */
function useIsSteady(size: Size): boolean {
  const [painted, setPainted] = useState<Size>();
  useEffect(() => {
    const timer = setTimeout(() => setPainted(size), refocusMs);
    return () => clearTimeout(timer);
  }, [size]);

  return painted === size;
}

/** While the machines move to their new places, the edges wait for them. */
function useRefit(
  wrapper: React.RefObject<HTMLElement | null>,
  layout: MapLayout,
  isSteady: boolean,
): void {
  const { fit, window } = layout;
  const places = [fit.zoom, fit.side, window.y].join();
  const shown = useRef(places);
  useLayoutEffect(() => {
    const hasMoved = shown.current !== places;
    shown.current = places;
    if (!hasMoved || !isSteady || prefersReducedMotion()) return;

    const edges = wrapper.current?.querySelector('.react-flow__edges');
    edges?.animate({ opacity: [0, 0, 1] }, refocusMs);
  }, [wrapper, places, isSteady]);
}

/** The pane is measured while it's still empty, so that the first layout has the right size. */
export function LiveMap(props: StageProps) {
  const [firstSize, setFirstSize] = useState<Size>();
  if (firstSize !== undefined) return <MeasuredMap {...props} firstSize={firstSize} />;

  const { left, top, right, bottom } = props.insets ?? nothingCovered;
  const measure = (pane: HTMLElement | null) => {
    if (pane !== null) setFirstSize(contentSizeOf(pane));
  };

  return <div ref={measure} className={css.map} style={{ left, top, right, bottom }} />;
}

function MeasuredMap(props: StageProps & { readonly firstSize: Size }) {
  const { quiet = false, insets = nothingCovered, scale = 1, firstSize } = props;
  const wrapper = useRef<HTMLDivElement>(null);
  const size = useSize(wrapper, firstSize);

  const content = useMapContent(quiet);
  const layout = useLayoutFor(content, size, scale);
  const isSteady = useIsSteady(size);
  useRefit(wrapper, layout, isSteady);

  const view = { wrapper, content, layout, quiet, insets, isSteady };
  return <MapView {...view} height={size.height} />;
}

interface MapViewProps extends Required<Pick<StageProps, 'quiet' | 'insets'>> {
  readonly wrapper: React.RefObject<HTMLDivElement | null>;
  readonly content: MapContent;
  readonly layout: MapLayout;
  /** The pane's height in CSS pixels. */
  readonly height: number;
  /** Whether a change of the layout is animated. */
  readonly isSteady: boolean;
}

/** Draws a layout. A figure, which knows all of its frames in advance, brings its own. */
export function MapView(props: MapViewProps) {
  const { wrapper, content, layout, quiet, insets, height, isSteady } = props;
  const page = usePage();
  const say = useSay();
  const flow = useMemo(() => toFlow(layout, page.can.showInternals), [layout, page]);
  const [nodes, edges] = [useKept(flow.nodes), useKept(flow.edges)];
  const { zoom } = layout.fit;
  const y = Math.floor(clamp(height - layout.height * zoom, 0, layout.fit.top));
  const viewport = useMemo(() => ({ x: margin, y, zoom }), [y, zoom]);

  const selected = useView((view) => view.selected);
  const peers = useScene(
    useShallow((scene) => (page.can.showInternals ? peersOf(scene, selected) : undefined)),
  );
  const isOutline = useRun((run) => run.isOutline);
  const isPast = useRun((run) => run.past);
  const hasStory = useStory((state) => state.openStory !== undefined);
  const hasSpotlight = useStory(isSpotlit);
  const spotlight = useStory(({ motion, openStory }) =>
    (openStory?.story ?? motion)?.line === '' ? 'fault' : 'change',
  );
  const isHeld = useLesson(holdsTime);
  const isPaused = useFreezeOnPause(wrapper);
  const events = useElementEvents(quiet);
  const { left, top, right, bottom } = insets;

  return (
    <div
      ref={wrapper}
      role="application"
      className={css.map}
      style={{ left, top, right, bottom }}
      inert={isOutline}
      data-outline={isOutline || undefined}
      data-past={isPast && !hasStory && !isHeld}
      data-paused={isPaused}
      data-spotlight={hasSpotlight ? spotlight : undefined}
      data-steady={isSteady}
      data-needs-height={neededHeight(layout, height)}
      data-layer={content.details?.layer ?? 'status'}
      aria-label={`${say(uiLabels['canvas.label']())}. ${say(uiLabels['canvas.hint']())}`}
      {...events}
      onClick={(event) => {
        const elementId = elementIdOf(event.target);
        const isOnBackground =
          elementId === undefined && !(event.target as Element).closest('button');
        if (isOnBackground) page.story.dismissDiagram();

        const machine = /^machine:(.*)/.exec(elementId ?? '')?.[1];
        if (event.shiftKey && machine !== undefined) page.view.toggleChosen(machine);
        else events.onClick(event);
      }}
    >
      <LayoutContext value={layout}>
        <PeersContext value={peers}>
          {/* Without initial nodes, React Flow mounts them in a second render that can't be sliced. */}
          <ReactFlowProvider initialNodes={nodes} initialEdges={edges} zIndexMode="manual">
            <div className={css.sheet} style={{ height: Math.max(height, layout.height * zoom) }}>
              <ReactFlow
                ref={asPlainFlow}
                nodes={nodes}
                edges={edges}
                nodeTypes={nodeTypes}
                edgeTypes={edgeTypes}
                viewport={viewport}
                defaultViewport={viewport}
                zIndexMode="manual"
                {...fixedPicture}
              >
                <ViewportPortal>
                  <Labels content={content} isQuiet={quiet} />
                  <RowWindow content={content} isQuiet={quiet} />
                  {nodes.length > 0 && <FirstPicture />}
                </ViewportPortal>
              </ReactFlow>
            </div>
            {!quiet && <CutLayer />}
          </ReactFlowProvider>
        </PeersContext>
      </LayoutContext>
    </div>
  );
}

/** The map always fits its width, so it has no camera, and its own buttons handle all input. */
const fixedPicture = {
  nodesFocusable: false,
  edgesFocusable: false,
  nodesDraggable: false,
  nodesConnectable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  deleteKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
  panOnDrag: false,
  zoomOnScroll: false,
  zoomOnPinch: false,
  zoomOnDoubleClick: false,
  preventScrolling: false,
  proOptions: { hideAttribution: true },
};

/** Mounts last, with the connections and pods. */
function FirstPicture() {
  const page = usePage();
  useEffect(() => page.firstPaint.mark(), [page]);
  return null;
}
