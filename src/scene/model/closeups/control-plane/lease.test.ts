// The Lease close-up: the holder, its renewals and the other candidates.
import { expect, it } from 'vitest';
import { leaseModel } from './lease.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const program = 'kube-scheduler';
const heldBy = (machine: string) => ({
  metadata: { namespace: 'kube-system' },
  spec: { holderIdentity: `${machine}_a1b2`, leaseDurationSeconds: 15 },
});
const modelOf = (history: LiteralHistory) =>
  leaseModel(history.snapshot(), { name: 'lease', program });

it('needs the Lease', () => {
  expect(modelOf(new LiteralHistory().process('m1', program))).toBeUndefined();
});

it('lists the renewals of the last 30 seconds', () => {
  const history = new LiteralHistory();
  history.at(9999).put('Lease', program, heldBy('m1'));
  history.at(10_000).put('Lease', program, heldBy('m1'));
  history.at(37_000).put('Lease', program, heldBy('m2'));
  expect(modelOf(history.at(40_000))).toMatchObject({
    holder: 'm2',
    durationMs: 15_000,
    ageMs: 3000,
    renewals: [
      { agoMs: 30_000, machine: 'm1' },
      { agoMs: 3000, machine: 'm2' },
    ],
  });
});

it('lets a frozen process believe that it leads, but not a dead one', () => {
  const history = new LiteralHistory()
    .put('Lease', program, heldBy('m2'))
    .process('m5', program)
    .process('m1', program, { state: 'frozen', lease: program })
    .process('m2', program, { lease: program })
    .process('m2', 'etcd')
    .process('m3', program, { state: 'exited', lease: program })
    .process('m4', program, { lease: program })
    .powerOff('m4');
  expect(modelOf(history)?.candidates).toMatchObject([
    { name: 'm1', state: 'frozen', believesItLeads: true },
    { name: 'm2', state: 'running', believesItLeads: true },
    { name: 'm3', state: 'stopped', believesItLeads: false },
    { name: 'm4', state: 'off', believesItLeads: false },
    { name: 'm5', state: 'running', believesItLeads: false },
  ]);
});

it("counts down to the first standby's own deadline, as the map does", () => {
  const history = new LiteralHistory();
  history.at(10_000).put('Lease', program, heldBy('m1'));
  for (const [machine, sinceMs] of Object.entries({ m2: 13_000, m3: 12_000, m4: 9000 }))
    history.records.push({
      table: 'wait',
      id: `wait:${machine}`,
      machine,
      process: program,
      reason: 'lease',
      subject: `kube-system/${program}`,
      sinceMs,
      untilMs: sinceMs + 15_000,
    });

  expect(modelOf(history.at(20_000))?.takeoverMs).toBe(7000);
});

it("doesn't call an instance stopped while its machine boots", () => {
  const history = new LiteralHistory().put('Lease', program, heldBy('m2'));
  history.process('m1', program, { state: 'exited', hasLostPower: true });
  expect(modelOf(history)?.candidates).toMatchObject([{ state: 'unstarted' }]);
});

it('promises no takeover without a quorum', () => {
  const history = new LiteralHistory().put('Lease', program, heldBy('m1'));
  history.process('m1', 'etcd', { state: 'exited' }).process('m2', 'etcd');

  const timer = {
    reason: 'lease',
    subject: `kube-system/${program}`,
    sinceMs: 0,
    untilMs: 15_000,
  } as const;
  history.records.push({ table: 'wait', id: '', machine: 'm2', process: program, ...timer });
  expect(modelOf(history)?.takeoverMs).toBeUndefined();
});
