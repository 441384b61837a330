// kubectl describe deployment | replicaset | replicationcontroller | daemonset | statefulset | job
// | cronjob
import { canonicalText } from '#lib/hash.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type {
  PersistentVolumeClaim,
  Pod,
  PodTemplateSpec,
  ReplicationController,
} from '#api/generated/core-v1.ts';
import type {
  DaemonSet,
  Deployment,
  DeploymentCondition,
  ReplicaSet,
  ReplicaSetCondition,
  StatefulSet,
} from '#api/generated/apps-v1.ts';
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import { isControlledBy } from '#api/meta/owners.ts';
import { formatLabels } from '#api/printing/cells.ts';
import type { Task } from '#kernel/task.ts';
import { humanDuration, parseTime } from '#lib/time.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import type { Subject } from './subject.ts';
import { describePodTemplate } from './pod-template.ts';
import {
  controllerText,
  DescribeWriter,
  eventsSection,
  labelsAndAnnotations,
  labelsMultiline,
  namedLines,
  orNone,
  rfc1123,
} from './writer.ts';
import { listObjects } from '../commands/targets.ts';
import { selectorText } from '#api/meta/labels.ts';

const selectorOr = (selector: LabelSelector | undefined): string =>
  selector === undefined || selector === null ? '' : selectorText(selector);

interface Counts {
  readonly running: number;
  readonly waiting: number;
  readonly succeeded: number;
  readonly failed: number;
}

function* podCounts(k: Kubectl, object: ApiObject, labelSelector: string): Task<Counts> {
  const pods = (yield* listObjects<Pod>(k, mappings.pods, object.metadata.namespace ?? '', {
    labelSelector,
    limit: '500',
  })).filter((pod) => isControlledBy(pod, object));
  const count = (phase: string): number => pods.filter((pod) => pod.status?.phase === phase).length;
  return {
    running: count('Running'),
    waiting: count('Pending'),
    succeeded: count('Succeeded'),
    failed: count('Failed'),
  };
}

const podsStatus = (counts: Counts): string =>
  `Pods Status:\t${counts.running} Running / ${counts.waiting} Waiting / ${counts.succeeded} Succeeded / ${counts.failed} Failed`;

export function* describeDeployment({ k, object, events }: Subject<Deployment>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  w.line(`CreationTimestamp:\t${rfc1123(metadata.creationTimestamp)}`);
  labelsAndAnnotations(w, metadata);
  w.line(`Selector:\t${selectorOr(spec.selector)}`);
  w.line(
    `Replicas:\t${spec.replicas ?? 1} desired | ${status.updatedReplicas ?? 0} updated | ${status.replicas ?? 0} total | ${status.availableReplicas ?? 0} available | ${status.unavailableReplicas ?? 0} unavailable`,
  );
  w.line(`StrategyType:\t${spec.strategy?.type ?? ''}`);
  w.line(`MinReadySeconds:\t${spec.minReadySeconds ?? 0}`);

  const rolling = spec.strategy?.rollingUpdate;
  if (rolling !== undefined)
    w.line(
      `RollingUpdateStrategy:\t${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`,
    );
  describePodTemplate(w, spec.template);
  conditionTable(w, status.conditions);

  const sets = (yield* listObjects<ReplicaSet>(k, mappings.replicaSets, metadata.namespace ?? '', {
    labelSelector: selectorOr(spec.selector),
    limit: '500',
  })).filter((set) => isControlledBy(set, object));
  const current = sets.find((set) => sameTemplate(set.spec.template, spec.template));
  const old = sets.filter((set) => set !== current);
  const text = (list: readonly ReplicaSet[]): string =>
    list
      .map(
        (set) =>
          `${set.metadata.name} (${set.status?.replicas ?? 0}/${set.spec.replicas} replicas created)`,
      )
      .join(', ');

  if (sets.length > 0) {
    w.line(`OldReplicaSets:\t${orNone(text(old))}`);
    w.line(`NewReplicaSet:\t${orNone(current === undefined ? '' : text([current]))}`);
  }

  eventsSection(w, events, k.nowMs());
  return w.text();
}

function sameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  const plain = (template: PodTemplateSpec | undefined): string => {
    const labels = { ...(template?.metadata?.labels ?? {}) };
    delete labels['pod-template-hash'];
    return canonicalText({ ...template, metadata: { ...template?.metadata, labels } });
  };

  return plain(a) === plain(b);
}

