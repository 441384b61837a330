// An image registry is down. Running pods are unaffected; new ones wait.
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortPod } from '../names.ts';
import { podCloseUp, PodSteps } from '../pod-steps.ts';
import { machineThing, podThing, type Offer, type StoryStep } from '../story.ts';
import { Teller, text, type StoryContext } from '../teller.ts';
import { runningPods } from './running-pods.ts';
import type { Subject } from '../../closeups/subject.ts';

/** Without a new pod there is nothing more to see. */
const patienceMs = 60_000;

export class RegistryLost extends Teller {
  protected readonly beats = ['no-matter', 'choose', 'run'];
  private readonly registry: string;
  private readonly pods = new PodSteps(this);

  constructor(root: TraceEvent, context: StoryContext, registry: string, remedy: Offer) {
    super(root, context);
    this.registry = registry;
    this.remedy = remedy;
    const pods = runningPods(context.store.records());
    this.tell(root, 'no-matter', 'registry.off', this.names, [machineThing(registry)]);
    this.tell(
      root,
      'no-matter',
      'registry.no-matter',
      { ...this.names, count: pods.length },
      pods.slice(0, 12),
    );
  }

  private get names() {
    return { registry: this.registry };
  }
  protected get title(): Sentence {
    return text('title.registry', this.names);
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    return podCloseUp(step);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (data.type === 'machine.on' && data.name === this.registry) {
      this.remedy = undefined;
      this.finish('registry-back', this.names);
      return;
    }
    this.pods.see(event);
    if (this.pods.stuck !== undefined)
      this.fail('registry', { ...this.names, pod: this.pods.followedName }, this.remedy);
    else if (this.pods.pods.size === 0 && event.atMs > this.root.atMs + patienceMs)
      this.finish('registry-quiet', this.names);
  }

  override changed(event: TraceEvent, { parts, before, after }: ObjectChange): void {
    if (parts.resource !== 'pods' || before !== null || after === null || this.pods.pods.size > 0)
      return;
    const pod = `${parts.namespace}/${parts.name}`;
    this.pods.add(pod);
    this.tell(event, 'no-matter', 'registry.new-pod', { pod: shortPod(pod) }, [podThing(pod)]);
  }
}
