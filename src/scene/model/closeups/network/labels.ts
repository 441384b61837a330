// The labels close-up: the pods in a namespace, and which of them a selector matches.
import type { Pod } from '#api/generated/core-v1.ts';
import { matchesSelector, parseSelector } from '#api/meta/labels.ts';
import { truncate, podTile, type Truncated, type PodTile } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';

/** `selector` uses the syntax of `kubectl get -l`. */
export interface LabelsSubject {
  readonly name: 'labels';
  readonly namespace: string;
  readonly selector: string;
}

export interface LabelledPod {
  readonly pod: PodTile;
  /**
   * `text` is `key=value`. `isAskedFor` means that the selector includes this label and it matches.
   */
  readonly labels: readonly { readonly text: string; readonly isAskedFor: boolean }[];
  readonly isFound: boolean;
}

/**
 * The pods of a namespace, tested against a selector. `found` of `total` match it. As in a list
 * request, finished and terminating pods count too.
 */
export interface LabelsModel {
  readonly name: 'labels';
  /** '' matches every pod. */
  readonly selector: string;
  readonly found: number;
  readonly total: number;
  readonly pods: Truncated<LabelledPod>;
}

const maxPods = 8;
/** Controllers add these for their own bookkeeping. */
const ownLabels = /^(pod-template-|controller-revision-|.*controller-uid$|.*\/pod-(name|index)$)/;

/** Returns undefined if the selector cannot be parsed. */
export function labelsModel(
  snapshot: Snapshot,
  { namespace, selector: text }: LabelsSubject,
): LabelsModel | undefined {
  const { selector } = parseSelector(text);
  if (selector === undefined) return undefined;

  const pods = snapshot.list<Pod>('Pod', namespace).map((pod): LabelledPod => {
    const labels = Object.entries(pod.metadata.labels ?? {}).flatMap(([key, value]) => {
      const asking = selector.filter((requirement) => requirement.key === key);
      if (asking.length === 0 && ownLabels.test(key)) return [];

      const isAskedFor = asking.length > 0 && matchesSelector(asking, { [key]: value });
      return { text: `${key}=${value}`, isAskedFor };
    });
    const isFound = matchesSelector(selector, pod.metadata.labels);
    return { pod: podTile(snapshot, pod), labels, isFound };
  });

  return {
    name: 'labels',
    selector: text,
    found: pods.filter(({ isFound }) => isFound).length,
    total: pods.length,
    pods: truncate(pods, maxPods),
  };
}
