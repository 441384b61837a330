// Tests which stretches the time axis folds, and how it grows.
import { expect, it } from 'vitest';
import { planAxis } from './folds.ts';

const during = (from: number, to = from) => ({ fromMs: from * 1000, toMs: to * 1000 });

it('folds a long wait between two changes', () =>
  expect(planAxis(during(0, 320), [during(10), during(310)], false).folds).toEqual([
    during(15, 305),
  ]));

it('never folds an outage', () =>
  expect(planAxis(during(0, 320), [during(10, 310)], false).folds).toEqual([]));

it('keeps a live axis still until the present reaches its end', () => {
  const at = (seconds: number) => planAxis(during(0, seconds), [during(10)], true);
  expect(at(100.5)).toEqual(at(104.9));
  expect(at(105.1).toMs).toBe(110_000);
});
