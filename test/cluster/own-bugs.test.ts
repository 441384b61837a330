// Tests that a JavaScript error in a simulated program is reported as a bug in Terrarium.
import { expect, it, vi } from 'vitest';
import { takeBugs } from '#kernel/bugs.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';

it('names the program and its error in Problems, and keeps the cluster running', () => {
  const bench = new Workbench();
  bench.run('kubectl create configmap kept');

  // A program's write to a file calls this, so the error is thrown inside that program.
  vi.spyOn(bench.live.scene.files, 'put').mockImplementation((_machine, path) => {
    if (path.endsWith('/trap')) throw new TypeError('injected');
  });
  bench.attempt('touch trap');
  expect(takeBugs().map(String)).toEqual(['TypeError: injected']);

  const { problems, health } = bench.apps();
  expect(problems).toMatchObject([
    { rule: 'terrarium-bug', evidence: { text: 'TypeError: injected' } },
  ]);
  expect(health.line).toEqual([problems[0]?.title]);
  bench.run('kubectl get configmap kept');
});
