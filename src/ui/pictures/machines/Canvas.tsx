// The cluster picture. React Flow renders the machines, and handles panning, zooming and selection.
// Connections are drawn under the machines, and pods and arrows above them.
import '@xyflow/react/dist/base.css';
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import {
  ReactFlow,
  ReactFlowProvider,
  ViewportPortal,
  useStoreApi,
  type Node,
  type NodeChange,
  type Viewport,
} from '@xyflow/react';
import { useTranslation } from '../../i18n/translate.ts';
import { fittingZoom, layoutMachines, roomAt } from './layout.ts';
import { phoneWidth, type Size } from '../../design/size.ts';
import { LayoutContext } from './layout-context.ts';
import { MachineCard, type MachineNodeType } from './MachineCard.tsx';
import { PodTiles } from './PodTiles.tsx';
import { NodeCells } from './NodeCells.tsx';
import { WireLayer } from './WireLayer.tsx';
import { PodLayer } from './PodLayer.tsx';
import { ArrowLayer } from './ArrowLayer.tsx';
import { Cone } from './Cone.tsx';
import { neighbors, PhonePager } from './PhonePager.tsx';
import { DotLayer } from './DotLayer.tsx';
import { DropLayer } from './DropLayer.tsx';
import { CutLayer } from './CutLayer.tsx';
import { CanvasTools } from './CanvasTools.tsx';
import { HoverCard } from './HoverCard.tsx';
import { useDrawnMachines, useMapDetail } from './detail.ts';
import { useLayoutOptions } from './use-layout-options.ts';
import { nothingCovered, type StageProps } from '../stage.ts';
import { elementIdOf, useElementEvents } from '../element-events.ts';
import { useSize } from '../../design/use-size.ts';
import { holdsTime } from '../../store/lesson-state.ts';
import { useView, useRun, useStory, useLesson, usePage } from '../../store/use-page.ts';
import css from './canvas.module.css';

const nodeTypes = { machine: MachineCard };
const margin = 6;

/** The machines, their layout in the available space, and the zoom. */
function useLayout(room: Size, scale: number) {
  const machines = useDrawnMachines();
  const zoom = fittingZoom(room, scale);
  const { options, turnTo } = useLayoutOptions(roomAt(room, zoom).width < phoneWidth);
  const key = machines
    .map((machine) => `${machine.name}:${machine.role}:${machine.slot}`)
    .join(' ');
  const layout = useMemo(
    () => layoutMachines(machines, roomAt(room, zoom), options),
    // Power and images change often; places do not depend on them.
    // eslint-disable-next-line react-hooks/exhaustive-deps
    [key, room.width, room.height, zoom, options],
  );
  // Once the user has zoomed or panned, keep the layout, or cells would jump out of view whenever a
  // panel opens.
  const isNear = useView((view) => view.camera !== undefined);
  const [held, hold] = useState({ key, layout });
  const isHeld = isNear && held.key === key && layout.cells.length > 0;
  if (!isHeld && held.layout !== layout) hold({ key, layout });
  return { layout: isHeld ? held.layout : layout, zoom, turnTo };
}

