// Reads from the page's stores which diagram the map shows.
import { createContext, use, useMemo } from 'react';
import { useActivity, useLesson, useRun, useStory } from '../../../store/hooks/use-page.ts';
import { entryOf } from '../../../store/mirror/activity-store.ts';
import { diagramOfChapter, diagramOfMotion, diagramOfStep } from './diagram.ts';
import { hasSucceeded, isTold, noDiagram, type Diagram } from './diagram.ts';

/** A figure numbers its own stops, so it brings its diagram. */
export const FigureDiagramContext = createContext<Diagram | undefined>(undefined);

/** The latest change's arrows stay until the next input or lesson step, a click beside them, or its entry's closing. */
function useIsMotionCurrent(): boolean {
  const root = useStory(({ motion }) => motion?.root);
  const startMs = useStory(({ motion }) => motion?.startMs ?? 0);
  const isDismissed = useStory(({ dismissedRoot }) => dismissedRoot === root);
  const isOpen = useActivity(({ entries, chosen }) => {
    const open = chosen ?? entries.at(-1)?.root;
    // Faults that were injected together share the first one's entry.
    return open === undefined || open === entryOf(entries, root)?.root;
  });
  const isOfThisStep = useLesson(
    ({ phase, stepStartedMs }) => phase === 'list' || startMs >= stepStartedMs,
  );
  const isPast = useRun((run) => run.past);

  return root !== undefined && !isDismissed && isOpen && isOfThisStep && !isPast;
}

export function useHasSucceeded(): boolean {
  const motion = useStory((state) => state.motion);
  return useActivity(({ outcome }) => hasSucceeded(motion, outcome));
}

/** Whether the map shows a finished story's whole diagram. */
export function useIsWholeDiagram(): boolean {
  const isCurrent = useIsMotionCurrent();
  const isSuccess = useHasSucceeded();
  return useStory(({ openStory, motion }) =>
    openStory
      ? openStory.isAtEnd
      : isCurrent &&
        motion !== undefined &&
        isTold(motion, isSuccess) &&
        motion.chapters.length > 0,
  );
}

export function useDiagram(): Diagram {
  const openStory = useStory((state) => state.openStory);
  const stage = useStory((state) => state.stage);
  const motion = useStory((state) => state.motion);
  const pointed = useStory((state) => state.pointedChapter);
  const isCurrent = useIsMotionCurrent();
  const isSuccess = useHasSucceeded();
  const ofFigure = use(FigureDiagramContext);

  return useMemo(() => {
    if (ofFigure !== undefined) return ofFigure;
    if (openStory !== undefined) return diagramOfStep(openStory, stage);
    if (motion?.hop !== undefined) return diagramOfMotion(motion);
    if (pointed !== undefined) return diagramOfChapter(pointed);
    return motion !== undefined && isCurrent ? diagramOfMotion(motion, isSuccess) : noDiagram;
  }, [openStory, stage, motion, pointed, isCurrent, isSuccess, ofFigure]);
}
