import { expect, it } from 'vitest';
import type { LessonView } from './lesson-checker.ts';
import type { Lesson } from './lesson.ts';
import { computeStreak, incidentOfDay, OutageLog } from './on-call.ts';

it.each([
  ['no day', [], 0],
  ['today and the two days before', [8, 10, 9], 3],
  ['today is still open', [8, 9], 2],
  ['a gap', [7, 8, 10], 1],
  ['yesterday was missed', [7, 8], 0],
])('streak on day 10: %s', (_name, days, streak) => expect(computeStreak(days, 10)).toBe(streak));

it('every incident has its day before one returns with another seed', () => {
  const incidents = ['b', 'a'].map((id) => ({ id, setup: { seed: 1 } }) as Lesson);
  const days = [0, 1, 2, 3].map((day) => incidentOfDay(incidents, day));
  expect(days.map((each) => `${each?.lesson.id} ${each?.seed}`)).toEqual([
    'a 1',
    'b 1',
    'a 1001',
    'b 1001',
  ]);
});

/** Five requests fail in each of these seconds. */
function viewOf(...times: readonly number[]): LessonView {
  const seconds = times.map((atMs) => ({ atMs, ok: 0, failed: 5, meanMs: 0 }));
  const traffic = {
    table: 'traffic',
    id: 'traffic:client',
    name: 'client',
    target: 'web',
    ratePerSecond: 5,
    seconds,
  } as const;

  return {
    inputs: 0,
    watched: undefined,
    nowMs: times.at(-1) ?? 0,
    records: () => [traffic],
    moments: [],
    printed: [],
  };
}

it('counts each lost request once, and forgets those that were undone', () => {
  const log = new OutageLog();
  log.update(viewOf(1000, 2000, 3000), false);
  log.update(viewOf(3000, 4000), false);
  expect(log.milestones(viewOf(), 1000, 9000).at(-1)?.lost).toBe(15);
  log.update(viewOf(1000, 2000), false);
  expect(log.milestones(viewOf(), 1000, 9000).at(-1)?.lost).toBe(5);
});

it.each([
  ['before the fix', 2000, 'paged 0, noticed 5, understood 10, mended 15, recovered 25'],
  ['after the fix', 4000, 'paged 0, noticed 5, mended 15, recovered 25'],
])('the timeline of an outage whose clue appears %s', (_name, clueMs, expected) => {
  const lines = [
    'kubectl get pods',
    'kubectl events',
    'kubectl get deploy web -o yaml | kubectl replace -f -',
    'kubectl get pods | tail',
  ];
  const moments = lines.map(
    (line, id) =>
      ({
        id,
        atMs: (id + 1) * 1000,
        lane: 'input',
        level: 'info',
        sentence: { key: 'shell.line', params: { line }, text: { en: '' } },
      }) as const,
  );
  const log = new OutageLog();
  for (let atMs = 1000; atMs <= 5000; atMs += 1000) log.update(viewOf(atMs), atMs >= clueMs);
  const milestones = log.milestones({ ...viewOf(), moments }, 0, 5000);
  expect(milestones.map(({ kind, lost }) => `${kind} ${lost}`).join(', ')).toBe(expected);
});
