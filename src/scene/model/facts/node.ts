// The one place that says where a node stands, from its loss to its return.
import { defineTexts, type Sentence } from '#text/text.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import type { PodRecord } from '../../record/records.ts';
import { isOwn } from '../application.ts';
import type { Facts } from './facts.ts';
import { append } from '#lib/collections.ts';

const texts = defineTexts('node', {
  silent: 'The heartbeats have stopped, but the cluster still lists {{names, and}} as Ready.',
  unwatched: 'No controller manager is active, so the cluster still lists {{names, and}} as Ready.',
  lost: { one: '{{names}} is marked NotReady.', other: '{{names, and}} are marked NotReady.' },
  tolerating: {
    one: '{{names}} is NotReady. It may come back, so its pods are evicted only after a wait: their toleration.',
    other:
      '{{names, and}} are NotReady. They may come back, so their pods are evicted only after a wait: their toleration.',
  },
  evicted: 'Kubernetes has given up on {{names, and}}, and evicted pods there.',
  replaced:
    'Kubernetes has given up on {{names, and}}, and replaced the pods that it evicted from there.',
  booting: { one: '{{names}} is booting.', other: '{{names, and}} are booting.' },
  blocked: "{{names, and}} can't reach a working API server.",
  stranded:
    "The pods on {{names, and}} stay down, because their kubelet can't get them from an API server.",
  returning: 'The cluster lists {{names, and}} as NotReady until the kubelet reports otherwise.',
  backInTime: {
    one: '{{names}} is back, and keeps its pods.',
    other: '{{names, and}} are back, and keep their pods.',
  },
  back: {
    one: "{{names}} is back, but running pods aren't moved to it.",
    other: "{{names, and}} are back, but running pods aren't moved to them.",
  },
});

export type NodeState = keyof typeof texts;

const podsOf = ({ infrastructure }: Facts) =>
  infrastructure.records.filter((each) => each.table === 'pod');
const isStaying = ({ mark }: PodRecord): boolean => mark !== 'terminating';

/** The user's pods that the loss of this node would evict. */
const podsOn = (facts: Facts, node: string): readonly PodRecord[] =>
  podsOf(facts)
    .filter((pod) => pod.node === node && isOwn(pod))
    .filter(({ mark, phase }) => mark !== 'done' && (mark !== 'failing' || phase !== 'Failed'))
    .filter(({ isStatic, owner }) => !isStatic && owner?.kind !== 'DaemonSet');

function stateOfLost(facts: Facts, node: string, before: Facts): NodeState {
  if (facts.node(node).reported === 'True')
    return facts.leadership('kube-controller-manager') === 'none' ? 'unwatched' : 'silent';

  // When most nodes are lost, the node controller taints no more of them, and no timer runs.
  const pods = podsOn(facts, node);
  if (pods.some(({ namespace, name }) => facts.timer('toleration', `${namespace}/${name}`)))
    return 'tolerating';
  if (pods.some(isStaying) || !pods.some(({ isEvicted }) => isEvicted)) return 'lost';

  const fresh = podsOf(facts).filter(
    (pod) => !before.pod(pod.uid) && ![node, ''].includes(pod.node),
  );

  const isReplaced = ({ owner }: PodRecord) => {
    const isSibling = (pod: PodRecord) => pod.owner?.uid === owner?.uid;
    return owner && fresh.filter(isSibling).length >= pods.filter(isSibling).length;
  };

  return pods.every(isReplaced) ? 'replaced' : 'evicted';
}

/** `before` is a moment before the node was lost. */
export function stateOfNode(facts: Facts, node: string, before = facts): NodeState {
  const { reported, isReporting, outages } = facts.node(node);
  if (outages.some(({ kind }) => kind === 'boot')) return 'booting';
  if (outages.length > 0) return stateOfLost(facts, node, before);

  const pods = podsOn(facts, node).filter(isStaying);
  const anyIs = (state: PodRecord['actual']) => pods.some(({ actual }) => actual === state);
  if (!isReporting) return anyIs('down') && !anyIs('running') ? 'stranded' : 'blocked';
  if (reported !== 'True') return 'returning';

  const had = podsOn(before, node).filter(isStaying);
  const keepsAll = had.length > 0 && had.every(({ uid }) => pods.some((pod) => pod.uid === uid));
  return keepsAll ? 'backInTime' : 'back';
}

/** One sentence for each state that these nodes are in. A machine that isn't a Node can only be booting. */
export function describeNodes(
  facts: Facts,
  nodes: readonly string[],
  before = facts,
): readonly { readonly name: NodeState; readonly sentence: Sentence }[] {
  const groups = new Map<NodeState, string[]>();
  for (const node of nodes.toSorted()) {
    const state = stateOfNode(facts, node, before);
    if (state === 'booting' || facts.node(node).reported !== undefined)
      append(groups, state, shortMachine(node));
  }

  return [...groups].map(([name, names]) => ({
    name,
    sentence: { ...texts[name]({ names: shortList(names), count: names.length }), topic: 'node' },
  }));
}
