// The title while a part of the cluster is down and no countdown runs. It's computed from the drawn
// moment, so it holds for any order of faults.
import { defineTexts, type Sentence } from '#text/text.ts';
import { describeComponents, describeEtcd } from '#scene/model/facts/control-plane.ts';
import { isLost } from '#scene/model/facts/verdicts.ts';
import { shortList, shortMachine } from '#scene/record/names.ts';
import { machineFacts, type SceneState } from '../store/mirror/scene-store.ts';
import { countServingPods } from './running-title.ts';

const texts = defineTexts('outage-title', {
  noQuorum: "etcd has no quorum, so the cluster can't store any change.",
  unnoticedWithoutQuorum: "Without an etcd quorum, Kubernetes can't notice losing {{names, and}}.",
  unnoticedWithoutEtcd: "etcd is down, so Kubernetes can't notice losing {{names, and}}.",
  unnoticedWithoutLoop: 'No controller manager is active to notice losing {{names, and}}.',
  notReady: { one: '{{names}} is NotReady.', other: '{{names, and}} are NotReady.' },
  survived: '{{name}} is answering requests without {{names, and}}.',
});

/** The nodes that have stopped reporting, and that the API lists as Ready, or doesn't. */
function findLostNodes(scene: SceneState, isListedReady: boolean): readonly string[] {
  const facts = machineFacts(scene);
  return [...scene.nodes.values()]
    .filter(({ ready }) => (ready === 'True') === isListedReady)
    .map(({ name }) => name)
    .filter((name) => isLost[facts.node(name).verdict])
    .sort();
}

const listed = (nodes: readonly string[]) => ({
  names: shortList(nodes.map(shortMachine)),
  count: nodes.length,
});

/** Why a lost worker has no countdown: the controller manager, which would run it, can't act. */
export function describeUnnoticed(scene: SceneState): Sentence | undefined {
  const facts = machineFacts(scene);
  const { state, together } = facts.etcd;
  if (state === 'absent' || state === 'electing') return undefined;
  if (facts.activeInstance('kube-controller-manager') !== undefined) return undefined;

  const workers = findLostNodes(scene, true).filter(
    (name) => scene.machines.get(name)?.role === 'worker',
  );
  if (workers.length === 0) return undefined;

  if (state === 'led') return texts.unnoticedWithoutLoop(listed(workers));

  const text = together.length === 0 ? texts.unnoticedWithoutEtcd : texts.unnoticedWithoutQuorum;
  return text(listed(workers));
}

/** The most basic part that is down. Undefined for a real cluster's control plane, which we can't see. */
function describeControlPlane(scene: SceneState): Sentence | undefined {
  const facts = machineFacts(scene);
  const { state, together } = facts.etcd;
  if (state === 'no-majority')
    return together.length === 0 ? describeEtcd(facts).sentence : texts.noQuorum();

  return state === 'led' ? describeComponents(facts)?.sentence : undefined;
}

function describeLostNodes(scene: SceneState): Sentence | undefined {
  const nodes = findLostNodes(scene, false);
  if (nodes.length === 0) return undefined;

  const serving = countServingPods(scene);
  return serving === undefined
    ? texts.notReady(listed(nodes))
    : texts.survived({ name: serving.name, ...listed(nodes) });
}

export const describeOutage = (scene: SceneState): Sentence | undefined =>
  describeControlPlane(scene) ?? describeLostNodes(scene);
