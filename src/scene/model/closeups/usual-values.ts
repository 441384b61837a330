// Omits the values that aren't specific to a particular object.
import { isInjected } from '../injected.ts';

/** What kubectl and the API server add to nearly every object of a kind. */
const usualValues = new Set([
  'completionMode: NonIndexed',
  'dnsPolicy: ClusterFirst',
  'enableServiceLinks: true',
  'internalTrafficPolicy: Cluster',
  'ipFamilyPolicy: SingleStack',
  'manualSelector: false',
  'podReplacementPolicy: TerminatingOrFailed',
  'preemptionPolicy: PreemptLowerPriority',
  'priority: 0',
  'progressDeadlineSeconds: 600',
  'protocol: TCP',
  'revisionHistoryLimit: 10',
  'schedulerName: default-scheduler',
  'serviceAccount: default',
  'serviceAccountName: default',
  'sessionAffinity: None',
  'suspend: false',
  'terminationGracePeriodSeconds: 30',
  'terminationMessagePath: /dev/termination-log',
  'terminationMessagePolicy: File',
]);

/** A copy without the defaults, the token volume and the tolerations that every pod gets. */
export function withoutUsual<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.filter((item) => !isInjected(item)).map(withoutUsual);
    return (items.length === 0 ? undefined : items) as T;
  }

  const isUsual = ([key, inner]: [string, unknown]) =>
    (typeof inner !== 'object' && usualValues.has(`${key}: ${String(inner)}`)) ||
    // Drop `Always` only from a pod spec. On a container, it makes it a sidecar.
    (key === 'restartPolicy' && inner === 'Always' && 'containers' in value);
  const entries = Object.entries(value).filter((entry) => !isUsual(entry));
  return Object.fromEntries(entries.map(([key, inner]) => [key, withoutUsual(inner)])) as T;
}
