// While a story plays by itself, moves to the next step once there has been time to read this one.
import { useEffect } from 'react';
import { say } from '../../i18n/say.ts';
import { nextStep } from '../../store/commands/story-navigation.ts';
import { usePage, useStory } from '../../store/hooks/use-page.ts';
import { shownStep } from '../../store/mirror/story-store.ts';
import { readingMs } from './reading-time.ts';

export function useAutoAdvance(): void {
  const page = usePage();
  const told = useStory(({ autoAdvances, openStory }) => (autoAdvances ? openStory : undefined));
  const sentence = useStory((state) =>
    state.autoAdvances ? shownStep(state)?.sentence : undefined,
  );

  useEffect(() => {
    if (told === undefined || told.isSearching) return undefined;
    if (told.isAtEnd) return page.story.setAutoAdvances(false);

    const timer = setTimeout(() => nextStep(page), readingMs(sentence ? say(sentence) : ''));
    return () => clearTimeout(timer);
  }, [page, told, sentence]);
}
