// Tells the map what the latest input needs room for, and sets its view while a story is open.
import type { ChosenFocus } from '#scene/draw/map/choose-focus.ts';
import { controlPlaneId } from '#scene/draw/map/focus.ts';
import type { StoryState } from '../mirror/story-store.ts';
import type { EventId } from '../base/types.ts';
import type { Stores } from './stores.ts';

const controlPlanePart = /^part:.*\/(etcd|kube-(apiserver|scheduler|controller-manager))$/;

const rootOf = ({ openStory }: StoryState) => openStory?.story.root;

/** A lesson's steps and an embed's author have chosen their picture. Tasks and incidents haven't. */
function isDirected({ address, lesson }: Stores): boolean {
  const { phase, lesson: open } = lesson.state;
  const isTaught = phase !== 'list' && (open?.task ?? open?.incident) === undefined;
  return isTaught || address.embed !== undefined;
}

function makeRoom({ focus, scene, story }: Stores, chosen: ChosenFocus): void {
  const { machines, faults } = scene.state;
  const hasFault = faults.size > 0 || [...machines.values()].some(({ on }) => !on);
  const isStepping = story.state.openStory !== undefined;

  // Once all is well again, new workloads come before the control plane's details.
  if (chosen.subject.includes(controlPlaneId)) focus.setNeedsControlPlane(true);
  else if (chosen.change === 'creation' && !hasFault && !isStepping)
    focus.setNeedsControlPlane(false);
  focus.setChangedRows(chosen.rows);
}

/** A manifest's objects are written one by one. The map waits for the last, so that it moves once. */
function followInputs(page: Stores): void {
  const { story, session, errors } = page;
  let awaited: EventId | undefined;

  const ask = async (): Promise<void> => {
    const root = awaited;
    if (root === undefined) return;

    const chosen = await session.query({ query: 'focus', of: root });
    if (root !== awaited || chosen?.isFinal !== true) return;

    awaited = undefined;
    makeRoom(page, chosen);
  };

  story.subscribe(({ motion }, before) => {
    if (motion?.root !== before.motion?.root) {
      awaited = motion?.root;
      page.focus.setChangedRows([]);
    }

    if (motion !== before.motion) errors.catch(ask());
  });
  session.onOutput(({ kind }) => kind === 'exit' && errors.catch(ask()));
}

function followSteps(page: Stores): void {
  const { focus, story, session, errors } = page;
  let shown: EventId | undefined;

  // A story that opens with its command has written nothing yet, so a later step asks again.
  const showView = async (root: EventId): Promise<void> => {
    const chosen = await session.query({ query: 'focus', of: root });
    if (chosen === undefined || root === shown || root !== rootOf(story.state)) return;

    shown = root;
    if (chosen.subject.includes(controlPlaneId)) focus.setNeedsControlPlane(true);

    // Closed rows already show pods that come and go.
    const needsCards = chosen.layer !== 'status' || chosen.change === 'rollout';
    if (needsCards && !isDirected(page)) focus.showForNow(chosen);
  };

  story.subscribe((now, before) => {
    const root = rootOf(now);
    if (root !== rootOf(before)) {
      shown = undefined;
      focus.restore();
    }

    if (root === undefined || now.highlighted === before.highlighted) return;
    if ([...(now.highlighted ?? [])].some((id) => controlPlanePart.test(id)))
      focus.setNeedsControlPlane(true);
    if (root !== shown) errors.catch(showView(root));
  });
}

export function followWork(page: Stores): void {
  const { focus, run, lesson } = page;
  followInputs(page);
  followSteps(page);

  // Undo starts the same cluster again, and keeps the focus.
  run.subscribe(({ run: now }, { run: before }) => {
    const isOther = now?.seed !== before?.seed || now?.preset !== before?.preset;
    // A lesson's step may have set its focus before its cluster arrives.
    if (isOther && lesson.state.step === undefined) focus.reset();
  });
  lesson.subscribe((now, before) => now.lesson?.id !== before.lesson?.id && focus.reset());
}
