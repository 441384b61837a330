// The election close-up: timers, votes and the quorum.
import { expect, it } from 'vitest';
import { electionModel } from './election.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const heartbeat = { type: 'MsgHeartbeat' };
const askForVote = { type: 'MsgVote', term: 5 };
const yes = { type: 'MsgVoteResp', reject: false };
const no = { type: 'MsgVoteResp', reject: true };

function followers(...machines: string[]) {
  const history = new LiteralHistory();
  for (const machine of machines)
    history
      .process(machine, 'etcd')
      .trace('etcd.role', { role: 'follower', term: 4, electionTimeoutMs: 1300 }, machine);
  return history;
}

function campaign() {
  const history = followers('m1', 'm2', 'm3').at(5000);
  history.trace('etcd.role', { role: 'candidate', term: 5 }, 'm1');
  return history.raft('m1', 'm2', askForVote).raft('m1', 'm3', askForVote);
}

it('needs at least one member', () => {
  expect(electionModel(followers().snapshot())).toBeUndefined();
});

it("doesn't let a leader that has restarted lead", () => {
  const history = followers('m2', 'm3')
    .process('m1', 'etcd', { incarnation: 2 })
    .trace('etcd.role', { role: 'leader', term: 4 }, 'm1');

  const model = electionModel(history.snapshot(9000));
  expect([model?.leader, model?.members[0]?.role]).toEqual([undefined, 'follower']);
});

it('counts each timer from the last heartbeat that arrived', () => {
  const history = followers('m3', 'm1', 'm2').trace(
    'etcd.role',
    { role: 'leader', term: 4, electionTimeoutMs: 1100 },
    'm1',
  );
  history.at(1999).raft('m1', 'm2', heartbeat).raft('m1', 'm3', heartbeat, true).cut('m3', 'm1');
  expect(electionModel(history.snapshot(2400))).toMatchObject({
    leader: 'm1',
    needed: 2,
    cuts: [['m1', 'm3']],
    ballot: undefined,
    members: [{ leftMs: undefined }, { leftMs: 900 }, { leftMs: 0 }],
  });
});

it('shows a vote only once it has arrived', () => {
  const history = campaign().raft('m2', 'm1', yes).raft('m3', 'm1', no);
  expect(electionModel(history.snapshot(5000))?.ballot?.answers).toEqual({
    m2: 'waiting',
    m3: 'waiting',
  });
  expect(electionModel(history.snapshot(5001))?.ballot).toEqual({
    candidate: 'm1',
    isPreVote: false,
    answers: { m2: 'yes', m3: 'no' },
  });
});

it('ignores lost votes and votes for someone else', () => {
  const history = campaign().raft('m2', 'm1', yes, true).raft('m3', 'm2', yes);
  expect(electionModel(history.snapshot(5001))?.ballot?.answers).toEqual({
    m2: 'waiting',
    m3: 'waiting',
  });
});

it('keeps the vote of an unreachable member only for the winner, and only briefly', () => {
  const history = campaign().raft('m2', 'm1', yes).cut('m1', 'm2').powerOff('m3');
  history.at(5010).trace('etcd.role', { role: 'leader', term: 5 }, 'm1');

  const answersAt = (atMs: number) => electionModel(history.snapshot(atMs))?.ballot?.answers;
  expect(answersAt(5005)).toEqual({ m2: 'unreachable', m3: 'unreachable' });
  expect(answersAt(6509)).toEqual({ m2: 'yes', m3: 'unreachable' });
  expect(answersAt(6510)).toBeUndefined();
});

it("restarts a pre-candidate's timer, and leaves learners out of the vote", () => {
  const history = followers('m1', 'm2', 'm3', 'm4').trace('etcd.role', { role: 'learner' }, 'm4');
  history.trace('etcd.role', { role: 'pre-candidate', electionTimeoutMs: 1000 }, 'm1');
  history
    .raft('m1', 'm2', { type: 'MsgPreVote', term: 5 })
    .raft('m2', 'm1', { type: 'MsgPreVoteResp', reject: true });

  const model = electionModel(history.snapshot(2300));
  expect(model?.members[0]?.leftMs).toBe(700);
  expect(model?.needed).toBe(2);
  expect(model?.ballot).toEqual({
    candidate: 'm1',
    isPreVote: true,
    answers: { m2: 'no', m3: 'waiting' },
  });
});

it('takes the running leader of the latest term', () => {
  const history = followers('m1', 'm2', 'm3').powerOff('m3');
  for (const term of [1, 2, 3]) history.trace('etcd.role', { role: 'leader', term }, `m${term}`);
  expect(electionModel(history.snapshot())?.leader).toBe('m2');
});
