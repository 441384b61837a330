// Shows a step's picture, lights its subject, and opens the terminal where the step needs one.
import { useEffect } from 'react';
import type { Lesson, StepPicture } from '#lesson/lesson.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { findLit, pictureAt } from '#lesson/staging.ts';
import type { Subject } from '#scene/closeups/subject.ts';
import type { Thing } from '#scene/story/story.ts';
import { isWide } from '../../design/wide.ts';
import { lessonView } from './lesson-cluster.ts';
import { usePage } from '../../store/use-page.ts';
import type { Page } from '../../store/page.ts';

/** `index` is undefined while no step is on the card. */
export function useStaging({ steps }: Lesson, index: number | undefined): void {
  const page = usePage();
  useEffect(() => {
    const step = index === undefined ? undefined : steps[index];
    const picture = pictureAt(steps, index ?? -1);
    if (step === undefined || picture === undefined) return undefined;
    if (isWide() && step.solution.some((action) => action.do === 'run' || action.do === 'apply'))
      page.view.openDrawer('terminal');
    const end = direct(page, picture, step.staging.lit);
    if (picture === 'labels') page.apps.showCloseUp(labelsOf(step));
    return end;
  }, [page, steps, index]);
}

/** A step that asks a question has no selector, which would show the answer. */
function labelsOf({ staging, ask }: Lesson['steps'][number]): Subject {
  const labels = ask === undefined ? staging.lit.filter((each) => each.includes('=')) : [];
  return { name: 'labels', namespace: 'default', selector: labels.join() };
}

/** Returns a function that ends it. */
function direct(page: Page, picture: StepPicture, subjects: readonly string[]): () => void {
  let isOver = false;
  let shown: Subject | undefined;
  const follow = (): void => {
    const things = subjects.flatMap((subject) => findLit(subject, lessonView(page)));
    page.story.lightThings(things);
    // The close-up moves on to a pod's replacement, unless the learner has left it.
    const pod = firstPod(page, things);
    const isSame = pod === (shown?.name === 'life' ? shown.pod : undefined);
    if (picture !== 'inside' || isSame || page.apps.state.closeUp !== shown) return;
    shown = pod === undefined ? undefined : { name: 'life', pod };
    page.apps.showCloseUp(shown);
  };
  page.apps.showPicture(picture === 'machines' || picture === 'sequence' ? 'machines' : 'apps');
  follow();
  if (picture === 'sequence')
    page.errors.catch(
      findLastStory(page).then((story) => isOver || page.apps.showSequenceOf(story)),
    );
  const stops = [
    page.scene.subscribe(follow),
    page.story.subscribe(({ lit }) => lit === undefined && follow()),
  ];
  return () => {
    isOver = true;
    for (const stop of stops) stop();
    page.story.lightThings([]);
    page.apps.showSequenceOf(undefined);
  };
}

function firstPod(page: Page, things: readonly Thing[]): string | undefined {
  const { podsByThing } = page.scene.state;
  const pod = things
    .map((thing) => podsByThing.get(thing))
    .find((each) => each !== undefined && each.mark !== 'terminating');
  return pod && `${pod.namespace}/${pod.name}`;
}

/** A command that only reads has no story, so this looks further back. */
async function findLastStory(page: Page) {
  for (const { id: root } of actionsBetween(page.run.state.moments, 0, Infinity).toReversed())
    if ((await page.session.query({ query: 'has-story', root })) === true)
      return page.session.query({ query: 'story', root });
  return undefined;
}
