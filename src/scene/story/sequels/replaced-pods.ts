// A StatefulSet or DaemonSet gets a new version. It has no ReplicaSets: its controller deletes an
// old pod and creates a new one in its place.
import type { StatefulSet } from '#api/generated/apps-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { shortPod } from '../names.ts';
import { podThing } from '../story.ts';
import { text } from '../teller.ts';
import { WorkloadSequel, type Workload } from './workload.ts';

export class ReplacedPods extends WorkloadSequel {
  readonly title = text('title.rollout', { name: this.request.name });
  readonly beats = ['replace', 'choose', 'run', 'report', 'replace-rest'];
  override readonly askKey = 'ask.template';
  override readonly answerKey = 'record.changed';
  override readonly answerWord = 'changed';
  override readonly storedKey = 'rollout.stored';

  /** The steps follow the pods that are stored. */
  protected decided(): void {}

  override changed(event: TraceEvent, change: ObjectChange): void {
    super.changed(event, change);
    const { parts, before, after } = change;
    const pod = `${parts.namespace}/${parts.name}`;
    const isLeaving =
      before?.metadata?.deletionTimestamp === undefined &&
      after?.metadata?.deletionTimestamp !== undefined;
    if (
      parts.resource !== 'pods' ||
      !isLeaving ||
      !this.owned.oldPods.has(pod) ||
      this.controllers === ''
    )
      return;
    const [beat, key] = this.teller.has('report.ready')
      ? ['replace-rest', 'replace.next']
      : ['replace', 'replace.first'];
    const params = { kind: this.request.kind, pod: shortPod(pod) };
    if (this.teller.once(key))
      this.control(event, beat, key, params, 'fewer-pods', { count: 1 }, [podThing(pod)]);
  }

  protected judge(event: TraceEvent, workload: Workload): void {
    const { teller, request } = this;
    const { type, rollingUpdate } = (workload as StatefulSet).spec?.updateStrategy ?? {};
    if (type === 'OnDelete') return teller.finish('replace-on-delete');
    const { status = {} } = workload;
    const wanted = status.desiredNumberScheduled ?? this.wanted;
    const held = Math.min(wanted, rollingUpdate?.partition ?? 0);
    const updated = status.updatedNumberScheduled ?? status.updatedReplicas ?? 0;
    if (updated < wanted - held || (status.numberReady ?? status.readyReplicas ?? 0) < wanted)
      return;
    if (held > 0) return teller.finish('replace-partition', { partition: held });
    if (updated > 0)
      teller.tell(event, 'replace-rest', 'replace.done', { count: updated }, [
        this.controllers,
        ...this.podThings,
      ]);
    teller.finish(`replace-${request.resource}`, {}, this.undo);
  }

  protected override stuck(): void {
    this.teller.fail(
      'replace-stuck',
      { context: this.request.kind, pod: this.pods.followedName },
      this.undo,
    );
  }
}
