// A node has stopped reporting. The simulation detects this immediately, but the API only after a
// delay.
import { defineTexts, type Sentence } from '#text/text.ts';
import { computeStayMs } from '#api/core/tolerations.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { parseTime } from '#lib/time.ts';
import { isUnreachable } from '../../../model/facts/verdicts.ts';
import {
  hasEnded,
  isAlive,
  isOwn,
  type Application,
  type Workload,
} from '../../../model/application.ts';
import { whyNotServing } from '../../../model/abilities/api.ts';
import { describeRoots, processOn } from '../../../model/abilities/cause.ts';
import type { Entry } from '../../../model/catalog.ts';
import { describe, type Finding, type Rule } from '../problem.ts';
import { listOf, shortMachine } from '../../../record/names.ts';
import { describeOutages, isPowerOff } from '../../../model/infrastructure.ts';
import { ofToleration, ofWaitOnNode } from '../../settings/eviction.ts';
import { factsOf } from '../../../model/facts/facts.ts';
import { isReady } from '#api/core/pod-state.ts';
import { usersWorkloads } from '../../../model/facts/workload.ts';
import { recordOf } from '../../../model/facts/workload-state.ts';
import { describeNodes, stateOfNode } from '../../../model/facts/node.ts';

const texts = defineTexts('problem.node-lost', {
  title: '{{name}} isn’t reporting',
  stranded: 'Pods on {{name}} are down',
  several: '{{names, and}} aren’t reporting',
  usual: 'The kubelet on {{name, machine}} stopped reporting, and the node is NotReady.',
  unnoticed:
    'The status of {{name, machine}} still says Ready. Kubernetes notices a lost node only by its missing heartbeats.',
  ownServer: 'Its kubelet reports through the API server on the same machine',
  listed: 'Services still list the node’s pods, which the rest of the cluster can’t reach',
  listedForGood:
    'The node’s pods are unreachable, and no controller can remove them from their Services',
  evicted: {
    one: 'One of your pods on this node isn’t Ready. By default, it’s evicted after five minutes',
    other:
      '{{count}} of your pods on this node aren’t Ready. By default, they’re evicted after five minutes',
  },
  evictedLater: {
    one: 'One of your pods on this node isn’t Ready, and will be evicted when its toleration expires',
    other:
      '{{count}} of your pods on this node aren’t Ready, and will be evicted when their tolerations expire',
  },
  kept: {
    one: 'One of your pods on this node isn’t Ready, and no eviction is scheduled',
    other: '{{count}} of your pods on this node aren’t Ready, and no eviction is scheduled',
  },
  heldBack:
    'So many nodes are NotReady that Kubernetes suspects the network, and holds back evictions',
  held: 'StatefulSet `{{name}}` won’t replace its pod until the old one is confirmed stopped',
});

/** It has power again, but its kubelet can't learn which pods to start. */
const isStranded = (app: Application, { name }: Entry): boolean =>
  !factsOf(app).node(name).isReporting && stateOfNode(factsOf(app), name) === 'stranded';

