// The story of any fault or repair that has no teller of its own: what was done, what that stops,
// and the marks that follow on the timeline.
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { forecastOutside } from '../../impact.ts';
import type { Moment } from '../../moments.ts';
import type { Sentence } from '../../sentences.ts';
import { shortMachine, shortPod } from '../names.ts';
import { machineThing, partThing, podThing, type Offer, type Thing } from '../story.ts';
import { Teller, type StoryContext } from '../teller.ts';
import { etcdAfter } from './etcd-group.ts';

/**
 * The story ends after this long without news. It is longer than the 50 s in which a silent node is
 * noticed.
 */
const quietMs = 65_000;
/**
 * Nodes that fall silent together turn NotReady within one heartbeat period and one check of the
 * controller.
 */
const togetherMs = 15_000;
/** Programs whose absence `story.json` explains, under `without.<name>`. */
const explained = ['etcd', 'kube-apiserver', 'kubelet', 'containerd', 'kube-proxy', 'calico-node'];

export class Aftermath extends Teller {
  protected readonly beats = ['action', 'effects'];
  protected readonly title: Sentence;
  private readonly isRepair: boolean;
  private readonly subject: readonly Thing[];
  /** The process that was killed or frozen; '' for other faults. */
  private readonly process: string;
  /** The nodes that turned NotReady after the first one. They share one step. */
  private readonly moreNotReady: Thing[] = [];

  constructor(
    root: TraceEvent,
    context: StoryContext,
    { sentence, level }: Moment,
    remedy: Offer | undefined,
  ) {
    super(root, context);
    this.title = sentence;
    this.remedy = remedy;
    this.isRepair = level === 'good';
    this.process = String(sentence.params['process'] ?? '');
    this.subject = this.thingsOf(root, sentence);
    this.tellSentence(root, 'action', sentence, this.subject);
    const [program = ''] = this.process.split('/');
    if (!this.isRepair && explained.includes(program))
      this.tell(
        root,
        'action',
        `without.${program}`,
        { node: shortMachine(root.machine) },
        this.subject,
      );
    const machine = context.store.get(`machine:${root.machine}`);
    const loss =
      root.data.type === 'machine.off' && machine?.table === 'machine'
        ? forecastOutside(machine)
        : undefined;
    if (loss !== undefined) this.tell(root, 'action', loss.key, loss.params, this.subject);
  }

  /** Offers the command that ends the fault, unless the story has a more specific offer. */
  offerRepair(command: Offer['command']): void {
    this.remedy ??= { label: { key: 'offer.undo-fault', params: {} }, command };
    this.renew();
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      data.type === 'process.started' &&
      event.machine === this.root.machine &&
      data.name === this.process &&
      this.once('restarted')
    ) {
      const [program = ''] = data.name.split('/');
      const key =
        program === 'kubelet' || program === 'containerd'
          ? 'restarted.systemd'
          : 'restarted.kubelet';
      this.remedy = undefined;
      this.tell(
        event,
        'effects',
        key,
        { program, node: shortMachine(event.machine) },
        this.subject,
      );
    }
    if (this.moreNotReady.length > 0 && event.atMs > this.latestMs + togetherMs)
      this.tell(
        event,
        'effects',
        'effects.more-not-ready',
        { count: this.moreNotReady.length },
        this.moreNotReady.splice(0),
      );
    if (event.atMs > this.latestMs + quietMs) this.finish(this.outcome, {}, this.remedy);
  }

  override moment(event: TraceEvent, { lane, level, sentence }: Moment): void {
    if (sentence.key === 'moment.node-not-ready' && !this.once('not-ready'))
      this.moreNotReady.push(...this.thingsOf(event, sentence));
    if (
      lane === 'input' ||
      lane === 'fault' ||
      !this.once(`${sentence.key} ${sentence.params['lease'] ?? ''}`)
    )
      return;
    if (level === 'bad') this.once('harm');
    const { params } = sentence;
    const { pod, lease } = params;
    const lit =
      lane === 'quorum'
        ? etcdAfter(this.context.store.records(), {}).members.map((member) =>
            partThing(member, 'etcd'),
          )
        : this.thingsOf(event, sentence);
    if (lease !== undefined)
      this.tell(
        event,
        'effects',
        level === 'bad' ? 'quorum.lease' : 'effects.leads',
        { program: event.process, node: shortMachine(event.machine) },
        lit,
      );
    else
      this.tellSentence(
        event,
        'effects',
        pod === undefined
          ? sentence
          : { ...sentence, params: { ...params, pod: shortPod(String(pod)) } },
        lit,
      );
  }

  private get outcome(): string {
    if (this.isRepair) return 'repaired';
    if (this.has('restarted')) return 'restarted';
    return this.has('harm') ? 'harmed' : 'unharmed';
  }

  /** The things that a sentence names; if it names none, the program that traced the event. */
  private thingsOf(event: TraceEvent, { params }: Sentence): readonly Thing[] {
    if (params['pod'] !== undefined) return [podThing(String(params['pod']))];
    const { store } = this.context;
    const process = store.get(
      `process:${event.machine}/${String(params['process'] ?? event.process)}`,
    );
    const part = partThing(event.machine, process?.table === 'process' ? process.program : '');
    if (params['process'] !== undefined) {
      const pod = process?.table === 'process' ? store.get(process.pod ?? '') : undefined;
      return pod?.table === 'pod' ? [part, podThing(`${pod.namespace}/${pod.name}`)] : [part];
    }
    const machines = Object.values(params)
      .flatMap((value) => String(value).split(', '))
      .map(machineThing)
      .filter((thing) => store.get(thing) !== undefined);
    return machines.length > 0 ? [...new Set(machines)] : [part];
  }
}
