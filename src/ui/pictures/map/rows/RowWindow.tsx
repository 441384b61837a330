// The part of the map in which the rows are visible. If they don't fit, they scroll under the machines'
// headers, and a line below them counts the hidden ones.
import { memo, useEffect, useRef, useState } from 'react';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { prefersReducedMotion } from '../../../design/media.ts';
import { useSay } from '../../../i18n/say.ts';
import { useFocus, usePage } from '../../../store/hooks/use-page.ts';
import type { MapContent } from '../content/content.ts';
import { Dots } from '../motion/Dots.tsx';
import { KeptConnections } from '../motion/KeptConnections.tsx';
import { bottom, clamp, styleOf } from '../layout/geometry.ts';
import { markerHeight } from '../layout/layout.ts';
import { measure } from '../layout/wrap.ts';
import { useLayout } from '../map-context.ts';
import type { MapLayout, PlacedRow } from '../layout/plan.ts';
import { isFailing } from '../content/rows.ts';
import { Reserved } from './Reserved.tsx';
import { RowView, type RowOptions } from './Rows.tsx';
import { TrayView } from './Tray.tsx';
import { stopFor, viewAt } from '../layout/scrolling.ts';
import { headings } from '../texts.ts';
import { Arrows } from '../arrows/Arrows.tsx';
import { LoosePod } from './Pods.tsx';
import { podsAmong, usePointedAt } from '../content/use-content.ts';
import css from './rows.module.css';

/** The row or the namespace that was opened last. */
function subjectRows({ rows }: MapLayout, { focus }: MapContent): readonly PlacedRow[] {
  const subject = focus.subject
    .map((id) => rows.find(({ row }) => row.elementId === id))
    .findLast((each) => each !== undefined);
  if (subject?.heading) return rows.filter(({ row }) => row.namespace === subject.row.namespace);
  return subject === undefined ? [] : [subject];
}

const scrollTo = (element: HTMLElement | null, top: number) =>
  element?.scrollTo({ top, behavior: prefersReducedMotion() ? 'auto' : 'smooth' });

/** Scrolls as little as possible, and only when the rows to reveal have changed. */
function useReveal(
  scroller: React.RefObject<HTMLElement | null>,
  rows: readonly PlacedRow[],
): void {
  const layout = useLayout();
  const [first, last] = [rows[0], rows.at(-1)];
  // Without their namespace's heading, the rows would seem to belong to System, which is above them.
  const previous = first && layout.rows[layout.rows.indexOf(first) - 1];
  const start = rows.length > 1 && previous?.heading?.isFolded === false ? previous : first;
  const most = start && start.y - layout.window.y;
  const least = last && stopFor(layout, bottom(last) - layout.window.y);
  const isHeldStill = useFocus((state) => state.isHeldStill);
  const revealed = useRef('');

  useEffect(() => {
    const element = scroller.current;
    if (isHeldStill || revealed.current === `${most} ${least}`) return;
    revealed.current = `${most} ${least}`;
    if (element === null || most === undefined || least === undefined) return;

    const top = Math.min(most, Math.max(element.scrollTop, least));
    if (Math.abs(top - element.scrollTop) > 1) scrollTo(element, top);
  }, [scroller, most, least, isHeldStill]);
}

/** The rows scroll only to what the user has changed, opened or pointed at. The latest of those wins. */
function useFollowUser(scroller: React.RefObject<HTMLElement | null>, content: MapContent): void {
  const layout = useLayout();
  const changedRows = useFocus((state) => state.changedRows);
  const pods = new Set(podsAmong(usePage().scene.state, usePointedAt()));
  const changed = layout.rows.filter(({ row }) => changedRows.includes(row.elementId));
  const lit = layout.rows.filter(({ row }) => row.pods.some((pod) => pods.has(pod)));

  useReveal(scroller, changed);
  useReveal(scroller, subjectRows(layout, content));
  useReveal(scroller, lit.length === 1 ? lit : []);
}

interface WindowProps {
  readonly content: MapContent;
  readonly isQuiet: boolean;
}

export function RowWindow({ content, isQuiet }: WindowProps) {
  const layout = useLayout();
  const { rows, window, rowsHeight } = layout;
  const scroller = useRef<HTMLDivElement>(null);
  const [scrollTop, setScrollTop] = useState(0);
  useFollowUser(scroller, content);

  const slot = rows.find(({ row }) => row.kind === 'reserved');
  const lastStop = stopFor(layout, rowsHeight);
  const scrollY = clamp(scrollTop, 0, lastStop);
  const { height, above, below } = viewAt(layout, scrollY);

  return (
    <>
      <div
        ref={scroller}
        className={`${css.window} nowheel nopan`}
        style={styleOf({ ...window, h: height })}
        data-rows
        data-scrolls={lastStop > 0}
        data-is-scrolled={scrollY > 0}
        onScroll={({ currentTarget }) => setScrollTop(currentTarget.scrollTop)}
      >
        <div style={{ height: lastStop + height }}>
          <AllRows
            rows={rows}
            isQuiet={isQuiet}
            showsVersions={content.details?.layer === 'versions'}
          />
        </div>
      </div>
      {layout.masterPods.map((mark) => (
        <LoosePod key={mark.id} mark={mark} />
      ))}
      <TrayView scrollY={scrollY} />
      <KeptConnections scrollY={scrollY} />
      <Dots scrollY={scrollY} />
      <Arrows scrollY={scrollY} />
      {slot && <Reserved y={slot.y - scrollY} />}
      <div
        className={css.markers}
        style={styleOf({ ...window, y: bottom(window), h: markerHeight })}
      >
        <Marker
          rows={below}
          edge="below"
          onClick={() => scrollTo(scroller.current, scrollY + height)}
        />
        <Marker
          rows={above}
          edge="above"
          onClick={() => scrollTo(scroller.current, stopFor(layout, scrollY))}
        />
      </div>
    </>
  );
}

/** Scrolling doesn't render the rows again. */
const AllRows = memo(function AllRows({ rows, ...options }: Pick<MapLayout, 'rows'> & RowOptions) {
  return rows.map((placed) => <RowView key={placed.row.id} placed={placed} {...options} />);
});

interface MarkerProps {
  readonly rows: readonly PlacedRow[];
  readonly edge: 'above' | 'below';
  readonly onClick: () => void;
}

/** The width of a marker's arrow and padding. */
const markerFrame = 28;

function Marker({ rows, edge, onClick }: MarkerProps) {
  const say = useSay();
  const { side } = useLayout().fit;
  const hidden = rows
    .map(({ row }) => row)
    .filter((row) => row.kind !== 'namespace' || row.pods.length > 0);
  if (hidden.length === 0) return null;

  const Arrow = edge === 'above' ? ArrowUp : ArrowDown;
  const notReady = hidden.filter((row) => isFailing(row) || row.ready < (row.desired ?? 0)).length;
  const count = say(headings.hiddenRows({ count: hidden.length }));
  const whole = notReady > 0 ? `${count}, ${say(headings.notReady({ count: notReady }))}` : count;
  // Past the labels, it would cover the first node's countdown. Its color still says the rest.
  const fits = measure(whole, true) + markerFrame <= side;

  return (
    <button
      type="button"
      className={css.marker}
      data-repeats
      data-hidden-rows={edge}
      data-failing={hidden.some(isFailing)}
      data-waiting={notReady > 0}
      title={whole}
      aria-label={whole}
      onClick={onClick}
    >
      <Arrow size={12} strokeWidth={2.5} aria-hidden="true" />
      {fits ? whole : count}
    </button>
  );
}
