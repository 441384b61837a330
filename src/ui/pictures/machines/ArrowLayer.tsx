// Draws a story step's messages as arrows. They stay visible until the next step.
import { podElementId, type Arrow } from '#scene/story/story.ts';
import { useSay } from '../../i18n/say.ts';
import type { SceneState } from '../../store/scene-store.ts';
import { usePage, useStory } from '../../store/use-page.ts';
import { useMeasure } from '../measure.ts';
import {
  endOf,
  labelPlace,
  roundedPath,
  routeOf,
  shorten,
  type Leg,
  type PodPlace,
} from './arrows.ts';
import type { Layout } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import { gridOf, podArea, slotRect } from './pod-grid.ts';
import css from './canvas.module.css';

/** Where the pods are currently drawn. */
export const podPlaces =
  (layout: Layout, scene: SceneState): PodPlace =>
  (name) => {
    const pod = scene.podsByElementId.get(podElementId(name));
    const area = pod && podArea(layout, scene, pod.node);
    const slot = scene.podsByNode.get(pod?.node ?? '')?.find(({ id }) => id === pod?.id)?.slot;
    if (pod === undefined || area === undefined || slot === undefined) return undefined;
    return slotRect(gridOf(area, scene, pod.node), slot, area);
  };

/** The fraction of its path that a lost message travels. */
const lostShare = 0.7;
const labelPadding = 20;

function Head({ leg, isLost }: { readonly leg: Leg; readonly isLost: boolean }) {
  const tip = leg.at(-1);
  const before = leg.findLast(({ x, y }) => x !== tip?.x || y !== tip.y);
  if (tip === undefined || before === undefined) return null;

  const degrees = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  const transform = `translate(${tip.x} ${tip.y}) rotate(${degrees})`;
  if (isLost) return <path className={css.lostMark} transform={transform} d="M-6-6 6 6M-6 6 6-6" />;
  return <path className={css.head} transform={transform} d="M1 0-9-5.500-9 5.500z" />;
}

export function ArrowLayer() {
  const page = usePage();
  const say = useSay();
  const measure = useMeasure();
  const layout = useGraphLayout();
  const step = useStory(({ openStory }) =>
    openStory?.isAtEnd === false ? openStory.story.steps.at(-1) : undefined,
  );
  if (step === undefined) return null;

  const places = podPlaces(layout, page.scene.state);
  const legsOf = ({ from, to, lost }: Arrow, order: number): readonly Leg[] => {
    const [sender, receiver] = [endOf(layout, from, places), endOf(layout, to, places)];
    if (sender === undefined || receiver === undefined) return [];

    const legs = routeOf(layout, sender, receiver, order);
    return legs.map((leg, at) => (lost && at === legs.length - 1 ? shorten(leg, lostShare) : leg));
  };

  // A watch event and the response to it would share one line, so the map shows only the response.
  const answers = step.arrows.filter(({ isWatch }) => isWatch !== true);
  const arrows = answers.length > 0 ? answers : step.arrows;
  const routes = arrows.map((arrow, order) => ({ arrow, legs: legsOf(arrow, order) }));
  // All messages in a step have the same label, so only the first one shows it.
  const [first] = routes.filter(({ legs }) => legs.length > 0);
  const label = first === undefined ? '' : say(first.arrow.text);
  const place = labelPlace(first?.legs ?? [], measure(label, 'tag') + labelPadding, layout.width);
  return (
    <div key={`${step.event} ${step.sentence.key}`} className={css.arrows}>
      <svg width={layout.width} height={layout.height} aria-hidden="true">
        {routes.flatMap(({ arrow, legs }, order) =>
          legs.map((leg, at) => (
            <g key={`${order} ${at}`}>
              <path d={roundedPath(leg)} />
              <Head leg={leg} isLost={arrow.lost && at === legs.length - 1} />
            </g>
          )),
        )}
      </svg>
      {first !== undefined && place !== undefined && (
        <b
          className={css.letter}
          data-letter
          data-lost={first.arrow.lost}
          style={{ left: place.x, top: place.y }}
        >
          {label}
        </b>
      )}
    </div>
  );
}
