// The overviews of the active scheduler and controller manager. A standby shows the Lease instead.
import { defineTexts } from '#text/text.ts';
import { first } from '#lib/order.ts';
import { choiceModel, type ChoiceModel } from '../../model/closeups/control-plane/choice.ts';
import { computeGaps, type Gap } from '../../record/gaps.ts';
import { shortMachine } from '../../record/names.ts';
import type { PodRecord } from '../../record/records.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Block, Fan, Overview, Sources, Spoke } from './model.ts';
import { chips, fanTable } from './blocks.ts';
import { podBox } from './boxes.ts';
import { podsOn, preferApps } from './examples.ts';
import { common } from './texts.ts';
import { sumOf } from '../../record/request-counts.ts';

const texts = defineTexts('overview.leader', {
  waiting: 'Waiting for a node',
  unscheduled: 'Waiting pods',
  nodes: 'Nodes',
  last: 'Decision for',
  verdicts: 'Filtered, then scored',
  score: 'score {{score}}',
  chosen: 'score {{score}}, chosen',
  only: 'the only candidate',
  tainted: 'ruled out by a taint',
  placed: 'Assigned to',
  pod: 'Pod',
  behind: 'Workloads to adjust',
  loops: 'Control loop',
  compares: 'Pods: current of desired',
  controller: '{{kind}} controller',
});

const maxRows = 6;
const maxCandidates = 20;

function verdictsOf({ feasible, refused }: ChoiceModel): readonly Spoke[] {
  const scored = feasible.map(({ name, scores, isChosen }): Spoke => {
    const score = sumOf(scores, Number);
    if (!isChosen) return { label: name, note: texts.score({ score }) };

    return {
      label: name,
      note: feasible.length > 1 ? texts.chosen({ score }) : texts.only(),
      look: 'accent',
      tone: 'accent',
    };
  });
  const filtered = refused.map(({ nodes, plugin, reason }): Spoke => ({
    label: nodes.shown.join(', ') + (nodes.more > 0 ? ` +${nodes.more}` : ''),
    note: plugin === 'TaintToleration' ? texts.tainted() : reason,
    look: feasible.length === 0 ? 'bad' : 'pending',
    tone: 'none',
  }));

  return [...scored, ...filtered];
}

function findChoice(snapshot: Snapshot): { pod: PodRecord; choice: ChoiceModel } | undefined {
  const pods = snapshot
    .records('pod')
    .reverse()
    .sort((a, b) => snapshot.ranking.compare(a, b) || b.createdMs - a.createdMs);

  for (const pod of preferApps(pods).slice(0, maxCandidates)) {
    const choice = choiceModel(snapshot, { name: 'choice', pod: `${pod.namespace}/${pod.name}` });
    if (choice !== undefined) return { pod, choice };
  }

  return undefined;
}

/** The scores from before a boot snapshot aren't recorded, but their results are. */
function placementsOf(snapshot: Snapshot): Block[] {
  const pods = snapshot.records('pod').filter(({ node, isStatic }) => node !== '' && !isStatic);
  const fans = preferApps(pods)
    .toSorted(snapshot.ranking.compare)
    .slice(0, maxRows)
    .map((pod) => ({
      from: podBox(pod),
      to: [{ label: shortMachine(pod.node), id: `machine:${pod.node}` }],
    }));

  return fanTable(texts.pod(), texts.placed(), fans);
}

export function schedulerOverview({ shown }: Sources): Overview {
  const waiting = podsOn(shown, '').filter(({ mark }) => mark === 'pending');
  const last = findChoice(shown);

  const blocks = waiting.length > 0 ? [chips(texts.waiting(), waiting.map(podBox), 3)] : [];
  const fan = last && { from: podBox(last.pod), to: verdictsOf(last.choice) };
  blocks.push(...(fan ? fanTable(texts.last(), texts.verdicts(), [fan]) : placementsOf(shown)));

  return {
    example: last && { name: 'choice', pod: last.choice.pod.key },
    facts: [
      { label: texts.unscheduled(), value: String(waiting.length) },
      { label: texts.nodes(), value: String(shown.records('node').length) },
    ],
    diagram: { name: 'scheduler', blocks },
  };
}

const isOpen = ({ wanted, present, isRolling }: Gap): boolean => wanted !== present || isRolling;

export function controllersOverview({ shown }: Sources): Overview {
  const pods = shown.records('pod');
  const all = computeGaps(shown.records('object'), pods).filter(
    ({ object, wanted, present }) => object.owner === null || wanted + present > 0,
  );
  const changedMs = ({ object: { resource, namespace, name } }: Gap) =>
    shown.versionsOf(`/registry/${resource}/${namespace}/${name}`).at(-1)?.atMs ?? 0;
  const ownedBy = ({ object }: Gap) => all.filter((each) => each.object.owner?.uid === object.uid);

  // A Deployment's ReplicaSets follow it, since one loop hands its work to the next.
  const gaps = all
    .filter(({ object }) => object.owner?.kind !== 'Deployment')
    .sort((a, b) => shown.ranking.compare(a.object, b.object) || changedMs(b) - changedMs(a))
    .map((gap) => [gap, ...ownedBy(gap)])
    .sort(first((family) => family.some(isOpen)))
    .flat();
  const fans = gaps.slice(0, maxRows).map((gap): Fan => {
    const { object, wanted, present } = gap;
    const owners = [gap, ...ownedBy(gap)].map((each) => each.object.uid);
    const difference = wanted > present ? `+${wanted - present}` : `−${present - wanted}`;
    return {
      from: { label: texts.controller({ kind: object.kind }) },
      to: [
        {
          label: object.name,
          note: common.share({ count: present, all: wanted }),
          id: object.id,
          pod: pods.find(({ owner }) => owners.includes(owner?.uid ?? ''))?.id,
          look: isOpen(gap) ? 'pending' : 'filled',
          tone: isOpen(gap) ? 'accent' : undefined,
          line: wanted === present || gap.isRolling ? undefined : difference,
        },
      ],
    };
  });

  const open = gaps.filter(isOpen).length;
  return {
    facts: [{ label: texts.behind(), value: open > 0 ? String(open) : common.none() }],
    diagram: {
      name: 'controllers',
      blocks: fanTable(texts.loops(), texts.compares(), fans, gaps.length),
    },
  };
}
