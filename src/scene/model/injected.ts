// Recognizes what admission has added to a pod, and its author never wrote.
import { valueAt } from '#lib/value-at.ts';

/** Admission appends these to a pod's lists: the token's volume and mount, and two tolerations. */
export const isInjected = (item: unknown): boolean =>
  String(valueAt(item, ['name'])).startsWith('kube-api-access-') ||
  (valueAt(item, ['tolerationSeconds']) === 300 &&
    String(valueAt(item, ['key'])).startsWith('node.kubernetes.io/'));
