// Draws a namespace as a frame with its quota and, at the bottom, its unused objects. When
// collapsed, it's one line showing its health.
import { ChevronDown, ChevronRight } from 'lucide-react';
import type { Space } from '#scene/model/apps/graph.ts';
import { useSay } from '../../i18n/say.ts';
import { spaceWords, type Frame } from './layout.ts';
import { useMarked } from './marks.ts';
import { ChipView } from './pieces.tsx';
import { toneOf } from './words.ts';
import { appsLabels } from '../../labels/apps.ts';
import css from './apps.module.css';

export function FrameView({
  frame: { space, look, footHeight, alert },
  toggle,
}: {
  readonly frame: Frame;
  readonly toggle: (name: string, isOpen: boolean) => void;
}) {
  const say = useSay();
  const isFolded = look === 'folded';
  const isUnwell = space.nodes.some(
    (node) => node.shape === 'card' && ['warn', 'bad'].includes(toneOf(node)),
  );
  // Red is reserved for what the problem list explains.
  const tone = alert === undefined ? 'warn' : 'bad';
  const words = spaceWords(say, space);
  const folded = alert ?? (isUnwell ? say(appsLabels['space.unwell']()) : words.folded);
  return (
    <div
      className={css.frame}
      data-look={look}
      data-object={space.name === '' ? undefined : `Namespace//${space.name}`}
    >
      {look !== 'bare' && (
        <div className={css.head}>
          <button
            type="button"
            tabIndex={-1}
            data-thing=""
            aria-expanded={!isFolded}
            onClick={() => toggle(space.name, isFolded)}
          >
            {isFolded ? (
              <ChevronRight size={15} aria-hidden="true" />
            ) : (
              <ChevronDown size={15} aria-hidden="true" />
            )}
            <b>{words.title}</b>
            <small data-tone={isFolded && (alert !== undefined || isUnwell) ? tone : undefined}>
              {isFolded ? folded : words.open}
            </small>
          </button>
          {!isFolded && space.quota !== undefined && <Quota quota={space.quota} />}
        </div>
      )}
      {footHeight > 0 && (
        <div className={css.foot} style={{ height: footHeight - 10 }}>
          <small>{say(appsLabels['space.unused']())}</small>
          {space.unused.map((chip) => (
            <ChipView key={chip.ref} chip={chip} />
          ))}
        </div>
      )}
    </div>
  );
}

function Quota({ quota }: { readonly quota: NonNullable<Space['quota']> }) {
  const say = useSay();
  return (
    <button type="button" tabIndex={-1} className={css.quota} {...useMarked(quota)}>
      <small>
        {say(
          appsLabels['space.quota']({
            resource: quota.resource,
            used: quota.used,
            hard: quota.hard,
          }),
        )}
      </small>
      <meter value={quota.share} high={0.99} optimum={0} aria-hidden="true" />
    </button>
  );
}
