// Two candidates on their own machines compete for a Lease on a real API server.
import { expect, it } from 'vitest';
import type { Lease } from '#api/generated/coordination-v1.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import {
  admin,
  startTestApiserver,
} from '#programs/control-plane/kube-apiserver/testing/test-apiserver.ts';
import { runLeaderElection } from './leader-election.ts';
import { createApiClient } from './rest-client.ts';

function start() {
  const log: { what: 'leads' | 'lost' | 'ended'; machine: string; atMs: number }[] = [];

  function* main(host: Host): Task<number> {
    const machine = host.hostname;
    const client = createApiClient(host, {
      server: 'https://10.0.0.1:6443',
      tls: admin,
      userAgent: 'candidate',
    });

    function* run(): Task<void> {
      log.push({ what: 'leads', machine, atMs: host.clock.nowMs() });
      yield* host.tasks.latch().wait();
    }

    const what = yield* runLeaderElection(host, client, {
      lease: 'test',
      namespace: 'kube-system',
      identity: machine,
      run,
    });
    log.push({ what, machine, atMs: host.clock.nowMs() });
    return 1;
  }

  const program = { name: 'candidate', main };
  const { world, run } = startTestApiserver(
    1,
    undefined,
    ['a', 'b'].map((name, index) => ({
      name,
      address: `10.0.1.${index + 1}`,
      program,
      args: [],
      files: {},
    })),
  );
  world.run(30_000);

  const leader = log[0]?.machine ?? '';
  const lease = () =>
    run((client) =>
      client.get<Lease>(
        { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
        'kube-system',
        'test',
      ),
    );
  const cutLeader = () => world.addFault('cut', { kind: 'cut', from: [leader], to: ['*'] });
  return { world, log, leader, standby: leader === 'a' ? 'b' : 'a', lease, cutLeader };
}

it('one candidate leads, even if the clock of the other is an hour ahead', () => {
  const { world, log, leader, standby, lease } = start();
  world.machine(standby).setSkew(3_600_000);
  world.run(120_000);
  expect(log).toHaveLength(1);
  expect(lease()).toMatchObject({
    spec: { holderIdentity: leader, leaseTransitions: 0, leaseDurationSeconds: 15 },
  });
});

it('the leader survives an outage shorter than the renew deadline', () => {
  const { world, log, cutLeader } = start();
  cutLeader();
  world.run(35_000);
  world.removeFault('cut');
  world.run(90_000);
  expect(log).toHaveLength(1);
});

it('a leader that is cut off gives up before the standby takes over', () => {
  const { world, log, leader, standby, lease, cutLeader } = start();
  cutLeader();
  world.run(60_000);
  expect(log.slice(1)).toMatchObject([
    { what: 'lost', machine: leader },
    { what: 'leads', machine: standby },
  ]);
  // The last renewal was at most 2 s before the cut, and a lease lasts 15 s.
  expect(log[2]?.atMs).toBeGreaterThan(43_000);
  expect(lease()).toMatchObject({ spec: { holderIdentity: standby, leaseTransitions: 1 } });
});

it('a leader that was frozen does not take the lease back', () => {
  const { world, log, leader, standby, lease } = start();
  world.machine(leader).freeze('candidate');
  world.run(60_000);
  world.machine(leader).thaw('candidate');
  world.run(90_000);
  expect(log.slice(1)).toMatchObject([
    { what: 'leads', machine: standby },
    { what: 'lost', machine: leader },
  ]);
  expect(lease()).toMatchObject({ spec: { holderIdentity: standby } });
});
