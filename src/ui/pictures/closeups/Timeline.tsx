// Rows on a shared time axis, for close-ups that show changes over time.
import type { ReactNode } from 'react';
import * as m from 'motion/react-m';
import { useSay } from '../../i18n/say.ts';
import { createAxis, rowsOf, stackLabels, ticksOf } from '../timeline/axis.ts';
import { AxisContext, leftOf, placeOn } from '../timeline/parts.tsx';
import { commonTexts } from './parts.tsx';
import { useWidthInEm } from './use-width.ts';
import css from './timeline.module.css';

/** A vertical line through all rows. */
export interface Marker {
  readonly atMs: number;
  readonly label: string;
  readonly tone: 'accent' | 'bad' | 'planned';
}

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
  const axis = createAxis({ fromMs, toMs }, width);
  const labels = stackLabels(
    axis,
    markers.toSorted((a, b) => a.atMs - b.atMs).map((each) => ({ ...each, texts: [each.label] })),
    { isCentered: true },
  );
  const levels = rowsOf(labels);

  const times = ticksOf(axis, zeroMs);
  const areMinutes =
    times.length > 1 && times.every((atMs) => Math.round(atMs - zeroMs) % 60_000 === 0);
  const ticks = times.map((atMs) => {
    const seconds = Math.round((atMs - zeroMs) / 1000);
    const text = areMinutes
      ? commonTexts.minutes({ minutes: seconds / 60 })
      : commonTexts.seconds({ seconds });

    return { atMs, texts: [say(text)] };
  });

  return (
    <AxisContext value={axis}>
      <div className={css.timeline} style={{ paddingTop: `${levels * 1.4 + 0.4}em` }}>
        {band !== undefined && (
          <div className={css.band} style={{ top: `${levels * 1.4}em` }}>
            <i style={placeOn(axis, band)} />
          </div>
        )}
        {children}
        <div ref={ref} className={css.overlay}>
          {labels.map(({ atMs, label, tone, left, width: labelWidth, row }) => (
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
                  top: `${(levels - row - 1) * 1.4}em`,
                }}
              >
                {label}
              </b>
            </span>
          ))}
          {stackLabels(axis, ticks, { maxRows: 1, isCentered: true }).map((tick) => (
            <time
              key={tick.atMs}
              aria-hidden="true"
              style={{
                left: leftOf(axis, tick.atMs),
                marginLeft: `${tick.left - axis.shareOf(tick.atMs) * width}em`,
                width: `${tick.width}em`,
              }}
            >
              {tick.text}
            </time>
          ))}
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