/** The controller reports its countdowns. A real cluster shows only the taint that starts them. */
function willBeEvicted(app: Application, node: Entry<Node>, pod: Entry<Pod>): boolean {
  if (app.infrastructure.machines.length > 0)
    return factsOf(app).timer('toleration', `${pod.namespace}/${pod.name}`) !== undefined;

  const taints = (node.object.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
  return taints.length > 0 && computeStayMs(taints, pod.object.spec.tolerations ?? []) < Infinity;
}

const isHeldBack = (app: Application, { object }: Entry<Node>): boolean =>
  app.observed.components.holdsBackEvictions &&
  !object.spec?.taints?.some(({ effect }) => effect === 'NoExecute');

/** What happens to the user's pods on a node that is NotReady, if it's the same for all of them. */
function describeFate(app: Application, node: Entry<Node>, pods: readonly Entry<Pod>[]) {
  const { length: count } = pods;
  if (count === 0) return undefined;

  const toEvict = pods.filter((pod) => willBeEvicted(app, node, pod));
  if (toEvict.length === 0) return texts.kept({ count });
  if (toEvict.length < count) return undefined;

  const isUsual = pods.every(
    (pod) => ofToleration(pod, node.object.spec?.taints ?? []).length === 0,
  );

  return isUsual ? texts.evicted({ count }) : texts.evictedLater({ count });
}

function describeState(app: Application, node: Entry<Node>): Pick<Finding, 'title' | 'sentence'> {
  const name = shortMachine(node.name);
  const [outage] = factsOf(app).node(node.name).outages;
  const [state] = describeNodes(factsOf(app), [node.name]);
  if (state?.name === 'stranded')
    return { title: texts.stranded({ name }), sentence: state.sentence };

  return {
    title: outage?.sentence ?? texts.title({ name }),
    sentence: (isReady(node.object) ? texts.unnoticed : texts.usual)({ name: node.name }),
  };
}

/** Why a control plane node is silent although nothing has stopped its kubelet. */
function describeOwnServer(app: Application, { name }: Entry): readonly Sentence[] {
  const { servers, node } = factsOf(app);
  const isMaster = processOn(app, name, 'kube-apiserver') !== undefined;
  return isMaster && !servers.includes(name) && node(name).outages.length === 0
    ? [texts.ownServer(), ...describeRoots(whyNotServing(app, name))]
    : [];
}

function describeLoss(app: Application, node: Entry<Node>): Finding {
  const facts = factsOf(app);
  const { outages, verdict } = facts.node(node.name);
  const ready = findCondition(node.object.status?.conditions, 'Ready');
  const isNoticed = ready?.status === 'Unknown';
  const podsOn = ({ pods }: Workload) =>
    pods.filter((pod) => pod.object.spec?.nodeName === node.name && !hasEnded(pod));
  const own = app.workloads.filter((each) => isOwn(each) && each.kind !== 'DaemonSet');
  const stranded = own.filter((each) => podsOn(each).some(isAlive));
  const held = own.filter(
    (each) => each.kind === 'StatefulSet' && podsOn(each).some((pod) => !isAlive(pod)),
  );
  const waiting = usersWorkloads(app)
    .filter((each) => stranded.includes(each))
    .flatMap(podsOn)
    .filter(isAlive);

  const isListed = app.catalog
    .list('Service')
    .filter(isOwn)
    .some((service) => app.endpointsOf(service).some(({ nodeName }) => nodeName === node.name));
  const isWatched = facts.storesWrites && facts.leadership('kube-controller-manager') !== 'none';
  const consequences: Sentence[] = held.map(({ name }) => texts.held({ name }));
  // If only its kubelet is down, a node's pods keep responding.
  const arePodsGone = isUnreachable[verdict] || isStranded(app, node);
  if (isListed && arePodsGone)
    consequences.push(isWatched ? texts.listed() : texts.listedForGood());

  const fate = isNoticed ? describeFate(app, node, waiting) : undefined;
  if (fate !== undefined) consequences.push(fate);
  if (fate !== undefined && isWatched && isHeldBack(app, node)) consequences.push(texts.heldBack());

  const sinceMs = outages[0] && outages[0].sinceMs - app.infrastructure.epochMs;
  return {
    about: node,
    ...describeState(app, node),
    facts: describeOwnServer(app, node),
    level: stranded.length + held.length > 0 ? 'broken' : 'warning',
    settings: waiting.flatMap((pod) => ofWaitOnNode(app, pod, node.object.spec?.taints ?? [])),
    outages,
    consequences,
    affects: [...stranded, ...held].map(({ ref }) => ref),
    explainedObjects: app.workloads.filter((each) => podsOn(each).length > 0).map(({ ref }) => ref),
    explainedPods: app.workloads
      .flatMap(podsOn)
      .filter((pod) => !isOwn(pod) || !facts.failsByItself(recordOf(app, pod)))
      .map(({ ref }) => ref),
    commands: isWatched || outages.length === 0 ? [describe(node)] : [],
    why: {
      subject: { name: 'clocks', node: node.name, ...(sinceMs === undefined ? {} : { sinceMs }) },
      atMs: isNoticed ? (parseTime(ready.lastTransitionTime) ?? 0) + 2000 : undefined,
    },
  };
}

/** The health line shows one problem's headline, so that headline must list every lost node. */
function nameAll(findings: readonly Finding[]): Sentence {
  const off = findings.flatMap(({ outages = [] }) => outages.filter(isPowerOff));
  const [poweredOff] = describeOutages(off);
  if (poweredOff !== undefined && off.length === findings.length) return poweredOff;
  return texts.several({ names: listOf(findings.map(({ about }) => shortMachine(about.name))) });
}

export const nodeLost: Rule = {
  name: 'node-lost',
  stage: 'node',
  level: 'broken',
  lesson: 'worker-dies',
  *find(app, earlier) {
    const told = new Set(earlier.flatMap(({ outages = [] }) => outages));
    // If the path to every API server is blocked, all nodes stop reporting for that one reason.
    const isAllSilent = earlier.some(({ about }) => about.name === 'kube-apiserver');
    const findings: Finding[] = [];
    for (const node of app.catalog.list('Node')) {
      const { outages } = factsOf(app).node(node.name);
      const isUnknown =
        findCondition(node.object.status?.conditions, 'Ready')?.status === 'Unknown';
      if (outages.length === 0 && (!isUnknown || isAllSilent) && !isStranded(app, node)) continue;

      const finding = describeLoss(app, node);
      const isTold = outages.length > 0 && outages.every((outage) => told.has(outage));
      const isMaster = app.infrastructure
        .processesOf('kube-apiserver')
        .some(({ machine }) => machine === node.name);
      // A control plane node that runs none of the user's pods is left to the control plane rules.
      const isLeftToOthers = isTold || (isMaster && outages.length > 0);
      if (finding.level === 'broken' || !isLeftToOthers) findings.push(finding);
    }

    for (const finding of findings)
      yield findings.length > 1 ? { ...finding, headline: nameAll(findings) } : finding;
  },
};
