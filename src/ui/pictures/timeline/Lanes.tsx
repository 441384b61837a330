// Draws one lane of the timeline: its name, and its states, requests or levels along the axis.
import { use } from 'react';
import { X } from 'lucide-react';
import { joinRuns, lengthOf, overlaps } from '#scene/record/request-counts.ts';
import type {
  Bucket,
  Lane,
  LevelLane,
  RequestLane,
  StateLane,
} from '#scene/judge/availability/timeline.ts';
import { useSay } from '../../i18n/say.ts';
import { rowsOf, stackLabels, widthOf } from './axis.ts';
import { AxisContext, Bar, Chart, leftOf, placeOn, Span } from './parts.tsx';
import { duration, texts } from './texts.ts';
import { colored } from '../../design/colored.ts';
import css from './timeline.module.css';

/** With more runs of failures than this, neighbors share a label. */
const maxRuns = 6;
/** In em. */
const sliverWidth = 0.2;

interface LaneProps {
  readonly lane: Lane;
  /** The name of its pods' color. */
  readonly color?: string | undefined;
}

export function LaneView({ lane, color = 'owner-0' }: LaneProps) {
  const say = useSay();
  const { id, kind, name, note, isFirst } = lane;

  return (
    <div
      className={css.lane}
      style={colored(color)}
      data-lane={id}
      data-shape={kind}
      data-first={isFirst}
    >
      <p className={css.name}>
        {name && <b>{say(name)}</b>}
        {note && <span>{say(note)}</span>}
      </p>
      <div className={css.track} aria-hidden="true">
        {kind === 'states' && <States lane={lane} />}
        {kind === 'requests' && <Requests lane={lane} />}
        {kind === 'level' && <Level lane={lane} />}
      </div>
    </div>
  );
}

function States({ lane }: { readonly lane: StateLane }) {
  const { spans, strays = [] } = lane;
  const say = useSay();
  const axis = use(AxisContext);
  // A brief state is drawn wider than it was, so it goes on top, or is left out if it's routine.
  const drawn = spans
    .filter(
      ({ tone, fromMs, toMs }) =>
        !/plain|starting/.test(tone) ||
        (axis.shareOf(toMs) - axis.shareOf(fromMs)) * axis.width > sliverWidth,
    )
    .sort((a, b) => lengthOf(b) - lengthOf(a));

  const note = say(texts.stray());
  const endMs = Math.max(spans.at(-1)?.toMs ?? 0, ...strays);
  const hasRoom = (1 - axis.shareOf(endMs)) * axis.width > widthOf(note) + 1;

  return (
    <>
      {drawn.map(({ fromMs, toMs, tone, labels }) => (
        <Span key={fromMs} {...{ fromMs, toMs, tone }} labels={labels.map(say)} />
      ))}
      {strays.map((atMs) => (
        <i
          key={atMs}
          className={css.stray}
          style={{ left: `${axis.shareOf(atMs) * 100}%` }}
          data-stray
        >
          <X size={11} strokeWidth={3.5} />
        </i>
      ))}
      {strays.length > 0 && hasRoom && (
        <span className={css.strayNote} style={{ left: leftOf(axis, endMs) }}>
          {note}
        </span>
      )}
    </>
  );
}

function Requests({ lane: { buckets, runs, isFailing } }: { readonly lane: RequestLane }) {
  const say = useSay();
  const axis = use(AxisContext);

  let failing: RequestLane['runs'] = runs.filter(({ failed }) => failed > 0);
  for (let gapMs = 10_000; failing.length > maxRuns; gapMs *= 2) failing = joinRuns(failing, gapMs);

  const clean = runs.filter(
    (run) => run.failed === 0 && !failing.some((each) => overlaps(each, run)),
  );
  const labeled = [...failing, ...clean].map((run) => {
    const params = { failed: run.failed, time: say(duration(lengthOf(run))) };
    const full = isFailing && run === failing.at(-1) ? texts.failing : texts.failedOver;
    const all = run.failed > 0 ? [full(params), texts.failedIn(params)] : [texts.noneFailed()];
    return { ...run, atMs: run.fromMs, texts: all.map(say) };
  });
  const labels = stackLabels(axis, labeled, { maxRows: 2 }).filter(
    ({ failed, row }) => failed > 0 || row === 0,
  );

  const rateOf = (bucket: Bucket) => (bucket.ok + bucket.failed) / lengthOf(bucket);
  const topRate = Math.max(...buckets.map(rateOf));

  return (
    <>
      <div className={css.runs} style={{ height: `${Math.max(1, rowsOf(labels)) * 1.25 + 0.7}em` }}>
        {[...failing, ...labels.filter(({ failed }) => failed === 0)].map((run) => (
          <i
            key={run.fromMs}
            style={placeOn(axis, run)}
            data-bad={run.failed > 0}
            data-failures={run.failed}
          />
        ))}
        {labels.map(({ fromMs, failed, text, left, row }) => (
          <b
            key={fromMs}
            style={{ left: `${left}em`, bottom: `${row * 1.25 + 0.7}em` }}
            data-bad={failed > 0}
          >
            {text}
          </b>
        ))}
      </div>
      <div className={css.bars}>
        {buckets.map((bucket) => (
          <Bar
            key={bucket.fromMs}
            {...bucket}
            failed={bucket.failed / (bucket.ok + bucket.failed)}
            height={Math.max(0.25, rateOf(bucket) / topRate)}
          />
        ))}
      </div>
    </>
  );
}

function Level({ lane: { steps } }: { readonly lane: LevelLane }) {
  const axis = use(AxisContext);
  const top = Math.max(1, ...steps.flatMap(({ value, goal }) => [value, goal]));
  // A gap between two steps has no value.
  const periods = steps.flatMap((step, at) =>
    (steps[at + 1]?.fromMs ?? 0) > step.toMs ? [step, { fromMs: step.toMs, value: 0 }] : [step],
  );

  return (
    <>
      <Chart periods={periods} untilMs={steps.at(-1)?.toMs ?? 0} top={top} />
      {steps.map((step) => (
        <i
          key={step.fromMs}
          className={css.goal}
          style={{ ...placeOn(axis, step), bottom: `${(step.goal / top) * 100}%` }}
        />
      ))}
    </>
  );
}
