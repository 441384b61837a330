import { expect, test } from 'vitest';
import { formatText } from '#actions/formats.ts';
import { LocalSession } from '../local-session.ts';
import { openCluster } from '../run/open-cluster.ts';
import { shopRun } from '../run/opening.ts';

/** The chapters of a lost worker, beside the first screen's example. */
function tellLostWorker(hidesDemo: boolean): string {
  const line = 'kubectl create deployment hello --image=nginx --replicas=3';
  const inputs = [
    ...shopRun().inputs,
    { atMs: 60_000, command: { do: 'run', machine: 'laptop', line } },
    { atMs: 75_000, command: { do: 'power', machine: 'w1-k8s', on: false } },
  ] as const;

  const local = new LocalSession({ open: openCluster, realMs: () => 0 }, () => undefined);
  const run = { ...shopRun(), inputs };
  local.connection.control({ control: 'start', run, untilMs: 460_000, playing: false, hidesDemo });
  local.settle();

  const { chapters = [] } = local.query({ query: 'input-outcomes' })?.at(-1) ?? {};
  return chapters.map(({ sentence }) => formatText(sentence.text, sentence.params, 'en')).join(' ');
}

test("a fault's story counts the demo's pods only if they are drawn", () => {
  expect(tellLostWorker(false)).toContain('The controllers create 3 pods.');
  expect(tellLostWorker(true)).toContain('The controllers create one hello pod.');
});
