// How much height a step's picture gets when the step opens. Pictures grow within a step, so this
// allows for the tallest state that each kind usually reaches.
import { detailAt, hasCommand } from './controls.ts';
import type { Lesson, MapDetail } from './lesson.ts';
import { excerpt, pictureAt } from './staging.ts';

const mapHeights: Readonly<Record<MapDetail, number>> = {
  hosts: 200,
  agents: 260,
  workers: 305,
  machines: 340,
  programs: 400,
};

/** The other pictures and close-ups, where they differ from `usualHeight`. */
const heights: Readonly<Record<string, number>> = {
  terminal: 0,
  scaling: 360,
  manifest: 370,
  start: 370,
  path: 380,
  timeline: 380,
  election: 400,
  sequence: 400,
};
const usualHeight = 340;
/** A task is mostly typing, and has the player too. This leaves a laptop eight lines. */
const taskHeight = 295;

/** In CSS pixels, at the smallest text size. An ending has the usual one. */
export function pictureHeightAt(lesson: Lesson, index: number): number {
  if (lesson.task !== undefined) return taskHeight;

  const staging = lesson.steps[index]?.staging;
  const picture = pictureAt(lesson.steps, index);
  if (staging === undefined || picture === undefined) return usualHeight;

  const mapHeight = mapHeights[detailAt(lesson, index)];
  const heightOf = (name: string | undefined): number => {
    if (name === undefined) return 0;
    return name === 'machines' ? mapHeight : (heights[name] ?? usualHeight);
  };

  return Math.max(...[picture, staging.reveals, staging.holds?.closeUp].map(heightOf));
}

/** A manifest's height is known in advance, so a phone's card can have what it doesn't need. */
export function manifestHeightAt({ steps, files }: Lesson, index: number): number | undefined {
  const { picture, manifest } = steps[index]?.staging ?? {};
  if (picture !== 'manifest' || manifest === undefined) return undefined;

  const [frameHeight, lineHeight] = [90, 21];
  return frameHeight + lineHeight * excerpt(files[manifest.file] ?? '', manifest.marks).length;
}

/** The tallest picture that has to share the window with a command's output. */
export const tallestAboveCommand = (lesson: Lesson): number =>
  Math.max(
    0,
    ...lesson.steps.map((step, at) => (hasCommand(step) ? pictureHeightAt(lesson, at) : 0)),
  );
