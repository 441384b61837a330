import { expect, it } from 'vitest';
import { RaftCore } from './core.ts';
import { RaftLog } from './log.ts';

/** The leader of term 3. Entry 1 is from term 1, entry 2 from term 2, and entry 3 is its own. */
function leaderOf(voters: readonly string[], learners: readonly string[]): RaftCore {
  const entries = [1, 2].map(
    (index) => ({ index, term: index, type: 'normal', data: '' }) as const,
  );
  const core = new RaftCore(
    { id: 'a', electionTicks: 10, heartbeatTicks: 1, random: () => 0, snapshot: () => undefined },
    new RaftLog({ index: 0, term: 0 }, entries, 0),
    { term: 2, vote: '' },
    { voters, learners, votersOutgoing: [], learnersNext: [], autoLeave: false },
  );

  core.becomeCandidate();
  core.becomeLeader();
  return core;
}

it.each([
  ['only the leader has its entry', { a: 3, b: 0, c: 0 }, [], 0],
  ['a majority has its entry', { a: 3, b: 3, c: 0 }, [], 3],
  ["a majority has only an older term's entry (figure 8)", { a: 3, b: 2, c: 0 }, [], 0],
  ['every member has that older entry', { a: 3, b: 2, c: 2 }, [], 0],
  ['half of four have its entry', { a: 3, b: 3, c: 0, d: 0 }, [], 0],
  ["a learner's copy would make the majority", { a: 3, b: 0, c: 0, d: 3 }, ['d'], 0],
])(
  'the commit index when %s',
  (_name, matches: Record<string, number>, learners: string[], committed) => {
    const core = leaderOf(
      Object.keys(matches).filter((id) => !learners.includes(id)),
      learners,
    );
    for (const [id, progress] of core.progress) progress.match = matches[id] ?? 0;

    expect(core.maybeCommit()).toBe(committed > 0);
    expect(core.log.committed).toBe(committed);
  },
);
