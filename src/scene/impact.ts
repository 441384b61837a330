// Relations between records, and from them a forecast: what remains if a machine fails.
import type { ObjectRecord, PodRecord, SceneRecord } from './records.ts';
import type { Sentence } from './sentences.ts';
import { etcdAfter } from './story/faults/etcd-group.ts';

/** Whether the selector of a workload or a Service matches the pod. Only `matchLabels` counts. */
export function selects(object: ObjectRecord | undefined, pod: PodRecord): boolean {
  const labels = Object.entries(object?.selector ?? {});
  return object?.namespace === pod.namespace && labels.length > 0 && labels.every(([key, value]) => pod.labels[key] === value);
}

/** One sentence for etcd and one for each Service that would lose something with `machine`. Keys are those of `story.json`. */
export function forecastLoss(records: readonly SceneRecord[], machine: string): readonly Sentence[] {
  const sentences: Sentence[] = [];
  const { members, together, needed } = etcdAfter(records, { machine });
  if (members.includes(machine)) {
    const loss = together.length === 0 ? 'forecast.no-member' : 'forecast.no-majority';
    sentences.push({ key: together.length >= needed ? 'forecast.majority' : loss, params: { left: together.length, all: members.length } });
  }
  const off = records.flatMap((record) => (record.table === 'machine' && !record.on ? [record.name] : []));
  const ready = records.filter(
    (record): record is PodRecord => record.table === 'pod' && record.mark === 'ready' && !off.includes(record.node),
  );
  for (const service of records) {
    if (service.table !== 'object' || service.kind !== 'Service') continue;
    const endpoints = ready.filter((pod) => selects(service, pod));
    const left = endpoints.filter((pod) => pod.node !== machine).length;
    const key = left === 0 ? 'forecast.no-endpoint' : 'forecast.endpoints';
    if (left < endpoints.length) sentences.push({ key, params: { name: service.name, left, all: endpoints.length } });
  }
  return sentences;
}
