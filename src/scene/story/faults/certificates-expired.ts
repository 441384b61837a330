// The API server's clock runs far ahead: every certificate that is shown to it has expired.
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine } from '../names.ts';
import { machineThing, partThing, type Thing } from '../story.ts';
import { letter, Teller, text, type StoryContext } from '../teller.ts';
import { runningPods } from './running-pods.ts';

const dayMs = 86_400_000;
const patienceMs = 20_000;

export class CertificatesExpired extends Teller {
  protected readonly beats = ['time-passes', 'nobody-known', 'runs-on'];
  private readonly days: number;

  constructor(root: TraceEvent, context: StoryContext, skewMs: number) {
    super(root, context);
    this.days = Math.round(skewMs / dayMs);
    this.remedy = {
      label: text('offer.clock', this.names),
      command: { do: 'skew', machine: root.machine, ms: 0 },
    };
    this.tell(root, 'time-passes', 'certificate.clock', this.names, [machineThing(root.machine)]);
  }

  private get names() {
    return { node: shortMachine(this.root.machine), days: this.days };
  }
  protected get title(): Sentence {
    return text('title.certificate', this.names);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      data.type === 'apiserver.refused' &&
      data.code === 401 &&
      event.machine === this.root.machine
    )
      this.refused(event);
    else if (data.type === 'lease.lost' && this.once('lease')) {
      const program = data.lease.slice(data.lease.indexOf('/') + 1);
      this.tell(event, 'nobody-known', 'certificate.lease', { program }, [
        partThing(event.machine, program),
      ]);
    } else if (data.type === 'machine.clock' && data.name === this.root.machine) {
      this.remedy = undefined;
      this.finish('certificate-back');
    } else if (event.atMs > this.root.atMs + patienceMs) this.close(event);
  }

  /** Adds a step for the first rejected program and for the first rejected kubelet. */
  private refused(event: TraceEvent): void {
    const message = this.context.trace.event(
      this.context.trace.ancestor(event.id, 'net.message', 6),
    )?.data as MessageEvent | undefined;
    if (message === undefined || message.to.process !== 'kube-apiserver') return;
    const { machine, process } = message.from;
    const isKubelet = process === 'kubelet';
    if (!this.once(isKubelet ? 'kubelet' : 'first')) return;
    const [client, server]: readonly Thing[] = [
      partThing(machine, process),
      partThing(event.machine, 'kube-apiserver'),
    ];
    if (client === undefined || server === undefined) return;
    const params = { program: process, node: shortMachine(machine) };
    this.tell(
      event,
      'nobody-known',
      isKubelet ? 'certificate.kubelet' : 'certificate.refused',
      params,
      [client, server],
      [letter(client, server, 'certificate')],
    );
  }

  private close(event: TraceEvent): void {
    if (!this.has('first') && !this.has('kubelet')) return this.finish('certificate-valid');
    const pods = runningPods(this.context.store.records());
    this.tell(event, 'runs-on', 'quorum.pods', { count: pods.length }, pods.slice(0, 12));
    this.finish('certificate', {}, this.remedy);
  }
}
