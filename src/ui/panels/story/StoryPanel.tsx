// The open step: its sentence as a heading, and its close-up below. It's a row of Activity, or on a
// page without one, a panel with controls of its own.
import { useRef, type ReactNode } from 'react';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { parseRef } from '#scene/model/catalog.ts';
import type { Story, StoryStep } from '#scene/tell/story/story.ts';
import type { ShownStory } from '#session/protocol.ts';
import { Button, IconButton } from '../../design/Button.tsx';
import { Definition, Marked } from '../../design/Marked.tsx';
import { MenuButton } from '../../design/MenuButton.tsx';
import { span } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { PageCloseUp } from '../../pictures/PageCloseUp.tsx';
import { AddOnOffer } from '../../pictures/problems/AddOnOffer.tsx';
import { showStage, tell } from '../../store/commands/story-navigation.ts';
import { shownStep } from '../../store/mirror/story-store.ts';
import { usePage, useRun, useStory, useView } from '../../store/hooks/use-page.ts';
import { StoryControls } from './StoryControls.tsx';
import { useFadeChanges } from './use-fade-changes.ts';
import { useFit } from './use-fit.ts';
import { QuotedSettings } from '../../pictures/problems/QuotedSettings.tsx';
import { Words } from '../../design/Words.tsx';
import css from './story-panel.module.css';
import { defineTexts } from '#text/text.ts';
import { useIsWide } from '../../design/wide.ts';
import { pageLabels } from '../../labels/page.ts';
import { appsLabels } from '../../labels/apps.ts';

const texts = defineTexts('story', {
  onMap: 'This step has no close-up. See the map.',
  before: 'The story begins with the next step.',
  revisit: 'Click a row to revisit that step.',
  expand: 'Show each stage',
  stage: '{{number}} of {{count}}',
  earlier: 'Earlier stage',
  later: 'Later stage',
  collapse: 'Hide stages',
});

/**
 * The threshold in characters. A longer sentence gets a smaller font, to leave space for the
 * close-up.
 */
const longSentence = 110;
/** A gap of at least this length between two steps is reported as a skipped wait. */
const longWaitMs = 5000;

/** `large` needs its own column. `small` is only a sentence, which leaves the space for the map. */
export type PanelSize = 'large' | 'small' | undefined;

/** Undefined while no story is open. */
export function usePanelSize(): PanelSize {
  const isSequence = useView((state) => state.isSequence);
  const hasCrashed = useRun((run) => run.phase === 'crashed');
  const isOpen = useStory(({ openStory, isComing }) => openStory !== undefined || isComing);
  if (!isOpen || hasCrashed) return undefined;
  return isSequence ? 'small' : 'large';
}

interface PanelProps {
  readonly controls: 'inside' | 'none';
  /** Hides the story's title and tools. An embed has its own header. */
  readonly isBare?: boolean;
  /** Hides the close-up. */
  readonly isSmall?: boolean;
  /** Shown next to the last offer. */
  readonly atEnd?: ReactNode;
}

export function StoryPanel({ controls, isBare = false, isSmall = false, atEnd }: PanelProps) {
  const say = useSay();
  const told = useStory((state) => state.openStory);
  const isComing = useStory((state) => state.isComing);
  const wanted = usePanelSize();
  const stage = useStory((state) => state.stage);
  const step = useStory(shownStep);
  if (wanted === undefined) return null;

  const size = isSmall ? 'small' : wanted;
  if (told === undefined)
    return (
      <section className={css.panel} data-size={size} data-coming="">
        <p className={css.sentence} role="status">
          {say(pageLabels['story.searching']())}
        </p>
      </section>
    );

  const { story, isAtEnd } = told;
  const closeUp = stage === undefined ? told.closeUp : told.detailCloseUps?.[stage];
  return (
    <section
      className={css.panel}
      data-size={size}
      data-controls={controls}
      data-story={story.root}
      data-step={story.steps.length}
      data-end={isAtEnd}
    >
      {!isBare && <Head story={story} />}
      <div
        data-subtitle=""
        data-coming={isComing ? '' : undefined}
        data-at={isAtEnd ? 'end' : story.steps.length}
      >
        <Sentence
          told={stage === undefined ? told : { ...told, sinceMs: 0 }}
          step={step}
          hasRows={size === 'large'}
        />
        {controls !== 'none' && <StoryControls told={told} atEnd={atEnd} />}
      </div>
      {size === 'large' && (
        <Body closeUp={closeUp} hasStep={step !== undefined} isStill={controls === 'none'} />
      )}
      {!isBare && <Tools told={told} />}
    </section>
  );
}

/** The open step in its place in Activity's list. */
export function OpenStep({ told }: { readonly told: ShownStory }) {
  const stage = useStory((state) => state.stage);
  const step = useStory(shownStep);
  const isWide = useIsWide();
  const prefersMap = useStory(({ picture }) => picture === 'map') && !isWide;
  const drawing = useRef<HTMLDivElement>(null);
  useFadeChanges(drawing, true);

  const { story, isAtEnd } = told;
  const closeUp = stage === undefined ? told.closeUp : told.detailCloseUps?.[stage];
  return (
    <li
      className={css.step}
      aria-current="step"
      data-story={story.root}
      data-step={story.steps.length}
      data-end={isAtEnd}
    >
      <div data-subtitle="" data-at={isAtEnd ? 'end' : story.steps.length}>
        <Sentence
          told={stage === undefined ? told : { ...told, sinceMs: 0 }}
          step={step}
          hasRows={false}
        />
      </div>
      <div
        ref={drawing}
        className={css.drawing}
        data-on-map={(closeUp === undefined && !isAtEnd) || undefined}
      >
        {closeUp !== undefined && !prefersMap && <PageCloseUp model={closeUp} />}
      </div>
      <Tools told={told} />
    </li>
  );
}

