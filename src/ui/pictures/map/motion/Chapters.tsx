// The chapters on the map: the sentence of the one that plays, and the numbers of those so far.
import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import type { Chapter } from '#scene/story/chapters.ts';
import { ChapterNumber } from '../../../design/ChapterNumber.tsx';
import { useIsWide } from '../../../design/wide.ts';
import { useSay } from '../../../i18n/say.ts';
import type { EventId } from '../../../store/types.ts';
import { useLesson, usePage, useRun, useStory } from '../../../store/use-page.ts';
import {
  bottom,
  clamp,
  midX,
  midY,
  overlap,
  right,
  type Point,
  type Rect,
} from '../layout/geometry.ts';
import type { MapLayout } from '../layout/plan.ts';
import { useLayout } from '../map-context.ts';
import { routeBetween, placeOfActor } from './routes.ts';
import css from './chapters.module.css';
import { ChapterSentence } from '../../../design/ChapterSentence.tsx';

/** In the layout's pixels. */
const gap = 10;
const twoLinesHeight = 60;

/** What the sentence must not cover. */
const keptClear = [
  '[data-acting]',
  '[data-program]:not([data-light="dim"])',
  '[data-pod]:not([data-light="dim"][data-pod-look="ready"])',
  '[data-spotlight="fault"] [data-pod]',
  '[data-pods]',
  '[data-role="worker"] > [data-thing] > b',
  '[data-state="failing"]',
  '[data-empty="true"]',
  '[data-token]',
  '[data-countdown]',
  '[data-chapter-numbers]',
  '[data-chosen="true"]',
  '[data-tone="failing"]',
  '[data-tone="bad"]',
  '[data-bad="true"]',
  '[data-unwell="true"]',
  '[data-on="false"]',
].join();

interface MapProps {
  readonly map: RefObject<HTMLElement | null>;
}

export function Chapters({ map }: MapProps) {
  const motion = useStory((state) => (state.openStory ? undefined : state.motion));
  const isFreePlay = useLesson(({ phase }) => phase === 'list');
  const isPast = useRun((run) => run.past);
  const isWide = useIsWide();
  if (motion === undefined || !isFreePlay || isPast || !isWide) return null;

  const { root, chapters, hop } = motion;
  return (
    <>
      <Numbers {...{ map, root, chapters }} />
      {hop?.isSpotlit && hop.chapter && (
        <Sentence key={hop.chapter.number} map={map} root={root} chapter={hop.chapter} />
      )}
    </>
  );
}

interface NumbersProps extends MapProps {
  readonly root: EventId;
  readonly chapters: readonly Chapter[];
}

/** They stay until the next input, or a click on the map. */
function Numbers({ map, root, chapters }: NumbersProps) {
  const layout = useLayout();
  const [dismissed, setDismissed] = useState<EventId>();
  useEffect(() => {
    const listeners = new AbortController();
    map.current?.addEventListener('click', () => setDismissed(root), { signal: listeners.signal });
    return () => listeners.abort();
  }, [map, root]);
  if (dismissed === root) return null;

  const places = new Set(chapters.flatMap((chapter) => placeOfActor(layout, chapter.actor) ?? []));
  return [...places].map((place, at) => (
    <span
      key={at}
      className={css.numbers}
      style={{ left: place.x, top: Math.max(gap, place.y - 3) }}
      aria-hidden="true"
      data-chapter-numbers
      data-on-machine={layout.boxes.some((box) => box === place)}
    >
      {chapters
        .filter((chapter) => placeOfActor(layout, chapter.actor) === place)
        .map((chapter) => (
          <ChapterNumber key={chapter.number} chapter={chapter} />
        ))}
    </span>
  ));
}

interface Place extends Point {
  /** The side of the actor that it's on. If it's `away`, a tip would point at something in between. */
  readonly side: 'below' | 'above' | 'right' | 'left' | 'away';
}

/** The places for a sentence of this size, best first. */
function placesAround(actor: Rect, w: number, h: number, { width, window }: MapLayout) {
  const starts = [
    actor.x - gap,
    midX(actor) - 2 * gap,
    midX(actor) + gap,
    midX(actor) + 2 * gap - w,
  ].map((x) => clamp(x, 0, width - w));
  const y = Math.max(0, midY(actor) - h / 2);
  const atDistance = (distance: number): Place[] => [
    ...starts.map((x) => ({ x, y: bottom(actor) + distance, side: 'below' as const })),
    ...starts.map((x) => ({ x, y: actor.y - distance - h - 2, side: 'above' as const })),
    { x: right(actor) + distance, y, side: 'right' },
    { x: actor.x - distance - w - 2, y, side: 'left' },
  ];

  const farther = [3, 5, 8, 12, 16]
    .flatMap((gaps) => atDistance(gaps * gap))
    .map((each): Place => ({ ...each, side: 'away' }));

  return [...atDistance(gap), ...farther].filter(
    (each) => each.x >= 0 && each.y >= 0 && each.x + w <= width && each.y + h <= bottom(window),
  );
}

