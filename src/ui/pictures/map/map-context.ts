// What every part of the map needs to know: the layout, and what is lit.
import { createContext, use } from 'react';
import type { ElementId } from '#scene/tell/story/story.ts';
import { lightOf, shownHop, type StoryState } from '../../store/mirror/story-store.ts';
import { useStory } from '../../store/hooks/use-page.ts';
import type { MapLayout } from './layout/plan.ts';

export const LayoutContext = createContext<MapLayout | undefined>(undefined);
/** The ids of the records that the selection talks to. Undefined while nothing is dimmed. */
export const PeersContext = createContext<readonly string[] | undefined>(undefined);

/** The lost worker whose countdown is in the picture's title, so that the map and the player don't repeat it. */
export const TitledWorkerContext = createContext<string | undefined>(undefined);

export function useLayout(): MapLayout {
  const layout = use(LayoutContext);
  if (layout === undefined) throw new Error('a part of the map is drawn outside of it');
  return layout;
}

const programOf = (id = '') => /^part:.*\/(.*)/.exec(id)?.[1];

function lightInStory(state: StoryState, id: ElementId): 'lit' | 'dim' | undefined {
  const hop = state.motion?.hop;
  const own = lightOf(state.highlighted, id);
  if (shownHop(state)?.acting.includes(id) !== true)
    return own ?? (hop?.isSpotlit ? 'dim' : undefined);

  // A chapter has one actor. The other components on its path neither light up nor fade.
  const actor = programOf((hop ? hop.chapter : state.pointedChapter)?.actor);
  const isOnPath = actor !== undefined && !id.startsWith('pod:') && programOf(id) !== actor;
  return isOnPath && own !== 'lit' ? undefined : 'lit';
}

/** The index of the first of these elements that is lit, or -1. */
export const useLitAmong = (ids: readonly ElementId[]): number =>
  useStory((state) => ids.findIndex((id) => lightInStory(state, id) === 'lit'));

/**
 * `lit` if a story's step or slow motion's hop is about the element. `dim` if the spotlight is on
 * something else, or the selection doesn't talk to it. `recordId` is what a click on it selects.
 */
export function useElementLight(elementId: ElementId, recordId: string): 'lit' | 'dim' | undefined {
  const peers = use(PeersContext);
  const told = useStory((state) => lightInStory(state, elementId));

  return told ?? (peers === undefined || peers.includes(recordId) ? undefined : 'dim');
}
