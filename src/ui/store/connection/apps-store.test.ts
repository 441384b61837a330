import { afterEach, expect, it, vi } from 'vitest';
import type { TrafficRecord } from '#scene/record/records.ts';
import { fakePage } from '../testing/fake-page.ts';

afterEach(() => vi.useRealTimers());

it("asks for the health line again when the map's failure rate changes, and not for each result", async () => {
  vi.useFakeTimers();

  const { page } = fakePage();
  const refresh = vi.spyOn(page.apps, 'refresh').mockResolvedValue();
  let traffic: TrafficRecord = {
    table: 'traffic',
    id: 'traffic:client',
    name: 'client',
    target: 'web.default',
    ratePerSecond: 5,
    seconds: [],
  };

  const queries: number[] = [];
  for (const [at, failed] of [0, 0, 0, 0, 5, 0, 0, 0, 0, 0].entries()) {
    const second = { atMs: at * 1000, ok: 5 - failed, failed, meanMs: 1 };
    traffic = { ...traffic, seconds: [...traffic.seconds, second] };

    refresh.mockClear();
    page.scene.applyFrame([{ added: [], updated: [traffic], removed: [] }]);
    await vi.advanceTimersByTimeAsync(1000);
    queries.push(refresh.mock.calls.length);
  }

  // The first result, and each second from the failure until it has left the window.
  expect(queries).toEqual([1, 0, 0, 0, 1, 1, 1, 1, 1, 0]);
});
