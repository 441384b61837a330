// The messages of a story's step or of slow motion's hop. In slow motion, a bead travels along
// their edges. The label rests where it covers no name.
import { useLayoutEffect, useRef } from 'react';
import type { Arrow } from '#scene/tell/story/story.ts';
import { prefersReducedMotion } from '../../../design/media.ts';
import { useSay } from '../../../i18n/say.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { shownStep, shownHop } from '../../../store/mirror/story-store.ts';
import { usePage, useStory } from '../../../store/hooks/use-page.ts';
import { keyframesAlong, lengthOf, partOf, pathOf, textWidth } from '../layout/geometry.ts';
import type { Line, Point } from '../layout/geometry.ts';
import { useLayout } from '../map-context.ts';
import type { MapLayout } from '../layout/plan.ts';
import { labelSpot, machineOfElement, routeBetween, routeOfCall } from './routes.ts';
import css from '../map.module.css';

/** The part of its last edge that a lost message travels. */
export const lostShare = 0.6;

const labelHeight = 20;
/** From the center of a cross to the component that it marks, in pixels. */
const crossGap = 8;

/** A story's arrow to a pod doesn't name its Service, so it takes the direct way. */
function callRoute(
  layout: MapLayout,
  { podsByElementId }: SceneState,
  { from, to, entry }: Arrow,
  scrollY: number,
) {
  const [caller, callee] = [podsByElementId.get(from), podsByElementId.get(to)];
  const callerMachine = caller?.node ?? machineOfElement(from) ?? '';
  const machine = callee?.node ?? machineOfElement(to) ?? '';

  const unknown = { service: undefined, failure: undefined };
  return routeOfCall(
    layout,
    { ...unknown, entry, caller, callerMachine, callee, machine },
    scrollY,
  );
}

function routeOf(
  layout: MapLayout,
  scene: SceneState,
  arrow: Arrow,
  scrollY: number,
): readonly Line[] {
  const isCall = arrow.to.startsWith('pod:');
  const call = isCall ? callRoute(layout, scene, arrow, scrollY) : undefined;
  const lines = call ? [call] : routeBetween(layout, arrow.from, arrow.to);
  const shareOf = (line: Line) =>
    arrow.isLostAtEnd ? Math.max(lostShare, 1 - crossGap / lengthOf(line)) : lostShare;

  return lines.map((line) =>
    arrow.lost && line === lines.at(-1) ? partOf(line, shareOf(line)) : line,
  );
}

/** An arrowhead, or a cross for a lost message. Its points are computed, so exports need no transform. */
function tipOf(line: Line, isLost: boolean): string {
  const tip = line.at(-1) as Point;
  const before = partOf(line, Math.max(0, 1 - 4 / lengthOf(line))).at(-1) as Point;
  const angle = Math.atan2(tip.y - before.y, tip.x - before.x);
  const at = (along: number, across: number): Point => ({
    x: tip.x + along * Math.cos(angle) - across * Math.sin(angle),
    y: tip.y + along * Math.sin(angle) + across * Math.cos(angle),
  });

  if (isLost) return pathOf([at(-5, -5), at(5, 5)]) + pathOf([at(-5, 5), at(5, -5)]);
  return `${pathOf([at(0, 0), at(-7, -4.5), at(-7, 4.5)])}Z`;
}

/** `scrollY` is how far the rows are scrolled. */
export function Tokens({ scrollY }: { readonly scrollY: number }) {
  const page = usePage();
  const say = useSay();
  const layout = useLayout();
  const step = useStory(shownStep);
  const hop = useStory(({ motion }) => motion?.hop);
  const shown = useStory(shownHop);
  const root = useStory(({ motion }) => motion?.root);

  // A watch event and the write that answers it share an edge, so a step shows only the write.
  const writes = step?.arrows.filter(({ isWatch }) => isWatch !== true) ?? [];
  const arrows = writes.length > 0 ? writes : ((step ?? shown)?.arrows ?? []);
  const routes = arrows
    .map((arrow) => ({ arrow, lines: routeOf(layout, page.scene.state, arrow, scrollY) }))
    .filter(({ lines }) => lines.length > 0);
  const labeled = routes.find(({ arrow }) => !arrow.lost) ?? routes[0];
  const travelMs = step !== undefined || prefersReducedMotion() ? undefined : hop?.travelMs;

  return (
    <div key={step?.id ?? `${root} ${hop?.number}`} className={css.tokens}>
      <svg className={css.lines} width={layout.width} height={layout.height} aria-hidden="true">
        {routes.map(({ arrow, lines }, index) => (
          <g key={index} data-lost={arrow.lost}>
            <path d={lines.map(pathOf).join('')} />
            <path d={tipOf(lines.at(-1) as Line, arrow.lost)} data-tip />
          </g>
        ))}
      </svg>
      {routes.map((route, index) => (
        <Token
          key={index}
          line={route.lines.flat()}
          label={(route === labeled && say(route.arrow.text)) || undefined}
          isLost={route.arrow.lost}
          travelMs={travelMs}
        />
      ))}
    </div>
  );
}

interface TokenProps {
  readonly line: Line;
  /** Siblings travel together, and only one of them has the label. */
  readonly label: string | undefined;
  readonly isLost: boolean;
  /** Undefined if it doesn't travel. */
  readonly travelMs: number | undefined;
}

function Token({ line, label, isLost, travelMs }: TokenProps) {
  const layout = useLayout();
  const traveler = useRef<HTMLSpanElement>(null);
  const path = pathOf(line);
  useLayoutEffect(() => {
    const timing = { duration: travelMs ?? 0, easing: 'ease-in-out', fill: 'forwards' } as const;
    // The lit component's own name must be readable once the token is there.
    const keyframes = keyframesAlong(line).map((frame) => ({
      ...frame,
      opacity: frame.offset < 1 ? 1 : 0,
    }));
    const animation = traveler.current?.animate(keyframes, timing);
    return () => animation?.cancel();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `path` is the value of `line`.
  }, [path, travelMs]);

  const pill = label !== undefined && (
    <b className={css.token} data-token data-lost={isLost}>
      {label}
    </b>
  );
  const spot = label !== undefined && labelSpot(layout, line, textWidth(label) + 18, labelHeight);

  return (
    <>
      {travelMs !== undefined && (
        <span ref={traveler} className={css.traveler} data-travels>
          <i className={css.bead} />
        </span>
      )}
      {spot && (
        <span className={css.traveler} style={{ left: spot.x, top: spot.y }}>
          {pill}
        </span>
      )}
    </>
  );
}
