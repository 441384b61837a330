// Warns about a copied manifest whose labels weren't changed. It can meet a step's goals, because
// each controller only manages the pods that it owns.
import { defineTexts } from '#text/text.ts';
import { sameData } from '#scene/record/diff.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { Remark } from './remark.ts';

const texts = defineTexts('tutor', {
  overlap: 'The `{{name}}` and `{{other}}` pods have the same labels, so their selectors overlap.',
  overlapDetail: 'A Service for one would also send traffic to the other.',
});

/** Compares the Deployment pods created since `sinceMs` with those of other Deployments. */
export function findOverlap(view: Records, sinceMs: number): Remark | undefined {
  const allPods = [...view.records()].filter((record) => record.table === 'pod');
  const pods = allPods.flatMap((pod) => {
    if (pod.owner?.kind !== 'ReplicaSet' || pod.mark === 'terminating') return [];

    const { 'pod-template-hash': hash, ...labels } = pod.labels;
    return { ...pod, labels, workload: pod.owner.name.replace(`-${hash}`, '') };
  });
  // Creation timestamps are rounded down to the second.
  const created = pods.filter((pod) => pod.createdMs > sinceMs - 1000);
  for (const { namespace, labels, workload } of created) {
    const other = pods.find(
      (pod) =>
        pod.namespace === namespace && pod.workload !== workload && sameData(pod.labels, labels),
    )?.workload;
    if (other !== undefined)
      return { sentence: texts.overlap({ name: workload, other }), detail: texts.overlapDetail() };
  }

  return undefined;
}
