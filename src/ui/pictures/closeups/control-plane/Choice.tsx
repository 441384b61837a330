// Draws the scheduler's decision as a table: first whether each node fits, then its scores.
import * as m from 'motion/react-m';
import { defineTexts, type Sentence } from '#text/text.ts';
import type {
  ChoiceModel,
  FeasibleNode,
  RefusedNodes,
  Capacity,
} from '#scene/model/closeups/control-plane/choice.ts';
import { bytes, cpu } from '../../../i18n/format.ts';
import { useSay } from '../../../i18n/say.ts';
import { Mark, percent, PodChip } from '../parts.tsx';
import css from './choice.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('choice', {
  asksBoth: 'requests {{cpu}} CPU and {{memory}} of memory',
  asksCpu: 'requests {{cpu}} CPU',
  asksMemory: 'requests {{memory}} of memory',
  asksNothing: 'requests no CPU or memory',
  node: 'Node',
  fits: 'Filtering',
  best: 'Scoring',
  freeCpu: '{{free}} of {{all}} CPUs free',
  freeMemory: '{{free}} of {{all}} free',
  mostCpu: 'at most {{free}} CPUs free',
  mostMemory: 'at most {{free}} free',
  controlPlane: 'tainted: control plane only',
  unreachable: 'tainted: unreachable',
  tainted: 'tainted: {{taint}}',
  chosen: 'chosen',
  drawn: 'won the tie',
  only: 'the only one that fits',
  moreFit: '{{count, more node fits|more nodes fit}}, with no higher score.',
  moreRefused: '{{count, more node doesn’t|more nodes don’t}} fit.',
  equal: {
    one: 'One more score is the same on all nodes.',
    other: '{{count, word, capital}} more scores are the same on all nodes.',
  },
  nowhere: 'No node fits, so the pod stays Pending.',
  preempts: 'To make room on {{node}}, it preempts lower-priority {{victims, and}}.',
});

const pluginTexts = defineTexts('choice.plugin', {
  NodeResourcesFit: 'free resources',
  NodeResourcesBalancedAllocation: 'balance',
  PodTopologySpread: 'topology spread',
  ImageLocality: 'has the image',
  NodeAffinity: 'node affinity',
  InterPodAffinity: 'pod affinity',
  TaintToleration: 'no soft taint',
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
