// Rows on a shared time axis, for close-ups that show changes over time.
import { createContext, use, type ReactNode } from 'react';
import * as m from 'motion/react-m';
import type { Period } from '#scene/closeups/clocks.ts';
import { useSay } from '../../i18n/say.ts';
import { commonTexts, percent } from './parts.tsx';
import { useWidthInEm } from './use-width.ts';
import css from './timeline.module.css';

interface Axis {
  readonly fromMs: number;
  readonly toMs: number;
  /** In em. */
  readonly width: number;
}

const AxisContext = createContext<Axis>({ fromMs: 0, toMs: 1, width: 1 });
const shareOf = ({ fromMs, toMs }: Axis, atMs: number): number =>
  Math.min(1, Math.max(0, (atMs - fromMs) / (toMs - fromMs)));
const leftOf = (axis: Axis, atMs: number): string => percent(shareOf(axis, atMs), 1);

/**
 * A text's width in em, erring on the wide side. A Hangul syllable is about twice as wide as a
 * Latin letter.
 */
const widthOf = (text: string): number =>
  [...text].reduce((sum, letter) => sum + (letter > '\u1100' ? 1 : 0.56), 0.4);

/** A vertical line through all rows. */
export interface Marker {
  readonly atMs: number;
  readonly label: string;
  readonly tone: 'accent' | 'bad' | 'planned';
}

/** Puts each label on the lowest line where it doesn't overlap another. */
function stackLabels(axis: Axis, markers: readonly Marker[]) {
  const ends: number[] = [];
  return markers
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((marker) => {
      const width = widthOf(marker.label);
      const middle = shareOf(axis, marker.atMs) * axis.width;
      const left = Math.max(0, Math.min(middle - width / 2, axis.width - width));
      const free = ends.findIndex((end) => end <= left);
      const level = free < 0 ? ends.length : free;
      ends[level] = left + width;
      return { ...marker, left, width, level };
    });
}

const tickSeconds = [5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600];

interface TimelineProps {
  readonly fromMs: number;
  readonly toMs: number;
  /** The time at the axis origin. */
  readonly zeroMs: number;
  readonly markers: readonly Marker[];
  /** A period that is shaded behind all rows. */
  readonly band?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The rows. */
  readonly children: ReactNode;
}

export function Timeline({ fromMs, toMs, zeroMs, markers, band, children }: TimelineProps) {
  const say = useSay();
  const { ref, width } = useWidthInEm<HTMLDivElement>(40);
  const axis = { fromMs, toMs, width };
  const labels = stackLabels(axis, markers);
  const levels = Math.max(0, ...labels.map(({ level }) => level + 1));
  const step = tickSeconds.find((each) => (each * 1000 * width) / (toMs - fromMs) >= 5.6) ?? 7200;
  const first = Math.ceil((fromMs - zeroMs) / 1000 / step);
  const last = Math.floor((toMs - zeroMs) / 1000 / step);
  const ticks = Array.from(
    { length: Math.max(0, last - first + 1) },
    (_, at) => (first + at) * step,
  );

  return (
    <AxisContext value={axis}>
      <div className={css.timeline} style={{ paddingTop: `${levels * 1.4 + 0.4}em` }}>
        {band !== undefined && (
          <div className={css.band} style={{ top: `${levels * 1.4}em` }}>
            <i
              style={{
                left: leftOf(axis, band.fromMs),
                right: percent(1 - shareOf(axis, band.toMs), 1),
              }}
            />
          </div>
        )}
        {children}
        <div ref={ref} className={css.overlay}>
          {labels.map(({ atMs, label, tone, left, width: labelWidth, level }) => (
            <span key={label} data-tone={tone}>
              <m.i
                initial={false}
                animate={{ left: leftOf(axis, atMs) }}
                style={{ top: `${levels * 1.4}em` }}
              />
              <b
                style={{
                  left: `${left}em`,
                  width: `${labelWidth}em`,
                  top: `${(levels - level - 1) * 1.4}em`,
                }}
              >
                {label}
              </b>
            </span>
          ))}
          {ticks.map((seconds) => {
            const share = shareOf(axis, zeroMs + seconds * 1000);
            // A label at either end stays inside the axis.
            let shift = 50;
            if (share * width < 2) shift = 0;
            if ((1 - share) * width < 2) shift = 100;
            return (
              <time
                key={seconds}
                aria-hidden="true"
                style={{ left: percent(share, 1), transform: `translateX(-${shift}%)` }}
              >
                {say(
                  step >= 60
                    ? commonTexts.minutes({ minutes: seconds / 60 })
                    : commonTexts.seconds({ seconds }),
                )}
              </time>
            );
          })}
        </div>
      </div>
    </AxisContext>
  );
}

