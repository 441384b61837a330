// Activity while a story is open: its chapters, the step's definition and its close-up. On a desktop,
// the step's sentence is the picture's title.
import { useLayoutEffect, useRef, useState } from 'react';
import type { ShownStory } from '#session/protocol.ts';
import { Button } from '../../design/Button.tsx';
import { useIsSideways, useIsWide } from '../../design/wide.ts';
import { useSay } from '../../i18n/say.ts';
import { leaveStory } from '../../store/commands/story-navigation.ts';
import { useActivity, usePage, useStory } from '../../store/hooks/use-page.ts';
import { entryOf } from '../../store/mirror/activity-store.ts';
import { ChapterStrip } from '../story/ChapterStrip.tsx';
import { positionOf, StepNotes, StepWords } from '../story/StepWords.tsx';
import { SequenceButton, StepPicture, StepTools } from '../story/StoryPanel.tsx';
import css from '../story/story-panel.module.css';
import { Remedy, Title } from './EntryHead.tsx';
import { AllSteps } from './Lines.tsx';
import { NextAction, NextButton } from './Links.tsx';
import { texts } from './texts.ts';

export function StepThrough({ told }: { readonly told: ShownStory }) {
  const page = usePage();
  const say = useSay();
  const isWide = useIsWide();
  // An upright phone's sheet can be too low to spare a line for the footer.
  const isFooterPinned = useIsSideways() || isWide;
  const { story, isAtEnd } = told;
  const entry = useActivity(({ entries }) => entryOf(entries, story.partOf ?? story.root));
  const prefersMap = useStory(({ picture }) => picture === 'map') && !isWide;
  const [isListing, setListing] = useState(false);

  const scroller = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    scroller.current?.scrollTo(0, 0);
    scroller.current?.querySelector('li[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [told, isListing]);

  const remedy = entry?.remedy && <Remedy remedy={entry.remedy} />;
  const links = (
    <footer className={css.links} data-story-tools>
      <Button
        kind="quiet"
        aria-pressed={isListing}
        onClick={() => setListing(!isListing)}
        data-all-steps
      >
        {say(texts.allSteps())}
      </Button>
      <SequenceButton />
    </footer>
  );

  return (
    <section className={css.reading} data-entry={entry?.root} data-expanded data-is-wide={isWide}>
      <div className={css.heading}>
        <h2 className={isWide ? undefined : 'visually-hidden'}>
          {entry ? <Title entry={entry} /> : say(story.title)}
        </h2>
        {isWide ? remedy : <ChapterStrip told={told} isCompact />}
        <Button onClick={() => leaveStory(page)} data-leave-story>
          {say(texts.done())}
        </Button>
        {isWide && <ChapterStrip told={told} />}
      </div>
      <div
        ref={scroller}
        className={css.page}
        data-story={story.root}
        data-step={story.steps.length}
        data-end={isAtEnd}
      >
        {!isWide && (
          <div data-subtitle="" data-at={positionOf(told)}>
            <StepWords told={told} hasRows={false} />
          </div>
        )}
        {isListing && (
          <AllSteps told={told} startMs={entry?.atMs ?? 0} onChoose={() => setListing(false)} />
        )}
        {!isListing && isWide && <StepNotes told={told} hasRows />}
        {!isListing && !prefersMap && <StepPicture told={told} />}
        <div className={css.tools}>
          <StepTools told={told} />
          {!isWide && remedy}
          {isAtEnd && entry && <NextAction entry={entry} isCaughtUp />}
          {isAtEnd && entry && <NextButton entry={entry} isCaughtUp />}
        </div>
        {!isFooterPinned && links}
      </div>
      {isFooterPinned && links}
    </section>
  );
}
