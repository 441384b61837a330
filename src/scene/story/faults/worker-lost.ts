// A worker is off or unreachable. Its pods are replaced after two timers: the node grace period and
// the toleration.
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { PodRecord } from '../../records.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { listOf, shortMachine, shortPod } from '../names.ts';
import {
  machineThing,
  partThing,
  podThing,
  type Offer,
  type Thing,
  type StoryStep,
} from '../story.ts';
import { letter, Teller, text, type StoryContext } from '../teller.ts';
import { tellSameSide } from './same-side.ts';
import type { ClocksFocus, Subject } from '../../closeups/subject.ts';
import type { Ref } from '../../apps/catalog.ts';

/**
 * The first seconds of a failure count timeouts twice, so the failure rate is measured after this
 * delay.
 */
const settleMs = 2000;
const measureMs = 8000;
/** By then a working control plane has noticed, also if it first had to elect a leader. */
const noticedMs = 120_000;

interface Slices {
  readonly endpoints?:
    | readonly { readonly nodeName?: string; readonly conditions?: { readonly ready?: boolean } }[]
    | null;
}
interface Tolerations {
  readonly spec?: {
    readonly tolerations?: readonly {
      readonly key?: string;
      readonly tolerationSeconds?: number;
    }[];
  };
}

const focusByStep: Readonly<Record<string, ClocksFocus>> = {
  'worker.all-fail': 'visitors',
  'worker.some-fail': 'visitors',
  'worker.not-ready': 'node',
  'worker.recovered': 'service',
  'worker.out-of-service': 'service',
  'worker.perhaps-back': 'toleration',
  'worker.perhaps-cut': 'toleration',
  'worker.given-up': 'pod',
  'worker.whole': 'replacement',
};

export class WorkerLost extends Teller {
  private readonly node: string;
  /** `off` or `cut`: the end of the keys that speak of it. */
  private readonly how: 'off' | 'cut';
  /** The pods that the cluster will give up: neither DaemonSets' nor static. */
  private readonly doomed: readonly PodRecord[];
  /** Those that get a replacement. A StatefulSet waits until the old pod is surely gone. */
  private readonly replaceable: readonly PodRecord[];
  private readonly replacements = new Map<string, { node: string; isReady: boolean }>();
  private readonly requests = { ok: 0, failed: 0 };
  private failingSinceMs = 0;
  private hurtMs = 0;
  private cleanSeconds = 0;
  private silentMs = 0;
  /** The master whose node controller has missed the heartbeats. */
  private noticedOn = '';
  private outOfService = false;
  private waitSeconds = 300;
  /** The first controller that missed its pods. */
  private shortSet: Ref = '';

  constructor(
    root: TraceEvent,
    context: StoryContext,
    node: string,
    how: 'off' | 'cut',
    remedy: Offer,
  ) {
    super(root, context);
    this.node = node;
    this.how = how;
    this.remedy = remedy;
    this.doomed = [...context.store.records()].filter(
      (record): record is PodRecord =>
        record.table === 'pod' &&
        record.node === node &&
        !record.isStatic &&
        record.owner?.kind !== 'DaemonSet' &&
        record.mark !== 'done',
    );
    this.replaceable = this.doomed.filter(
      ({ owner }) => owner !== null && owner.kind !== 'StatefulSet',
    );
    this.tell(root, 'unnoticed', `worker.${how}`, this.names, [this.machine]);
    tellSameSide(this, node);
  }

  private get names() {
    return { node: shortMachine(this.node) };
  }
  private get machine(): Thing {
    return machineThing(this.node);
  }
  protected get title(): Sentence {
    return text(`title.worker-${this.how}`, this.names);
  }
  protected get beats(): readonly string[] {
    return this.doomed.length === 0
      ? ['unnoticed', 'first-clock']
      : ['unnoticed', 'first-clock', 'second-clock', 'replaced'];
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const pod = step.lit.find((thing) => thing.startsWith('pod:'))?.slice('pod:'.length);
    if (step.sentence.key === 'worker.placed' && pod !== undefined) return { name: 'choice', pod };
    if (step.sentence.key === 'create.missing') return { name: 'loop', ref: this.shortSet };
    const focus = focusByStep[step.sentence.key];
    return { name: 'clocks', node: this.node, sinceMs: this.root.atMs, focus };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    switch (data.type) {
      case 'traffic.second':
        this.second(event, data);
        break;
      case 'controller.node-silent':
        if (data.node === this.node) this.noticedOn = event.machine;
        break;
      case 'machine.on':
        if (data.name === this.node) this.returned(event);
        break;
      case 'fault.removed':
        if (
          this.root.data.type === 'fault.added' &&
          (this.root.data as { readonly fault?: string }).fault === data.fault
        )
          this.returned(event);
        break;
      case 'controller.decided':
        if (data.decision.says !== 'too-few' || !this.has('given-up')) break;
        if (!this.once('replaced.create')) break;
        this.shortSet = `${data.controller === 'job' ? 'Job' : 'ReplicaSet'}/${data.key}`;
        this.recreated(event, data.decision);
        break;
      case 'scheduler.bound':
        if (this.replacements.has(data.pod)) this.placed(event, data.pod, data.node);
        break;
      default:
    }
    this.judgeWait(event);
    const isOverdue =
      this.silentMs === 0 && event.atMs > this.root.atMs + noticedMs && this.once('overdue');
    if (
      isOverdue &&
      leaderOf(this.context.store.records(), 'kube-controller-manager') === undefined
    )
      this.finish('worker-unnoticed', this.names, this.remedy);
  }