interface BodyProps {
  readonly closeUp: ShownStory['closeUp'];
  readonly hasStep: boolean;
  /** A picture that is being saved mustn't be caught in the middle of a fade. */
  readonly isStill: boolean;
}

function Body({ closeUp, hasStep, isStill }: BodyProps) {
  const words = useSay();
  const ref = useFit(closeUp);
  useFadeChanges(ref, !isStill);
  return (
    <div ref={ref} className={css.body} tabIndex={0}>
      {closeUp !== undefined && <PageCloseUp model={closeUp} />}
      {closeUp === undefined && hasStep && (
        <p className={css.onMap} data-on-map>
          {words(texts.onMap())}
        </p>
      )}
    </div>
  );
}

function Head({ story }: { readonly story: Story }) {
  const words = useSay();
  return (
    <header className={css.head}>
      <h2>{words(story.title)}</h2>
      {story.line !== '' && (
        <code>
          <Words text={story.line} />
        </code>
      )}
    </header>
  );
}

function Sentence({
  told,
  step,
  hasRows,
}: {
  readonly told: ShownStory;
  /** Whether the summary's rows are on screen at the end. */
  readonly hasRows: boolean;
  readonly step: StoryStep | undefined;
}) {
  const say = useSay();
  const words = useSay();
  const { story, isAtEnd, isSearching, sinceMs } = told;
  const sentence = isAtEnd ? story.end?.sentence : step?.sentence;
  const about = isAtEnd && hasRows && story.end?.summary ? texts.revisit() : step?.about;
  const withoutStep = isSearching ? say(pageLabels['story.searching']()) : words(texts.before());
  const otherwise = isAtEnd ? say(pageLabels['story.over']()) : withoutStep;
  const text = sentence === undefined ? otherwise : words(sentence);
  const isLong = sinceMs >= longWaitMs;
  const hasGap = isAtEnd ? isLong : sinceMs >= 1000;
  const gap =
    hasGap && say(pageLabels[isLong ? 'story.skipped' : 'story.after']({ span: span(sinceMs) }));

  return (
    <div className={css.words} data-story-end={isAtEnd ? '' : undefined}>
      <p className={css.sentence} data-long={text.length > longSentence} data-sentence>
        <Marked text={text} />
      </p>
      {!isAtEnd && <QuotedSettings settings={step?.settings} />}
      <p className={css.about}>
        {(isSearching || gap) && (
          <small>{isSearching ? say(pageLabels['story.fast']()) : gap}</small>
        )}
        {about !== undefined && (
          <span>
            <Definition text={words(about)} />
          </span>
        )}
      </p>
    </div>
  );
}

interface StagesProps {
  readonly count: number;
  /** The index of the stage that is shown. Undefined for the step itself. */
  readonly shown: number | undefined;
}

/** Expands a step into its stages, without leaving it. */
function Stages({ count, shown }: StagesProps) {
  const page = usePage();
  const words = useSay();
  const isExpanded = shown !== undefined;
  return (
    <div className={css.details}>
      <Button
        kind="quiet"
        aria-expanded={isExpanded}
        onClick={() => showStage(page, isExpanded ? undefined : 0)}
        data-expand
      >
        {words(isExpanded ? texts.collapse() : texts.expand())}
      </Button>
      {isExpanded && (
        <>
          <IconButton
            label={words(texts.earlier())}
            disabled={shown === 0}
            onClick={() => showStage(page, shown - 1)}
            data-repeats
          >
            <ChevronLeft size={16} />
          </IconButton>
          <span data-stage={shown + 1}>{words(texts.stage({ number: shown + 1, count }))}</span>
          <IconButton
            label={words(texts.later())}
            disabled={shown === count - 1}
            onClick={() => showStage(page, shown + 1)}
            data-next-stage
            data-repeats
          >
            <ChevronRight size={16} />
          </IconButton>
        </>
      )}
    </div>
  );
}

/** Other ways to see the story. */
function Tools({ told: { story, isAtEnd } }: { readonly told: ShownStory }) {
  const page = usePage();
  const stage = useStory((state) => state.stage);
  const say = useSay();
  const isSequence = useView((state) => state.isSequence);
  const { objectStories = [], partOf } = story;
  const stageCount = isAtEnd ? 0 : (story.steps.at(-1)?.details?.length ?? 0);
  const objects = () =>
    objectStories.map(({ root, object }) => ({
      label: parseRef(object).name,
      run: () => tell(page, root),
    }));

  return (
    <footer className={css.tools} data-story-tools>
      {stageCount > 0 && <Stages count={stageCount} shown={stage} />}
      {isAtEnd && story.hasFailed && story.beats.includes('problem') && <AddOnOffer />}
      {objectStories.length > 0 && (
        <MenuButton label={say(appsLabels['story.closely']())} items={objects}>
          {say(appsLabels['story.closely']())}
        </MenuButton>
      )}
      {partOf !== undefined && (
        <Button onClick={() => tell(page, partOf)}>{say(appsLabels['story.whole']())}</Button>
      )}
      <Button
        kind="quiet"
        aria-pressed={isSequence}
        onClick={() => page.view.report({ type: 'sequenceChosen', isSequence: !isSequence })}
      >
        {say(appsLabels['sequence.show']())}
      </Button>
    </footer>
  );
}
