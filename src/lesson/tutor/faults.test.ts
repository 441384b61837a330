import { expect, it } from 'vitest';
import type { SceneRecord } from '#scene/record/records.ts';
import { inEnglish } from '../testing/in-english.ts';
import { explainFault, faultOf, type Fault, type FaultContext } from './faults.ts';

const before = [
  ...['m1', 'm2', 'm3'].map((name) => ({ table: 'machine', name, role: 'master' })),
  ...['w1', 'w2'].map((name) => ({ table: 'machine', name, role: 'worker' })),
  { table: 'process', machine: 'm1', name: 'etcd', raft: { role: 'leader' } },
  { table: 'process', machine: 'm2', name: 'etcd', raft: { role: 'follower' } },
  { table: 'process', machine: 'm2', name: 'kube-scheduler', raft: null, standby: true },
] as SceneRecord[];
const off = (machine: string): Fault => ({ kind: 'power', machine, process: undefined });
const freeze = (machine: string, process: string): Fault => ({ kind: 'freeze', machine, process });
const explain = (made: Fault[], wanted: Fault[], more: Partial<FaultContext> = {}) =>
  inEnglish(explainFault(made, { wanted, before, selector: undefined, visible: '', ...more }));

it('says what the machine was instead', () => {
  expect(explain([off('w1')], [off('m1')])).toBe(
    '`w1` is a worker, so it runs no control plane components.',
  );
  expect(explain([off('m1')], [off('w1')])).toBe('`m1` is a control plane node, not a worker.');
  expect(explain([off('m2')], [off('m1')], { selector: '@etcd-leader' })).toBe(
    'Its etcd member was a follower. Only losing the leader triggers an election.',
  );
  expect(
    explain([freeze('m2', 'kube-scheduler')], [freeze('m1', 'kube-scheduler')], {
      selector: '@scheduler-leader',
    }),
  ).toBe('Its `kube-scheduler` was a standby. Only losing the Lease holder triggers a failover.');
  expect(explain([off('w1')], [off('w2')], { visible: 'Power off `w2`.' })).toBe(
    'This step is about `w2`.',
  );
});

it('says what a component does, and names the right one only if the step does', () => {
  const faults = [[freeze('w1', 'kube-proxy')], [freeze('w1', 'kubelet')]] as [Fault[], Fault[]];
  const duty = 'kube-proxy only writes a node’s Service rules. It doesn’t start pods.';
  expect(explain(...faults)).toBe(duty);
  expect(explain(...faults, { visible: 'Freeze the kubelet.' })).toBe(
    `${duty} This step is about \`kubelet\`.`,
  );
});

it('tells the kinds of faults apart', () => {
  expect(explain([off('m1')], [freeze('m1', 'etcd')])).toBe(
    'Powering off stops every process on the machine.',
  );
  expect(explain([off('w1')], [])).toBe('This step can be solved without that failure.');
  expect(faultOf({ do: 'power', machine: 'w1', on: true })).toBeUndefined();
});

it('accepts any machine of the right role, until there are too many', () => {
  const wanted = [off('m2'), off('m3')];
  expect(explain([off('m1')], wanted)).toBe('');
  expect(explain([off('m1'), off('m2')], wanted)).toBe('');
  expect(explain([off('m1'), off('m2'), off('m3')], wanted)).toBe(
    'That makes 3 failures. This step can be solved with 2.',
  );
});