  private second(
    event: TraceEvent,
    data: { readonly ok: number; readonly failed: number; readonly target: string },
  ): void {
    if (data.failed > 0) {
      if (this.failingSinceMs === 0) this.failingSinceMs = event.atMs;
      this.hurtMs = event.atMs - this.failingSinceMs + 1000;
    }
    const sinceMs = event.atMs - this.root.atMs;
    if (sinceMs > settleMs && !this.has('measured')) {
      this.requests.ok += data.ok;
      this.requests.failed += data.failed;
    }
    const { ok, failed } = this.requests;
    if (sinceMs >= measureMs && failed > 0 && this.once('measured')) {
      const client = machineThing(event.machine);
      const one = Math.round((ok + failed) / failed);
      this.tell(
        event,
        'unnoticed',
        one < 2 ? 'worker.all-fail' : 'worker.some-fail',
        { ...this.names, count: one },
        [client, this.machine],
        [
          letter(
            client,
            this.machine,
            'request',
            { service: data.target.split('.')[0] ?? '' },
            true,
          ),
        ],
      );
    }
    // The picture shows the success rate of the last three seconds, and must agree with the
    // sentence.
    this.cleanSeconds = data.failed === 0 ? this.cleanSeconds + 1 : 0;
    if (
      this.cleanSeconds >= 3 &&
      this.silentMs > 0 &&
      this.has('measured') &&
      this.once('recovered')
    )
      this.tell(event, 'first-clock', 'worker.recovered', this.names, [
        machineThing(event.machine),
        partThing(event.machine, 'kube-proxy'),
        this.machine,
      ]);
  }

  private silent(event: TraceEvent): void {
    this.silentMs = event.atMs;
    const controllers = partThing(this.noticedOn, 'kube-controller-manager');
    const server = this.serverOf(this.noticedOn, 'kube-controller-manager');
    const seconds = Math.round((event.atMs - this.root.atMs) / 1000);
    const letters =
      server === undefined ? [] : [letter(controllers, server, 'not-ready', this.names)];
    this.tell(
      event,
      'first-clock',
      'worker.not-ready',
      { ...this.names, seconds },
      [controllers, this.machine],
      letters,
    );
    if (this.doomed.length === 0) this.finish(`worker-empty`, this.names);
  }