interface RowProps {
  readonly label: ReactNode;
  /** In em. */
  readonly height?: number;
  /** Whether the step refers to this row. */
  readonly isFocus?: boolean;
  readonly children: ReactNode;
}

export function Row({ label, height = 2.3, isFocus, children }: RowProps) {
  return (
    <div className={css.row} data-focus={isFocus}>
      <b>{label}</b>
      <div style={{ height: `${height}em` }}>{children}</div>
    </div>
  );
}

interface SpanProps {
  readonly fromMs: number;
  readonly toMs: number;
  readonly tone: 'good' | 'bad' | 'plain' | 'pod' | 'off' | 'planned' | 'none';
  /** The first of these that fits is shown. A screen reader gets the first one. */
  readonly labels: readonly string[];
  /** Whether nothing follows it, in which case a label that doesn't fit may go to its right. */
  readonly isLast?: boolean;
}

/** A state with a duration. */
export function Span({ fromMs, toMs, tone, labels, isLast = false }: SpanProps) {
  const axis = use(AxisContext);
  const [from, to] = [shareOf(axis, fromMs), shareOf(axis, toMs)];
  const fitting = (share: number) =>
    labels.find((label) => widthOf(label) + 0.5 <= share * axis.width);
  const inside = fitting(to - from);
  const behind = isLast && inside !== labels[0] ? fitting(1 - to) : undefined;
  const isBehind = behind !== undefined && behind.length > (inside?.length ?? 0);
  return (
    <span
      className={css.span}
      data-tone={tone}
      style={{ left: percent(from, 1), width: percent(to - from, 1) }}
    >
      <span aria-hidden="true" data-behind={isBehind}>
        {isBehind ? behind : inside}
      </span>
      <span className="visually-hidden">{labels[0]}</span>
    </span>
  );
}

/** An instantaneous event: a heartbeat or a probe. */
export function Beat({ atMs, tone }: { readonly atMs: number; readonly tone: 'good' | 'bad' }) {
  return (
    <i className={css.beat} data-tone={tone} style={{ left: leftOf(use(AxisContext), atMs) }} />
  );
}

interface BarProps {
  readonly fromMs: number;
  readonly toMs: number;
  /** The fraction that is drawn in red, from 0 to 1. */
  readonly failed: number;
}

/** The requests during an interval of a few seconds. */
export function Bar({ fromMs, toMs, failed }: BarProps) {
  const axis = use(AxisContext);
  const width = percent(shareOf(axis, toMs) - shareOf(axis, fromMs), 1);
  return (
    <span className={css.bar} style={{ left: leftOf(axis, fromMs), width }}>
      {failed > 0 && <i style={{ height: percent(Math.max(failed, 0.12), 1) }} />}
    </span>
  );
}

interface ChartProps {
  readonly periods: readonly Period<number>[];
  readonly untilMs: number;
  /** The value at the top of the row. */
  readonly top: number;
  /** A value that is marked with its own line. */
  readonly limit?: { readonly value: number; readonly label: string } | undefined;
}

/** A step chart of a number over time. */
export function Chart({ periods, untilMs, top, limit }: ChartProps) {
  const axis = use(AxisContext);
  return (
    <>
      {periods.map(({ fromMs, value }, at) => {
        const share = shareOf(axis, periods[at + 1]?.fromMs ?? untilMs) - shareOf(axis, fromMs);
        const place = {
          left: leftOf(axis, fromMs),
          width: percent(share, 1),
          height: percent(value, top),
        };

        return (
          <i
            key={at}
            className={css.step}
            data-over={value > (limit?.value ?? Infinity)}
            style={place}
          />
        );
      })}
      {limit !== undefined && (
        <span className={css.limit} style={{ bottom: percent(limit.value, top) }}>
          <span>{limit.label}</span>
          <i />
        </span>
      )}
    </>
  );
}
