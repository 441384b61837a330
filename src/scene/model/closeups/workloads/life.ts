// The close-up of one pod over time: its runs, probes, backoffs and memory, and how it ends.
import { isTerminal } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { lookInside, type ContainerInterior, findRelevantLine } from '../../apps/pod-interior.ts';
import { podTile, type PodTile } from '../pod-tile.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';
import { factsOf } from '../../facts/facts.ts';

export interface LifeSubject {
  readonly name: 'life';
  readonly pod: string;
}

/** A period during which a container ran, or the kubelet waited to restart it. */
export interface LifeSpan {
  readonly kind: 'run' | 'backoff';
  readonly fromMs: number;
  /** Undefined while it runs. A backoff ends at a known time, which may be in the future. */
  readonly toMs: number | undefined;
  readonly exit: { readonly exitCode: number; readonly reason: string } | undefined;
  /** When the kubelet asked it to stop, in order to restart it. */
  readonly sigtermMs?: number;
}

export interface LifeContainer extends ContainerInterior {
  readonly spans: readonly LifeSpan[];
  /** Its program is frozen, though the runtime lists it as running. */
  readonly hangs: boolean;
  /** The most telling line in the log of its last failed run. */
  readonly errorLine: string | undefined;
}

/** The termination of a pod that is being deleted. */
interface Termination {
  readonly sinceMs: number;
  readonly graceMs: number;
  /** Whether a preStop hook runs. The kubelet of a lost node doesn't hear of the deletion. */
  readonly hasPreStop: boolean;
  readonly sigtermMs: number | undefined;
  readonly sigkillMs: number | undefined;
}

/** All times are virtual milliseconds. */
export interface LifeModel {
  readonly name: 'life';
  readonly pod: PodTile;
  /** The kubelet has seen a container start or exit, but hasn't reported it to the API yet. */
  readonly isStatusStale: boolean;
  readonly address: string;
  readonly fromMs: number;
  readonly nowMs: number;
  readonly toMs: number;
  readonly containers: readonly LifeContainer[];
  readonly termination: Termination | undefined;
}

const longestMs = 180_000;
const shortestMs = 30_000;
/** For a terminating pod, the timeline starts this long before its deletion. */
const beforeEndMs = 15_000;

/** A container without power reports no exit, so its run would otherwise last until the reboot. */
function untilPowerOff(span: LifeSpan, powerOffs: readonly TraceEvent[]): LifeSpan {
  const off = powerOffs.find(({ atMs }) => atMs > span.fromMs && atMs < (span.toMs ?? Infinity));
  return span.kind === 'run' && off !== undefined ? { ...span, toMs: off.atMs } : span;
}

function withSigterm(span: LifeSpan, sigterms: readonly { readonly atMs: number }[]): LifeSpan {
  // Most programs exit at once, which leaves nothing to draw.
  const sigterm = sigterms.find(
    ({ atMs }) => atMs > span.fromMs && atMs + 1000 < (span.toMs ?? Infinity),
  );

  return span.kind === 'run' && sigterm ? { ...span, sigtermMs: sigterm.atMs } : span;
}

function spansOf(events: readonly TraceEvent[], container: string): readonly LifeSpan[] {
  const spans: LifeSpan[] = [];
  const types = ['kubelet.container-started', 'kubelet.container-died', 'kubelet.backoff'] as const;
  for (const { atMs, data } of ofType(events, ...types)) {
    if (data.container !== container) continue;

    const last = spans.at(-1);
    if (data.type === 'kubelet.container-started') {
      if (last !== undefined)
        spans.splice(-1, 1, { ...last, toMs: Math.min(last.toMs ?? atMs, atMs) });
      spans.push({ kind: 'run', fromMs: atMs, toMs: undefined, exit: undefined });
    } else if (data.type === 'kubelet.container-died') {
      const exit = { exitCode: data.exitCode, reason: data.reason };
      if (last?.kind === 'run') spans.splice(-1, 1, { ...last, toMs: atMs, exit });
    } else if (last?.kind === 'run' && last.toMs !== undefined) {
      // The wait starts when the container exits, not when the kubelet reports it.
      const toMs = last.toMs + data.delayMs;
      spans.push({ kind: 'backoff', fromMs: last.toMs, toMs, exit: undefined });
    }
  }

  return spans;
}

/** Whether the container's status in the API disagrees with its latest run. */
function isUnreported({ state, spans }: LifeContainer): boolean {
  const run = spans.findLast(({ kind }) => kind === 'run');
  if (run === undefined) return false;

  const reported = run.toMs === undefined ? ['running', 'ready'] : ['done', 'failed'];
  return !reported.includes(state);
}