  /** Introduces the second timer once all effects of the first have been shown. */
  private judgeWait(event: TraceEvent): void {
    if (this.silentMs === 0 || this.has('waits') || event.atMs < this.silentMs + settleMs) return;
    if (this.has('measured') && !this.has('recovered')) return;
    if (this.outOfService && !this.has('recovered') && this.once('out'))
      this.tell(event, 'first-clock', 'worker.out-of-service', this.names, [this.machine]);
    if (!this.once('waits')) return;
    const key = this.how === 'off' ? 'worker.perhaps-cut' : 'worker.perhaps-back';
    this.tell(event, 'second-clock', key, { ...this.names, seconds: this.waitSeconds }, [
      this.machine,
      ...this.doomed.slice(0, 8).map(thingOf),
    ]);
  }

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    if (after === null) return;
    if (
      parts.resource === 'nodes' &&
      parts.name === this.node &&
      this.noticedOn !== '' &&
      this.once('not-ready')
    )
      this.silent(event);
    if (parts.resource === 'endpointslices' && this.silentMs > 0)
      this.outOfService ||=
        (after as Slices).endpoints?.some(
          (each) => each.nodeName === this.node && each.conditions?.ready === false,
        ) === true;
    if (parts.resource === 'nodes' && parts.name === this.node && this.has('returned'))
      this.judgeReady(event);
    if (parts.resource !== 'pods') return;
    const pod = after as Pod;
    const name = `${parts.namespace}/${parts.name}`;
    if (pod.spec?.nodeName === this.node) {
      const seconds = (after as Tolerations).spec?.tolerations?.find(
        (each) => each.key === 'node.kubernetes.io/unreachable',
      )?.tolerationSeconds;
      if (seconds !== undefined) this.waitSeconds = seconds;
      const isDoomed = this.doomed.some((each) => `${each.namespace}/${each.name}` === name);
      if (
        isDoomed &&
        pod.metadata?.deletionTimestamp !== undefined &&
        this.silentMs > 0 &&
        this.once('given-up')
      )
        this.givenUp(event);
      return;
    }
    if (!this.has('given-up')) return;
    const owners = new Set(this.replaceable.map((each) => each.owner?.uid));
    if (pod.metadata?.ownerReferences?.some((owner) => owners.has(owner.uid)) !== true) return;
    const known = this.replacements.get(name);
    if (known === undefined && pod.spec?.nodeName === undefined)
      this.replacements.set(name, { node: '', isReady: false });
    if (known === undefined) return;
    known.isReady =
      pod.status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ===
      true;
    const all = [...this.replacements.values()];
    if (all.length >= this.replaceable.length && all.every((each) => each.isReady))
      this.whole(event);
  }

  private givenUp(event: TraceEvent): void {
    this.tell(event, 'replaced', 'worker.given-up', { ...this.names, count: this.doomed.length }, [
      this.machine,
      ...this.doomed.slice(0, 8).map(thingOf),
    ]);
    if (this.replaceable.length > 0) return;
    this.finish(
      this.doomed.some(({ owner }) => owner !== null) ? 'worker-stateful' : 'deleted-alone',
      this.names,
      this.remedy,
    );
  }

  private recreated(
    event: TraceEvent,
    { count, wanted }: { readonly count: number; readonly wanted: number },
  ): void {
    const controllers = partThing(event.machine, 'kube-controller-manager');
    const server = this.serverOf(event.machine, 'kube-controller-manager');
    const letters = server === undefined ? [] : [letter(controllers, server, 'pods', { count })];
    this.tell(
      event,
      'replaced',
      'create.missing',
      { count, wanted, there: wanted - count },
      [controllers],
      letters,
    );
  }

  private placed(event: TraceEvent, pod: string, node: string): void {
    const place = this.replacements.get(pod);
    if (place !== undefined) place.node = node;
    const all = [...this.replacements.values()];
    if (
      all.length < this.replaceable.length ||
      all.some((each) => each.node === '') ||
      !this.once('placed')
    )
      return;
    const scheduler = partThing(event.machine, 'kube-scheduler');
    const nodes = listOf(all.map((each) => shortMachine(each.node)));
    this.tell(
      event,
      'replaced',
      'worker.placed',
      { count: all.length, nodes },
      [scheduler, ...[...this.replacements.keys()].slice(0, 8).map(podThing)],
      [
        letter(scheduler, this.serverOf(event.machine, 'kube-scheduler') ?? scheduler, 'to-nodes', {
          nodes,
        }),
      ],
    );
  }

  private whole(event: TraceEvent): void {
    const pods = [...this.replacements.keys()];
    this.tell(
      event,
      'replaced',
      'worker.whole',
      { count: pods.length, pods: shortPod(pods[0] ?? '') },
      pods.slice(0, 8).map(podThing),
    );
    const minutes = Math.round((event.atMs - this.root.atMs) / 60_000);
    const params = { ...this.names, seconds: Math.round(this.hurtMs / 1000), minutes };
    this.finish(this.hurtMs > 0 ? 'worker-lost-traffic' : 'worker-lost', params, this.remedy);
  }

  private returned(event: TraceEvent): void {
    this.remedy = undefined;
    const seconds = Math.round((event.atMs - this.root.atMs) / 1000);
    this.once('returned');
    if (this.silentMs > 0) return this.renew();
    this.tell(event, 'unnoticed', 'worker.back-early', { ...this.names, seconds }, [this.machine]);
    this.finish('worker-back-early', this.names);
  }

  private judgeReady(event: TraceEvent): void {
    const record = this.context.store.get(`node:${this.node}`);
    if (record?.table !== 'node' || record.ready !== 'True') return;
    this.tell(event, this.beats.at(-1) ?? '', 'worker.back', this.names, [this.machine]);
    this.finish('worker-back', this.names);
  }
}

const thingOf = (pod: PodRecord): Thing => podThing(`${pod.namespace}/${pod.name}`);
