// Tests that a JavaScript error in a simulated program is reported as a bug in Terrarium.
import { expect, it } from 'vitest';
import { takeBugs } from '#kernel/bugs.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';

it('names the program and its error in Problems, and keeps the cluster running', () => {
  const bench = new Workbench();
  bench.run('kubectl create configmap kept');

  // A program's write to a file calls this, so the error is thrown inside that program.
  bench.live.world.onFile((_machine, path) => {
    if (path.endsWith('/trap')) throw new TypeError('injected');
  });
  expect(bench.attempt('touch trap')).toMatchObject({ exitCode: 1, errors: 'injected\n' });
  expect(takeBugs().map(String)).toEqual(['TypeError: injected']);

  const { problems, health } = bench.apps();
  expect(problems).toMatchObject([
    { rule: 'terrarium-bug', evidence: { text: 'TypeError: injected' } },
  ]);
  expect(health.line).toEqual([problems[0]?.title]);
  bench.run('kubectl get configmap kept');
});
