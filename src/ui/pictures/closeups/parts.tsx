// Shared parts of close-ups, so that the same concept looks the same everywhere.
import { use, type CSSProperties, type ReactNode } from 'react';
import { Power } from 'lucide-react';
import * as m from 'motion/react-m';
import { defineTexts } from '#text/text.ts';
import type { PodTile } from '#scene/model/closeups/pod-tile.ts';
import { useSay } from '../../i18n/say.ts';
import { HostContext } from './context.ts';
import { colored } from '../../design/colored.ts';
import css from './parts.module.css';

export const commonTexts = defineTexts('closeup', {
  passed: 'done',
  refused: 'failed',
  now: 'now',
  ahead: 'not yet',
  moreLines: { one: '1 more line', other: '{{count}} more lines' },
  more: 'and {{count}} more',
  off: 'powered off',
  stopped: 'not running',
  unstarted: 'not started',
  frozen: 'frozen',
  cut: 'cut off',
  seconds: '{{seconds}} s',
  minutes: '{{minutes}} min',
  actor: '{{actor, part}}',
  visitors: 'Visitors',
});

/** A fraction as a CSS length between 0 and 100%. */
export const percent = (part: number, whole: number): string =>
  `${whole <= 0 ? 0 : Math.min(100, Math.max(0, (100 * part) / whole))}%`;

/** Milliseconds as seconds with one decimal. */
export const inSeconds = (ms: number): number => Math.round(ms / 100) / 10;

export type MarkState = 'passed' | 'refused' | 'now' | 'ahead';

/** A check mark, a cross, or a filled or empty circle. */
export function Mark({ state }: { readonly state: MarkState }) {
  const say = useSay();
  return (
    <svg
      className={css.mark}
      data-state={state}
      viewBox="0 0 22 22"
      role="img"
      aria-label={say(commonTexts[state]())}
    >
      <circle cx="11" cy="11" r={state === 'now' ? 8.5 : 10} />
      {state === 'passed' && <path d="M6.5 11l3 3.5 6-7" />}
      {state === 'refused' && <path d="M7.5 7.5l7 7m0-7-7 7" />}
    </svg>
  );
}

/** The colors of the pod's workload. */
export function usePodColor(pod: PodTile | undefined): CSSProperties {
  const { colorOf } = use(HostContext);
  return colored((pod && colorOf?.(pod)) ?? 'owner-0');
}

interface PressableProps {
  readonly onPress: (() => void) | undefined;
  readonly className: string | undefined;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
  readonly [data: `data-${string}`]: string | boolean | undefined;
}

/** A button in a figure, and plain content in a story. */
export function Pressable({ onPress, ...props }: PressableProps) {
  if (onPress === undefined) return <div {...props} />;
  return <button type="button" onClick={onPress} {...props} />;
}

/** A pod, styled as it is on the map. `note` appears to its right. */
export function PodChip({ pod, note }: { readonly pod: PodTile; readonly note?: ReactNode }) {
  const { pressPod, isOld } = use(HostContext);
  return (
    <Pressable
      className={css.pod}
      style={usePodColor(pod)}
      data-pod-look={pod.state}
      data-old={isOld?.(pod)}
      data-pod={pod.key}
      onPress={pressPod && (() => pressPod(pod))}
    >
      <b>{pod.name}</b>
      {note !== undefined && <span>{note}</span>}
      {pod.state === 'ready' && (
        <svg viewBox="0 0 14 14" aria-hidden="true">
          <path d="M3 7.4 6 10.4 11.2 4" />
        </svg>
      )}
      {note === undefined && <span className="visually-hidden">{pod.status}</span>}
    </Pressable>
  );
}

interface ArrowProps {
  /** In a narrow close-up, `turnsTo` is used instead. */
  readonly to: 'right' | 'left' | 'up' | 'down';
  readonly turnsTo?: 'up' | 'down';
  readonly tone?: 'accent' | 'quiet' | 'bad';
  readonly label?: string | undefined;
}

