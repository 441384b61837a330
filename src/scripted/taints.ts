// Says which of a figure's workloads tolerate a worker's taint. A story follows only one of them.
import { defineTexts, type Sentence } from '#text/text.ts';
import { toleratesTaint } from '#api/core/tolerations.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { blockingTaints, shortTaint } from '#scene/model/closeups/match/nodes.ts';
import { shortList, shortMachine } from '#scene/record/names.ts';

const texts = defineTexts('figureTaint', {
  some: "Pods of {{tolerant, and}} tolerate the taint {{taint}} on {{node}}, and pods of {{others, and}} don't.",
  all: 'Pods of {{tolerant, and}} tolerate the taint {{taint}} on {{node}}.',
  none: "Pods of {{others, and}} don't tolerate the taint {{taint}}, so the scheduler keeps them off {{node}}.",
});

/** Kubernetes' own taints are about a node's role or its health. Takes a key, or a whole taint. */
export const isAuthorsTaint = (taint: string): boolean =>
  !/^node(-role|\.cloudprovider)?\.kubernetes\.io\//.test(taint);

interface Drawn {
  readonly name: string;
  readonly pods: readonly { readonly uid: string; readonly node: string }[];
}

/** About the first taint that the author has set. `objects` has the Nodes and the Pods. */
export function describeTolerations(
  objects: readonly ApiObject[],
  workloads: readonly Drawn[],
): Sentence | undefined {
  const [found] = (objects.filter(({ kind }) => kind === 'Node') as Node[]).flatMap((node) =>
    blockingTaints(node, [])
      .filter(({ key }) => isAuthorsTaint(key))
      .map((taint) => ({ taint, node: shortMachine(node.metadata.name) })),
  );
  if (found === undefined) return undefined;

  const tolerates = ({ uid }: Drawn['pods'][number]) => {
    const pod = objects.find(({ metadata }) => metadata.uid === uid) as Pod | undefined;
    return pod?.spec.tolerations?.some((each) => toleratesTaint(each, found.taint)) === true;
  };

  const namesOf = (isTolerant: boolean) =>
    workloads
      .filter(({ pods }) => pods.length > 0 && pods.every((pod) => tolerates(pod) === isTolerant))
      .map(({ name }) => name);

  const [tolerant, others] = [namesOf(true), namesOf(false)];
  const params = {
    taint: shortTaint(found.taint),
    node: found.node,
    tolerant: shortList(tolerant),
    others: shortList(others),
  };
  if (tolerant.length > 0) return (others.length > 0 ? texts.some : texts.all)(params);

  // A pod stays where it was before a NoSchedule taint, and `nodeName` bypasses the scheduler.
  const isOnNode = workloads.some(({ pods }) =>
    pods.some(({ node }) => shortMachine(node) === found.node),
  );

  return others.length > 0 && !isOnNode ? texts.none(params) : undefined;
}
