// Leader election among etcd members.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Effect } from '../effects/effect.ts';
import { justBefore, defineExplainer, type StoryContext } from '../explainer.ts';
import { shortMachine } from '../../history/names.ts';
import { actorElementId, arrow } from '../step.ts';
import { componentElementId } from '../story.ts';
import { etcdGroupOf } from '../../closeups/members.ts';

const texts = defineTexts('explain.raft', {
  preVote: {
    en: '{{member}} times out waiting for a leader. It asks the others whether it could win.',
    ko: '{{member}}의 선거 타이머가 만료돼요. 당선될 수 있을지 다른 멤버에게 먼저 확인해요.',
  },
  aboutPreVote: {
    en: 'Each member has a random **election timeout**, so usually one of them asks first.',
    ko: '멤버마다 **선거 타임아웃**이 무작위라서 보통 한 멤버가 먼저 요청해요.',
  },
  campaigns: {
    en: '{{member}} starts term {{term}} and requests votes.',
    ko: '{{member, 이}} 임기 {{term, 을}} 시작하고 투표를 요청해요.',
  },
  aboutTerm: {
    en: 'A member votes once per **term**, so a term has at most one leader.',
    ko: '멤버는 **임기(term)**마다 한 번만 투표하므로 한 임기의 리더는 최대 하나예요.',
  },
  wins: {
    en: '{{member}} wins a majority of the votes and becomes the leader. etcd accepts writes again.',
    ko: '{{member, 이}} 과반수의 표를 얻어 리더가 돼요. etcd가 다시 쓰기를 받아요.',
  },
  aboutLeader: {
    en: 'In **Raft**, the leader orders all writes and replicates them to the followers.',
    ko: '**Raft**에서는 리더가 모든 쓰기의 순서를 정하고 팔로워에게 복제해요.',
  },
  stepsDown: {
    en: '{{member}} no longer hears from a majority, so it steps down as leader.',
    ko: '{{member, 이}} 과반수의 응답을 받지 못해 리더에서 물러나요.',
  },
  isolated: {
    en: "{{member}} asks for votes, but can't reach a majority.",
    ko: '{{member, 이}} 투표를 요청하지만 과반수와 통신하지 못해요.',
  },
  aboutMinority: {
    en: "A minority can't commit anything. That's what prevents a **split brain**.",
    ko: '소수 쪽은 아무것도 커밋할 수 없어요. 그래서 **스플릿 브레인**이 생기지 않아요.',
  },
  follows: {
    en: '{{member}} hears from the leader, {{leader}}, and rejoins as a follower.',
    ko: '{{member, 이}} 리더 {{leader}}의 메시지를 받고 팔로워로 다시 합류해요.',
  },
  aboutCatchUp: {
    en: 'The leader sends a **follower** the log entries that it has missed.',
    ko: '리더는 **팔로워**가 놓친 로그 항목을 보내 줘요.',
  },
  alarm: {
    en: 'etcd raises the {{alarm}} alarm and rejects writes.',
    ko: 'etcd가 {{alarm}} 경보를 발생시키고 쓰기를 거부해요.',
  },
  did: { en: 'Elected {{names, and}} leader', ko: '{{names, and}} 리더 선출' },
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
  preVote: { en: 'pre-vote', ko: '사전 투표' },
  vote: { en: 'vote', ko: '투표' },
  heartbeat: { en: 'heartbeat', ko: '하트비트' },
});
const messages = {
  preVote: labels.preVote,
  isolated: labels.preVote,
  campaigns: labels.vote,
  wins: labels.heartbeat,
};

function phaseOf(effect: Effect<'etcd.role'>, story: StoryContext): keyof typeof terms | undefined {
  const { role, leader } = effect.data;
  const { machine } = effect.place;
  const { together, needed, members } = etcdGroupOf(story.at(effect));
  if (members.length < 2) return undefined;
  if (role === 'leader') return 'wins';
  if (role === 'candidate') return 'campaigns';

  const hasQuorum = together.length >= needed && together.includes(machine);
  if (role === 'pre-candidate') return hasQuorum ? 'preVote' : 'isolated';

  const earlier = etcdGroupOf(story.at(justBefore(story.root)));
  if (leader === '') return earlier.leader === machine && !hasQuorum ? 'stepsDown' : undefined;

  // A new leader traces its role only after a write to disk, so its voters may hear from it first.
  const isBack = !earlier.together.includes(machine) || story.root.machine === machine;
  return isBack && etcdGroupOf(story.at(effect)).leader === leader ? 'follows' : undefined;
}

export const election = defineExplainer({
  name: 'election',
  on: ['etcd.role'],
  beat: 'election',
  key: (effect, story) => phaseOf(effect, story) ?? '',
  *explain([effect], story) {
    const phase = phaseOf(effect, story);
    if (phase === undefined) return;

    const { machine } = effect.place;
    const { members, together } = etcdGroupOf(story.at(effect));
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
