// Tests what the flags of commands say.
import { expect, it } from 'vitest';
import { Workbench } from '../apps/testing/workbench.ts';
import { say } from '../story/testing/words.ts';
import { timelineOf } from './testing/check-timeline.ts';

it('names what each command changed, and leaves out a read', () => {
  const bench = new Workbench();
  for (const command of [
    'create deployment site --image=nginx',
    'expose deployment site --port=80',
    'get pods',
    '-n default set image deployment/site nginx=nginx:1.28',
    'rollout undo deployment/site',
    'cordon w1-k8s',
  ]) {
    bench.run(`kubectl ${command}`);
    bench.wait(2);
  }

  const { flags } = timelineOf(bench.live);
  expect(flags.map(({ labels: [full] }) => full && say('en', full))).toEqual([
    'Add Deployment',
    'Add Service',
    'set image: nginx:1.28',
    'rollout undo',
    'cordon w1',
  ]);
});
