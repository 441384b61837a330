// Compares a run's timeline and costs with what its traffic client counted and kubectl prints.
import { expect } from 'vitest';
import { Activity } from '#session/playback/activity.ts';
import type { LiveRun } from '#session/run/live-run.ts';
import { answer } from '#session/queries/queries.ts';
import { sumOf } from '../../../record/request-counts.ts';
import type { TimelineQuestion } from '../../../judge/availability/timeline.ts';
import type { Second } from './play-experiment.ts';
import { Outcomes } from '#session/playback/outcomes.ts';

export const timelineOf = (live: LiveRun, question: TimelineQuestion = {}) =>
  answer(live, { query: 'timeline', ...question }, Infinity);

export function entriesOf(live: LiveRun) {
  const activity = new Activity(live);
  do activity.takeChanges();
  while (activity.hasBacklog);

  const results = new Outcomes(live.scene).badgesOf(activity.all, live.scene.snapshot(live.nowMs));
  return activity.all.map((entry) => ({ ...entry, result: results[entry.root] }));
}

/** A request can time out in the same instant as the client's last total, but after it. */
function failedSinceLastTotal({ scene: { trace } }: LiveRun): number {
  let count = 0;
  for (let id = trace.last; id > 0 && trace.event(id)?.data.type !== 'traffic.second'; id--)
    if (trace.event(id)?.data.type === 'traffic.failed') count++;
  return count;
}

/** `seconds` are the client's own totals, and the run has to end on one of them. */
export function checkCounts(live: LiveRun, seconds: readonly Second[]): void {
  const ok = sumOf(seconds, (each) => each.ok);
  const failed = sumOf(seconds, (each) => each.failed) + failedSinceLastTotal(live);

  for (const bars of [7, 120]) {
    const { requests, folds } = timelineOf(live, { bars });
    const { buckets = [], runs = [] } = requests[0] ?? {};
    expect(sumOf(buckets, (each) => each.ok)).toBe(ok);
    expect(sumOf(buckets, (each) => each.failed)).toBe(failed);
    expect(sumOf(runs, (each) => each.failed)).toBe(failed);
    for (const fold of folds) expect(live.scene.visits.all[0]?.counts.between(fold).failed).toBe(0);
  }

  const entries = entriesOf(live);
  const costs = entries.flatMap((entry) => entry.costs ?? []);
  expect(costs.filter(({ isMeanwhile }) => isMeanwhile)).toEqual([]);
  expect(sumOf(costs, (each) => each.failed)).toBe(failed);
  for (const { result, costs: own = [] } of entries)
    if (own.some((each) => each.failed > 0)) expect(result?.tone).not.toBe('good');
}

/** Runs kubectl in a terminal of its own. Returns false if it got no answer. */
export function checkLanes(live: LiveRun): boolean {
  const fromMs = live.nowMs;
  const line = 'kubectl get pods,nodes --no-headers --request-timeout=1s';
  live.terminals.take();
  live.perform({ do: 'run', machine: 'laptop', terminal: 2, line });
  live.advance(fromMs + 500);

  const printed = live.terminals
    .take()
    .flatMap(({ kind, text }) => (kind === 'stdout' ? text : []));
  const rows = [...printed.join('').matchAll(/^(pod|node)\/(\S+) {2,}(\S+) +(\S+)/gm)];
  const lanes = timelineOf(live, { range: { fromMs, toMs: live.nowMs } })
    .groups.flatMap((group) => group.lanes)
    .filter((lane) => lane.kind === 'states');

  for (const [row, kind, name = '', first = '', status = ''] of rows) {
    if (status === 'control-plane') continue;

    const lane = lanes.find(({ id, name: label, title }) =>
      kind === 'pod'
        ? id.startsWith(`pod/${name}/`)
        : id.startsWith('node/') &&
          JSON.stringify((title ?? label)?.params).includes(name.slice(0, 2)),
    );
    const drawn = lane?.spans.map(
      ({ labels: [label] }) => label?.params['text'] ?? label?.key.split('.').at(-1),
    );
    expect(drawn, `${fromMs} ms: ${row}`).toContainEqual(
      expect.stringMatching(kind === 'pod' ? labelOfPod(first, status) : labelOfNode(first)),
    );
  }

  return rows.length > 0;
}

function labelOfPod(ready: string, status: string): RegExp {
  if (status === 'Terminating') return /^(Terminating|preStop)$/;
  if (status === 'ContainerCreating') return /^starting$/;
  // A deleted pod prints how its container ended until it's gone.
  if (status !== 'Running') return new RegExp(`^(${status}|Terminating)$`);
  // The hook also runs when a probe has the container killed.
  if (ready === '0/1') return /^(notReady|restartNotReady|killed|preStop)$/;
  return /^(Ready|readyOn|restartReady|stillListed|notEvicted|refusing|overloaded|protected|killed)$/;
}

function labelOfNode(status: string): RegExp {
  if (status.startsWith('NotReady')) return /^NotReady$/;
  return status === 'Ready' ? /^(Ready|unnoticed)$/ : /^cordoned$/;
}
