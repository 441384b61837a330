// What the map opens for a lesson's step, and which layer it shows.
import type { Records } from '#scene/judge/goals/measure.ts';
import { controlPlaneId, namespaceId, rowOf } from '#scene/draw/map/focus.ts';
import type { Focus, LayerName } from '#scene/draw/map/focus.ts';
import { detailAt } from './controls.ts';
import type { Lesson, LessonStep } from './lesson.ts';
import { findStored, type Stored } from './staging.ts';

/** More open rows than this don't fit above the terminal. */
const maxOpenRows = 2;

const namedBy = ({ staging }: LessonStep): readonly string[] | undefined =>
  staging.opens ?? (staging.lit.length > 0 ? staging.lit : undefined);

/** If a step names nothing, a question looks ahead to its experiment, and any other step looks back. */
function subjectsAt({ steps }: Lesson, index: number): readonly string[] {
  const isQuestion = steps[index]?.ask !== undefined;
  const nearest = isQuestion ? steps.slice(index) : steps.slice(0, index + 1).toReversed();
  return nearest.map(namedBy).find((names) => names !== undefined) ?? [];
}

const layerAt = ({ steps }: Lesson, index: number): LayerName =>
  steps.slice(0, index + 1).findLast(({ staging }) => staging.layer)?.staging.layer ?? 'status';

function isOfControlPlane(subject: string, view: Records): boolean {
  const [start = ''] = subject.split(/[*/]/);
  const masters = [...view.records()].flatMap((record) =>
    record.table === 'machine' && record.role === 'master' ? record.name : [],
  );

  return subject === 'laptop' || (start !== '' && masters.some((name) => name.startsWith(start)));
}

/**
 * The step's focus, for the objects that exist now. A step about Kubernetes' own components keeps
 * its rows closed, because opening them would fold those components.
 */
export function focusAt(lesson: Lesson, index: number, view: Records): Focus {
  const subjects = subjectsAt(lesson, index);
  const layer = layerAt(lesson, index);
  const hasComponents = detailAt(lesson, index) === 'programs';
  if (hasComponents && subjects.some((each) => isOfControlPlane(each, view)))
    return { subject: [controlPlaneId], folded: [], layer };

  const all = [...view.records()].filter(({ table }) => table === 'pod' || table === 'object');
  const named = subjects.flatMap((each) => findStored(each, view));
  const rows = new Set(named.flatMap((each) => rowOf(each, all as Stored[]) ?? []));
  const namespaces = subjects
    .filter((each) => each.startsWith('Namespace/'))
    .map((each) => namespaceId(each.slice('Namespace/'.length)));

  // In any layer but Status, the pods are cards already.
  const isAboutAgent = hasComponents && subjects.some((each) => /^[a-z][^=]*\//.test(each));
  const opensRows = layer === 'status' && !isAboutAgent && rows.size <= maxOpenRows;
  return { subject: [...namespaces, ...(opensRows ? rows : [])], folded: [], layer };
}
