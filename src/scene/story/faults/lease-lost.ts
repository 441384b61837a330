// The leading scheduler or controller manager is frozen or killed: its lease runs out, and another
// takes over.
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type {} from '../../folds/stored-object.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { followersOf } from '../leaders.ts';
import { listOf, shortMachine, shortPod } from '../names.ts';
import { partThing, podThing, type Offer, type Thing } from '../story.ts';
import { letter, Teller, text, type StoryContext } from '../teller.ts';
import type { Subject } from '../../closeups/subject.ts';

export type Elected = 'kube-scheduler' | 'kube-controller-manager';

/** If no standby takes over within this time, the story says so. */
const patienceMs = 20_000;

export class LeaseLost extends Teller {
  private readonly program: Elected;
  private readonly how: 'freeze' | 'kill';
  private readonly standbys: readonly string[];
  private readonly node: string;

  constructor(
    root: TraceEvent,
    context: StoryContext,
    program: Elected,
    how: 'freeze' | 'kill',
    remedy: Offer | undefined,
  ) {
    super(root, context);
    this.program = program;
    this.how = how;
    this.node = root.machine;
    this.remedy = remedy;
    this.standbys = followersOf(context.store.records(), program).filter(
      (machine) => machine !== root.machine,
    );
    this.tell(root, 'leader-stops', `lease.${how}`, this.names, [this.part(this.node)]);
    if (this.standbys.length === 0) return;
    const params = {
      ...this.names,
      count: this.standbys.length,
      nodes: listOf(this.standbys.map(shortMachine)),
    };
    this.tell(
      root,
      'leader-stops',
      'lease.standbys',
      params,
      this.standbys.map((each) => this.part(each)),
    );
  }

  private part(machine: string): Thing {
    return partThing(machine, this.program);
  }
  private get names() {
    return { node: shortMachine(this.node), program: this.program };
  }
  protected get title(): Sentence {
    return text(`title.lease-${this.how}`, this.names);
  }
  protected get beats(): readonly string[] {
    return this.standbys.length === 0 && this.how === 'freeze'
      ? ['leader-stops', 'nobody']
      : ['leader-stops', 'lease-out', 'successor'];
  }

  protected override closeUpFor(): Subject | undefined {
    return { name: 'lease', program: this.program };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    switch (data.type) {
      case 'lease.acquired':
        if (data.lease.endsWith(`/${this.program}`)) this.acquired(event);
        return;
      case 'lease.standby':
        if (data.lease.endsWith(`/${this.program}`)) this.stoodBy(event);
        return;
      case 'process.started':
        if (event.machine === this.node && data.name === this.program && this.once('restarted'))
          this.tell(event, 'leader-stops', 'lease.restarted', this.names, [
            partThing(this.node, 'kubelet'),
            this.part(this.node),
          ]);
        return;
      case 'process.thawed':
        if (event.machine === this.node && data.name === this.program) {
          this.remedy = undefined;
          this.finish('lease-thawed', this.names);
        }
        return;
      case 'scheduler.bound':
        if (this.has('successor') && this.once('bound'))
          this.tell(
            event,
            'successor',
            'lease.works',
            { pod: shortPod(data.pod), node: shortMachine(event.machine), program: this.program },
            [this.part(event.machine), podThing(data.pod)],
          );
        return;
      default:
        this.judgeAlone(event);
    }
  }

  override changed(event: TraceEvent, { parts, after, before }: ObjectChange): void {
    if (
      parts.resource !== 'pods' ||
      before !== null ||
      after === null ||
      this.program !== 'kube-scheduler' ||
      this.has('successor')
    )
      return;
    if ((after as Pod).spec?.nodeName !== undefined || !this.once('waiting')) return;
    const pod = `${parts.namespace}/${parts.name}`;
    this.tell(event, this.beats[0] ?? '', 'lease.pod-waits', { pod: shortPod(pod) }, [
      podThing(pod),
    ]);
  }

  private acquired(event: TraceEvent): void {
    const next = this.part(event.machine);
    const seconds = Math.round((event.atMs - this.root.atMs) / 1000);
    this.tell(event, 'lease-out', 'lease.out', { ...this.names, seconds }, [this.part(this.node)]);
    const params = { ...this.names, next: shortMachine(event.machine) };
    const server = this.serverOf(event.machine, this.program);
    this.tell(
      event,
      'successor',
      event.machine === this.node ? 'lease.again' : 'lease.taken',
      params,
      [next],
      server === undefined ? [] : [letter(next, server, 'lease', params)],
    );
    this.once('successor');
    if (this.standbys.length < 2)
      this.finish(`lease-${this.how}`, params, this.how === 'freeze' ? this.remedy : undefined);
  }

  private stoodBy(event: TraceEvent): void {
    if (!this.has('successor')) return;
    this.tell(event, 'successor', 'lease.others-wait', { node: shortMachine(event.machine) }, [
      this.part(event.machine),
    ]);
    this.finish(`lease-${this.how}`, this.names, this.how === 'freeze' ? this.remedy : undefined);
  }

  private judgeAlone(event: TraceEvent): void {
    if (
      this.standbys.length > 0 ||
      this.how === 'kill' ||
      event.atMs < this.root.atMs + patienceMs ||
      !this.once('alone')
    )
      return;
    this.tell(event, 'nobody', `lease.alone-${this.program}`, this.names, [this.part(this.node)]);
    this.finish('lease-alone', this.names, this.remedy);
  }
}