/** A straight arrow that fills its container. */
export function Arrow({ to, turnsTo, tone = 'accent', label }: ArrowProps) {
  return (
    <span className={css.arrow} data-to={to} data-turns={turnsTo} data-tone={tone}>
      {label !== undefined && <b>{label}</b>}
      <span aria-hidden="true">
        <i />
        <svg viewBox="0 0 10 10">
          <path d="M0 0 10 5 0 10z" />
        </svg>
      </span>
    </span>
  );
}

interface RingProps {
  /** The fraction of time remaining, from 0 to 1. */
  readonly left: number;
  readonly isActive: boolean;
  readonly children?: ReactNode;
}

/** A countdown ring, sized by `--ring-size`. */
export function Ring({ left, isActive, children }: RingProps) {
  const circle = { cx: 50, cy: 50, r: 45 };
  const length = 2 * Math.PI * circle.r;
  return (
    <span className={css.ring} data-active={isActive}>
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <circle {...circle} />
        <m.circle
          {...circle}
          transform="rotate(-90 50 50)"
          strokeDasharray={`${length} ${length}`}
          initial={false}
          animate={{ strokeDashoffset: length * (1 - Math.min(1, Math.max(0, left))) }}
        />
      </svg>
      <span>{children}</span>
    </span>
  );
}

interface MajorityProps {
  /** The labels of the filled slots; '' for one without a label. */
  readonly filled: readonly string[];
  readonly total: number;
  readonly needed: number;
  readonly tone: 'accent' | 'good';
}

/** One slot for each member, with a line after the last one needed for a quorum. */
export function Majority({ filled, total, needed, tone }: MajorityProps) {
  return (
    <span className={css.majority} data-tone={tone} aria-hidden="true">
      {Array.from({ length: total }, (_, at) => [
        <b key={at} data-filled={at < filled.length}>
          {total <= 5 && (filled[at]?.length ?? 0) <= 3 && filled[at]}
        </b>,
        at + 1 === needed && <i key="line" />,
      ])}
    </span>
  );
}

export const PowerSign = () => <Power size="1.3em" aria-hidden="true" />;

/** Text that can wrap after a slash or a dot, but not in the middle of a word. */
export function Breakable({ text }: { readonly text: string }) {
  return text.split(/(?<=[/.:])/).flatMap((part, at) => [part, <wbr key={at} />]);
}

/** An object's kind above its name. */
export const ObjectName = ({ kind, name }: { readonly kind: string; readonly name: string }) => (
  <span className={css.objectName}>
    <span className={css.faint}>{kind}</span>
    <span className={css.title}>
      <Breakable text={name} />
    </span>
  </span>
);

interface ValuesProps {
  readonly values: readonly string[];
  readonly tone: 'good' | 'bad' | 'later' | 'neutral';
}

/** Labels, taints or other values of a field, each in a pill. */
export function Values({ values, tone }: ValuesProps) {
  if (values.length === 0) return null;
  return (
    <span className={css.values} data-tone={tone}>
      {values.map((value, at) => (
        <code key={at}>
          <Breakable text={value} />
        </code>
      ))}
    </span>
  );
}

/** Counts the items that a list leaves out. */
export function More({ count }: { readonly count: number }) {
  const say = useSay();
  return count > 0 && <span className={css.faint}>{say(commonTexts.more({ count }))}</span>;
}

interface PlaceProps {
  readonly title: string;
  readonly note?: string | undefined;
  readonly children: ReactNode;
}

/** A card for a machine or a file, with what it holds. */
export const Place = ({ title, note, children }: PlaceProps) => (
  <div className={`${css.card} ${css.place}`}>
    <p className={css.cardHead}>
      <span className={css.title}>{title}</span>
      <span className={css.faint}>{note}</span>
    </p>
    {children}
  </div>
);
