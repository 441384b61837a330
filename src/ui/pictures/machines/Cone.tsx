// A faint beam from the step's acting element to its close-up.
import type { Viewport } from '@xyflow/react';
import { usePage, useStory } from '../../store/use-page.ts';
import type { Edges } from '../stage.ts';
import { podPlaces } from './ArrowLayer.tsx';
import { endOf } from './arrows.ts';
import { center } from './layout.ts';
import { useGraphLayout } from './layout-context.ts';
import css from './canvas.module.css';

interface ConeProps {
  readonly to: NonNullable<Edges['closeUp']>;
  readonly viewport: Viewport;
}

export function Cone({ to, viewport: { x, y, zoom } }: ConeProps) {
  const page = usePage();
  const layout = useGraphLayout();
  const lit = useStory(({ openStory }) =>
    openStory?.isAtEnd === false ? openStory.story.steps.at(-1)?.highlighted : undefined,
  );
  const ends = (lit ?? []).flatMap(
    (elementId) => endOf(layout, elementId, podPlaces(layout, page.scene.state)) ?? [],
  );
  const actor = ends.find(({ box }) => box.row >= 0);
  if (actor === undefined) return null;

  const from = center(actor.rect);
  return (
    <svg className={css.cone} aria-hidden="true">
      <path d={`M${x + from.x * zoom} ${y + from.y * zoom}L${to.left} ${to.top}V${to.bottom}z`} />
    </svg>
  );
}
