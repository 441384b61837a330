// Tests what the timeline shows of a command: its flag, and its workload's lanes.
import { expect, it } from 'vitest';
import { Workbench } from '../apps/testing/workbench.ts';
import { say } from '../../tell/story/testing/words.ts';
import { timelineOf } from './testing/check-timeline.ts';

it('names what each command changed, and leaves out those that changed nothing', () => {
  const bench = new Workbench();
  for (const command of [
    'create deployment site --image=nginx',
    'expose deployment site --port=80',
    'get pods',
    '-n default set image deployment/site nginx=nginx:1.28',
    'rollout undo deployment/site',
    'cordon w1-k8s',
    'uncordon w1-k8s; kubectl cordon w2-k8s',
    '--context kubernetes-admin@kubernetes scale deployment site --replicas=2',
    'create deployment other --image=nginx -o yaml --dry-run=client | kubectl apply --dry-run=server -f -',
    'exec deploy/site -- ls /tmp',
    'exec deploy/site -- touch /tmp/busy',
    'get pods && kubectl delete service site',
  ]) {
    bench.run(`kubectl ${command}`);
    bench.wait(2);
  }

  const { flags } = timelineOf(bench.live);
  expect(flags.map(({ labels: [full] }) => full && say('en', full))).toEqual([
    'Add Deployment: site',
    'Add Service: site',
    'set image site: nginx:1.28',
    'rollout undo site',
    'cordon w1',
    'uncordon w1, cordon w2',
    'scale site: replicas 1 → 2',
    'Write /tmp/busy',
    'delete site',
  ]);
});

it('keeps the pods of a ReplicaSet together after a rollback, and shows a changed system workload', () => {
  const bench = new Workbench();
  for (const command of [
    'create deployment site --image=nginx',
    'set image deployment/site nginx=nginx:1.28',
    'rollout undo deployment/site',
    '-n kube-system scale deployment coredns --replicas=1',
  ]) {
    bench.run(`kubectl ${command}`);
    bench.wait(5);
  }

  const [site, ...others] = timelineOf(bench.live).groups.filter(({ workload }) => workload);
  expect(site?.lanes.map((lane) => lane.kind === 'states' && lane.revision)).toEqual([3, 3, 2]);
  expect(others.map(({ workload }) => workload?.name)).toEqual(['coredns']);
});

it('puts a lost worker first, and blames no agent that shares its address', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment site --image=nginx --replicas=3');
  bench.run('kubectl expose deployment site --port=80 --type=NodePort');
  bench.wait(10);

  const [{ target = '', entrance } = {}] = bench.apps().sites;
  if (entrance === undefined) throw new Error('the app has no entrance');
  bench.live.perform({ do: 'traffic', name: 'client', target, entrance, ratePerSecond: 6 });
  bench.live.perform({ do: 'power', machine: 'w1-k8s', on: false });
  bench.wait(15);

  const { groups } = timelineOf(bench.live);
  expect(groups.map(({ id, workload }) => workload?.name ?? id)).toEqual([
    'workers',
    'site',
    'control-plane',
  ]);
});
