// The close-up of the race at a pod's end: SIGTERM stops its server, while each node keeps sending it
// requests until kube-proxy has updated the rules there.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { matchesMap } from '#api/meta/labels.ts';
import { ascending } from '#lib/order.ts';
import { parseAddress } from '#wire/address.ts';
import { shortMachine } from '../../../record/names.ts';
import { parseRef, type Ref } from '../../catalog.ts';
import { ofType, type Snapshot, type Version } from '../../snapshot.ts';
import { podTile, type PodTile } from '../pod-tile.ts';

/** `ref` is a Service. */
export interface ShutdownSubject {
  readonly name: 'shutdown';
  readonly ref: Ref;
}

/** All times are virtual milliseconds. */
export interface ShutdownModel {
  readonly name: 'shutdown';
  readonly pod: PodTile;
  readonly sigtermMs: number;
  /** When each node's rules stopped leading to the pod. */
  readonly nodes: readonly { readonly name: string; readonly untilMs: number }[];
  /** How long after the signal the last node did. It's negative if the rules won the race. */
  readonly lagMs: number;
}

const maxNodes = 3;

function shutdownOf(
  snapshot: Snapshot,
  service: string,
  { atMs, object: pod }: Version<Pod>,
): ShutdownModel | undefined {
  const signal = snapshot.events(`signals/${pod?.metadata.uid}`).find((each) => each.atMs >= atMs);
  if (pod === undefined || signal === undefined) return undefined;

  const routing = new Set<string>();
  const untilMs = new Map<string, number>();
  for (const rules of ofType(snapshot.events(`rules/${service}`), 'kube-proxy.rules')) {
    const { node, backends } = rules.data;
    const hasPod = Object.values(backends)
      .flat()
      .some((each) => parseAddress(each).host === pod.status?.podIP);
    if (hasPod && rules.atMs < atMs) routing.add(node);
    if (!hasPod && routing.delete(node) && rules.atMs >= atMs) untilMs.set(node, rules.atMs);
  }

  if (untilMs.size === 0) return undefined;
  return {
    name: 'shutdown',
    pod: podTile(snapshot, pod),
    sigtermMs: signal.atMs,
    nodes: [...untilMs]
      .slice(-maxNodes)
      .map(([node, ms]) => ({ name: shortMachine(node), untilMs: ms }))
      .sort((a, b) => ascending(a.name, b.name)),
    lagMs: Math.max(...untilMs.values()) - signal.atMs,
  };
}

/** Of the Service's deleted pods, the one that was sent requests for the longest after its signal. */
export function shutdownModel(
  snapshot: Snapshot,
  { ref }: ShutdownSubject,
): ShutdownModel | undefined {
  const { namespace, name } = parseRef(ref);
  const selector = snapshot.get<Service>('Service', namespace, name)?.spec?.selector;
  if (selector === undefined) return undefined;

  return snapshot
    .histories<Pod>('Pod', namespace)
    .flatMap((versions) => versions.find(({ object }) => object?.metadata.deletionTimestamp) ?? [])
    .filter(({ object }) => matchesMap(selector, object?.metadata.labels))
    .flatMap((deleted) => shutdownOf(snapshot, `${namespace}/${name}`, deleted) ?? [])
    .sort((a, b) => b.lagMs - a.lagMs)[0];
}
