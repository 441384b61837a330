// Shared by all workload stories: controllers compare desired and actual state, pods come and go,
// and the status shows completion.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Deployment } from '#api/generated/apps-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { Stored } from '../../folds/stored-object.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { PodSteps } from '../pod-steps.ts';
import type { Request } from '../request.ts';
import { partThing, podThing, type Offer, type Thing, type StoryStep } from '../story.ts';
import { letter, watchLetter, type Teller } from '../teller.ts';
import { Owned } from './owned.ts';
import { Sequel } from './sequel.ts';
import type { Subject } from '../../closeups/subject.ts';
import { sharedEndings } from '../shared-texts.ts';

const offers = defineTexts('offer', {
  undo: { en: 'Go back to the old version', ko: '이전 버전으로 되돌리기' },
});

export interface Workload extends Stored {
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly replicas?: number;
    readonly observedGeneration?: number;
    readonly currentNumberScheduled?: number;
    readonly desiredNumberScheduled?: number;
    readonly updatedNumberScheduled?: number;
    readonly numberReady?: number;
    readonly succeeded?: number;
    readonly failed?: number;
  };
}

export abstract class WorkloadSequel extends Sequel {
  protected readonly owned: Owned;
  protected readonly pods: PodSteps;
  protected wanted = 1;
  protected controllers: Thing = '';

  constructor(teller: Teller, request: Request) {
    super(teller, request);
    this.owned = new Owned(request, teller.context.store.records());
    this.pods = new PodSteps(teller);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (data.type === 'controller.decided') {
      if (data.key !== this.owned.key && !data.key.startsWith(`${this.owned.key}-`)) return;
      this.controllers = partThing(event.machine, 'kube-controller-manager');
      this.decided(event, data.decision, data.key);
    } else this.pods.see(event);
    if (this.pods.stuck !== undefined) this.stuck(event);
  }

  override closeUpFor(step: StoryStep): Subject | undefined {
    return super.closeUpFor(step) ?? { name: 'loop', ref: this.ref };
  }

  protected abstract decided(event: TraceEvent, decision: Decision, key: string): void;
  /** The object itself changed: its status may say that all is done. */
  protected abstract judge(event: TraceEvent, workload: Workload): void;

  /** The followed pod cannot start. */
  protected stuck(_event: TraceEvent): void {
    const { stuck } = this.pods;
    if (stuck !== undefined)
      this.teller.fail(sharedEndings[`stuck-${stuck}`]({ pod: this.pods.followedName }));
  }

  override changed(event: TraceEvent, change: ObjectChange): void {
    if (!this.owned.takes(change)) return;
    const { parts, before, after } = change;
    if (this.owned.isOwn(change) && after !== null) {
      const workload = after as Workload;
      this.wanted = workload.spec?.replicas ?? 1;
      const generation =
        (after.metadata as { readonly generation?: number } | undefined)?.generation ?? 0;
      // Jobs do not say which generation their status is about.
      if ((workload.status?.observedGeneration ?? generation) >= generation)
        this.judge(event, workload);
    } else if (parts.resource === 'pods' && before === null)
      this.pods.add(`${parts.namespace}/${parts.name}`);
  }

  /**
   * A controller says something to the API server. `pods` are highlighted, too. `watched` names the
   * object whose change it has just received.
   */
  protected control(
    event: TraceEvent,
    beat: string,
    sentence: Sentence,
    label: Sentence,
    pods: readonly Thing[] = [],
    watched?: Sentence,
  ): void {
    const server =
      this.teller.serverOf(event.machine, 'kube-controller-manager') ??
      partThing(this.request.server, 'kube-apiserver');
    const watch = watched === undefined ? [] : [watchLetter(server, this.controllers, watched)];
    this.teller.tell(
      event,
      beat,
      sentence,
      [this.controllers, server, ...pods],
      [...watch, letter(this.controllers, server, label)],
    );
  }

  protected get podThings(): readonly Thing[] {
    return [...this.pods.pods.keys()].slice(0, 8).map(podThing);
  }

  protected get undo(): Offer {
    const { name, resource } = this.request;
    return this.offer(offers.undo(), `kubectl rollout undo ${resource.replace(/s$/, '')}/${name}`);
  }

  protected offer(label: Sentence, line: string): Offer {
    const space = this.owned.namespace === 'default' ? '' : ` -n ${this.owned.namespace}`;
    return {
      label,
      command: { do: 'run', machine: 'laptop', line: `${line}${space}` },
    };
  }
}

/** The spec of the workload that a request is about, as etcd has it now. */
export function storedSpec(
  { context }: Teller,
  { resource, namespace, name }: Request,
): Deployment['spec'] | undefined {
  return (
    context.keys.at(`/registry/${resource}/${namespace}/${name}`, Infinity) as
      | Deployment
      | undefined
  )?.spec;
}

export const isWhole = ({ status }: Workload, wanted: number): boolean =>
  (status?.readyReplicas ?? 0) === wanted && (status?.replicas ?? 0) === wanted;
