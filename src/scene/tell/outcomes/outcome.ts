// An entry's outcome: where things stand at the shown moment. The entry only says what to ask about.
// Answers come from that moment's facts, because a story's steps are history. Only a rejection is
// quoted from its step.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import { isUnreachable } from '../../model/facts/verdicts.ts';
import { type WorkloadState, workloadState } from '../../model/facts/workload-state.ts';
import { visitedApps } from '../../judge/diagnosis/visitors.ts';
import { shortList, shortMachine, shortPod } from '../../record/names.ts';
import { describeComponents, describeEtcd } from '../../model/facts/control-plane.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { describeNodes, stateOfNode } from '../../model/facts/node.ts';
import { describeApp, describeWorkloads } from '../../model/facts/workload.ts';
import { isActiveAt, type LoggedFault } from '../../record/fault-log.ts';
import { effectsOf, type Recording } from '../../judge/effects/effect.ts';
import { describeObstacle } from '../story/explainers/blocked.ts';
import { describeFault } from '../story/explainers/fault-kinds.ts';
import { standingOf, type Standing } from '../../judge/standing.ts';
import { statusesOf, statusHeading } from '../story/status.ts';
import { type Story, wasBlocked } from '../story/story.ts';
import { describeOutages } from '../../model/infrastructure.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Mechanism } from './mechanism.ts';

const texts = defineTexts('outcome', {
  outside: "Kubernetes doesn't manage this machine, and can't repair it.",
  nothingStored: 'Nothing was stored.',
  over: 'This fault is over.',
  listed:
    'Kubernetes still lists {{names, and}} as Ready, so Services keep sending requests to the pods there.',
  budget: 'The eviction of {{names, pods}} is waiting for PodDisruptionBudget {{budget}}.',
  updated: 'The new version has {{ready}} of {{wanted, pod|pods}} Ready.',
});

type Parts = readonly (Sentence | undefined)[];

function join(parts: Parts): Sentence | undefined {
  const [first, ...others] = parts.filter((each) => each !== undefined);
  return first && joinSentences([first, ...others]);
}

/** What keeps the control plane from working, if anything does. */
function describeStandstill(now: Snapshot): Sentence | undefined {
  const facts = factsOf(now);
  if (facts.etcd.state === 'no-majority') return describeEtcd(facts).sentence;

  const components = describeComponents(facts);
  return components?.name === 'down' ? components.sentence : undefined;
}

/** A fault that silences no node, and costs the control plane no member and no leader. */
function describeOther(faults: readonly LoggedFault[], now: Snapshot): Parts {
  const fault = faults.find((each) => isActiveAt(each, now.atMs));
  if (fault === undefined) return [texts.over(), describeStandstill(now)];

  const { kind, machine, name = '', rule } = fault;
  const outages = rule
    ? now.infrastructure.outages.filter(
        (each) => each.remedy?.command.do === 'heal' && each.remedy.command.name === name,
      )
    : now.infrastructure.outagesOf(machine, name.split('/')[0] ?? '');
  const named = outages.length > 0 ? joinSentences(describeOutages(outages), '. ', '.') : undefined;
  const { reported } = factsOf(now).node(machine);
  const isNoticed = (reported ?? 'True') !== 'True';

  return [
    // What a fault breaks ends with whether Kubernetes notices, which it may have by now.
    isNoticed ? named : (describeFault(fault, now) ?? named),
    isNoticed ? describeNodes(factsOf(now), [machine])[0]?.sentence : undefined,
    kind === 'power' && reported === undefined ? texts.outside() : undefined,
    describeStandstill(now),
  ];
}

export interface FaultSources {
  /** Those that the entry began, or those that it ended. */
  readonly faults: readonly LoggedFault[];
  readonly mechanism: Mechanism;
  /** Just before those faults, and the shown moment. */
  readonly before: Snapshot;
  readonly now: Snapshot;
}

/** Undefined where it would be good news above an app whose requests fail. */
function describeAppAfter({ faults, before, now }: FaultSources): Sentence | undefined {
  const app = now.application();
  const isFailing = visitedApps(app).some(({ answered }) => answered !== 'all');
  const machines = faults.map(({ machine }) => machine);
  return describeApp(app, before.application(), machines, !isFailing);
}

