// Pointing at the timeline, by mouse, touch or keyboard: the values at a moment, a click, and a dragged span.
import { use, useRef, useState } from 'react';
import type { KeyboardEvent, MouseEvent, PointerEvent, ReactNode } from 'react';
import type { Interval, Lane } from '#scene/judge/availability/timeline.ts';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { AxisContext, placeOn } from './parts.tsx';
import { texts } from './texts.ts';
import { intervalsOf, partAt, Readout, titleOf, valueOf } from './Values.tsx';
import css from './timeline.module.css';

export interface CursorActions {
  /** The earliest moment that can be reviewed. */
  readonly oldestMs: number;
  /** `select` is the record behind the bar that was clicked. */
  onReview(atMs: number, select: string | undefined): void;
  onSpan(span: Interval): void;
}

interface CursorProps extends CursorActions {
  /** Those that are drawn, from the top. */
  readonly lanes: readonly Lane[];
  readonly nowMs: number;
  readonly children: ReactNode;
}

interface Point {
  readonly atMs: number;
  readonly lane: string | undefined;
}

/** A press that moves by more than this many pixels is a drag. */
const dragDistance = 8;
const laneKeys: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

/** Its own state, so that moving the pointer doesn't draw the lanes again. */
export function Cursor({ lanes, nowMs, oldestMs, onReview, onSpan, children }: CursorProps) {
  const say = useSay();
  const axis = use(AxisContext);
  const plot = useRef<HTMLDivElement>(null);
  const press = useRef<{ x: number; atMs: number; isDrag: boolean }>(undefined);
  const [point, setPoint] = useState<Point>();
  const [span, setSpan] = useState<Interval>();
  const endMs = Math.min(nowMs, axis.toMs);
  const laneOf = (at: Point | undefined) => lanes.find(({ id }) => id === at?.lane);

  function pointOf({ clientX, target }: MouseEvent): Point | undefined {
    const { left = 0, width = 1 } = plot.current?.getBoundingClientRect() ?? {};
    const element = target as Element;
    const isElsewhere = clientX < left || element.closest('button, input, [role="menu"]') !== null;
    if (isElsewhere && span === undefined) return undefined;

    const lane = element.closest('[data-lane]')?.getAttribute('data-lane') ?? undefined;
    return { atMs: Math.min(endMs - 1, axis.timeAt((clientX - left) / width)), lane };
  }

  function review(at: Point): void {
    const lane = laneOf(at);
    onReview(at.atMs, lane?.kind === 'states' ? partAt(lane.spans, at.atMs)?.select : undefined);
  }

  function move(event: PointerEvent): void {
    const [at, start] = [pointOf(event), press.current];
    setPoint(at);
    if (at === undefined || start === undefined || event.buttons === 0) return;
    if (!start.isDrag && Math.abs(event.clientX - start.x) < dragDistance) return;

    start.isDrag = true;
    event.currentTarget.setPointerCapture(event.pointerId);
    setSpan({ fromMs: Math.min(start.atMs, at.atMs), toMs: Math.max(start.atMs, at.atMs) });
  }

  function clear(): void {
    setPoint(undefined);
    setSpan(undefined);
  }

  function pressKey(event: KeyboardEvent): void {
    const at = point ?? { atMs: endMs - 1, lane: lanes[0]?.id };
    const starts = lanes.flatMap(intervalsOf).map(({ fromMs }) => fromMs);
    const stops = [axis.fromMs, ...starts, endMs - 1].sort((a, b) => a - b);
    const atMs = {
      ArrowLeft: stops.findLast((each) => each < at.atMs) ?? at.atMs,
      ArrowRight: stops.find((each) => each > at.atMs) ?? at.atMs,
      Home: axis.fromMs,
      End: endMs - 1,
    }[event.key];
    const step = laneKeys[event.key];

    if (atMs !== undefined) setPoint({ ...at, atMs });
    else if (step !== undefined)
      setPoint({
        ...at,
        lane: lanes[lanes.findIndex(({ id }) => id === at.lane) + step]?.id ?? at.lane,
      });
    else if (event.key === 'Enter') review(at);
    else return;

    // The page's own arrow keys move the scrubber.
    event.preventDefault();
    event.stopPropagation();
  }

  const [atMs, lane] = [point?.atMs ?? endMs, laneOf(point)];
  const value = lane ? `, ${titleOf(lane, say)}: ${valueOf(lane, atMs, say)}` : '';

  return (
    <div
      className={css.body}
      role="presentation"
      onPointerDown={(event) => {
        const at = pointOf(event);
        press.current = at && { x: event.clientX, atMs: at.atMs, isDrag: false };
      }}
      onPointerMove={move}
      onPointerUp={() => {
        if (span === undefined) return;
        onSpan(span);
        clear();
      }}
      onPointerCancel={clear}
      onPointerLeave={clear}
      onClick={(event) => {
        const at = pointOf(event);
        if (at === undefined || press.current?.isDrag) return;
        setPoint(at);
        review(at);
        // The readout that a tap leaves behind goes away with the focus.
        plot.current?.focus({ preventScroll: true });
      }}
    >
      {children}
      <div
        ref={plot}
        className={`${css.plot} ${css.front}`}
        role="slider"
        tabIndex={0}
        aria-label={say(texts.cursor())}
        aria-valuemin={Math.round(axis.fromMs)}
        aria-valuemax={Math.round(axis.toMs)}
        aria-valuenow={Math.round(point?.atMs ?? axis.toMs)}
        aria-valuetext={point ? `${minutesAndSeconds(atMs)}${value}` : minutesAndSeconds(axis.toMs)}
        onKeyDown={pressKey}
        onBlur={() => setPoint(undefined)}
        data-timeline-cursor
      >
        {span && <i className={css.dragged} style={placeOn(axis, span)} />}
        {point && !span && (
          <>
            <i className={css.cursor} style={{ left: `${axis.shareOf(atMs) * 100}%` }} />
            <Readout
              {...{ lanes, atMs }}
              current={point.lane}
              share={axis.shareOf(atMs)}
              isTooOld={atMs < oldestMs}
            />
          </>
        )}
      </div>
    </div>
  );
}
