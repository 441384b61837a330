// All control plane machines are down or unreachable. Nothing is scheduled or repaired, but the
// nodes keep serving.
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { machineThing, partThing, type Offer, type Thing } from '../story.ts';
import { Teller, text, type StoryContext } from '../teller.ts';
import { runningPods } from './running-pods.ts';

const gapMs = 2000;

export class MastersLost extends Teller {
  protected readonly beats = ['nobody-decides', 'nodes-serve', 'frozen-wish'];
  private readonly masters: readonly string[];

  constructor(
    root: TraceEvent,
    context: StoryContext,
    masters: readonly string[],
    remedy: Offer | undefined,
  ) {
    super(root, context);
    this.masters = masters;
    this.remedy = remedy;
    this.tell(
      root,
      'nobody-decides',
      this.isCut ? 'masters.cut' : 'masters.dark',
      this.names,
      masters.map(machineThing),
    );
  }

  /** The masters still run, but no worker reaches them. */
  private get isCut(): boolean {
    return this.root.data.type === 'fault.added';
  }
  private get names() {
    return { count: this.masters.length };
  }
  protected get title(): Sentence {
    return text(this.isCut ? 'title.masters-cut' : 'title.masters', this.names);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (data.type === 'machine.on' && this.masters.includes(data.name)) {
      this.remedy = undefined;
      this.finish('masters-back', this.names);
      return;
    }
    // Few events occur now. Each remaining one may advance the story by one sentence.
    if (event.atMs < (this.steps.at(-1)?.atMs ?? 0) + gapMs) return;
    const isTraffic = data.type === 'traffic.second';
    if (isTraffic && data.failed === 0 && data.ok > 0 && this.once('traffic'))
      this.tell(event, 'nodes-serve', 'masters.traffic', { ok: data.ok }, [
        machineThing(event.machine),
        ...this.pods.slice(0, 12),
      ]);
    else if (this.has('traffic') && this.once('proxy'))
      this.tell(event, 'nodes-serve', 'masters.proxy', {}, this.agents('kube-proxy'));
    else if ((this.has('proxy') || event.atMs > this.root.atMs + 5000) && this.once('kubelet'))
      this.tell(event, 'nodes-serve', 'masters.kubelet', { count: this.pods.length }, [
        ...this.agents('kubelet'),
        ...this.pods.slice(0, 12),
      ]);
    else if (this.has('kubelet') && this.once('wish')) {
      this.tell(event, 'frozen-wish', 'masters.wish', this.names, this.masters.map(machineThing));
      this.finish(this.isCut ? 'masters-cut' : 'masters', this.names, this.remedy);
    }
  }

  private get pods(): readonly Thing[] {
    return runningPods(this.context.store.records());
  }

  private agents(program: string): readonly string[] {
    const agents: string[] = [];
    for (const record of this.context.store.records())
      if (record.table === 'machine' && record.role === 'worker' && record.on)
        agents.push(partThing(record.name, program));
    return agents;
  }
}
