// The states of nodes and namespaces.
import { defineTexts } from '#text/text.ts';
import { isAlive } from '../../../model/application.ts';
import { fitLines } from '../../../model/closeups/annotated.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortMachine } from '../../../record/names.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.cluster', {
  open: 'Node {{name}} is Ready and schedulable.',
  cordoned: "Node {{name}} is cordoned, so the scheduler won't put ordinary pods on it.",
  tainted: 'The scheduler gives {{name}} only pods that tolerate the taint `{{taint}}`.',
  aboutPods: "The node's **kubelet** is responsible for {{count, pod|pods}}.",
  workloads: 'Namespace {{name}} has {{count, workload|workloads}}.',
});

export const nodeState: DescribeState<'Node'> = (entry, snapshot) => {
  const { spec, status } = entry.object;
  if (status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True') return undefined;

  const name = shortMachine(entry.name);
  const taint = spec?.taints?.find(({ effect }) => effect !== 'PreferNoSchedule');
  let sentence = taint ? texts.tainted({ name, taint: taint.key }) : texts.open({ name });
  if (spec?.unschedulable) sentence = texts.cordoned({ name });

  const pods = snapshot
    .application()
    .catalog.list('Pod')
    .filter((pod) => isAlive(pod) && pod.object.spec.nodeName === entry.name);
  const lines = pods.map((pod) => ({ text: `${pod.namespace}/${pod.name}` }));
  return {
    sentence,
    about: texts.aboutPods({ count: pods.length }),
    closeUp: { name: 'annotated', title: { kind: 'Node', name }, ...fitLines(lines, 12) },
  };
};

export const namespaceState: DescribeState<'Namespace'> = ({ name }, snapshot) => {
  const objects = snapshot
    .application()
    .workloadsIn(name)
    .map(({ ref }) => ({ ref, uses: [] }));
  if (objects.length === 0) return undefined;
  return {
    sentence: texts.workloads({ name, count: objects.length }),
    about: kindTerms.Namespace(),
    closeUp: { name: 'match', objects },
  };
};
