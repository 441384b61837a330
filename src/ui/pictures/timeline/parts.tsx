// The marks that are drawn along a time axis, by the timeline and by the close-ups that show changes over time.
import { createContext, use } from 'react';
import type { Period } from '#scene/model/closeups/workloads/clocks.ts';
import type { Interval, State } from '#scene/judge/availability/timeline.ts';
import { percent } from '../closeups/parts.tsx';
import { createAxis, widthOf, type Axis } from './axis.ts';
import css from './parts.module.css';

export const AxisContext = createContext(createAxis({ fromMs: 0, toMs: 1 }, 1));

export const leftOf = (axis: Axis, atMs: number): string => percent(axis.shareOf(atMs), 1);

/** The style that puts an element over an interval. */
export const placeOn = (axis: Axis, { fromMs, toMs }: Interval) => ({
  left: leftOf(axis, fromMs),
  width: percent(axis.shareOf(toMs) - axis.shareOf(fromMs), 1),
});

/** The first of these labels that fits into an interval. */
export function fitLabel(axis: Axis, { fromMs, toMs }: Interval, labels: readonly string[]) {
  const room = (axis.shareOf(toMs) - axis.shareOf(fromMs)) * axis.width;
  return labels.find((label) => widthOf(label) + 0.4 <= room);
}

interface SpanProps {
  readonly fromMs: number;
  readonly toMs: number;
  readonly tone: State['tone'] | 'bad' | 'planned' | 'none';
  /** The first of these that fits is shown. A screen reader gets the first one. */
  readonly labels: readonly string[];
  /** Whether nothing follows it, in which case a label that doesn't fit may go to its right. */
  readonly isLast?: boolean;
}

/** A state with a duration. */
export function Span({ fromMs, toMs, tone, labels, isLast = false }: SpanProps) {
  const axis = use(AxisContext);
  const inside = fitLabel(axis, { fromMs, toMs }, labels);
  const rest = { fromMs: toMs, toMs: axis.toMs };
  const behind = isLast && inside !== labels[0] ? fitLabel(axis, rest, labels) : undefined;
  const isBehind = behind !== undefined && behind.length > (inside?.length ?? 0);
  return (
    <span className={css.span} data-tone={tone} style={placeOn(axis, { fromMs, toMs })}>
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
  /** From 0 to 1, of its row. */
  readonly height?: number;
}

/** The requests during an interval of a few seconds. */
export function Bar({ fromMs, toMs, failed, height = 1 }: BarProps) {
  const axis = use(AxisContext);
  return (
    <span
      className={css.bar}
      style={{ ...placeOn(axis, { fromMs, toMs }), height: percent(height, 1) }}
    >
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
        const share = axis.shareOf(periods[at + 1]?.fromMs ?? untilMs) - axis.shareOf(fromMs);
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
