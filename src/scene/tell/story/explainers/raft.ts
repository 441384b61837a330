// Leader election among etcd members.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import { justBefore, defineExplainer, type StoryContext } from '../explainer.ts';
import { shortMachine } from '../../../record/names.ts';
import { actorElementId, arrow } from '../step.ts';
import { componentElementId } from '../story.ts';
import { factsOf } from '../../../model/facts/facts.ts';
import { messageLabels } from '../../../record/message-kinds.ts';
import type { StepKind } from '../step-kinds.ts';

const texts = defineTexts('explain.raft', {
  preVote: '{{member}} hears no leader, and asks whether the others would vote for it.',
  aboutPreVote: 'Each member has a random **election timeout**, so usually one of them asks first.',
  campaigns: '{{member}} starts an election for term {{term}}, and requests votes.',
  aboutTerm: 'A member votes once per **term**, so a term has at most one leader.',
  wins: '{{member}} wins the vote and becomes the leader.',
  aboutLeader: 'In **Raft**, the leader orders all writes and replicates them to the followers.',
  stepsDown: '{{member}} no longer hears from a majority, so it steps down as leader.',
  isolated: "{{member}} asks for votes, but can't reach a majority.",
  aboutMinority: "A minority can't commit anything. That's what prevents a **split brain**.",
  follows: '{{member}} hears from the leader, {{leader}}, and rejoins as a follower.',
  aboutCatchUp: 'The leader sends a **follower** the log entries that it has missed.',
  alarm: 'etcd raises the {{alarm}} alarm and rejects writes.',
  did: 'Elected {{names, and}} leader',
});

const terms = {
  preVote: texts.aboutPreVote,
  campaigns: texts.aboutTerm,
  wins: texts.aboutLeader,
  stepsDown: texts.aboutMinority,
  isolated: texts.aboutMinority,
  follows: texts.aboutCatchUp,
};
const labels = defineTexts('letter.raft', {
  preVote: 'pre-vote',
  vote: 'vote',
});
const messages = {
  preVote: labels.preVote,
  isolated: labels.preVote,
  campaigns: labels.vote,
  wins: messageLabels.raftHeartbeat,
};

function phaseOf(effect: Effect<'etcd.role'>, story: StoryContext): keyof typeof terms | undefined {
  const { role, leader } = effect.data;
  const { machine } = effect.place;
  const { together, needed, members } = factsOf(story.at(effect)).etcd;
  if (members.length < 2) return undefined;
  if (role === 'leader') return 'wins';
  if (role === 'candidate') return 'campaigns';

  const hasQuorum = together.length >= needed && together.includes(machine);
  if (role === 'pre-candidate') return hasQuorum ? 'preVote' : 'isolated';

  const earlier = factsOf(story.at(justBefore(story.root))).etcd;
  if (leader === '') return earlier.leader === machine && !hasQuorum ? 'stepsDown' : undefined;

  // A new leader traces its role only after a write to disk, so its voters may hear from it first.
  const isBack = !earlier.together.includes(machine) || story.root.machine === machine;
  return isBack && factsOf(story.at(effect)).etcd.leader === leader ? 'follows' : undefined;
}

const kinds: Partial<Record<keyof typeof terms, StepKind>> = {
  preVote: 'vote',
  campaigns: 'vote',
  wins: 'victory',
};

export const election = defineExplainer({
  name: 'election',
  on: ['etcd.role'],
  beat: 'election',
  key: (effect, story) => phaseOf(effect, story) ?? '',
  *explain([effect], story) {
    const phase = phaseOf(effect, story);
    if (phase === undefined) return;

    const { machine } = effect.place;
    const { members, together } = factsOf(story.at(effect)).etcd;
    const params = {
      member: shortMachine(machine),
      leader: shortMachine(effect.data.leader),
      term: effect.data.term,
    };
    const sendTo = (peer: string, label: Sentence) =>
      arrow(
        actorElementId(effect),
        componentElementId(peer, 'etcd'),
        label,
        !together.includes(peer) || !together.includes(machine),
      );
    const peers = members.filter((each) => each !== machine).slice(0, 3);
    yield {
      at: effect,
      kind: kinds[phase],
      sentence: texts[phase](params),
      about: terms[phase](),
      closeUp: { name: 'election' },
      arrows:
        phase === 'stepsDown' || phase === 'follows'
          ? []
          : peers.map((peer) => sendTo(peer, messages[phase]())),
    };
  },
  summarize: ({ data, place }) =>
    data.role === 'leader' ? { text: texts.did, name: shortMachine(place.machine) } : undefined,
});

export const etcdAlarm = defineExplainer({
  name: 'etcd-alarm',
  on: ['etcd.alarm'],
  beat: 'etcd',
  matches: ({ data }) => data.active,
  *explain([{ data }]) {
    yield { sentence: texts.alarm({ alarm: data.alarm }), closeUp: { name: 'election' } };
  },
});
