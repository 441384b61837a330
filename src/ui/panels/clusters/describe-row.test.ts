import { beforeAll, expect, it } from 'vitest';
import { markAutomatic } from '#actions/automatic-line.ts';
import type { Command } from '#actions/command.ts';
import { newRun } from '#session/run/opening.ts';
import { startTexts } from '../../i18n/i18n.ts';
import { savedCluster } from '../../storage/saved-cluster.ts';
import { noLineage } from '../../store/saver/lineage.ts';
import { describeRow } from './describe-row.ts';

const line = (text: string): Command => ({ do: 'run', machine: 'laptop', line: text });

function clusterWith(...commands: readonly Command[]) {
  const inputs = commands.map((command, atMs) => ({ atMs, command }));
  return savedCluster({ run: { ...newRun('single'), inputs }, atMs: 60_000 });
}

beforeAll(() => startTexts('en'));

it.each<[Command[], string]>([
  [[line('kubectl get pods')], 'kubectl get pods'],
  [[{ do: 'power', machine: 'w2-k8s', on: false }], 'powered off w2'],
  [[{ do: 'save', machine: 'laptop', files: [{ name: 'a.yaml', text: '' }] }], 'saved a.yaml'],
  [[line('helm list'), line(markAutomatic('kubectl apply -f add-ons.yaml'))], 'helm list'],
  [[line('sleep 9'), { do: 'interrupt', machine: 'laptop' }], 'sleep 9'],
])("the last action of %j is the user's own", (commands, action) => {
  expect(describeRow(clusterWith(...commands), undefined, 'en').work).toEqual([
    expect.stringContaining(action),
  ]);
});

it('has the kind and the apps once each, whatever the name is', () => {
  const snapshot = { workloads: ['web'], thumbnail: [] };
  const unnamed = describeRow(clusterWith(), snapshot, 'en');
  const named = describeRow({ ...clusterWith(), name: 'mine' }, snapshot, 'en');
  expect([unnamed.name, ...unnamed.facts.slice(0, -2)]).toEqual(['web', 'Single node']);
  expect([named.name, ...named.facts.slice(0, -2)]).toEqual(['mine', 'Single node', 'web']);
});

it('marks a copy and an earlier history', () => {
  const changes = [{}, { lineage: { ...noLineage, isCopy: true } }, { isBranch: true }];
  expect(
    changes.map((each) => describeRow({ ...clusterWith(), ...each }, undefined, 'en').origin),
  ).toEqual([undefined, 'Copy', 'Earlier history']);
});
