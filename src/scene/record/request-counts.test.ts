// Tests that counting requests loses none, however coarse the old counts become.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RequestCounts, sumOf } from './request-counts.ts';

it('keeps every sum through coarsening, for any split and each owner', async () => {
  const request = fc.record({ gapMs: fc.nat(9000), owner: fc.option(fc.nat(2), { freq: 2 }) });
  const requests = fc.array(request, { minLength: 100, maxLength: 400 });

  await fc.assert(
    fc.property(requests, fc.nat(500_000), (all, splitMs) => {
      const counts = new RequestCounts(16);
      let atMs = 0;
      for (const { gapMs, owner } of all) {
        atMs += gapMs;
        if (owner === null) counts.addAnswered(atMs);
        else counts.addFailed(atMs, owner, { kind: 'node', node: `w${gapMs % 3}` });
      }

      const countOf = (owner: number | null) => all.filter((each) => each.owner === owner).length;
      const early = counts.between({ fromMs: 0, toMs: splitMs });
      const late = counts.between({ fromMs: splitMs, toMs: Infinity });
      expect(early.ok + late.ok).toBe(countOf(null));
      expect(early.failed + late.failed).toBe(all.length - countOf(null));
      expect(counts.losses.length).toBeLessThanOrEqual(16);
      for (const { failed, stops } of counts.losses)
        expect(sumOf(stops, ({ count }) => count)).toBe(failed);
      for (const owner of [0, 1, 2])
        expect(sumOf(counts.losses, (each) => (each.owner === owner ? each.failed : 0))).toBe(
          countOf(owner),
        );
    }),
    { seed: 1 },
  );
});

it('counts a request that timed out in the second when it was sent', () => {
  const counts = new RequestCounts();
  counts.addAnswered(2100);
  counts.addFailed(1200, 7);

  expect(counts.between({ fromMs: 1000, toMs: 2000 })).toEqual({ ok: 0, failed: 1 });
  expect(counts.losses).toMatchObject([{ owner: 7, fromMs: 1000, toMs: 2000, failed: 1 }]);
});
