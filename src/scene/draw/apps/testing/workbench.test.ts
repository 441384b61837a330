// Tests that the workbench stops a test after a command fails or hangs.
import { expect, it } from 'vitest';
import { Workbench } from './workbench.ts';

const bench = new Workbench();

it('fails with the errors of a command that has failed', () => {
  expect(() => bench.run('kubectl get pod absent')).toThrow(/exit code 1[^]*"absent" not found/);
  expect(bench.attempt('kubectl get pod absent').exitCode).toBe(1);
});

it('fails when the time of a command is up', () => {
  expect(() => bench.attempt('sleep 200')).toThrow('no end');
});
