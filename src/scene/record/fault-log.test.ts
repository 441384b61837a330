// Tests that the record of faults agrees with the machines, however they were broken and repaired.
import { expect, it } from 'vitest';
import { Workbench } from '../draw/apps/testing/workbench.ts';
import { parseAction } from '../tell/story/testing/play.ts';
import type { FaultLog } from './fault-log.ts';
import { faultsIn } from './testing/literal-faults.ts';

const namesOf = ({ active }: FaultLog) =>
  active
    .filter(({ kind }) => kind !== 'stopped')
    .map(({ kind, machine, name }) => `${kind} ${machine} ${name}`)
    .sort();

it.each([
  ['freeze w1-k8s/kubelet', 'off w1-k8s', 'on w1-k8s'],
  ['freeze w1-k8s/kubelet', 'ssh w1-k8s sudo systemctl restart kubelet'],
  ['freeze w1-k8s/kube-proxy', 'kubectl delete pods -n kube-system -l k8s-app=kube-proxy --now'],
  ['ssh w1-k8s sudo pkill -STOP kubelet', 'thaw w1-k8s/kubelet'],
  ['freeze w1-k8s/kubelet', 'ssh w1-k8s sudo pkill -CONT kubelet'],
  ['ssh w1-k8s sudo reboot', 'freeze w1-k8s/containerd', '{do: reboot, machine: w1-k8s}'],
  ['{do: skew, machine: w1-k8s, ms: 90000}', '{do: skew, machine: w1-k8s, ms: 0}'],
  ['cut w1-k8s', 'cut w1-k8s', 'cut w2-k8s w3-k8s', 'heal'],
])('after "%s", then "%s"', (...actions) => {
  const bench = new Workbench();
  const { faults, store } = bench.live.scene;

  for (const action of actions) {
    bench.live.perform(parseAction(action));
    for (let second = 0; second < 35; second++) {
      bench.wait(1);
      expect(namesOf(faults), action).toEqual(namesOf(faultsIn(store.records())));
    }
  }

  expect(faults.all).not.toEqual([]);
});