function terminationOf(snapshot: Snapshot, key: string, pod: Pod): Termination | undefined {
  const deleted = snapshot
    .versions<Pod>('Pod', '', key)
    .filter(
      ({ object }) =>
        object?.metadata.uid === pod.metadata.uid && object?.metadata.deletionTimestamp,
    );
  const [marked] = deleted;
  // A pod that has already finished has no process to signal.
  if (marked?.object === undefined || isTerminal(marked.object)) return undefined;

  const signals = ofType(snapshot.events(`signals/${pod.metadata.uid}`), 'containerd.stopping');
  const firstMs = (signal: string) =>
    signals.find(({ atMs, data }) => atMs >= marked.atMs && data.signal === signal)?.atMs;

  const hasHook = pod.spec?.containers.some(({ lifecycle }) => lifecycle?.preStop) === true;
  const { outages } = factsOf(snapshot).node(pod.spec?.nodeName ?? '');

  // A later deletion can shorten it. The kubelet's final one sets it to 0, which doesn't count.
  const graceSeconds = deleted
    .map(({ object }) => object?.metadata.deletionGracePeriodSeconds ?? 0)
    .findLast((seconds) => seconds > 0);

  return {
    sinceMs: marked.atMs,
    graceMs: (graceSeconds ?? 0) * 1000,
    hasPreStop: hasHook && (firstMs('SIGTERM') !== undefined || outages.length === 0),
    sigtermMs: firstMs('SIGTERM'),
    sigkillMs: firstMs('SIGKILL'),
  };
}

export function lifeModel(snapshot: Snapshot, subject: LifeSubject): LifeModel | undefined {
  const pod = snapshot.pod(subject.pod)?.pod;
  if (pod === undefined) return undefined;

  const { name, uid = '' } = pod.metadata;
  const app = snapshot.application();
  const interior = lookInside(
    pod,
    (ref) => app.catalog.find(ref)?.id,
    (container) => snapshot.containerHistory(uid, container),
  );
  const events = snapshot.eventsOfPod(pod);
  const passed = ofType(snapshot.events(`probes/${uid}`), 'prober.passed');
  const frozen = snapshot
    .records('process')
    .filter(({ state, machine }) => state === 'frozen' && machine === pod.spec?.nodeName);
  const powerOffs = snapshot.events(`power/${pod.spec?.nodeName}`);
  const termination = terminationOf(snapshot, subject.pod, pod);
  const sigterms = ofType(snapshot.events(`signals/${uid}`), 'containerd.stopping').filter(
    ({ atMs, data }) => data.signal === 'SIGTERM' && atMs < (termination?.sinceMs ?? Infinity),
  );
  const containers = interior.containers.map((container) => ({
    ...container,
    spans: spansOf(events, container.name)
      .map((span) => untilPowerOff(span, powerOffs))
      .map((span) =>
        withSigterm(
          span,
          sigterms.filter(({ data }) => data.name === container.name),
        ),
      ),
    hangs: frozen.some((process) => process.name === `${container.name}/${name}`),
    errorLine: findRelevantLine(app.observed.factsOf(uid, container.name)?.lastLines ?? []),
    probes: [
      ...container.probes,
      ...passed
        .filter(({ data }) => data.container === container.name)
        .map(({ atMs, data }) => ({ atMs, probe: data.probe, success: true, output: '' })),
    ],
  }));
  const nowMs = snapshot.atMs;
  const spans = containers.flatMap((container) => container.spans);
  const bornMs = Math.min(nowMs, ...spans.map((span) => span.fromMs));
  const fromMs = Math.max(
    bornMs,
    termination ? termination.sinceMs - beforeEndMs : nowMs - longestMs,
  );
  const endsMs = [
    nowMs + (nowMs - fromMs) / 12,
    fromMs + shortestMs,
    ...spans.map(({ toMs = 0 }) => toMs),
    termination ? termination.sinceMs + termination.graceMs * 1.1 : 0,
  ];
  const recent = <T extends { readonly atMs: number }>(items: readonly T[]) =>
    items.filter(({ atMs }) => atMs >= fromMs);

  return {
    name: 'life',
    pod: podTile(snapshot, pod),
    isStatusStale: termination === undefined && containers.some(isUnreported),
    address: interior.pod.ip,
    fromMs,
    nowMs,
    toMs: Math.max(...endsMs),
    containers: containers.map((container) => ({
      ...container,
      spans: container.spans.filter(({ toMs = nowMs }) => toMs >= fromMs),
      probes: recent(container.probes),
      // A stand-in's usage is only assumed, so it is not shown.
      usage: container.isMemoryAssumed ? [] : recent(container.usage),
    })),
    termination,
  };
}
