// A new HorizontalPodAutoscaler: its controller reads the metrics, computes a number of pods, and
// sets it.
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { refOf } from '../../apps/catalog.ts';
import { objectThing } from '../story.ts';
import { Awaited } from './awaited.ts';
import type { Subject } from '../../closeups/subject.ts';

export class NewAutoscaler extends Awaited<HorizontalPodAutoscaler> {
  readonly beats = ['measure', 'compute'];

  override closeUpFor(): Subject | undefined {
    return { name: 'scaling', ref: this.ref };
  }

  protected updated(event: TraceEvent, { spec, status }: HorizontalPodAutoscaler): void {
    if (spec === undefined || status?.conditions === undefined) return;
    const { conditions, currentReplicas: from = 0, desiredReplicas: to } = status;
    const { kind, name } = spec.scaleTargetRef;
    const lit = [
      this.leading('kube-controller-manager'),
      this.thing,
      objectThing(refOf(kind, this.request.namespace, name)),
    ];
    const tellOnce = (beat: string, key: string, params = {}) =>
      this.teller.once(key) && this.teller.tell(event, beat, key, params, lit);
    const reasonOf = (type: string) => conditions.find((each) => each.type === type)?.reason;

    if (!isConditionTrue(conditions, 'ScalingActive')) {
      if (reasonOf('ScalingActive') === 'ScalingDisabled')
        this.teller.finish('autoscaler-off', { name });
      else if (reasonOf('AbleToScale') === 'SucceededRescale')
        tellOnce('measure', 'autoscaler.range', { name, from, to });
      else if (reasonOf('ScalingActive') !== undefined)
        tellOnce('measure', 'autoscaler.no-metrics', { name });
      return;
    }
    const [metric, ...others] = spec.metrics ?? [];
    const target = metric?.resource?.target.averageUtilization;
    const used = status.currentMetrics?.[0]?.resource?.current.averageUtilization;
    if (target === undefined || used === undefined || others.length > 0)
      tellOnce('measure', 'autoscaler.read', { name });
    else
      tellOnce('measure', 'autoscaler.used', {
        name,
        used,
        target,
        resource: metric?.resource?.name ?? '',
      });

    const limit = isConditionTrue(conditions, 'ScalingLimited')
      ? reasonOf('ScalingLimited')
      : undefined;
    if (to !== from) tellOnce('compute', 'autoscaler.scales', { name, from, to });
    else if (reasonOf('AbleToScale') === 'ScaleDownStabilized')
      tellOnce('compute', 'autoscaler.holds', { count: from });
    else if (limit === 'TooManyReplicas') tellOnce('compute', 'autoscaler.most', { count: from });
    else
      tellOnce('compute', limit === 'TooFewReplicas' ? 'autoscaler.least' : 'autoscaler.fits', {
        count: from,
      });
    this.teller.finish('autoscaler');
  }
}
