import { expect, test } from 'vitest';
import { formatText } from '#text/formats.ts';
import { LocalSession } from '../local-session.ts';
import { openCluster } from '../run/open-cluster.ts';
import { shopRun } from '../run/opening.ts';

/** The chapters and the steps of a lost worker, beside the first screen's example. */
function tellLostWorker(hiddenNamespace?: string): string {
  const line = 'kubectl create deployment hello --image=nginx --replicas=3';
  const inputs = [
    ...shopRun().inputs,
    { atMs: 60_000, command: { do: 'run', machine: 'laptop', line } },
    { atMs: 75_000, command: { do: 'power', machine: 'w1-k8s', on: false } },
  ] as const;

  const local = new LocalSession({ open: openCluster, realMs: () => 0 }, () => undefined);
  const run = { ...shopRun(), inputs };
  local.connection.control({
    control: 'start',
    run,
    untilMs: 460_000,
    playing: false,
    hiddenNamespace,
  });
  local.settle();

  const { root = 0, chapters = [] } = local.query({ query: 'input-outcomes' })?.at(-1) ?? {};
  const { steps = [] } = local.query({ query: 'story', root }) ?? {};
  return [
    ...chapters.map(({ sentence }) => sentence),
    ...steps.flatMap(({ sentence, about }) => [sentence, about ?? []].flat()),
  ]
    .map(({ text, params }) => formatText(text, params, 'en'))
    .join('\n');
}

test("a fault's story counts a namespace's pods only if they are drawn", () => {
  const [shown, hidden] = [tellLostWorker(), tellLostWorker('shop')];

  expect(shown).toContain('The controllers create 3 pods.');
  expect(shown).toMatch(/cart/);
  expect(hidden).toContain('The controllers create one hello pod.');
  expect(hidden).not.toMatch(/shop|cart|catalog|web/);
});
