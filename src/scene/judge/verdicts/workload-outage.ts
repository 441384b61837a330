// What a workload without a serving pod is waiting for. It predicts only what the facts prove: an
// eviction needs a running timer, and `untilNode` a reason why no other node can take the pod.
import type { Pod } from '#api/generated/core-v1.ts';
import { hasEnded, isAlive, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { podVerdict } from '../../model/facts/verdicts.ts';
import { recordOf } from '../../model/facts/workload-state.ts';
import { ofPinnedPod, type Pin } from '../settings/lost-node.ts';

/** Worst first. Only a pod that is a workload by itself can be gone. */
export const outageKinds = [
  'gone',
  'goneSoon',
  'untilNode',
  'untilControlPlane',
  'evictedIn',
  'down',
  'starting',
] as const;

export interface WorkloadOutage {
  readonly kind: (typeof outageKinds)[number];
  /** For `untilNode`: any one of these nodes will do, and why no other will. */
  readonly nodes?: readonly string[];
  readonly pin?: Pin | undefined;
}

export const nodeOf = ({ object }: Entry<Pod>): string => object.spec.nodeName ?? '';

/** Why none of these pods on lost nodes is replaced. Undefined if one may be. */
export function findPin(app: Application, workload: Workload, lost: readonly Entry<Pod>[]) {
  const pins = lost.map((pod) => ofPinnedPod(app, workload, pod));
  return workload.kind === 'Pod' || pins.includes(undefined) ? undefined : pins[0];
}

export function findOutage(app: Application, workload: Workload): WorkloadOutage {
  const facts = factsOf(app);
  const pods = workload.pods.filter((pod) => !hasEnded(pod));
  const lost = pods.filter((pod) => facts.hasOutage(nodeOf(pod)));
  const elsewhere = pods.filter((pod) => isAlive(pod) && nodeOf(pod) !== '' && !lost.includes(pod));
  if (workload.kind === 'Pod' && !pods.some(isAlive)) return { kind: 'gone' };

  const isStopped = facts.etcd.state !== 'electing' && !facts.storesWrites;
  const lacksApi =
    isStopped || elsewhere.some((pod) => facts.obstaclesToApi(nodeOf(pod)).length > 0);
  // A running pod serves again once its node is connected, and a kubelet restarts a container by itself.
  const canRecover = (pod: Entry<Pod>) =>
    ['ready', 'running', 'exited', 'failing'].includes(podVerdict(recordOf(app, pod)));
  if (lacksApi && !pods.some(canRecover)) return { kind: 'untilControlPlane' };

  const isBooting = lost.some((pod) => facts.node(nodeOf(pod)).outages[0]?.kind === 'boot');
  if (elsewhere.some((pod) => podVerdict(recordOf(app, pod)) === 'creating'))
    return { kind: 'starting' };
  if (isBooting || elsewhere.length > 0 || lost.length === 0) return { kind: 'down' };

  const pin = findPin(app, workload, lost);
  if (pin !== undefined) return { kind: 'untilNode', nodes: [...new Set(lost.map(nodeOf))], pin };

  if (!lost.some(({ namespace, name }) => facts.timer('toleration', `${namespace}/${name}`)))
    return { kind: 'down' };
  return { kind: workload.kind === 'Pod' ? 'goneSoon' : 'evictedIn' };
}