function conditionTable(
  w: DescribeWriter,
  conditions: readonly (DeploymentCondition | ReplicaSetCondition)[] | undefined,
): void {
  if (conditions === undefined || conditions.length === 0) return;
  w.line('Conditions:\n  Type\tStatus\tReason');
  w.at(1, '----\t------\t------');
  for (const each of conditions) w.at(1, `${each.type} \t${each.status}\t${each.reason ?? ''}`);
}

export function* describeReplicaSet({ k, object, events }: Subject<ReplicaSet>): Task<string> {
  const { metadata, spec, status } = object;
  const counts = yield* podCounts(k, object, selectorOr(spec.selector));
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  w.line(`Selector:\t${selectorOr(spec.selector)}`);
  labelsAndAnnotations(w, metadata);

  const controller = controllerText(metadata);
  if (controller !== undefined) w.line(`Controlled By:\t${controller}`);
  w.line(`Replicas:\t${status?.replicas ?? 0} current / ${spec.replicas ?? 1} desired`);
  w.line(podsStatus(counts));
  describePodTemplate(w, spec.template);
  conditionTable(w, status?.conditions);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeReplicationController({
  k,
  object,
  events,
}: Subject<ReplicationController>): Task<string> {
  const { metadata, spec, status } = object;
  const selector = Object.keys(spec.selector ?? {})
    .sort()
    .map((key) => `${key}=${spec.selector?.[key]}`)
    .join(',');
  const counts = yield* podCounts(k, object, selector);
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  w.line(`Selector:\t${selector}`);
  labelsAndAnnotations(w, metadata);
  w.line(`Replicas:\t${status?.replicas ?? 0} current / ${spec.replicas ?? 1} desired`);
  w.line(podsStatus(counts));
  describePodTemplate(w, spec.template);
  conditionTable(w, status?.conditions);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeDaemonSet({ k, object, events }: Subject<DaemonSet>): Task<string> {
  const { metadata, spec, status } = object;
  const counts = yield* podCounts(k, object, selectorOr(spec.selector));
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  w.line(`Selector:\t${selectorOr(spec.selector)}`);
  w.line(`Node-Selector:\t${formatLabels(spec.template.spec.nodeSelector)}`);
  labelsAndAnnotations(w, metadata);
  w.line(`Desired Number of Nodes Scheduled: ${status?.desiredNumberScheduled ?? 0}`);
  w.line(`Current Number of Nodes Scheduled: ${status?.currentNumberScheduled ?? 0}`);
  w.line(`Number of Nodes Scheduled with Up-to-date Pods: ${status?.updatedNumberScheduled ?? 0}`);
  w.line(`Number of Nodes Scheduled with Available Pods: ${status?.numberAvailable ?? 0}`);
  w.line(`Number of Nodes Misscheduled: ${status?.numberMisscheduled ?? 0}`);
  w.line(podsStatus(counts));
  describePodTemplate(w, spec.template);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeStatefulSet({ k, object, events }: Subject<StatefulSet>): Task<string> {
  const { metadata, spec, status } = object;
  const counts = yield* podCounts(k, object, selectorOr(spec.selector));
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  w.line(`CreationTimestamp:\t${rfc1123(metadata.creationTimestamp)}`);
  w.line(`Selector:\t${selectorOr(spec.selector)}`);
  labelsAndAnnotations(w, metadata);
  w.line(`Replicas:\t${spec.replicas ?? 1} desired | ${status?.replicas ?? 0} total`);
  w.line(`Update Strategy:\t${spec.updateStrategy?.type ?? ''}`);

  const rolling = spec.updateStrategy?.rollingUpdate;
  if (rolling !== undefined) {
    if (rolling.partition !== undefined) w.at(1, `Partition:\t${rolling.partition}`);
    if (rolling.maxUnavailable !== undefined) w.at(1, `MaxUnavailable:\t${rolling.maxUnavailable}`);
  }

  w.line(podsStatus(counts));
  describePodTemplate(w, spec.template);
  claims(w, spec.volumeClaimTemplates);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

function claims(w: DescribeWriter, templates: readonly PersistentVolumeClaim[] | undefined): void {
  if (templates === undefined || templates.length === 0) return w.line('Volume Claims:\t<none>');
  w.line('Volume Claims:');
  for (const each of templates) {
    w.at(1, `Name:\t${each.metadata.name}`);
    w.at(1, `StorageClass:\t${each.spec.storageClassName ?? ''}`);
    labelsMultiline(w, '  Labels', each.metadata.labels);
    labelsMultiline(w, '  Annotations', each.metadata.annotations);

    const storage = each.spec.resources?.requests?.storage;
    w.at(1, `Capacity:\t${storage === undefined ? '<default>' : storage}`);
    w.at(1, `Access Modes:\t[${(each.spec.accessModes ?? []).join(' ')}]`);
  }
}

export function* describeJob({ k, object, events }: Subject<Job>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  if (spec.selector !== undefined) w.line(`Selector:\t${selectorOr(spec.selector)}`);
  labelsAndAnnotations(w, metadata);

  const controller = controllerText(metadata);
  if (controller !== undefined) w.line(`Controlled By:\t${controller}`);
  w.line(`Parallelism:\t${spec.parallelism ?? '<unset>'}`);
  w.line(`Completions:\t${spec.completions ?? '<unset>'}`);
  if (spec.completionMode !== undefined) w.line(`Completion Mode:\t${spec.completionMode}`);
  if (spec.suspend !== undefined) w.line(`Suspend:\t${spec.suspend}`);
  if (spec.backoffLimit !== undefined) w.line(`Backoff Limit:\t${spec.backoffLimit}`);
  if (spec.ttlSecondsAfterFinished !== undefined)
    w.line(`TTL Seconds After Finished:\t${spec.ttlSecondsAfterFinished}`);
  if (status.startTime !== undefined) w.line(`Start Time:\t${rfc1123(status.startTime)}`);
  if (status.completionTime !== undefined)
    w.line(`Completed At:\t${rfc1123(status.completionTime)}`);
  if (status.startTime !== undefined && status.completionTime !== undefined)
    w.line(
      `Duration:\t${humanDuration((parseTime(status.completionTime) ?? 0) - (parseTime(status.startTime) ?? 0))}`,
    );
  if (spec.activeDeadlineSeconds !== undefined)
    w.line(`Active Deadline Seconds:\t${spec.activeDeadlineSeconds}s`);
  w.line(
    status.ready === undefined
      ? `Pods Statuses:\t${status.active ?? 0} Running / ${status.succeeded ?? 0} Succeeded / ${status.failed ?? 0} Failed`
      : `Pods Statuses:\t${status.active ?? 0} Active (${status.ready} Ready) / ${status.succeeded ?? 0} Succeeded / ${status.failed ?? 0} Failed`,
  );
  if (spec.completionMode === 'Indexed')
    w.line(`Completed Indexes:\t${orNone(String(status.completedIndexes ?? '').slice(0, 50))}`);
  describePodTemplate(w, spec.template);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeCronJob({ k, object, events }: Subject<CronJob>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const w = new DescribeWriter();
  namedLines(w, metadata);
  w.line(`Schedule:\t${spec.schedule}`);
  w.line(`Concurrency Policy:\t${spec.concurrencyPolicy ?? ''}`);

  const suspended = spec.suspend === true ? 'True' : 'False';
  w.line(`Suspend:\t${spec.suspend === undefined ? '<unset>' : suspended}`);
  w.line(`Time Zone:\t${spec.timeZone ?? '<unset>'}`);
  w.line(`Successful Job History Limit:\t${spec.successfulJobsHistoryLimit ?? '<unset>'}`);
  w.line(`Failed Job History Limit:\t${spec.failedJobsHistoryLimit ?? '<unset>'}`);
  w.line(
    `Starting Deadline Seconds:\t${spec.startingDeadlineSeconds === undefined ? '<unset>' : `${spec.startingDeadlineSeconds}s`}`,
  );

  const job = spec.jobTemplate.spec;
  if (job.selector !== undefined) w.line(`Selector:\t${selectorOr(job.selector)}`);
  else w.line('Selector:\t<unset>');
  w.line(`Parallelism:\t${job.parallelism ?? '<unset>'}`);
  w.line(`Completions:\t${job.completions ?? '<unset>'}`);
  if (job.activeDeadlineSeconds !== undefined)
    w.line(`Active Deadline Seconds:\t${job.activeDeadlineSeconds}s`);
  describePodTemplate(w, job.template);
  w.line(
    `Last Schedule Time:\t${status.lastScheduleTime === undefined ? '<unset>' : rfc1123(status.lastScheduleTime)}`,
  );

  const active = status.active ?? [];
  w.line(
    `Active Jobs:\t${active.length === 0 ? '<none>' : active.map((each) => each.name).join(', ')}`,
  );
  eventsSection(w, events, k.nowMs());
  return w.text();
}
