// Tests when a spare world may go on with another list of inputs.
import { expect, it } from 'vitest';
import { openCluster } from './open-cluster.ts';
import { newRun } from './opening.ts';
import { RecordedRun } from './recorded-run.ts';

const powerOff = (machine: string, atMs: number) =>
  ({ atMs, command: { do: 'power', machine, on: false } }) as const;

it('continues only with inputs that begin with those that it has played', () => {
  const played = powerOff('w1-k8s', 60_000);
  const run = new RecordedRun(openCluster, { ...newRun('default'), inputs: [played] });
  run.advance(61_000);

  expect(run.continueWith([powerOff('w2-k8s', 60_000)])).toBe(false);
  expect(run.continueWith([{ ...played, atMs: 60_500 }])).toBe(false);
  expect(run.continueWith([])).toBe(false);
  expect(run.continueWith([played, powerOff('w2-k8s', 62_000)])).toBe(true);
});