export function Canvas({ quiet = false, insets = nothingCovered, scale = 1 }: StageProps) {
  const page = usePage();
  const { t } = useTranslation();
  const wrapper = useRef<HTMLDivElement>(null);
  const size = useSize(wrapper);
  // Always leave a small margin around the machines.
  const [left, top] = [Math.max(margin, insets.left), Math.max(margin, insets.top)];
  const room = {
    width: Math.max(200, size.width - left - Math.max(margin, insets.right)),
    height: Math.max(160, size.height - top - Math.max(margin, insets.bottom)),
  };
  const { layout, zoom, turnTo } = useLayout(room, scale);
  const past = useRun((run) => run.past);
  const isRewound = useStory((state) => past && state.openStory === undefined);
  const isSlowed = useLesson(holdsTime);
  const camera = useView((view) => view.camera);
  const detail = useMapDetail();

  const nodes = useMemo(
    () =>
      [...layout.boxes.values()]
        .filter(({ face }) => face !== 'cell')
        .map((box): MachineNodeType => ({
          id: box.name,
          type: 'machine',
          position: { x: box.x, y: box.y },
          data: { name: box.name },
          width: box.w,
          height: box.h,
          draggable: false,
          selectable: box.row >= 0,
        })),
    [layout],
  );

  // Fit the whole cluster, unless the user has moved the camera. In that case, keep the camera's
  // point centered.
  const viewport: Viewport =
    camera === undefined
      ? {
          zoom,
          x: Math.round(left + (room.width - layout.width * zoom) / 2),
          y: Math.round(top + Math.max(0, (room.height - layout.height * zoom) / 2)),
        }
      : {
          zoom: camera.zoom,
          x: Math.round(size.width / 2 - camera.x * camera.zoom),
          y: Math.round(size.height / 2 - camera.y * camera.zoom),
        };

  // React Flow also reports a plain click as the end of a move.
  const hasMoved = useRef(false);
  const lasso = useRef(false);
  const onNodesChange = useCallback(
    (changes: NodeChange<Node>[]) => {
      if (!lasso.current) return;

      const chosen = new Set(page.view.state.chosenMachines);
      for (const change of changes) {
        if (change.type !== 'select') continue;
        if (change.selected) chosen.add(change.id);
        else chosen.delete(change.id);
      }

      page.view.chooseMachines([...chosen]);
    },
    [page],
  );

  /** On a phone, swiping moves to the neighbor of the touched machine. */
  const swipe = (fromX: number, fromY: number, toX: number): void => {
    if (!layout.isPhone || Math.abs(toX - fromX) < 56) return;

    const y =
      (fromY - (wrapper.current?.getBoundingClientRect().top ?? 0) - viewport.y) / viewport.zoom;
    const box = [...layout.boxes.values()].find(
      (one) => one.isFocus === true && y >= one.y && y <= one.y + one.h,
    );
    if (box === undefined) return;

    const row = neighbors([...page.scene.state.machines.values()], box);
    const next = row[row.indexOf(box.name) + (toX < fromX ? 1 : -1)];
    if (next !== undefined) turnTo(next);
  };

  const start = useRef<{ readonly x: number; readonly y: number } | undefined>(undefined);
  const events = useElementEvents(quiet);

  return (
    <LayoutContext value={layout}>
      <div
        ref={wrapper}
        role="application"
        className={css.canvas}
        data-past={isRewound && !isSlowed}
        aria-label={t('canvas.label')}
        aria-roledescription={t('canvas.hint')}
        style={
          {
            '--right': `${insets.right}px`,
            '--bottom': `${insets.bottom}px`,
          } as React.CSSProperties
        }
        {...events}
        onClick={(event) => {
          const elementId = elementIdOf(event.target);
          if (elementId !== undefined && event.shiftKey && elementId.startsWith('machine:')) {
            page.view.toggleChosen(elementId.slice('machine:'.length));
            return;
          }

          // On a phone, a tapped worker stays wide after the inspector closes.
          const box = layout.boxes.get(elementId?.replace(/^machine:/, '') ?? '');
          if (layout.isPhone && box?.row === 1 && box.isFocus === false) turnTo(box.name);
          events.onClick(event);
        }}
        onPointerDown={(event) => {
          if (event.pointerType !== 'mouse' && !quiet)
            start.current = { x: event.clientX, y: event.clientY };
          events.onPointerDown(event);
        }}
        onPointerUp={(event) => {
          events.onPointerUp();
          if (start.current !== undefined) swipe(start.current.x, start.current.y, event.clientX);
          start.current = undefined;
        }}
      >
        {/*
         * Without initial nodes, React Flow mounts the machines in a second render that cannot be
         * sliced.
         */}
        <ReactFlowProvider initialNodes={nodes}>
          {insets.closeUp !== undefined && <Cone to={insets.closeUp} viewport={viewport} />}
          <Camera {...viewport} />
          <ReactFlow
            defaultViewport={viewport}
            nodes={nodes}
            edges={noEdges}
            nodeTypes={nodeTypes}
            onNodesChange={onNodesChange}
            nodesFocusable={false}
            edgesFocusable={false}
            nodesDraggable={false}
            nodesConnectable={false}
            elementsSelectable={!quiet}
            selectNodesOnDrag={false}
            disableKeyboardA11y
            selectionKeyCode={quiet ? null : 'Shift'}
            multiSelectionKeyCode={null}
            deleteKeyCode={null}
            panActivationKeyCode={null}
            onSelectionStart={() => {
              lasso.current = true;
            }}
            onSelectionEnd={() => {
              lasso.current = false;
            }}
            onMove={(event) => {
              hasMoved.current = event !== null;
            }}
            onMoveEnd={(_event, { x, y, zoom: near }) => {
              if (!hasMoved.current) return;
              hasMoved.current = false;

              // Rounded to keep shared links short.
              const middle = {
                x: Math.round((size.width / 2 - x) / near),
                y: Math.round((size.height / 2 - y) / near),
              };
              page.view.setCamera({ ...middle, zoom: Number(near.toPrecision(3)) });
            }}
            minZoom={0.12}
            maxZoom={layout.cells.length > 0 ? 20 : 3}
            zoomOnScroll={page.can.captureWheel}
            preventScrolling={page.can.captureWheel}
            panOnDrag={!quiet && !layout.isPhone}
            zoomOnPinch={!quiet && !layout.isPhone}
            zoomOnDoubleClick={false}
            attributionPosition="bottom-left"
            proOptions={{ hideAttribution: quiet || layout.isPhone }}
          >
            <ViewportPortal>
              {page.can.showInternals && detail === 'programs' && <WireLayer />}
              <DotLayer />
              <PodLayer />
              {layout.cells.length > 0 && <NodeCells />}
              <PodTiles />
              {layout.isPhone && detail !== 'hosts' && <PhonePager turnTo={turnTo} />}
              <DropLayer />
              <ArrowLayer />
              {nodes.length > 0 && <FirstPicture />}
            </ViewportPortal>
          </ReactFlow>
          {!quiet && <CutLayer />}
        </ReactFlowProvider>
        {!quiet && !layout.isPhone && detail === 'programs' && <CanvasTools />}
        <HoverCard />
      </div>
    </LayoutContext>
  );
}

const noEdges: never[] = [];

/** Moves the view before the next paint, even when React Flow's panning is not set up yet. */
function Camera({ x, y, zoom }: Viewport) {
  const page = usePage();
  const flow = useStoreApi();
  useLayoutEffect(() => {
    page.errors.catch(flow.getState().panZoom?.setViewport({ x, y, zoom }));
    flow.setState({ transform: [x, y, zoom] });
  }, [page, flow, x, y, zoom]);

  return null;
}

/** Mounts last, with the connections and pods. */
function FirstPicture() {
  const page = usePage();
  useEffect(() => page.firstPaint.mark(), [page]);
  return null;
}
