// One series as a step line, optionally with a second, dashed one on the same axes.
import { valueAt, type Series } from '#scene/series.ts';
import css from './questions.module.css';

interface ChartProps {
  readonly lines: readonly Series[];
  readonly fromMs: number;
  readonly toMs: number;
  /** The time to mark with a vertical line. */
  readonly markMs: number | undefined;
  /** The moment that the pictures show. */
  readonly shownMs?: number;
}

export function Chart({ lines, fromMs, toMs, markMs, shownMs }: ChartProps) {
  const shown = lines.map((line) => [
    [fromMs, valueAt(line, fromMs)] as const,
    ...line.points.filter(([ms]) => ms > fromMs),
  ]);
  const top = Math.max(1, ...shown.flat().map(([, value]) => value));
  const x = (ms: number) => (100 * (ms - fromMs)) / Math.max(1, toMs - fromMs);
  const pathOf = (points: Series['points']) =>
    points.map(([ms, value], at) => `${at === 0 ? 'M0 ' : `H${x(ms)}V`}${top - value}`).join('');

  return (
    <div className={css.chart} aria-hidden="true">
      <small>{top}</small>
      <svg viewBox={`0 0 100 ${top}`} preserveAspectRatio="none">
        {markMs !== undefined && <path d={`M${x(markMs)} 0V${top}`} data-mark />}
        {shownMs !== undefined && <path d={`M${x(shownMs)} 0V${top}`} data-shown />}
        {shown.map((points, at) => (
          <path key={at} d={`${pathOf(points)}H100`} data-changed={at > 0} />
        ))}
      </svg>
      <small>0</small>
    </div>
  );
}
