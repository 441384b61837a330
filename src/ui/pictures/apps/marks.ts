// The state of each drawn object: selected, highlighted or dimmed by a story, or affected by a
// problem.
import { createContext, use, useMemo } from 'react';
import type { Ref } from '#scene/model/catalog.ts';
import type { Card, Drawn } from '#scene/model/apps/graph.ts';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import { objectElementId } from '#scene/tell/story/story.ts';
import { useShownProblems } from '../../store/hooks/shown-problems.ts';
import { useStory, useView, useApps } from '../../store/hooks/use-page.ts';

export interface Marks {
  /**
   * Undefined if the step doesn't mention anything in this picture, in which case nothing is
   * dimmed.
   */
  readonly highlighted: ReadonlySet<Ref> | undefined;
  readonly selected: string | undefined;
  readonly pointed: Ref | undefined;
  /** In the order of the problem list. */
  readonly trouble: ReadonlyMap<Ref, Problem['level']>;
}

export const MarksContext = createContext<Marks>({
  highlighted: undefined,
  selected: undefined,
  pointed: undefined,
  trouble: new Map(),
});

export const refOfElement = (elementId: string): readonly Ref[] => {
  if (elementId.startsWith('pod:')) return [`Pod/${elementId.slice('pod:'.length)}`];
  return elementId.startsWith(objectElementId(''))
    ? [elementId.slice(objectElementId('').length)]
    : [];
};

export function useMarksOfPage(): Marks {
  const elementIds = useStory((state) => state.highlighted);
  const subjects = useStory((state) => state.openStory?.story.subjects);
  const selected = useView((view) => view.selected);
  const pointed = useApps((state) => state.pointed);
  const problems = useShownProblems();
  return useMemo(() => {
    const named = [...(elementIds ?? [])].flatMap(refOfElement);
    // A step about the control plane highlights the object being acted on.
    const highlighted =
      named.length === 0 && elementIds !== undefined && subjects?.length === 1 ? subjects : named;
    const trouble = new Map<Ref, Problem['level']>();
    for (const { object, affects, level } of problems)
      for (const ref of [object, ...affects])
        if (level !== 'note' && !trouble.has(ref)) trouble.set(ref, level);
    return {
      highlighted: highlighted.length === 0 ? undefined : new Set(highlighted),
      selected,
      pointed,
      trouble,
    };
  }, [elementIds, subjects, selected, pointed, problems]);
}

/** The attributes of a drawn object. */
export function useMarked({ ref, id, planned }: Pick<Drawn, 'ref' | 'id' | 'planned'>) {
  const { highlighted, selected, pointed, trouble } = use(MarksContext);
  return {
    'data-object': ref,
    'data-thing': id,
    'data-light': highlighted && (highlighted.has(ref) ? 'lit' : 'dim'),
    'data-chosen': (id !== '' && selected === id) || pointed === ref,
    'data-trouble': trouble.get(ref),
    'data-planned': planned,
  };
}

/** Everything that is drawn on a card. */
export const refsOn = ({ ref, sets, runs, chips, fence }: Card): readonly Ref[] => [
  ref,
  ...[
    ...sets,
    ...sets.flatMap(({ pods }) => pods),
    ...runs,
    ...chips,
    ...(fence?.policies ?? []),
  ].map((each) => each.ref),
];
