import { expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import type { TrafficRecord } from '#scene/record/records.ts';
import { describeVisitors, visitorsOutcome } from './visitors-outcome.ts';

const client = (target: string, ok: number, failed: number): TrafficRecord => ({
  table: 'traffic',
  id: `traffic:${target}`,
  name: target,
  target,
  ratePerSecond: ok + failed,
  seconds: [{ atMs: 1000, ok, failed, meanMs: 1 }],
});
const shop = client('web.shop:80', 0, 5);

it.each([
  [[shop, client('hello.default', 10, 0)], { percent: 100, name: 'web' }],
  [[shop, client('hello.default', 0, 0)], { percent: 100 }],
  [[client('a.default', 10, 0), client('b.default', 5, 5)], { percent: 50, name: 'b' }],
])("never adds two apps' requests together (%#)", (traffic, outcome) => {
  expect(visitorsOutcome(traffic)).toEqual({ ...outcome, failed: expect.any(Number) });
});

it.each([
  [{ percent: 0, failed: 9 }, false, 'all succeed', false],
  [{ percent: 0, failed: 9 }, true, '9 failed', true],
  [{ percent: 30, failed: 9 }, true, '30% fail now', true],
  [{ percent: 100 }, false, 'all fail', true],
  [{ percent: 0, code: 404, codePercent: 100 }, false, 'all get HTTP 404', true],
  [{ percent: 0, code: 302, codePercent: 50 }, false, '50% get HTTP 302', false],
])('describes %o, counting earlier failures: %s', (outcome, countsFailures, words, isBad) => {
  const [{ text, params }, isRed] = describeVisitors(outcome, countsFailures);

  expect([formatText(text, params, 'en'), isRed]).toEqual([words, isBad]);
});
