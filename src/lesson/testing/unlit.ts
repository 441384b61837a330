// Finds the subjects that a lesson highlights, but that the step's picture doesn't draw either
// before or after the step.
import type { AppGraph, Card } from '#scene/model/apps/graph.ts';
import type { KeyMomentQuery } from '#scene/key-moment.ts';
import { objectElementId, type ElementId } from '#scene/tell/story/story.ts';
import type { Lesson, LessonStep, StepPicture } from '../lesson.ts';
import { findCloseUp, findLit, lanesAt, needsNoSubject, pictureAt } from '../staging.ts';
import type { HeadlessPage } from './headless-page.ts';

const storyLagMs = 3000;

/** The objects that Machines draws as a row or a line. */
const onMap = /^object:(Deployment|StatefulSet|DaemonSet|Job|CronJob|Service)\//;

const partsOf = ({ sets, runs, chips, fence }: Card) => [
  ...sets.flatMap(({ pods }) => pods),
  ...runs,
  ...chips,
  ...(fence?.policies ?? []),
];

/** System namespaces are collapsed. */
function drawnInApps({ spaces }: AppGraph): readonly ElementId[] {
  return spaces
    .filter(({ isSystem }) => !isSystem)
    .flatMap(({ nodes, unused }) => [
      ...nodes,
      ...unused,
      ...nodes.flatMap((node) => (node.shape === 'card' ? partsOf(node) : [])),
    ])
    .map(({ ref }) =>
      ref.startsWith('Pod/') ? ref.replace('Pod/', 'pod:') : objectElementId(ref),
    );
}

function isDrawn(
  subject: string,
  step: LessonStep,
  picture: StepPicture | undefined,
  page: HeadlessPage,
): boolean {
  const elementIds = findLit(subject, page);
  if (picture === 'apps')
    return drawnInApps(page.apps).some((elementId) => elementIds.includes(elementId));
  if (picture === 'timeline') return elementIds.length > 0;
  if (picture === 'inside' || picture === 'labels')
    return elementIds.some((elementId) => elementId.startsWith('pod:'));
  if (picture !== undefined && findCloseUp(picture, step, page) !== undefined)
    return elementIds.length > 0;
  return (
    (picture === 'machines' || picture === 'terminal') &&
    elementIds.some(
      (elementId) => !elementId.startsWith(objectElementId('')) || onMap.test(elementId),
    )
  );
}

/** The lanes that the step names, but that the timeline has nothing to draw for. */
function findEmptyLanes(lanes: readonly string[] = [], page: HeadlessPage): readonly string[] {
  return lanes.filter((name) => {
    const { requests = [], groups = [] } = page.timeline([name]) ?? {};
    return requests.length + groups.length === 0;
  });
}

function hasCloseUp(picture: StepPicture, step: LessonStep, page: HeadlessPage): boolean {
  const subject = findCloseUp(picture, step, page);
  if (subject?.name === 'overview') return page.overview(subject.of)?.diagram !== undefined;
  return subject !== undefined && page.closeUp(subject) !== undefined;
}

/** Pass `onStep` to `play`. Afterward, `unlit` contains the findings. */
export function watchLit({ steps }: Lesson) {
  const unlit: string[] = [];
  let before: readonly string[] = [];
  let startMs = 0;
  const held = new Map<string, KeyMomentQuery>();
  const drawnAt = (index: number, page: HeadlessPage) =>
    steps[index]?.staging.lit.filter((subject) =>
      isDrawn(subject, steps[index] as LessonStep, pictureAt(steps, index), page),
    ) ?? [];

  const onStep = (step: LessonStep, page: HeadlessPage): void => {
    const index = steps.indexOf(step);
    const { lit, holds, reveals } = step.staging;
    const picture = pictureAt(steps, index);
    if (reveals !== undefined && !isRevealed(reveals, step, page))
      unlit.push(`${step.id}: the solution leaves no ${reveals} to reveal`);
    if (picture === 'details' && !hasCloseUp(picture, step, page))
      unlit.push(`${step.id}: the solution leaves no details to show`);
    if (picture === 'timeline' || reveals === 'timeline')
      for (const name of findEmptyLanes(lanesAt(steps, index), page))
        unlit.push(`${step.id}: the timeline has no lane ${name}`);

    const revealed = lit.filter((subject) => isDrawn(subject, step, reveals, page));
    const drawn = [...before, ...drawnAt(index, page), ...revealed];
    for (const subject of lit)
      if (!drawn.includes(subject)) unlit.push(`${step.id}: the picture has no ${subject}`);
    if (step.checks.length > 0 && needsNoSubject(picture)) {
      const model = page.closeUp({ name: picture });
      if (model === undefined || (model.name === 'write' && !model.isCommitted))
        unlit.push(`${step.id}: the solution leaves no ${picture} to show`);
    }

    if (holds !== undefined)
      held.set(step.id, { ...holds, fromMs: step.cluster ? 0 : startMs, toMs: page.nowMs });
    startMs = page.nowMs;
    // A story lags behind the goals, so check the key moments after the last step that uses the
    // cluster.
    if (index === steps.length - 1 || steps[index + 1]?.cluster !== undefined) {
      page.pass(storyLagMs, () => false);
      for (const [id, query] of held)
        if (page.keyMoment(query) === undefined)
          unlit.push(`${id}: the solution leaves no ${query.closeUp} to hold`);
      held.clear();
    }

    before = drawnAt(index + 1, page);
  };

  return { onStep, unlit };
}

function isRevealed(picture: StepPicture, step: LessonStep, page: HeadlessPage): boolean {
  if (picture === 'apps')
    return step.staging.lit.every((each) => isDrawn(each, step, picture, page));
  return picture === 'timeline' || hasCloseUp(picture, step, page);
}
