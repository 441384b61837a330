// Which picture a draft starts on, and which workloads and parts that must draw.
import type { TracedRequest } from '#scene/tell/story/traced-requests.ts';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { isOwn } from '#scene/model/application.ts';
import type { AppGraph } from '#scene/model/apps/graph.ts';
import { parseRef, type Ref } from '#scene/model/catalog.ts';

type Graph = Pick<AppGraph, 'spaces'>;

/** What the entries that a draft shows have done. */
export interface Subject {
  readonly requests: readonly TracedRequest[];
  /** The objects that they wrote. */
  readonly written: readonly Ref[];
  readonly chapters: readonly Chapter[];
  readonly hasFault: boolean;
  /** Whether they have left a Service with the pods of several workloads, where it had fewer. */
  readonly hasSharedService: boolean;
}

/** Only Apps draws these. */
const appsKinds = [
  'Ingress',
  'Gateway',
  'HTTPRoute',
  'GRPCRoute',
  'NetworkPolicy',
  'HorizontalPodAutoscaler',
];

export function suitsApps(subject: Subject): boolean {
  const { requests, written, chapters, hasFault, hasSharedService } = subject;
  // Only the map has machines that fail or are added.
  if (hasFault || chapters.some(({ kind }) => kind === 'node-autoscaler')) return false;

  // The map repeats a Service in each row.
  return (
    hasSharedService ||
    requests.some(({ routing, policies }) => routing !== undefined || policies.length > 0) ||
    written.some((ref) => appsKinds.includes(parseRef(ref).kind)) ||
    chapters.some(({ kind }) => kind === 'pod-autoscaler')
  );
}

/** The workloads that the requests come from or go to. */
export const workloadsOnPath = (requests: readonly TracedRequest[]): readonly Ref[] =>
  requests.flatMap(({ caller, callee, onward }) => [
    ...[caller, callee].flatMap((pod) => (pod && isOwn(pod) ? pod.workload : [])),
    ...workloadsOnPath(onward),
  ]);

/** kube-proxy decides where a Service sends a request, unless a controller has gone straight to a pod. */
export const partsOnPath = (requests: readonly TracedRequest[]): readonly string[] =>
  requests.some(({ proxyNode }) => proxyNode !== undefined) ? ['kube-proxy'] : [];

/** The workloads that these objects are, or that a Service, a route, a policy or a chip among them stands for. */
export function workloadsBehind({ spaces }: Graph, refs: readonly Ref[]): readonly Ref[] {
  const wires = spaces.flatMap((space) => space.wires).filter(({ kind }) => kind !== 'call');
  const below = (some: readonly Ref[]) =>
    wires.flatMap(({ from, to, kind }) => (some.includes(from) && kind !== 'allowed' ? to : []));
  const services = below(refs);
  const reached = [...refs, ...services, ...below(services)];

  return spaces
    .flatMap(({ nodes }) => nodes)
    .filter((node) => node.shape === 'card')
    .filter((card) =>
      [card, ...card.chips, ...(card.fence?.policies ?? [])].some(({ ref }) =>
        reached.includes(ref),
      ),
    )
    .map(({ ref }) => ref);
}

/** The workloads that these call, are called by, or share a Service with. */
export function neighborsOf(graph: Graph, workloads: readonly Ref[]): readonly Ref[] {
  const wires = graph.spaces.flatMap((space) => space.wires);
  const calls = wires.filter(({ kind }) => kind === 'call');
  const own = wires.flatMap(({ from, to, kind }) =>
    kind === 'endpoints' && workloads.includes(to) ? from : [],
  );
  const called = calls.flatMap(({ from, to }) => (workloads.includes(from) ? to : []));
  const callers = calls.flatMap(({ from, to }) => (own.includes(to) ? from : []));

  return workloadsBehind(graph, [...own, ...called, ...callers]);
}
