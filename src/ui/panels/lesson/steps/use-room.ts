// Decides whether a lesson's terminal fits below its picture in this window.
import { useLayoutEffect } from 'react';
import type { Lesson } from '#lesson/lesson.ts';
import { tallestAboveCommand } from '#lesson/picture-height.ts';
import { useMediaQuery } from '../../../design/media.ts';
import { usePage, useView } from '../../../store/hooks/use-page.ts';

/** In pixels: the top bar, the caption and the page's margin. */
const frameHeight = 94;

/** The height of the terminal's pane with this many lines, in pixels. */
export const terminalHeight = (lines: number): number => 56 + lines * 19.5;

/** How much larger `?projector` makes the picture and the terminal. */
export const useZoom = (): number => useView(({ isProjector }) => (isProjector ? 1.25 : 1));

/** If any command would get under five lines, the whole lesson has its terminal below the card. */
export function useRoomForTerminal(lesson: Lesson | undefined): void {
  const { view } = usePage();
  const shared = (lesson === undefined ? 0 : tallestAboveCommand(lesson)) + terminalHeight(5);
  const fits = useMediaQuery(`(min-height: ${frameHeight + shared * useZoom()}px)`);
  useLayoutEffect(() => view.setCramped(!fits), [view, fits]);
}
