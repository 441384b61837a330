// The timeline in words: the values at one moment, and all of its intervals for a screen reader.
import type { Interval, Lane, TimelineModel } from '#scene/judge/availability/timeline.ts';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { useSay, type Say } from '../../i18n/say.ts';
import { duration, nothing, texts } from './texts.ts';
import css from './timeline.module.css';

const maxValues = 14;

export const partAt = <T extends Interval>(parts: readonly T[], atMs: number): T | undefined =>
  parts.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);

export const titleOf = (lane: Lane, say: Say): string => say(lane.title ?? lane.name ?? nothing);

/** '' if the lane has nothing at that moment. */
export function valueOf(lane: Lane, atMs: number, say: Say): string {
  if (lane.kind === 'states') return say(partAt(lane.spans, atMs)?.labels[0] ?? nothing);
  if (lane.kind === 'level') return say(partAt(lane.steps, atMs)?.label ?? nothing);

  const bucket = partAt(lane.buckets, atMs);
  return bucket === undefined ? '' : say(texts.counts(bucket));
}

export function intervalsOf(lane: Lane): readonly Interval[] {
  if (lane.kind === 'states') return lane.spans;
  return lane.kind === 'level' ? lane.steps : lane.runs;
}

interface ReadoutProps {
  readonly lanes: readonly Lane[];
  readonly current: string | undefined;
  readonly atMs: number;
  /** Its place on the axis, from 0 to 1. */
  readonly share: number;
  readonly isTooOld: boolean;
}

export function Readout({ lanes, current, atMs, share, isTooOld }: ReadoutProps) {
  const say = useSay();
  const values = lanes
    .map((lane) => ({ id: lane.id, title: titleOf(lane, say), value: valueOf(lane, atMs, say) }))
    .filter(({ value }) => value !== '')
    .filter(({ id }, at) => at < maxValues || id === current);
  const place = share < 0.5 ? { left: `${share * 100}%` } : { right: `${100 - share * 100}%` };

  return (
    <div className={css.readout} style={place} data-readout>
      <time>{minutesAndSeconds(atMs)}</time>
      {values.map(({ id, title, value }) => (
        <p key={id} data-current={id === current}>
          <span>{title}</span> <b>{value}</b>
        </p>
      ))}
      {isTooOld && <p>{say(texts.tooOld())}</p>}
    </div>
  );
}

function describe(lane: Lane, say: Say): string {
  const during = ({ fromMs, toMs }: Interval) =>
    `${minutesAndSeconds(fromMs)}–${minutesAndSeconds(toMs)}`;
  if (lane.kind !== 'requests')
    return intervalsOf(lane)
      .map((part) => `${during(part)} ${valueOf(lane, part.fromMs, say)}`)
      .join('; ');

  const runs = lane.runs.map((run) => {
    const params = { failed: run.failed, time: say(duration(run.toMs - run.fromMs)) };
    return `${during(run)} ${say(run.failed > 0 ? texts.failedOver(params) : texts.noneFailed())}`;
  });

  return runs.join('; ') || say(texts.noneFailed());
}

interface TableProps extends Pick<TimelineModel, 'flags'> {
  readonly lanes: readonly Lane[];
}

export function Table({ flags, lanes }: TableProps) {
  const say = useSay();
  const inputs = flags.map(
    ({ atMs, labels }) => `${minutesAndSeconds(atMs)} ${say(labels[0] ?? nothing)}`,
  );

  return (
    <div className="visually-hidden">
      <table aria-label={say(texts.table())}>
        <tbody>
          <tr>
            <th scope="col">{say(texts.lane())}</th>
            <th scope="col">{say(texts.intervals())}</th>
          </tr>
          <tr>
            <th scope="row">{say(texts.inputs())}</th>
            <td>{inputs.join('; ')}</td>
          </tr>
          {lanes.map((lane) => (
            <tr key={lane.id}>
              <th scope="row">{titleOf(lane, say)}</th>
              <td>{describe(lane, say)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
