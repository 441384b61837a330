// What keeps a workload's pod on a lost node.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import { compileNodeTerm, requiredNodes, type NodeMatcher } from '#api/core/node-selector.ts';
import { computeStayMs } from '#api/core/tolerations.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { matchesMap } from '#api/meta/labels.ts';
import { volumeOfClaim } from '../../model/apps/disks.ts';
import { leavesDataBehind } from '../../model/apps/stored-data.ts';
import { shortMachine } from '../../record/names.ts';
import {
  isAlive,
  unschedulableOf,
  type Application,
  type Workload,
} from '../../model/application.ts';
import { factsOf } from '../../model/facts/facts.ts';
import type { Entry } from '../../model/catalog.ts';
import { ofUnschedulable } from './scheduling.ts';
import { quote, sourceOfPod, type Setting } from './setting.ts';

const texts = defineTexts('setting.lost-node', {
  volume: 'Its volume keeps it there.',
  kind: 'A {{kind, kind}} waits for the node, and doesn’t replace a pod there.',
  both: 'Its volume keeps it there, and a StatefulSet would wait for the node on any storage.',
  deleteNode: '{{node}} is off, so it’s safe to delete its Node, which releases the pod.',
  selected: '`{{setting}}` allows no other node.',
  tolerates: 'The pod’s `tolerations` keep it on a lost node.',
  noRoom: 'The scheduler has found no other node for the replacement.',
});

const unreachable = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' } as const;

/** It's a setting only if the user can change something there that helps. */
export type Pin = { readonly reason: Sentence } | { readonly setting: Setting };

type AllowsNoOther = (matches: NodeMatcher | undefined) => boolean;

/** The nodes on which a claim's volume is available. Undefined if that is any node. */
function nodesOfClaim(
  { catalog }: Application,
  namespace: string,
  name = '',
): NodeMatcher | undefined {
  const { required } = volumeOfClaim(catalog, namespace, name)?.object.spec.nodeAffinity ?? {};
  const terms = required?.nodeSelectorTerms.map(compileNodeTerm);
  return terms && ((node, labels) => terms.some((matches) => matches(node, labels)));
}

/** The scheduler's verdict on the replacements, once the lost pods are evicted and it has rejected them all. */
function ofRejectedReplacement({ ref, template, pods }: Workload): Setting | undefined {
  const alive = pods.filter(isAlive);
  const rejections = alive.map(unschedulableOf);
  if (alive[0] === undefined || rejections.includes(undefined)) return undefined;

  const [setting] = ofUnschedulable(
    sourceOfPod(alive[0].object, ref),
    rejections[0]?.message ?? '',
  );

  return { object: ref, field: setting?.field ?? [...template, 'spec'], sentence: texts.noRoom() };
}

/** The field of a pod's template that allows no other node. */
function ofPlacement(workload: Workload, pod: Pod, allowsNoOther: AllowsNoOther) {
  const source = sourceOfPod(pod, workload.ref);
  if (workload.spec.nodeName !== undefined)
    return quote(source, ['spec', 'nodeName'], texts.selected);
  if (!allowsNoOther(requiredNodes(workload.spec))) return undefined;

  const { nodeSelector } = pod.spec;
  return nodeSelector && allowsNoOther((_, labels) => matchesMap(nodeSelector, labels))
    ? quote(source, ['spec', 'nodeSelector'], texts.selected)
    : quote(source, ['spec', 'affinity', 'nodeAffinity'], () =>
        texts.selected({ setting: 'nodeAffinity' }),
      );
}

/** Why nothing takes the place of a pod on a lost node. Undefined if something may. */
export function ofPinnedPod(
  app: Application,
  workload: Workload,
  entry: Entry<Pod>,
): Pin | undefined {
  const { object: pod } = entry;
  const { nodeName = '', volumes = [], tolerations = [] } = pod.spec;
  const { kind, namespace, ref } = workload;
  const node = shortMachine(nodeName);
  // A cloud may add a node, or remove the lost one.
  if (app.infrastructure.machines.some(({ role }) => role === 'cloud')) return undefined;

  const others = app.catalog.list('Node').filter(({ name }) => name !== nodeName);
  const allowsNoOther: AllowsNoOther = (matches) =>
    matches !== undefined &&
    !others.some(({ name, object }) => matches(name, object.metadata.labels ?? {}));
  const hasLocalVolume = volumes.some(
    ({ persistentVolumeClaim: claim }) =>
      claim && allowsNoOther(nodesOfClaim(app, namespace, claim.claimName)),
  );
  if (hasLocalVolume) return { reason: kind === 'StatefulSet' ? texts.both() : texts.volume() };

  const placement = ofPlacement(workload, pod, allowsNoOther);
  if (kind === 'StatefulSet' || kind === 'DaemonSet') {
    // On a node that is only cut off, the old pod would run on beside its namesake.
    const isOff = factsOf(app)
      .node(nodeName)
      .outages.some((each) => each.kind === 'power');
    const needsNode =
      volumes.some((each) => each.hostPath) || leavesDataBehind(app, workload, entry);
    const canMove = kind === 'StatefulSet' && !placement && !needsNode;
    const release = isOff && canMove ? [texts.deleteNode({ node })] : [];
    return { reason: joinSentences([texts.kind({ kind }), ...release]) };
  }

  const toleration =
    computeStayMs([unreachable], tolerations) === Infinity
      ? quote(sourceOfPod(pod, ref), ['spec', 'tolerations'], () => texts.tolerates())
      : undefined;
  const setting = placement ?? toleration ?? ofRejectedReplacement(workload);
  return setting && { setting };
}
