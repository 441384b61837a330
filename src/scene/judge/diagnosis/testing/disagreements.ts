// Compares the map, the health line and the problem list of one moment, which must never disagree.
import { sameJson } from '#lib/equality.ts';
import type { Sentence } from '#text/text.ts';
import type { Apps } from '../../../answer-apps.ts';
import { parseRef } from '../../../model/catalog.ts';
import type { Space } from '../../../model/apps/graph.ts';
import { shortMachine } from '../../../record/names.ts';
import type { Problem } from '../problem.ts';

/** Everything in a namespace that the map draws in red. */
function findRedMarks({ nodes, wires }: Space, { rates, dropped }: Apps): string[] {
  const marks: string[] = [];
  for (const node of nodes) {
    if (node.shape === 'card') {
      if (node.health === 'failing' || node.health === 'failed') marks.push(`${node.ref} fails`);
      for (const chip of node.chips) if (chip.isMissing) marks.push(`${chip.ref} is missing`);
    } else if (node.role === 'missing') marks.push(`${node.ref} is missing`);
  }

  for (const { id, kind } of wires) {
    const { sent = 0, failed = 0 } = rates[id] ?? {};
    if (kind === 'broken' || id in dropped || (sent > 0 && failed >= sent / 2))
      marks.push(`${id} is red`);
  }

  return marks;
}

/** A problem of the cluster itself can turn any namespace red. */
function mayExplain({ object, affects, places }: Problem, namespace: string): boolean {
  const refs = [object, ...affects, ...places.map((place) => place.object)];
  return refs.some((ref) => [namespace, ''].includes(parseRef(ref).namespace));
}

const contains = (whole: Sentence, part: Sentence): boolean =>
  sameJson(whole, part) ||
  ('parts' in whole.text && whole.text.parts.some((each) => contains(each, part)));

/** Whether a sentence has the node among its parameters, alone or in a list. */
function namesNode({ params }: Sentence, { object }: Problem): boolean {
  const words = Object.values(params).flatMap((value) => String(value).split(/[^\w.-]+/));
  return words.map(shortMachine).includes(shortMachine(parseRef(object).name));
}

/** The line must name the worst problem, and count the others. */
function reportsProblems({ problems, health }: Apps): boolean {
  const {
    line: [line],
    otherProblems = 0,
    changes,
  } = health;
  if (line === undefined) return false;

  const serious = problems.filter(({ level }) => level !== 'note');
  const isLost = ({ rule }: Problem) => rule === 'node-lost';
  const namedNodes = serious.filter((each) => isLost(each) && namesNode(line, each));
  // While changes are blocked, the control plane comes first in the list, and the requests in the line.
  const named = serious.slice(0, changes === 'fail' ? 2 : 1).find(
    (problem) =>
      problem.rule === 'requests-fail' ||
      namedNodes.includes(problem) ||
      (line.key === 'health.planeDown' &&
        /^Cluster\/\/(etcd|kube-apiserver)$/.test(problem.object)) ||
      // Failing requests are put down to the root, which is one of the problem's facts.
      [problem.headline, ...problem.facts].some((each) => contains(line, each)),
  );
  if (named === undefined) return false;

  // It may name some of the lost nodes, if it counts exactly what it leaves out.
  if (isLost(named)) return otherProblems === serious.length - Math.max(1, namedNodes.length);
  return otherProblems >= new Set(serious.map(({ headline }) => JSON.stringify(headline))).size - 1;
}

/** One line for each disagreement. The cluster must have had time to settle. */
export function findDisagreements(apps: Apps): string[] {
  const { problems, health, spaces } = apps;
  const found: string[] = [];
  const [line] = health.line;
  const isAllClear = line?.key === 'health.well' || line?.key === 'health.wellSoFar';
  const serious = problems.find(({ level }) => level !== 'note');
  const isUnhealthy = health.state === 'degraded' || health.state === 'down';

  if (serious !== undefined && (!isUnhealthy || !reportsProblems(apps)))
    found.push(`the line doesn't report ${serious.rule}`);
  if (isUnhealthy && problems.length === 0) found.push(`${line?.key}, but the list is empty`);
  if (line?.key === 'health.well' && problems.length > 0) found.push('the line hides the notes');
  for (const { rule, isObserved, isRisk } of isAllClear ? problems : [])
    if (isObserved === true || isRisk === true) found.push(`all clear despite ${rule}`);

  for (const space of spaces) {
    const related = problems.filter((problem) => mayExplain(problem, space.name));
    for (const mark of findRedMarks(space, apps)) {
      if (related.length === 0) found.push(`${mark}, but the list has no entry`);
      else if (isAllClear) found.push(`${mark}, but the line is all clear`);
    }
  }

  return found;
}