/** The rectangles of `keptClear`, in the layout's pixels. */
function obstaclesIn(map: HTMLElement, zoom: number): readonly Rect[] {
  const origin = map.querySelector('.react-flow__viewport')?.getBoundingClientRect() ?? {
    x: 0,
    y: 0,
  };

  return [...map.querySelectorAll(keptClear)].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return {
      x: (x - origin.x) / zoom,
      y: (y - origin.y) / zoom,
      w: width / zoom,
      h: height / zoom,
    };
  });
}

/** A thin rectangle around each straight piece of the messages' ways. */
function pathsOf(layout: MapLayout, arrows: Chapter['arrows'] = []): readonly Rect[] {
  const around = (a: Point, b: Point): Rect => ({
    x: Math.min(a.x, b.x) - 1,
    y: Math.min(a.y, b.y) - 1,
    w: Math.abs(a.x - b.x) + 2,
    h: Math.abs(a.y - b.y) + 2,
  });

  return arrows
    .flatMap(({ from, to }) => routeBetween(layout, from, to))
    .flatMap((line) => line.map((point, at) => around(point, line[at + 1] ?? point)));
}

/** Balancing two lines doesn't narrow their box, which would cover more of the map than it needs. */
function fitToLines(paragraph: HTMLElement, zoom: number): void {
  const lines = document.createRange();
  lines.selectNodeContents(paragraph);

  paragraph.style.width = '';
  paragraph.style.width = `${Math.ceil(lines.getBoundingClientRect().width / zoom) + 1}px`;
}

/** It stands beside its actor. If no place is free, it stays hidden, and the caption line has it. */
function Sentence({
  map,
  root,
  chapter,
}: MapProps & { readonly root: EventId; readonly chapter: Chapter }) {
  const { story } = usePage();
  const layout = useLayout();
  const text = useSay()(chapter.sentence);
  const arrows = useStory(({ motion }) => motion?.hop?.arrows);
  const bubble = useRef<HTMLDivElement>(null);
  const words = useRef<HTMLParagraphElement>(null);
  const [place, setPlace] = useState<Place>();
  const actor = placeOfActor(layout, chapter.actor);

  useLayoutEffect(() => {
    if (words.current !== null) fitToLines(words.current, layout.fit.zoom);
  }, [text, layout.fit.zoom, chapter.settings]);

  useLayoutEffect(() => {
    const [wrapper, element] = [map.current, bubble.current];
    if (wrapper === null || element === null) return undefined;

    const choose = () => {
      const { offsetWidth: w, offsetHeight: h } = element;
      // The other kubelets or etcd members may act later in the same chapter.
      const { program } = layout.tiles.find((tile) => tile === actor) ?? {};
      const peers = layout.tiles.filter(
        (tile) => tile.program === program && /^(kubelet|etcd)$/.test(program ?? ''),
      );
      const obstacles = [
        ...peers,
        ...obstaclesIn(wrapper, layout.fit.zoom),
        ...pathsOf(layout, arrows),
      ];
      const places = actor && h <= twoLinesHeight ? placesAround(actor, w, h, layout) : [];
      const free = places.filter((each) =>
        obstacles.every((other) => overlap({ ...each, w, h }, other) === 0),
      );

      // It moves only if it has to, because someone is reading it.
      setPlace((old) => (free.some(({ x, y }) => x === old?.x && y === old.y) ? old : free[0]));
    };

    choose();

    const afterMove = ({ propertyName }: TransitionEvent) =>
      propertyName === 'transform' && flushSync(choose);
    wrapper.addEventListener('transitionend', afterMove);
    return () => wrapper.removeEventListener('transitionend', afterMove);
  }, [map, layout, actor, text, arrows]);

  const isPlaced = place !== undefined;
  useLayoutEffect(() => {
    story.setSentenceOnMap(isPlaced ? { root, number: chapter.number } : undefined);
  }, [story, isPlaced, root, chapter.number]);

  const style = place &&
    actor && { left: place.x, top: place.y, '--tip': `${midX(actor) - place.x}px` };

  return (
    <div
      ref={bubble}
      className={css.sentence}
      style={style}
      data-side={place?.side}
      data-caption={isPlaced || undefined}
    >
      <ChapterNumber chapter={chapter} />
      <p ref={words}>
        <ChapterSentence chapter={chapter} isSpoken={isPlaced} />
      </p>
    </div>
  );
}
