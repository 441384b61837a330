// Draws a story step's letters (labelled messages) in lanes that are free of text. A lost one stops
// at the cut.
import { useEffect, useRef, useState } from 'react';
import { podThing, type Letter } from '#scene/story/story.ts';
import { useSay } from '../../i18n/say.ts';
import { letterMs } from '../../store/presentation.ts';
import type { Layout, Rect } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { cutSide, partsTheCluster } from './looks.ts';
import { gridOf, podArea, slotRect } from './pod-grid.ts';
import { along, cutLines, letterWay, portOf, type Point } from './routes.ts';
import { useStory, usePage } from '../../store/use-page.ts';
import type { Page } from '../../store/page.ts';
import css from './canvas.module.css';

/** Letters of one step set out one after the other. */
const apartMs = 140;

const nothing: readonly Letter[] = [];

/** Letters end their way, also when the scene of their step is in place before. */
export function LetterLayer() {
  const page = usePage();
  const isTold = useStory((story) => story.lit !== undefined);
  const [flying, setFlying] = useState({ letters: nothing, step: 0 });
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = page.story.subscribe(({ letters }, before) => {
      if (letters === before.letters || letters.length === 0) return;
      setFlying((old) => ({ letters, step: old.step + 1 }));
      clearTimeout(timer);
      timer = setTimeout(() => setFlying((old) => ({ ...old, letters: nothing })), letterMs);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [page]);
  if (!isTold) return null;
  return flying.letters.map((letter, at) => (
    <Travelling key={`${flying.step} ${at}`} letter={letter} at={at} of={flying.letters.length} />
  ));
}

function Travelling({
  letter,
  at,
  of,
}: {
  readonly letter: Letter;
  readonly at: number;
  readonly of: number;
}) {
  const page = usePage();
  const say = useSay();
  const layout = useGraphLayout();
  const pill = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let flight: Animation | undefined;
    // Measuring the letter forces a layout, so it waits for the next frame.
    const frame = requestAnimationFrame(() => {
      if (pill.current !== null)
        flight = fly(page, pill.current, letter, layout, at * Math.min(apartMs, letterMs / 3 / of));
    });
    return () => {
      cancelAnimationFrame(frame);
      flight?.cancel();
    };
  }, [page, letter, layout, at, of]);
  return (
    <div ref={pill} className={css.letter} data-letter data-lost={letter.lost}>
      {say(letter.text)}
    </div>
  );
}

function fly(
  page: Page,
  element: HTMLElement,
  letter: Letter,
  layout: Layout,
  delayMs: number,
): Animation {
  const { offsetWidth, offsetHeight } = element;
  const way = wayOf(page, layout, letter);
  const end = letter.lost ? partUntilCut(page, layout, way, offsetWidth / 2 + 8) : 1;
  const steps = 24;
  const frames = Array.from({ length: steps + 1 }, (_, step) => {
    const time = step / steps;
    const { x, y } = along(way, end * eased(time));
    const inside = Math.min(layout.width - offsetWidth / 2, Math.max(offsetWidth / 2, x));
    const isAtEnd = time < 0.08 || (time > 0.92 && !letter.lost);
    return {
      offset: letter.lost ? time * 0.7 : time,
      transform: `translate(${inside - offsetWidth / 2}px,${y - offsetHeight / 2}px) scale(${isAtEnd ? 0.6 : 1})`,
      opacity: time === 0 || (time === 1 && !letter.lost) ? 0 : 1,
    };
  });
  const last = frames.at(-1);
  const fall =
    letter.lost && last !== undefined
      ? [{ offset: 1, transform: `${last.transform} translateY(34px) rotate(14deg)`, opacity: 0 }]
      : [];
  return element.animate([...frames, ...fall], {
    duration: letterMs - delayMs,
    delay: delayMs,
    fill: 'both',
  });
}

const eased = (part: number) => (part < 0.5 ? 4 * part ** 3 : 1 - (-2 * part + 2) ** 3 / 2);

function wayOf(page: Page, layout: Layout, letter: Letter): readonly Point[] {
  // A thing that is not shown (another worker, on a phone) is placed at the edge.
  const elsewhere = { x: layout.width, y: layout.gap.y + Math.min(18, layout.gap.h / 2) };
  const from = portOf(layout, letter.from, podRect(page, layout)) ?? elsewhere;
  const to = portOf(layout, letter.to, podRect(page, layout)) ?? elsewhere;
  return letterWay(layout, from, to);
}

/** Where a pod is drawn, by `namespace/name`. */
const podRect =
  (page: Page, layout: Layout) =>
  (name: string): Rect | undefined => {
    const state = page.scene.state;
    const pod = state.podsByThing.get(podThing(name));
    const area = pod === undefined ? undefined : podArea(layout, state, pod.node);
    if (pod === undefined || area === undefined) return undefined;
    const slot = state.podsByNode.get(pod.node)?.find(({ id }) => id === pod.id)?.slot ?? 0;
    return slotRect(gridOf(area, state, pod.node), slot, area);
  };

/**
 * How far a letter comes that does not arrive: to the line of the cut, else somewhat more than half
 * of the way.
 */
function partUntilCut(page: Page, layout: Layout, way: readonly Point[], margin: number): number {
  const cuts = [...page.scene.state.faults.values()]
    .filter(partsTheCluster)
    .flatMap((fault) => cutLines(layout, cutSide(fault)));
  for (let part = 0.02; part < 1; part += 0.02) {
    const { x, y } = along(way, part);
    if (
      cuts.some(
        ([a, b]) => a.x === b.x && Math.abs(a.x - x) < margin && y > a.y - 40 && y < b.y + 40,
      )
    )
      return part;
  }
  return 0.6;
}
