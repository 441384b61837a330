// Draws the scheduler's decision as a table: first whether each node fits, then its scores.
import * as m from 'motion/react-m';
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { ChoiceModel, FeasibleNode, RefusedNodes, Capacity } from '#scene/closeups/choice.ts';
import { bytes, cpu } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { Mark, percent, PodChip } from './parts.tsx';
import css from './choice.module.css';
import parts from './parts.module.css';

const texts = defineTexts('choice', {
  asksBoth: {
    en: 'requests {{cpu}} CPU and {{memory}} of memory',
    ko: 'CPU {{cpu}}, 메모리 {{memory}} 요청',
  },
  asksCpu: { en: 'requests {{cpu}} CPU', ko: 'CPU {{cpu}} 요청' },
  asksMemory: { en: 'requests {{memory}} of memory', ko: '메모리 {{memory}} 요청' },
  asksNothing: { en: 'requests no CPU or memory', ko: 'CPU와 메모리 요청 없음' },
  node: { en: 'Node', ko: '노드' },
  fits: { en: 'Filtering', ko: '필터링' },
  best: { en: 'Scoring', ko: '스코어링' },
  freeCpu: { en: '{{free}} of {{all}} CPUs free', ko: 'CPU {{all}}개 중 {{free}}개 남음' },
  freeMemory: { en: '{{free}} of {{all}} free', ko: '메모리 {{all}} 중 {{free}} 남음' },
  mostCpu: { en: 'at most {{free}} CPUs free', ko: 'CPU 최대 {{free}}개 남음' },
  mostMemory: { en: 'at most {{free}} free', ko: '메모리 최대 {{free}} 남음' },
  controlPlane: { en: 'tainted: control plane only', ko: '테인트: 컨트롤 플레인 전용' },
  unreachable: { en: 'tainted: unreachable', ko: '테인트: 응답 없음' },
  tainted: { en: 'tainted: {{taint}}', ko: '테인트: {{taint}}' },
  chosen: { en: 'chosen', ko: '선택' },
  drawn: { en: 'won the tie', ko: '동점 중 무작위 선택' },
  only: { en: 'the only one that fits', ko: '배치 가능한 유일한 노드' },
  moreFit: {
    en: '{{count}} more fit, and none scores higher.',
    ko: '후보가 {{count}}개 더 있지만 점수가 더 높지는 않아요.',
  },
  moreRefused: {
    en: '{{count}} more do not fit.',
    ko: '배치할 수 없는 노드가 {{count}}개 더 있어요.',
  },
  equal: {
    en: {
      one: 'One more score is the same on all nodes.',
      other: '{{count, word, capital}} more scores are the same on all nodes.',
    },
    ko: '나머지 점수 {{count}}개는 모든 노드가 같아요.',
  },
  nowhere: {
    en: 'No node fits, so the pod stays Pending.',
    ko: '맞는 노드가 없어서 파드는 Pending으로 남아요.',
  },
  preempts: {
    en: 'To make room on {{node}}, it preempts lower-priority {{victims, and}}.',
    ko: '{{node}}에 자리를 내려고 우선순위가 낮은 {{victims, and, 을}} 선점해요.',
  },
});

const pluginTexts = defineTexts('choice.plugin', {
  NodeResourcesFit: { en: 'free resources', ko: '여유 리소스' },
  NodeResourcesBalancedAllocation: { en: 'balance', ko: '균형' },
  PodTopologySpread: { en: 'topology spread', ko: '파드 분산' },
  ImageLocality: { en: 'has the image', ko: '이미지 보유' },
  NodeAffinity: { en: 'node affinity', ko: '노드 어피니티' },
  InterPodAffinity: { en: 'pod affinity', ko: '파드 어피니티' },
  TaintToleration: { en: 'no soft taint', ko: '소프트 테인트 없음' },
});

function requestText({ cpuMilli, memoryBytes }: ChoiceModel['request']): Sentence {
  const asked = { cpu: cpu(cpuMilli), memory: bytes(memoryBytes) };
  if (cpuMilli > 0) return memoryBytes > 0 ? texts.asksBoth(asked) : texts.asksCpu(asked);
  return memoryBytes > 0 ? texts.asksMemory(asked) : texts.asksNothing();
}

/** A row of several nodes has the room of the emptiest one. */
function roomText({ resource, allocatable, requested }: Capacity, isOfSeveral = false): Sentence {
  const free = Math.max(0, allocatable - requested);

  if (resource === 'memoryBytes') {
    const amounts = { free: bytes(free), all: bytes(allocatable) };
    return isOfSeveral ? texts.mostMemory(amounts) : texts.freeMemory(amounts);
  }

  const amounts = { free: free / 1000, all: allocatable / 1000 };
  return isOfSeveral ? texts.mostCpu(amounts) : texts.freeCpu(amounts);
}

function refusalText({ taint, room, nodes }: RefusedNodes): Sentence | undefined {
  if (room !== undefined) return roomText(room, nodes.shown.length > 1);
  if (taint === 'node-role.kubernetes.io/control-plane') return texts.controlPlane();
  if (taint === 'node.kubernetes.io/unreachable') return texts.unreachable();
  return taint === undefined ? undefined : texts.tainted({ taint });
}

