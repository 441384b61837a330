// Background messages, as dots: none during a story, a few of the visitors' requests otherwise, and
// all of them on request.
import { useEffect, useRef } from 'react';
import type { Place } from '../../store/types.ts';
import type { Layout } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { endOf, routeOf } from './arrows.ts';
import { along, wiresOf, type Point } from './routes.ts';
import { prefersReducedMotion } from '../../design/media.ts';
import { usePage } from '../../store/use-page.ts';
import css from './canvas.module.css';

const dotMs = 700;
const maxDots = 120;
/** Unless all messages are shown, at most one is drawn per interval of this length. */
const sampleMs = 500;
/** Messages on the same path within this time are drawn as one dot. */
const blinkMs = 90;

/**
 * The paths of messages between two processes: along the connection between their machines, or else
 * along the route that an arrow would take.
 */
function createWays(layout: Layout): (from: Place, to: Place) => readonly Point[] | undefined {
  const wires = new Map<string, readonly Point[]>();
  for (const { from, to, points } of wiresOf(layout)) {
    wires.set(`${from} ${to}`, points);
    wires.set(`${to} ${from}`, [...points].reverse());
  }

  const port = ({ machine, process }: Place) =>
    endOf(layout, `part:${machine}/${process.split('/')[0] ?? ''}`, () => undefined);
  const known = new Map<string, readonly Point[] | undefined>();
  return (from, to) => {
    const key = `${from.machine}/${from.process} ${to.machine}/${to.process}`;
    if (known.has(key)) return known.get(key);

    const [a, b] = [port(from), port(to)];
    const isStill =
      a === undefined || b === undefined || (a.rect.x === b.rect.x && a.rect.y === b.rect.y);
    const way =
      wires.get(`${from.machine} ${to.machine}`) ??
      (isStill ? undefined : routeOf(layout, a, b).flat());
    known.set(key, way);
    return way;
  };
}

/** Animates one dot along its path. A lost message drops halfway. */
function fly(layer: HTMLElement, way: readonly Point[], isLost: boolean): void {
  const dot = layer.appendChild(document.createElement('i'));
  dot.dataset['lost'] = String(isLost);

  const steps = 24;
  const frames = Array.from({ length: steps + 1 }, (_, step) => {
    const part = step / steps;
    const { x, y } = along(way, isLost ? part / 2 : part);
    return {
      transform: `translate(${x}px,${y + (isLost ? 24 * part * part : 0)}px)`,
      opacity: isLost ? 1 - part : 0.65,
    };
  });
  dot.animate(frames, dotMs).addEventListener('finish', () => dot.remove());
}

export function DotLayer() {
  const page = usePage();
  const element = useRef<HTMLDivElement>(null);
  const layout = useGraphLayout();
  useEffect(() => {
    const layer = element.current;
    if (layer === null) return undefined;

    const wayOf = createWays(layout);
    const lastOnWay = new Map<readonly Point[], number>();
    const launch = (from: Place, to: Place, lost: boolean): void => {
      if (
        prefersReducedMotion() ||
        document.hidden ||
        page.story.state.openStory?.isAtEnd === false
      )
        return;

      const way = wayOf(from, to);
      const nowMs = performance.now();
      if (
        way === undefined ||
        layer.childElementCount >= maxDots ||
        nowMs - (lastOnWay.get(way) ?? -Infinity) < blinkMs
      )
        return;
      lastOnWay.set(way, nowMs);
      fly(layer, way, lost);
    };

    let lastSampleMs = 0;
    return page.presentation.onFlights((flights) => {
      if (page.view.state.layers.messages)
        return flights.forEach(({ from, to, lost }) => launch(from, to, lost));
      if (page.run.state.speed > 1 || performance.now() - lastSampleMs < sampleMs) return;

      const sample = flights.find(({ from }) => layout.boxes.get(from.machine)?.role === 'traffic');
      if (sample === undefined) return;
      lastSampleMs = performance.now();
      launch(sample.from, sample.to, sample.lost);
    });
  }, [page, layout]);

  return <div ref={element} className={css.dots} aria-hidden="true" />;
}
