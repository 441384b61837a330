// Shows a step's picture, lights its subject, and opens the terminal where the step needs one.
import { useEffect } from 'react';
import type { Lesson, StepPicture } from '#lesson/lesson.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { findLit, pictureAt } from '#lesson/staging.ts';
import { refOf } from '#scene/apps/catalog.ts';
import type { Thing } from '#scene/story/story.ts';
import { isWide } from '../../design/wide.ts';
import { appsStore, lookInside, showPicture, showSequenceOf } from '../../store/apps-store.ts';
import { scene } from '../../store/scene-store.ts';
import { session } from '../../store/session-client.ts';
import { lightThings, storyStore } from '../../store/story-store.ts';
import { openDrawer } from '../../store/view-store.ts';
import { view } from './lesson-cluster.ts';

/** `index` is undefined while no step is on the card. */
export function useStaging({ steps }: Lesson, index: number | undefined): void {
  useEffect(() => {
    const step = index === undefined ? undefined : steps[index];
    const picture = pictureAt(steps, index ?? -1);
    if (step === undefined || picture === undefined) return undefined;
    if (isWide() && step.solution.some((action) => action.do === 'run' || action.do === 'apply'))
      openDrawer('terminal');
    return direct(picture, step.staging.lit);
  }, [steps, index]);
}

/** Returns a function that ends it. */
function direct(picture: StepPicture, subjects: readonly string[]): () => void {
  let isOver = false;
  let inside: string | undefined;
  const follow = (): void => {
    const things = subjects.flatMap((subject) => findLit(subject, view));
    lightThings(things);
    // The close-up moves on to a pod's replacement, unless the learner has left it.
    const pod = firstPod(things);
    if (picture !== 'inside' || pod === inside || appsStore.getState().inside !== inside) return;
    inside = pod;
    lookInside(pod);
  };
  showPicture(picture === 'machines' || picture === 'sequence' ? 'machines' : 'apps');
  follow();
  if (picture === 'sequence') void findLastStory().then((story) => isOver || showSequenceOf(story));
  const stops = [
    scene.store.subscribe(follow),
    storyStore.subscribe(({ lit }) => lit === undefined && follow()),
  ];
  return () => {
    isOver = true;
    for (const stop of stops) stop();
    lightThings([]);
    showSequenceOf(undefined);
  };
}

function firstPod(things: readonly Thing[]): string | undefined {
  const { podsByThing } = scene.store.getState();
  const pod = things
    .map((thing) => podsByThing.get(thing))
    .find((each) => each !== undefined && each.mark !== 'terminating');
  return pod && refOf('Pod', pod.namespace, pod.name);
}

/** A command that only reads has no story, so this looks further back. */
async function findLastStory() {
  for (const { id: root } of actionsBetween(view.moments, 0, Infinity).toReversed())
    if ((await session.query({ query: 'has-story', root })) === true)
      return session.query({ query: 'story', root });
  return undefined;
}
