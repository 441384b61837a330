// Two runs on one time axis: their pictures, and every count that differs, in the order in which
// the differences appear.
import { useEffect, useState } from 'react';
import { diffSeries, valueAt, type Difference } from '#scene/series.ts';
import type { Run } from '#actions/run.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { clock } from '../../i18n/format.ts';
import { Chart } from './Chart.tsx';
import { replayAside, type Outcome } from './replay-aside.ts';
import { RunPicture } from './RunPicture.tsx';
import { usePage } from '../../store/use-page.ts';
import css from './questions.module.css';

export interface Experiment {
  readonly actual: Run;
  readonly changed: Run;
  /** The time of the changed action, and the end of both replays. */
  readonly fromMs: number;
  readonly toMs: number;
}

interface Compared {
  readonly actual: Outcome;
  readonly changed: Outcome;
  readonly differences: readonly Difference[];
}

export function Comparison({ experiment }: { readonly experiment: Experiment }) {
  const page = usePage();
  const { t } = useTranslation('panels');
  const [result, setResult] = useState<Error | Compared>();
  const [shownMs, setShownMs] = useState(experiment.toMs);
  useEffect(() => {
    const abort = new AbortController();
    const replay = (run: Run) => replayAside(run, experiment.toMs, abort.signal);
    Promise.all([replay(experiment.actual), replay(experiment.changed)]).then(
      ([actual, changed]) =>
        setResult({ actual, changed, differences: diffSeries(actual.series, changed.series) }),
      (error: Error) => setResult(abort.signal.aborted ? undefined : error),
    );

    return () => abort.abort();
  }, [experiment]);
  if (result === undefined) return <p role="status">{t('ask.running')}</p>;
  if (result instanceof Error) return <p role="alert">{result.message}</p>;

  const { toMs } = experiment;
  // Include a little of the shared history, to show where the lines diverge.
  const fromMs = Math.max(0, experiment.fromMs - 10_000);
  const { skipped, packed } = result.changed;
  const [first] = result.differences;
  return (
    <>
      <p role="status">
        {first === undefined ? t('ask.same') : t('ask.differ', { time: clock(first.atMs) })}{' '}
        {skipped > 0 && t('ask.skipped', { actions: skipped })}{' '}
        <a
          className={css.link}
          href={`${page.address.pageUrl}#run=${packed}`}
          target="_blank"
          rel="noopener"
        >
          {t('ask.open')}
        </a>
      </p>
      <div className={css.pair}>
        <RunPicture heading={t('ask.actual')} packed={result.actual.packed} atMs={shownMs} />
        <RunPicture heading={t('ask.changed')} packed={packed} atMs={shownMs} />
      </div>
      <div className={css.slider}>
        <input
          type="range"
          aria-label={t('ask.moment')}
          aria-valuetext={clock(shownMs)}
          min={Math.floor(fromMs)}
          max={Math.ceil(toMs)}
          step={1000}
          value={shownMs}
          onChange={({ target }) => setShownMs(target.valueAsNumber)}
        />
        <div className={css.axis}>
          <time>{clock(fromMs).slice(0, -4)}</time>
          <span>{t('ask.actual')}</span>
          <b>{clock(shownMs).slice(0, -4)}</b>
          <span data-changed>{t('ask.changed')}</span>
          <time>{clock(toMs).slice(0, -4)}</time>
        </div>
      </div>
      {result.differences.map(({ atMs, actual, changed }) => (
        <section key={actual.id} data-difference={actual.id}>
          <b>{t(`ask.measure.${actual.measure}`, { subject: actual.subject })}</b>{' '}
          <small>
            {t(valueAt(actual, toMs) === valueAt(changed, toMs) ? 'ask.valuesMeet' : 'ask.values', {
              time: clock(atMs).slice(0, -4),
              actual: valueAt(actual, toMs),
              changed: valueAt(changed, toMs),
            })}
          </small>
          <Chart
            lines={[actual, changed]}
            fromMs={fromMs}
            toMs={toMs}
            markMs={atMs}
            shownMs={shownMs}
          />
        </section>
      ))}
    </>
  );
}