/** A lost node's entry has rows for the workloads that are down, so its sentence is only about the node. */
export function faultOutcome(sources: FaultSources): Sentence | undefined {
  const { faults, mechanism, before, now } = sources;
  const { hitsEtcd, lease, workers } = mechanism;
  const [facts, earlier] = [factsOf(now), factsOf(before)];
  const ofApp = workers.length > 0 ? undefined : describeAppAfter(sources);

  if (hitsEtcd || lease !== undefined) {
    // After the repair, it's no news that others have taken over.
    const since = faults.some((each) => isActiveAt(each, now.atMs)) ? earlier : facts;
    const components = describeComponents(facts, since);
    // A chapter has told the election. Once that is over, what Kubernetes waits for is the Lease.
    const isEtcdNews =
      facts.etcd.state === 'no-majority' ||
      (hitsEtcd && facts.etcd.size > 1 && components?.name !== 'changing');
    const machines = faults.map(({ machine }) => machine);
    const booting = describeNodes(facts, machines).find(({ name }) => name === 'booting');
    const ofControlPlane = join([
      booting?.sentence,
      isEtcdNews ? describeEtcd(facts, since).sentence : undefined,
      booting ? undefined : components?.sentence,
    ]);

    return join([ofControlPlane ?? join(describeOther(faults, now)), ofApp]);
  }

  const listed = describeListed(workers, now);
  if (listed !== undefined) return listed;

  const ofNodes = describeNodes(facts, workers, earlier).map(({ sentence }) => sentence);
  return join([...(ofNodes.length > 0 ? ofNodes : describeOther(faults, now)), ofApp]);
}

/** Why requests still go to lost nodes. Undefined unless there are requests, and that holds for all of them. */
function describeListed(nodes: readonly string[], now: Snapshot): Sentence | undefined {
  const [facts, app] = [factsOf(now), now.application()];
  if (nodes.length === 0 || !visitedApps(app).some(({ answered }) => answered !== 'all'))
    return undefined;

  const endpoints = app.catalog.list('Service').flatMap((service) => app.endpointsOf(service));
  const isListed = (node: string) =>
    stateOfNode(facts, node) === 'silent' &&
    isUnreachable[facts.node(node).verdict] &&
    endpoints.some(({ nodeName }) => nodeName === node);

  return nodes.every(isListed)
    ? texts.listed({ names: shortList(nodes.map(shortMachine).sort()) })
    : undefined;
}

function describeRollout([only, ...others]: readonly WorkloadState[]): Sentence | undefined {
  return only?.rollout && others.length === 0 ? texts.updated(only.rollout) : undefined;
}

/** Workloads go by their pods, and other objects by their stored status. */
function describeObjects({ objects, workloads: told }: Standing, now: Snapshot): Parts {
  const app = now.application();
  if (told.length === 0) return [statusHeading({ objects, machines: [] }, now)];

  const states = told.map((each) => workloadState(app, each));
  // That a Service was stored along with them is no news.
  const unsettled = statusesOf(objects, now).flatMap(({ ref, isSettled }) =>
    isSettled ? [] : ref,
  );
  const rest = [...objects].filter(
    ([ref, { isGone }]) =>
      (isGone || unsettled.includes(ref)) && !told.some((each) => each.ref === ref),
  );

  return [
    describeWorkloads(states),
    describeRollout(states),
    statusHeading({ objects: new Map(rest), machines: [] }, now),
  ];
}

/** Undefined while there is nothing to say yet. */
export function commandOutcome(
  story: Story,
  recording: Recording,
  now: Snapshot,
): Sentence | undefined {
  const end = now.atMs >= (story.end?.atMs ?? 0) ? story.end : undefined;
  const standing = standingOf(recording, now);
  const { objects, budgetWait } = standing;
  const hasWaited = wasBlocked(story);

  // A rejection's chapter has the reason. If the rest of a file was stored, later chapters would bury that.
  const rejection = story.steps.find(
    ({ kind, atMs, highlighted }) =>
      atMs <= now.atMs && kind === 'rejection' && highlighted.includes('machine:laptop'),
  );
  const isOfFile = effectsOf(recording.effects, 'kubectl.loaded').length > 0;
  if (rejection && !hasWaited && (!end || (end.failure && isOfFile)))
    return end && objects.size === 0 ? texts.nothingStored() : rejection.sentence;

  // A chapter says where the work stopped, so this adds only what is in the way now.
  const { shortfall, blocker = shortfall } = hasWaited ? standing.wait : {};
  const obstacle = blocker && describeObstacle(blocker, now);
  if (budgetWait !== undefined && obstacle === undefined)
    return texts.budget({
      budget: budgetWait.budget,
      names: shortList(budgetWait.pods.map(shortPod)),
    });
  if (objects.size > 0)
    return join([
      end?.failure,
      ...describeObjects(standing, now),
      standing.problem?.sentence ?? obstacle,
      end?.skipped,
    ]);

  return (
    obstacle ??
    (end?.failure && hasWaited ? join([end.failure, describeStandstill(now)]) : end?.sentence)
  );
}
