// kubectl describe persistentvolume | persistentvolumeclaim | storageclass
import type { ObjectMeta } from '#api/meta/object.ts';
import type {
  NodeSelectorRequirement,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '#api/generated/core-v1.ts';
import type { CSINode, StorageClass, VolumeAttributesClass } from '#api/generated/storage-v1.ts';
import { accessModesText } from '#api/core/persistent-volume-claim.ts';
import { translateTimestampSince } from '#lib/time.ts';
import { formatLabels } from '#api/printing/cells.ts';
import type { Task } from '#kernel/task.ts';
import { mappings } from '../mappings.ts';
import type { Subject } from './subject.ts';
import { DescribeWriter, eventsSection, labelsAndAnnotations, orNone, rfc1123 } from './writer.ts';
import { volumeSourceLines } from './volume-source.ts';
import { listObjects } from '../commands/targets.ts';

type Requirement = Pick<NodeSelectorRequirement, 'key' | 'values'> & { readonly operator?: string };

function termLines(
  w: DescribeWriter,
  level: number,
  terms: readonly (readonly Requirement[] | undefined)[],
): void {
  terms.forEach((list = [], index) => {
    const texts = list.map((each) => {
      const valueList = each.values?.length ? ` [${each.values.join(', ')}]` : '';
      return `${each.key} ${String(each.operator ?? 'in').toLowerCase()}${valueList}`;
    });
    w.at(level, `Term ${index}:\t${orNone(texts.join(`\n${'  '.repeat(level)}\t`))}`);
  });
}

export function* describePv({ k, object, events }: Subject<PersistentVolume>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  labelsAndAnnotations(w, metadata);
  w.line(`Finalizers:\t[${(metadata.finalizers ?? []).join(' ')}]`);
  w.line(`StorageClass:\t${spec.storageClassName ?? ''}`);
  w.line(
    metadata.deletionTimestamp === undefined
      ? `Status:\t${status.phase ?? ''}`
      : `Status:\tTerminating (lasts ${translateTimestampSince(metadata.deletionTimestamp, k.nowMs())})`,
  );
  w.line(
    `Claim:\t${spec.claimRef === undefined ? '' : `${spec.claimRef.namespace}/${spec.claimRef.name}`}`,
  );
  w.line(`Reclaim Policy:\t${spec.persistentVolumeReclaimPolicy ?? ''}`);
  w.line(`Access Modes:\t${accessModesText(spec.accessModes)}`);
  if (spec.volumeMode !== undefined) w.line(`VolumeMode:\t${spec.volumeMode}`);
  w.line(`Capacity:\t${spec.capacity?.storage ?? ''}`);

  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  if (terms.length === 0) w.line('Node Affinity:\t<none>');
  else {
    w.line('Node Affinity:\t');
    w.at(1, 'Required Terms:\t');
    termLines(
      w,
      2,
      terms.map((term) => term.matchExpressions),
    );
  }

  w.line(`Message:\t${status.message ?? ''}`);
  w.line('Source:');

  const source = volumeSourceLines(spec, true);
  if (source === undefined) w.at(1, '<unknown>');
  else for (const line of source) w.at(2, line);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

/** A claim or a claim template. */
type Claim = Pick<PersistentVolumeClaim, 'spec' | 'status'> & {
  readonly metadata?: Partial<ObjectMeta>;
};

/** Describes a claim, or a claim template with fewer fields. */
export function describeClaim(
  w: DescribeWriter,
  { metadata = {}, spec, status = {} }: Claim,
  nowMs?: number,
): void {
  const whole = nowMs !== undefined;
  if (whole) {
    w.line(`Name:\t${metadata.name}`);
    w.line(`Namespace:\t${metadata.namespace}`);
  }

  w.line(`StorageClass:\t${spec.storageClassName ?? ''}`);
  if (whole)
    w.line(
      metadata.deletionTimestamp === undefined
        ? `Status:\t${status.phase ?? ''}`
        : `Status:\tTerminating (lasts ${translateTimestampSince(metadata.deletionTimestamp, nowMs)})`,
    );
  w.line(`Volume:\t${spec.volumeName ?? ''}`);
  labelsAndAnnotations(w, metadata);
  if (whole) w.line(`Finalizers:\t[${(metadata.finalizers ?? []).join(' ')}]`);

  const bound = (spec.volumeName ?? '') !== '';
  w.line(`Capacity:\t${bound ? (status.capacity?.storage ?? '0') : ''}`);
  w.line(`Access Modes:\t${bound ? accessModesText(status.accessModes) : ''}`);
  if (spec.volumeMode !== undefined) w.line(`VolumeMode:\t${spec.volumeMode}`);
  if (spec.dataSource === undefined) return;
  w.line('DataSource:');
  if (typeof spec.dataSource.apiGroup === 'string')
    w.at(1, `APIGroup:\t${spec.dataSource.apiGroup}`);
  w.at(1, `Kind:\t${spec.dataSource.kind}`);
  w.at(1, `Name:\t${spec.dataSource.name}`);
}

export function* describePvc({ k, object, events }: Subject<PersistentVolumeClaim>): Task<string> {
  const { metadata, status = {} } = object;
  const pods = (yield* listObjects<Pod>(k, mappings.pods, metadata.namespace ?? '', {
    limit: '500',
  })).filter((pod) =>
    (pod.spec.volumes ?? []).some(
      (volume) => volume.persistentVolumeClaim?.claimName === metadata.name,
    ),
  );
  const w = new DescribeWriter();
  describeClaim(w, object, k.nowMs());
  w.write(0, 'Used By:\t');
  if (pods.length === 0) w.line('<none>');
  pods.forEach((pod, index) => w.line(`${index === 0 ? '' : '\t'}${pod.metadata.name}`));

  const conditions = status.conditions ?? [];
  if (conditions.length > 0) {
    w.line('Conditions:\n  Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage');
    w.at(1, '----\t------\t-----------------\t------------------\t------\t-------');
    for (const each of conditions)
      w.at(
        1,
        `${each.type} \t${each.status} \t${each.lastProbeTime ?? ''} \t${each.lastTransitionTime ?? ''} \t${each.reason ?? ''} \t${each.message ?? ''}`,
      );
  }

  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeStorageClass({ k, object, events }: Subject<StorageClass>): Task<string> {
  const annotations = object.metadata.annotations ?? {};
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  w.line(
    `IsDefaultClass:\t${annotations['storageclass.kubernetes.io/is-default-class'] === 'true' ? 'Yes' : 'No'}`,
  );
  w.line(`Annotations:\t${formatLabels(annotations)}`);
  w.line(`Provisioner:\t${object.provisioner}`);
  w.line(`Parameters:\t${formatLabels(object.parameters)}`);

  const expansion = object.allowVolumeExpansion === true ? 'True' : 'False';
  w.line(
    `AllowVolumeExpansion:\t${object.allowVolumeExpansion === undefined ? '<unset>' : expansion}`,
  );

  const options: readonly string[] = object.mountOptions ?? [];
  if (options.length === 0) w.line('MountOptions:\t<none>');
  else {
    w.line('MountOptions:');
    for (const option of options) w.at(1, option);
  }

  w.line(`ReclaimPolicy:\t${object.reclaimPolicy ?? ''}`);
  w.line(`VolumeBindingMode:\t${object.volumeBindingMode ?? ''}`);

  const topologies = object.allowedTopologies ?? [];
  if (topologies.length > 0) {
    w.line('AllowedTopologies:\t');
    termLines(
      w,
      1,
      topologies.map((term) => term.matchLabelExpressions),
    );
  }

  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeVolumeAttributesClass({
  k,
  object,
  events,
}: Subject<VolumeAttributesClass>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  w.line(`Annotations:\t${formatLabels(object.metadata.annotations)}`);
  w.line(`DriverName:\t${object.driverName}`);
  w.line(`Parameters:\t${formatLabels(object.parameters)}`);
  eventsSection(w, events, k.nowMs());
  return w.text();
}

export function* describeCsiNode({ k, object, events }: Subject<CSINode>): Task<string> {
  const w = new DescribeWriter();
  w.line(`Name:\t${object.metadata.name}`);
  labelsAndAnnotations(w, object.metadata);
  w.line(`CreationTimestamp:\t${rfc1123(object.metadata.creationTimestamp)}`);
  w.line('Spec:');

  const drivers = object.spec.drivers ?? null;
  if (drivers !== null) w.at(1, 'Drivers:');
  for (const driver of drivers ?? []) {
    w.at(2, `${driver.name}:`);
    w.at(3, `Node ID:\t${driver.nodeID}`);
    if (driver.allocatable?.count !== undefined) {
      w.at(3, 'Allocatables:');
      w.at(4, `Count:\t${driver.allocatable.count}`);
    }

    if (driver.topologyKeys !== undefined && driver.topologyKeys !== null)
      w.at(3, `Topology Keys:\t[${driver.topologyKeys.join(' ')}]`);
  }

  eventsSection(w, events, k.nowMs());
  return w.text();
}
