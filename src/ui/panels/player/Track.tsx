// The scrubber's line, with a mark for each of the user's inputs, and red where requests failed.
import { memo, useMemo } from 'react';
import { openingMs } from '#session/run/opening.ts';
import { useActivity, useRun } from '../../store/hooks/use-page.ts';
import { axisFor, type Axis } from './axis.ts';
import { Scrubber } from './Scrubber.tsx';
import css from './track.module.css';

const maxMarks = 40;
/** Each gliding mark is a layer of its own, and dozens of them slow down the page. */
const maxGliding = 8;

export const Track = memo(function Track() {
  const entries = useActivity((state) => state.entries);
  const outages = useActivity((state) => state.outages);
  const endMs = useRun((run) => Math.ceil(run.endMs / 1000) * 1000);
  const oldestMs = useRun((run) => run.oldestMs);
  // Before it opens, a run from a boot snapshot restarts its programs, which would look like an outage.
  const startMs = useRun(({ run }) =>
    run?.start === undefined ? 0 : openingMs(run.preset, run.nodes),
  );
  const marks = useMemo(() => entries.slice(-maxMarks), [entries]);
  const axis = useMemo(
    () =>
      axisFor(
        marks.map(({ atMs }) => atMs),
        endMs,
        Math.min(startMs, endMs),
        outages,
      ),
    [marks, startMs, endMs, outages],
  );

  return (
    <div className={css.track} data-glides={marks.length <= maxGliding}>
      <Progress axis={axis} />
      {oldestMs > 0 && (
        <span
          className={css.dropped}
          style={{ width: `${axis.toPart(oldestMs) * 100}%` }}
          data-dropped
        />
      )}
      {outages.map(({ fromMs, toMs }) => (
        <span
          key={fromMs}
          className={css.outage}
          style={{
            left: `${axis.toPart(fromMs) * 100}%`,
            right: `${100 - axis.toPart(toMs) * 100}%`,
          }}
          data-outage
        />
      ))}
      {marks.map(({ root, atMs, isFault }) => (
        <span
          key={root}
          className={css.mark}
          style={{ transform: `translateX(${axis.toPart(atMs) * 100}cqw)` }}
          data-input={isFault ? 'fault' : 'command'}
        />
      ))}
      <Scrubber axis={axis} />
    </div>
  );
});

function Progress({ axis }: { readonly axis: Axis }) {
  // The axis grows once a second. Following the clock in between would make the handle tremble.
  const part = useRun(
    ({ past, nowMs }) => Math.round(axis.toPart(past ? nowMs : axis.endMs) * 1000) / 10,
  );

  return (
    <>
      <span className={css.passed} style={{ width: `${part}%` }} />
      <span className={css.head} style={{ left: `${part}%` }} />
    </>
  );
}
