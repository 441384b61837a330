// Tests that each experiment shows its contrast, in the traffic client's own counts, and that
// the timeline and the entries' costs agree with those and with kubectl.
import { describe, expect, it } from 'vitest';
import { experiments, type Span } from './testing/experiments.ts';
import { playExperiment, type Second } from './testing/play-experiment.ts';
import { checkCounts, checkLanes, timelineOf } from './testing/check-timeline.ts';

const seeds = [1, 2, 3];

interface Loss {
  /** From the first failure to the last, in seconds. */
  readonly seconds: number;
  /** The percentage of the requests in that time that failed. */
  readonly percent: number;
  /** Whether requests still failed in the span's last five seconds. */
  readonly lasts: boolean;
}

function lossIn(all: readonly Second[], [from, to]: Span): Loss | undefined {
  const span = all.filter(({ atMs }) => atMs > from * 1000 && atMs <= to * 1000);
  expect(span.filter(({ ok, failed }) => ok + failed > 0).length).toBeGreaterThan(to - from - 5);

  const hasFailure = ({ failed }: Second) => failed > 0;
  if (!span.some(hasFailure)) return undefined;

  const outage = span.slice(span.findIndex(hasFailure), span.findLastIndex(hasFailure) + 1);
  const sum = (key: 'ok' | 'failed') => outage.reduce((total, each) => total + each[key], 0);
  const percent = Math.round((100 * sum('failed')) / (sum('ok') + sum('failed')));
  return { seconds: outage.length, percent, lasts: span.slice(-5).some(hasFailure) };
}

const between = (least: number, most: number): unknown =>
  expect.toSatisfy((value: number) => value >= least && value <= most, `${least} to ${most}`);

const down = (least: number, most: number) => ({
  seconds: between(least, most),
  percent: between(70, 100),
  lasts: false,
});
const staysDown = { ...down(110, 120), lasts: true };
const untilEviction = down(335, 365);
const untilNotReady = { seconds: between(35, 60), percent: between(20, 50), lasts: false };
const brief = { seconds: between(1, 6), percent: between(1, 50), lasts: false };

/** The losses of the two attempts. One that is left out must lose nothing. */
const contrasts: Record<string, { before?: object; after?: object }> = {
  replicas: { before: untilEviction, after: untilNotReady },
  toleration: { before: untilEviction, after: down(45, 75) },
  spread: { before: untilEviction, after: untilNotReady },
  'pre-stop': { before: brief },
  'readiness-probe': { before: down(8, 15) },
  strategy: { before: down(10, 20) },
  'disruption-budget': { before: down(10, 30) },
  autoscaler: { before: staysDown, after: { ...down(15, 90), percent: between(40, 100) } },
  'startup-probe': { before: staysDown, after: down(45, 55) },
  quorum: { after: { ...untilNotReady, seconds: between(110, 120), lasts: true } },
};

describe.each(experiments)('$name', (experiment) => {
  it.each(seeds)(`${experiment.contrast} (seed %i)`, (seed) => {
    const { name, before, after } = experiment;
    let answers = 0;
    const { live, seconds } = playExperiment(experiment, seed, (running) => {
      if (checkLanes(running)) answers++;
    });

    checkCounts(live, seconds);
    expect(answers).toBeGreaterThan(4);

    expect({ before: lossIn(seconds, before), after: lossIn(seconds, after) }).toEqual(
      contrasts[name],
    );

    if (name === 'disruption-budget') {
      const showsRefusal = ([from, to]: Span) =>
        JSON.stringify(
          timelineOf(live, { range: { fromMs: from * 1000, toMs: to * 1000 } }),
        ).includes('timeline.pods.protected');
      expect([before, after].map(showsRefusal)).toEqual([false, true]);
    }

    if (name === 'pre-stop') expect(lossIn(seconds, [before[1], after[0]])).toEqual(brief);
  });
});
