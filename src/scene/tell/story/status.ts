// The heading of a summary after a write or a fault: the stored status of its objects. It doesn't
// judge. What is wrong, and why, is for the problem list to say.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import { isReady, isTerminating } from '#api/core/pod-state.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import type { Job } from '#api/generated/batch-v1.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { kindAndName } from '../../model/closeups/match/objects.ts';
import { podTile } from '../../model/closeups/pod-tile.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { StoredObject } from '../../judge/standing.ts';
import { nameOf } from './explainer.ts';
import { stateOf } from './states/states.ts';
import { usersFirst } from '../../model/subject.ts';
import { describeWorkloads } from '../../model/facts/workload.ts';
import {
  jobHealth,
  reportedCountsOf,
  stateOfOwner,
  workloadState,
} from '../../model/facts/workload-state.ts';
import { isLasting } from '../../model/application.ts';
import { append } from '#lib/collections.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('end.status', {
  off: { one: '{{off}} is powered off.', other: '{{off, and}} are powered off.' },
  gone: { one: '{{names, Pods}} was deleted.', other: '{{names, Pods}} were deleted.' },
  stored: { one: '{{names}} was stored.', other: '{{names, and}} were stored.' },
  labeled: 'Only the metadata of {{names, and}} has changed.',
  is: { one: '{{names, Pods}} is {{status}}.', other: '{{names, Pods}} are {{status}}.' },
  cordoned: { one: '{{names}} is cordoned.', other: '{{names, and}} are cordoned.' },
  reports: {
    one: '{{names, Pods}} reports {{status}}.',
    other: '{{names, Pods}} each report {{status}}.',
  },
});

/** What the heading is about. */
export interface Subjects {
  readonly objects: ReadonlyMap<Ref, StoredObject>;
  /** The machines that a fault or a repair affected. */
  readonly machines: readonly string[];
}

interface Status {
  /** In kubectl's words, in both languages. */
  readonly text: string;
  /** The part of a long text that matters most. */
  readonly brief?: string;
  readonly isSettled: boolean;
}

type Words = Omit<Status, 'isSettled'>;

const readiness = (ready: number, wanted: number): string => `${ready}/${wanted} Ready`;

function describeRollout(object: ApiObject): Words {
  const { ready, wanted, updated, all } = reportedCountsOf(object);
  const text = readiness(ready, wanted);
  if (updated >= all || object.kind.startsWith('Replica')) return { text };

  return { text: `${text}, ${updated} up-to-date`, brief: `${updated}/${wanted} up-to-date` };
}

function describePod(pod: Pod, end: Snapshot): Words {
  const { status } = podTile(end, pod);
  if (status !== 'Running' || isReady(pod)) return { text: status };

  const ready = pod.status?.containerStatuses?.filter((each) => each.ready).length ?? 0;
  return { text: `Running, ${readiness(ready, pod.spec.containers.length)}` };
}

/** kubectl calls a deleted pod Completed or Error once its containers have ended. */
function deletionStatus(object: ApiObject, end: Snapshot): Status {
  const { finalizers = [] } = object.metadata;
  const word = object.kind === 'Pod' ? podTile(end, object as Pod).status : 'Terminating';
  const held = finalizers.length === 0 ? '' : ` (finalizers: ${finalizers.join(', ')})`;
  return { text: word + held, brief: word, isSettled: false };
}

/** How a Job ended. That still matters once its TTL has removed it. */
function finalStatusOf(object: ApiObject): Status | undefined {
  const conditions = object.kind === 'Job' ? (object as Job).status?.conditions : undefined;
  const type = conditions?.findLast(({ status }) => status === 'True')?.type;
  return type === undefined
    ? undefined
    : { text: type, isSettled: jobHealth(object as Job) === 'done' };
}

