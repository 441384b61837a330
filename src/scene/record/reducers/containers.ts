// Follows each container's process, and writes what a pod really does into its record's `actual`.
// The API can't tell: a pod's status stays as it is when its kubelet dies or can't report.
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../describe-event.ts';
import type { PodRecord } from '../records.ts';
import type { ReducerContext } from '../reducer-context.ts';

/** `lost` means that it ended with its machine's power. */
type ContainerState = 'running' | 'frozen' | 'lost' | 'succeeded' | 'failed';

/** `states` has an entry for each of the pod's containers, which is undefined until it has started. */
export function decideActual(
  { node, phase, mark, status }: PodRecord,
  states: readonly (ContainerState | undefined)[],
  hasPower: boolean,
): NonNullable<PodRecord['actual']> {
  const isDeleted = mark === 'terminating';
  if (phase === 'Succeeded') return 'done';
  if (phase === 'Failed') return isDeleted ? 'done' : 'failing';
  if (node === '') return 'unscheduled';
  if (!hasPower || states.includes('lost') || states.includes('frozen')) return 'down';
  if (states.every((state) => state === 'running')) return 'running';

  // After a loss of power, the kubelet reports Unknown while it starts the containers again.
  const isReportedFailing = mark === 'failing' && status !== 'Unknown';
  if (isReportedFailing || (states.includes('failed') && !isDeleted)) return 'failing';
  if (states.includes(undefined)) return 'starting';
  return states.includes('running') ? 'running' : 'done';
}

export class ContainerReducer {
  /** Called when a pod's `actual` changes without a write to etcd. */
  onChange: (pod: PodRecord) => void = () => undefined;
  /** Each pod's containers by name. The key is its uid in the runtime: for a static pod, its hash. */
  private readonly pods = new Map<string, Map<string, ContainerState>>();
  /** The containers that have a process, by `machine:pid`. */
  private readonly byPid = new Map<string, { podUid: string; name: string; machine: string }>();
  /** The hash of each static pod, by the id of its mirror pod's record. */
  readonly staticUids = new Map<string, string>();

  /** Handles the events of machines, processes and the runtime, after their own reducers. */
  see(context: ReducerContext, { machine, data: traced }: TraceEvent): void {
    const data = traced as TracedEvent;
    switch (data.type) {
      case 'containerd.container-started':
        this.byPid.set(`${machine}:${data.pid}`, { podUid: data.podUid, name: data.name, machine });
        return this.set(context, `${machine}:${data.pid}`, 'running');
      case 'process.frozen':
        return this.set(context, `${machine}:${data.pid}`, 'frozen');
      case 'process.thawed':
        return this.set(context, `${machine}:${data.pid}`, 'running');
      case 'process.exited':
        return this.set(context, `${machine}:${data.pid}`, data.code ? 'failed' : 'succeeded');
      case 'containerd.sandbox':
        if (data.change === 'created') this.startOver(context, data.podUid);
        return;
      case 'machine.off':
        return this.losePower(context, machine);
      default:
    }
  }

  /** Adds `actual` to the record of a stored pod. */
  withActual({ store }: ReducerContext, pod: PodRecord): PodRecord {
    const containers = this.pods.get(this.staticUids.get(pod.id) ?? pod.uid);
    const states = pod.containers.map(({ name }) => containers?.get(name));
    const machine = store.get(`machine:${pod.node}`);
    const hasPower = machine?.table !== 'machine' || machine.on;

    return { ...pod, actual: decideActual(pod, states, hasPower) };
  }

  /** Call it when a pod leaves etcd. One that still runs stays known, because a restore can bring it back. */
  forget(uid: string): void {
    const states = [...(this.pods.get(uid)?.values() ?? [])];
    if (!states.includes('running')) this.pods.delete(uid);
  }

  private set(context: ReducerContext, pid: string, state: ContainerState): void {
    const container = this.byPid.get(pid);
    if (container === undefined) return;

    const { podUid, name } = container;
    const containers = this.pods.get(podUid) ?? new Map<string, ContainerState>();
    this.pods.set(podUid, containers.set(name, state));
    if (state !== 'running' && state !== 'frozen') this.byPid.delete(pid);
    this.refresh(context, podUid);
  }

  /** A new sandbox means that the kubelet is starting the pod again. */
  private startOver(context: ReducerContext, podUid: string): void {
    const containers = this.pods.get(podUid);
    for (const [name, state] of containers ?? []) if (state === 'lost') containers?.delete(name);
    this.refresh(context, podUid);
  }

  private losePower(context: ReducerContext, machine: string): void {
    for (const [pid, container] of this.byPid)
      if (container.machine === machine) this.set(context, pid, 'lost');

    // The pods that were between two restarts, or hadn't started, are down too.
    for (const record of [...context.store.records()])
      if (record.table === 'pod' && record.node === machine) this.refresh(context, record.uid);
  }

  private refresh(context: ReducerContext, podUid: string): void {
    const record = context.store.get(context.podRecordId(podUid));
    if (record?.table !== 'pod') return this.forget(podUid);

    // The record's provenance stays with the writes to the stored pod.
    const next = this.withActual(context, record);
    if (next.actual === record.actual) return;

    context.store.put(next, context.nowMs, 0);
    this.onChange(next);
  }
}
