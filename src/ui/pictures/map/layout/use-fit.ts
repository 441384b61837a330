// Decides when the map may fold, unfold or change its size: for a click, an input, an Undo or another
// window size. Pods that come and go never do that.
import { useMemo, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { Size } from '../../../design/size.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import { useActivity, useFocus, useLesson } from '../../../store/hooks/use-page.ts';
import { usePage, useScene, useStory } from '../../../store/hooks/use-page.ts';
import type { MapContent } from '../content/content.ts';
import { chooseFit, roomIn, sideOf } from './fit.ts';
import { layoutMap } from './layout.ts';
import type { MapLayout } from './plan.ts';

/** What is open. Its facts arrive a moment after the click, and need room too. */
function viewOf({ focus: { subject, folded }, details }: MapContent): string {
  const described = subject.filter((id) => details?.rows[id] !== undefined);
  return [subject, folded, described, details?.layer ?? 'status'].join(' ');
}

/** Beyond this, a row's pods are squares, which need no more room. */
const maxNamedPods = 12;

/** Each pod without an owner is a workload of its own, and more replicas may reserve a line. A lesson's step makes room for every pod. */
function countWorkloads({ rows }: MapContent, isComposed: boolean): number {
  return rows
    .filter((row) => !isSystem(row) && row.kind !== 'unknown')
    .map(({ kind, pods, lines, desired = 0 }) =>
      isComposed || kind === 'unowned'
        ? pods.length + lines.length
        : Math.min(desired, maxNamedPods),
    )
    .reduce((sum, more) => sum + 1 + more, 0);
}

/** After a scale-down, the pods that are leaving still need their places. */
const hasNoExtraPods = ({ rows }: MapContent): boolean =>
  rows.every(({ pods, desired = Infinity }) => pods.length <= desired);

/** `size` is in CSS pixels, and `scale` is the user's own magnification. */
export function useLayoutFor(content: MapContent, size: Size, scale: number): MapLayout {
  const epoch = useScene((scene) => scene.epoch);
  const isStepping = useStory(({ openStory }) => openStory !== undefined);
  const needsControlPlane = useFocus((state) => state.needsControlPlane);
  const isHeldStill = useFocus((state) => state.isHeldStill);
  const isComposed = useLesson(
    ({ phase, lesson }) => phase !== 'list' && (lesson?.task ?? lesson?.incident) === undefined,
  );
  const input = useActivity(({ entries }) => entries.at(-1)?.root);
  const { captureWheel } = usePage().can;
  const isFreePlay = useLesson(({ phase }) => phase === 'list') && captureWheel;
  // The first hop is the request, during which the rows that it adds become known.
  const isPlaying = useStory(
    ({ motion }) =>
      motion?.isOver === false && motion.chapters.length > 0 && motion.hop?.number !== 1,
  );
  const options = { scale, needsControlPlane, isComposed, isFreePlay };

  const { machines, focus } = content;
  const pane = [size.width, size.height, scale, sideOf(content, size.width)];
  const workersOff = machines.filter(({ role, on }) => role === 'worker' && !on);
  const occasion = {
    pane: pane.join(),
    picture: [...pane, epoch, machines.length, focus.only, isComposed].join(' '),
    view: viewOf(content),
    // Roomy pods keep places for the pods of one lost node, and not of more.
    count: countWorkloads(content, isComposed) + Math.max(0, workersOff.length - 1),
    input,
    needsControlPlane,
  };
  const [held, setHeld] = useState(() => ({ ...occasion, fit: chooseFit(content, size, options) }));
  let shown = held.fit;

  const isOtherView = held.view !== occasion.view;
  // A step may show a moment with fewer rows, which is no reason to unfold.
  const startsOver = held.picture !== occasion.picture || (isOtherView && !isStepping);
  const needsRoom = occasion.count > held.count || held.needsControlPlane !== needsControlPlane;
  // Only an input gives room back. The pods would otherwise grow and shrink with an autoscaler.
  const isNewInput = isFreePlay && !isStepping && held.input !== input;
  const mayGrow = isNewInput && occasion.count < held.count && hasNoExtraPods(content);
  if (startsOver || isOtherView || ((needsRoom || mayGrow) && !isHeldStill)) {
    const current = startsOver ? undefined : held.fit;
    // A step shows another moment of the same cluster, which is no reason to start over either.
    const isSamePicture = isStepping
      ? held.pane === occasion.pane
      : held.picture === occasion.picture;
    const fit = chooseFit(content, size, {
      ...options,
      current,
      mayGrow,
      settled: isSamePicture ? held.fit : undefined,
      isPlaying: isStepping || isPlaying,
    });
    const isSame = shallow(fit, startsOver ? held.fit : { ...held.fit, top: fit.top });
    // React finishes this render before it repeats it, so the old fit would be laid out for nothing.
    if (!isSame) shown = fit;
    setHeld({ ...occasion, fit: shown });
  }

  return useMemo(() => layoutMap(content, roomIn(size, shown.zoom), shown), [content, size, shown]);
}