/** Undefined for a kind that has no status to speak of. */
function statusOf(ref: Ref, object: ApiObject, end: Snapshot): Status | undefined {
  if (isTerminating(object)) return deletionStatus(object, end);

  const isSettled = stateOfOwner(end.application(), ref)?.isSettled === true;
  switch (object.kind) {
    case 'Pod':
      return { ...describePod(object as Pod, end), isSettled };
    case 'ReplicaSet':
    case 'ReplicationController':
    case 'Deployment':
    case 'StatefulSet':
    case 'DaemonSet':
      return { ...describeRollout(object), isSettled };
    case 'Job':
      return finalStatusOf(object) ?? { text: 'Running', isSettled: false };
    case 'Node': {
      const node = object as Node;
      const cordon = node.spec?.unschedulable === true ? ',SchedulingDisabled' : '';
      return { text: (isReady(node) ? 'Ready' : 'NotReady') + cordon, isSettled: false };
    }
    case 'PersistentVolume':
    case 'PersistentVolumeClaim': {
      const phase = String(valueAt(object, ['status', 'phase']));
      return { text: phase, isSettled: phase === 'Bound' };
    }
    default:
      return undefined;
  }
}

/** Objects that aren't settled come first. */
export function statusesOf(objects: Subjects['objects'], end: Snapshot) {
  return [...objects]
    .flatMap(([ref, { object, isGone, isMerelyLabeled }]) => {
      if (isMerelyLabeled) return [];

      const status = isGone ? finalStatusOf(object) : statusOf(ref, object, end);
      return status === undefined ? [] : { ...status, ref };
    })
    .sort((a, b) => Number(a.isSettled) - Number(b.isSettled));
}

/** Pods and nodes go without their kind, so that a text can count generated names. */
function namesOf(refs: readonly Ref[], end: Snapshot) {
  const isAll = (kind: string) => refs.every((ref) => parseRef(ref).kind === kind);
  const spoken = isAll('Node') || (refs.length > 1 && isAll('Pod')) ? nameOf : kindAndName;
  const ranked = refs.map((ref) => ({
    name: spoken(ref),
    rank: end.ranking.rankOf(parseRef(ref)),
  }));

  return { names: shortList(ranked.sort(usersFirst).map(({ name }) => name)), count: refs.length };
}

/** One sentence for each status. */
function describeStatuses(objects: Subjects['objects'], end: Snapshot): readonly Sentence[] {
  const groups = new Map<string, Ref[]>();
  for (const { ref, text } of statusesOf(objects, end)) append(groups, text, ref);

  return [...groups].map(([status, refs]) => {
    const names = namesOf(refs.sort(ascending), end);
    if (status === 'Ready,SchedulingDisabled') return texts.cordoned(names);

    const isAdjective = /^((Not)?Ready|Running|Pending|Terminating|Bound|Complete)$/.test(status);
    return (isAdjective ? texts.is : texts.reports)({
      ...names,
      status,
    });
  });
}

/** Undefined if there is nothing to report. */
export function statusHeading(subjects: Subjects, end: Snapshot): Sentence | undefined {
  const { objects, machines } = subjects;
  const off = end.records('machine').filter(({ name, on }) => !on && machines.includes(name));
  const gone = [...objects.keys()].filter((ref) => objects.get(ref)?.isGone);
  const stored = [...objects.keys()].filter((ref) => !gone.includes(ref));
  const statuses = describeStatuses(objects, end);

  // One object without a status, such as a Service or a Role, is described by what it does.
  const isLabel = [...objects.values()].some(({ isMerelyLabeled }) => isMerelyLabeled);
  const isDescribed = objects.size === 1 && statuses.length === 0 && !isLabel;
  const state = isDescribed ? stateOf(stored[0] ?? '', end) : undefined;
  if (state !== undefined) return state.sentence;

  const parts: Sentence[] = [];
  if (off.length > 0)
    parts.push(
      texts.off({ off: shortList(off.map(({ name }) => shortMachine(name))), count: off.length }),
    );
  if (gone.length > 0) parts.push({ ...texts.gone(namesOf(gone, end)), topic: 'deletion' });
  if (statuses.length > 0) parts.push(...statuses);
  else if (stored.length > 0)
    parts.push(texts[isLabel ? 'labeled' : 'stored'](namesOf(stored, end)));

  // A stored status may be out of date, and then the heading says both.
  const app = end.application();
  const overstated = app.workloads
    .filter(
      (each) => objects.has(each.ref) && !objects.get(each.ref)?.isMerelyLabeled && isLasting(each),
    )
    .map((each) => workloadState(app, each))
    .filter(({ serving, ready }) => serving < ready);
  if (overstated.length > 0) parts.push(describeWorkloads(overstated));

  return parts.length > 0 ? joinSentences(parts) : undefined;
}
