// Performs one action after another, and reads what the page then says, in English.
import type { Run } from '#actions/run.ts';
import type { Sentence } from '#text/text.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { summarizeStops } from '#scene/model/facts/place-words.ts';
import { stoppedOutside } from '#scene/record/stop-places.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { Activity } from '#session/playback/activity.ts';
import { newRun } from '#session/run/opening.ts';
import { readScreen } from './screen.ts';

export const english = (...all: readonly (Sentence | undefined)[]) =>
  all.flatMap((each) => (each ? say('en', each) : [])).join(' ');

export function open(run: Run = { ...newRun('default'), equipped: true }) {
  const bench = new Workbench(run);
  const { live } = bench;
  const activity = new Activity(live);

  /** Performs the action, if there is one, and reads the newest entry this much later. */
  const after = (seconds: number, action?: string) => {
    if (action !== undefined) live.perform(parseAction(action));
    bench.wait(seconds);

    const { health, problems, entries } = readScreen(live, activity);
    const { costs = [], chapters = [], outcome = {}, result } = entries.at(-1) ?? {};
    return {
      health: english(...health.line),
      rules: problems.map(({ rule }) => rule),
      badges: entries.map((entry) => english(entry.result?.label)),
      badge: english(result?.label),
      tone: result?.tone,
      told: english(...chapters.map(({ sentence }) => sentence)),
      costs: costs.map(({ service }) => service),
      /** The entries that are charged with failures, and 'nobody' for those that are only counted. */
      charged: entries.flatMap(({ line, actions, costs: own = [] }) =>
        own
          .filter(({ failed }) => failed > 0)
          .map(({ isMeanwhile }) => (isMeanwhile ? 'nobody' : line || english(...actions))),
      ),
      places: summarizeStops(costs[0]?.stops ?? []).named.map(({ name }) => english(name)),
      hasUnexplainedPlace: stoppedOutside(
        costs[0]?.stops ?? [],
        (outcome.workloads ?? []).flatMap(({ members }) => members),
      ),
      sentence: english(outcome.sentence),
      quoted: english(
        ...[...problems, ...chapters].flatMap(({ settings = [] }) =>
          settings.map((each) => each.sentence),
        ),
      ),
      rows: (outcome.workloads ?? []).map(
        ({ name, owner, state, reason, setting, advice }) =>
          `${name}: ${english(owner, state, reason, setting?.sentence, advice?.sentence)}`,
      ),
    };
  };

  const records = () => live.scene.snapshot(live.nowMs).everyRecord();
  const nodesOf = (name: string) =>
    records().flatMap((each) =>
      each.table === 'pod' && each.name.startsWith(name) ? each.node : [],
    );

  return { bench, after, nodesOf };
}

export const postgres = {
  image: 'postgres:16',
  env: [{ name: 'POSTGRES_PASSWORD', value: 'example' }],
};

export function workload(
  name: string,
  container: object,
  { kind = 'Deployment', replicas = 1, pod = {} } = {},
) {
  const labels = { app: name };
  const spec = { containers: [{ name: 'main', ...container }], ...pod };
  return JSON.stringify({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
}
