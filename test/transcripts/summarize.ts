// Shortens kubectl's JSON lists to what controllers decide, without what varies between runs.
import type { Event, Pod } from '#api/generated/core-v1.ts';
import { maskChance } from './transcript.ts';

type Metadata = Pod['metadata'];
type Fields = Readonly<Record<string, unknown>>;

/** The fields of any kind that a summary reads. */
interface Item {
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec?: Fields;
  readonly status?: Fields & { readonly conditions?: readonly Fields[] };
  readonly revision?: number;
}

const shownAnnotations = /^(deployment|pv|volume|batch)\.kubernetes\.io\/(?!selected)|change-cause/;
/** These components are ours in a recording too. */
const unjudgedSources = /^kubelet|local-path/;
/** A controller acted on a stale cache, and will retry. */
const lostRace = /Operation cannot be fulfilled/;

/** `name=value` for each field that has a value other than zero, sorted by name. */
function printFields(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => [name, printValue(value)])
    .filter(([, value]) => value !== '')
    .map((pair) => pair.join('='))
    .sort()
    .join(' ');
}

function printValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(printValue).sort().join(',');
  if (!value) return '';
  return typeof value === 'object' ? printFields(value).replace(/.+/, '{$&}') : String(value);
}

function podFields({ metadata, spec, status }: Pod): Fields {
  const condition = (type: string) => status?.conditions?.find((each) => each.type === type);
  return {
    v: metadata.labels?.['v'],
    phase: status?.phase,
    ready: condition('Ready')?.status === 'True',
    unscheduled: spec.nodeName === undefined,
    disrupted: condition('DisruptionTarget')?.reason,
  };
}

function eventLines({ type, reason, message = '', involvedObject, ...event }: Event): string[] {
  const source = event.source?.component ?? event.reportingComponent ?? '';
  if (unjudgedSources.test(source) || reason === 'Scheduled' || lostRace.test(message)) return [];
  // The scheduler also reports passing states. Scenarios read the pod's condition instead.
  if (reason === 'FailedScheduling') return [];

  // That prefix only depends on how often the event has repeated.
  const text = message.replace('(combined from similar events): ', '');
  return [`${involvedObject.kind}/${involvedObject.name} ${type} ${reason}: ${text}`];
}

function objectLines(item: Item): string[] {
  const { kind, metadata, spec, revision } = item;
  const name = `${kind}/${metadata.name}`;
  const annotations = Object.entries(metadata.annotations ?? {})
    .filter(([key]) => shownAnnotations.test(key))
    .map(([key, value]) => [key.replace(/.*\//, ''), value]);
  const common = {
    ...Object.fromEntries(annotations),
    owners: metadata.ownerReferences?.map((owner) => `${owner.kind}/${owner.name}`),
    finalizers: metadata.finalizers,
    deleting: metadata.deletionTimestamp !== undefined,
  };
  if (kind === 'Pod')
    return [`${name} ${printFields({ ...common, ...podFields(item as unknown as Pod) })}`];

  const { conditions = [], observedGeneration, currentMetrics: _, ...status } = item.status ?? {};
  const stale = observedGeneration !== undefined && observedGeneration !== metadata.generation;
  const { replicas, volumeName, claimRef } = spec ?? {};
  const claim = (claimRef as Fields | undefined)?.['name'];
  return [
    `${name} ${printFields({ revision, ...common, replicas, volumeName, claim })}`,
    ...(item.status === undefined ? [] : [`${name} status: ${printFields({ ...status, stale })}`]),
    ...conditions.map(
      ({ type, status: value, reason = '', message = '' }) =>
        `${name} ${type}=${value} ${reason}: ${message}`,
    ),
  ];
}

const mask = (text: string): string =>
  maskChance(text.replace(/-\d{8}\b/g, '-HASH')).replace(/resourceVersion=\d+ /g, '');

function summarizeList(items: readonly Item[]): string {
  // A template's label `v` stands for its hash, so that revisions can be told apart.
  const versions = new Map(
    items
      .filter(({ kind }) => kind === 'ReplicaSet' || kind === 'ControllerRevision')
      .map(({ metadata }) => [metadata.name, `a-${metadata.labels?.['v']}`]),
  );
  const isEvents = items[0]?.kind === 'Event';
  const lines = items
    .filter(({ metadata }) => metadata.name !== 'kube-root-ca.crt')
    .flatMap((item) => (isEvents ? eventLines(item as unknown as Event) : objectLines(item)))
    .map((line) => mask(line.replace(/\ba-\w+/g, (name) => versions.get(name) ?? name)))
    .sort();

  return [...new Set(lines)]
    .map((line) => {
      const count = lines.filter((each) => each === line).length;
      return count === 1 || isEvents ? `${line}\n` : `${line} (x${count})\n`;
    })
    .join('');
}

/** A step's output, masked, with each JSON list replaced by sorted lines about its objects. */
export function summarize(output: string): string {
  return mask(
    output.replace(/^\{\n[^]*?^\}\n/gm, (list) =>
      summarizeList((JSON.parse(list) as { items: Item[] }).items),
    ),
  );
}