/**
 * A bar showing the node's existing requests, followed by the pod's. A line marks the allocatable
 * amount, so a pod that doesn't fit sticks out.
 */
function CapacityBar({
  room,
  request,
}: {
  readonly room: Capacity;
  readonly request: ChoiceModel['request'];
}) {
  const whole = room.allocatable * 1.12;
  const asked = request[room.resource];
  return (
    <span
      className={css.room}
      aria-hidden="true"
      data-fits={room.requested + asked <= room.allocatable}
    >
      <i style={{ width: percent(room.allocatable, whole) }} />
      <i style={{ width: percent(room.requested, whole) }} />
      <i
        style={{
          left: percent(room.requested, whole),
          width: percent(Math.min(asked, whole - room.requested), whole),
        }}
      />
      <i style={{ left: percent(room.allocatable, whole) }} />
    </span>
  );
}

const sum = (scores: readonly number[]): number => scores.reduce((all, score) => all + score, 0);

/** A plugin has the same color in every decision. Unknown ones share one. */
const shadeOf = (plugin = ''): number => Object.keys(pluginTexts).indexOf(plugin);

interface ScoresProps {
  readonly node: FeasibleNode;
  readonly plugins: readonly string[];
  readonly highest: number;
}

function Scores({ node, plugins, highest }: ScoresProps) {
  return (
    <>
      <m.span
        className={css.scores}
        initial={{ width: '0%' }}
        animate={{ width: percent(sum(node.scores), highest) }}
      >
        {node.scores.map(
          (score, at) =>
            score > 0 && (
              <b key={at} data-shade={shadeOf(plugins[at])} style={{ flexGrow: score }}>
                {score < sum(node.scores) && score}
              </b>
            ),
        )}
      </m.span>
      <span className={parts.title}>{sum(node.scores)}</span>
    </>
  );
}

export function Choice({ model }: { readonly model: ChoiceModel }) {
  const say = useSay();
  const { pod, request, refused, feasible, unlisted, plugins, isFiltering, preemption } = model;
  const highest = Math.max(...feasible.map(({ scores }) => sum(scores)));
  const isScored = !isFiltering && plugins.length > 0;
  const notes = [
    unlisted.refused > 0 && texts.moreRefused({ count: unlisted.refused }),
    unlisted.feasible > 0 && texts.moreFit({ count: unlisted.feasible }),
    isScored && model.equalPlugins > 0 && texts.equal({ count: model.equalPlugins }),
  ].filter((note) => note !== false);
  const pluginName = (plugin: string) =>
    Object.hasOwn(pluginTexts, plugin)
      ? say(pluginTexts[plugin as keyof typeof pluginTexts]())
      : plugin;

  return (
    <div className={css.choice}>
      <div className={css.pod}>
        <PodChip pod={pod} />
        {say(requestText(request))}
      </div>
      <div className={css.head} data-is-scored={isScored}>
        <span className={parts.faint}>{say(texts.node())}</span>
        <span className={parts.title}>{say(texts.fits())}</span>
        <span className={parts.title} data-later={!isScored}>
          {say(texts.best())}
        </span>
      </div>
      <ul>
        {refused.map((row) => {
          const text = refusalText(row);
          return (
            <li key={row.nodes.shown[0]} className={css.row} data-fits="false">
              <b className={parts.faint}>
                {row.nodes.shown.join(' ')}
                {row.nodes.more > 0 && ` +${row.nodes.more}`}
              </b>
              <div className={css.fit}>
                <Mark state="refused" />
                {row.room !== undefined && <CapacityBar room={row.room} request={request} />}
                <span className={parts.bad}>{text === undefined ? row.reason : say(text)}</span>
              </div>
            </li>
          );
        })}
        {feasible.map((node) => {
          const isChosen = node.isChosen && !isFiltering;
          return (
            <li key={node.name} className={css.row} data-node={node.name} data-chosen={isChosen}>
              <span>
                <span className={parts.title} translate="no">
                  {node.name}
                </span>
                {isChosen && (
                  <b className={css.chosen}>{say(model.isTie ? texts.drawn() : texts.chosen())}</b>
                )}
              </span>
              <div className={css.fit}>
                <Mark state="passed" />
                {node.room !== undefined && <CapacityBar room={node.room} request={request} />}
                {node.room !== undefined && (
                  <span className={parts.faint}>{say(roomText(node.room))}</span>
                )}
              </div>
              <div className={css.best}>
                {isScored && <Scores node={node} plugins={plugins} highest={highest} />}
                {isChosen && feasible.length === 1 && say(texts.only())}
              </div>
            </li>
          );
        })}
      </ul>
      <div className={css.foot}>
        {isScored && (
          <ul className={parts.legend}>
            {plugins.map((plugin) => (
              <li key={plugin}>
                <i data-shade={shadeOf(plugin)} />
                {pluginName(plugin)}
              </li>
            ))}
          </ul>
        )}
        {notes.length > 0 && <p className={parts.faint}>{notes.map(say).join(' ')}</p>}
      </div>
      {feasible.length === 0 && preemption === undefined && (
        <p className={parts.failure}>{say(texts.nowhere())}</p>
      )}
      {preemption !== undefined && (
        <p className={parts.well}>
          {say(texts.preempts({ node: preemption.node, victims: preemption.victims.join(', ') }))}
        </p>
      )}
    </div>
  );
}
