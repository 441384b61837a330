// How long a story waits for more effects, based on the objects that it has touched.
import { isReady, isTerminal } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { valueAt } from '#lib/value-at.ts';
import { secondsToFail } from '../../model/apps/pod-interior.ts';

/** A container may crash just after becoming ready. */
const settledSeconds = 3;
/** Enough for an image pull, or for a provisioner. */
const startSeconds = 45;
const jobSeconds = 180;

/** How long the Job controller waits after this many failed pods. */
const retrySeconds = (failed: number): number =>
  failed === 0 ? 0 : Math.min(5 * 2 ** failed, 360);

function podSeconds(pod: Pod): number {
  const { spec, metadata } = pod;
  if (metadata.deletionTimestamp !== undefined)
    return (metadata.deletionGracePeriodSeconds ?? 0) + settledSeconds;
  if (isTerminal(pod)) return settledSeconds;

  const longest = (name: 'startupProbe' | 'readinessProbe' | 'livenessProbe') =>
    Math.max(0, ...spec.containers.map((container) => secondsToFail(container[name])));
  const liveness = longest('livenessProbe');
  if (!isReady(pod))
    return startSeconds + longest('startupProbe') + Math.max(liveness, longest('readinessProbe'));
  if (liveness > 0) return startSeconds + liveness;

  // A command of the user's own often runs for a while, and then exits.
  const mayExit = spec.containers.some(({ command, args }) => command ?? args);
  return spec.restartPolicy === 'Always' && !mayExit ? settledSeconds : startSeconds;
}

/** The longest that an object in this state can plausibly go without changing. */
export function patienceMs(object: ApiObject): number {
  const read = (...field: string[]) => valueAt(object, field);
  if (object.kind === 'Pod' && 'spec' in object) return 1000 * podSeconds(object as Pod);
  if (object.kind === 'Job' && read('status', 'conditions') === undefined)
    return 1000 * (jobSeconds + retrySeconds(Number(read('status', 'failed') ?? 0)));

  // An autoscaler acts every 15 seconds, on metrics that may be as old.
  if (object.kind === 'HorizontalPodAutoscaler') return 1000 * startSeconds;

  const wantsAddress = object.kind === 'Ingress' || read('spec', 'type') === 'LoadBalancer';
  if (wantsAddress && read('status', 'loadBalancer', 'ingress') === undefined)
    return 1000 * startSeconds;

  const isPending =
    object.metadata.deletionTimestamp !== undefined || read('status', 'phase') === 'Pending';
  const readySeconds = Number(read('spec', 'minReadySeconds')) || 0;
  return 1000 * (isPending ? startSeconds : settledSeconds + readySeconds);
}
