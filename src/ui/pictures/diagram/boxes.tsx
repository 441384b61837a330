// The parts that all blocks of a diagram share: words, boxes, and the lines between them.
import type { CSSProperties } from 'react';
import type { Box, Spoke, Words } from '#scene/draw/overview/model.ts';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { Breakable, Pressable } from '../closeups/parts.tsx';
import { isOld, ownerColor } from '../map/machines/looks.ts';
import { colored } from '../../design/colored.ts';
import { hasPictogram, Pictogram } from '../../design/pictograms.tsx';
import { podVerdict } from '#scene/model/facts/verdicts.ts';
import css from './diagram.module.css';

export function useWords(): (words: Words | undefined) => string {
  const say = useSay();
  return (words = '') => (typeof words === 'string' ? words : say(words));
}

/** Returns a function that gives an element a pod's colors, or gray. */
export function useColor(): (pod: string | undefined) => CSSProperties {
  const page = usePage();
  return (id = '') => {
    const pod = page.scene.state.pods.get(id);
    return colored(pod ? ownerColor(page, pod) : 'cold');
  };
}

export function BoxView({
  box,
  className = css.box,
}: {
  readonly box: Box;
  readonly className?: string | undefined;
}) {
  const words = useWords();
  const colorOf = useColor();
  const { view, scene, apps } = usePage();
  const { label, note, look, pod, id } = box;
  const isPod = className === css.box && id === pod && look !== 'accent';
  const record = isPod ? scene.state.pods.get(id ?? '') : undefined;
  const program = /^process:[^/]+\/([^/]+)/.exec(id ?? '')?.[1] ?? '';

  return (
    <Pressable
      className={className}
      style={colorOf(pod)}
      data-look={look}
      data-pod-look={record && podVerdict(record)}
      data-old={record && isOld(record, apps.state.spaces)}
      onPress={id === undefined ? undefined : () => view.select(id)}
    >
      <b>
        {hasPictogram(program) && <Pictogram of={program} size={13} />}
        <Breakable text={words(label)} />
      </b>{' '}
      {note && <span>{words(note)}</span>}
    </Pressable>
  );
}

interface CurvesProps {
  readonly spokes: readonly Spoke[];
  /** Whether the lines meet on the right, instead of on the left. */
  readonly isMirrored?: boolean;
}

/** Lines from one point to the middle of each of several rows of the same height. */
export function Curves({ spokes, isMirrored = false }: CurvesProps) {
  const colorOf = useColor();
  const middle = spokes.length / 2;

  return (
    <span className={css.curves} style={{ gridRowEnd: `span ${spokes.length || 1}` }}>
      <svg viewBox={`0 0 1 ${spokes.length || 1}`} preserveAspectRatio="none" aria-hidden="true">
        {spokes.map(({ tone, pod }, at) => {
          const [from, to] = isMirrored ? [at + 0.5, middle] : [middle, at + 0.5];
          return (
            <path
              key={at}
              d={`M0 ${from}C.6 ${from} .4 ${to} 1 ${to}`}
              style={colorOf(pod)}
              data-tone={tone}
            />
          );
        })}
      </svg>
    </span>
  );
}

interface LineProps {
  readonly spoke: Pick<Spoke, 'line' | 'tone' | 'pod'>;
  readonly head?: 'left' | 'right';
}

/** A straight line through the middle of its row, with its words above it. */
export function Line({ spoke: { line, tone, pod }, head }: LineProps) {
  const words = useWords();
  const colorOf = useColor();

  return (
    <span className={css.line} style={colorOf(pod)} data-tone={tone} data-head={head}>
      <span>{words(line)}</span>
      <i />
    </span>
  );
}
