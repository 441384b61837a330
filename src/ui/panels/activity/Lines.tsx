// The open entry's lines: its chapters while the cluster runs, and all of its steps while one is open.
import { useEffect } from 'react';
import type { Entry, LogLine } from '#session/protocol.ts';
import { Marked } from '../../design/Marked.tsx';
import { minutesAndSeconds, span } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { tell } from '../../store/commands/story-navigation.ts';
import type { EventId } from '../../store/base/types.ts';
import { usePage, useRun, useStory } from '../../store/hooks/use-page.ts';
import { QuotedSettings } from '../../pictures/problems/QuotedSettings.tsx';
import { OpenStep } from '../story/StoryPanel.tsx';
import { NextAction } from './Links.tsx';
import { texts } from './texts.ts';
import { useIsShortPhone, useIsWide } from '../../design/wide.ts';
import css from './activity.module.css';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { ChapterNumber } from '../../design/ChapterNumber.tsx';
import { beatTitle } from '#scene/tell/story/beats.ts';

interface LineProps {
  readonly root: EventId;
  readonly line: LogLine;
}

const timeAfter = (ms: number): string => (ms < 60_000 ? span(ms) : `+${minutesAndSeconds(ms)}`);

function Line({ root, line: { sentence, settings, step, afterMs } }: LineProps) {
  const page = usePage();
  const say = useSay();
  return (
    <li>
      <button type="button" className={css.line} onClick={() => tell(page, root, step)}>
        <time>{timeAfter(afterMs)}</time>
        <span>
          <Marked text={say(sentence)} />
        </span>
      </button>
      <QuotedSettings settings={settings} className={css.setting} />
    </li>
  );
}

interface ChapterProps {
  readonly entry: Entry;
  readonly chapter: Chapter;
  readonly isCurrent: boolean;
}

function ChapterLine({ entry, chapter, isCurrent }: ChapterProps) {
  const page = usePage();
  const say = useSay();
  const point = () => page.story.pointAt(chapter);
  const leave = () => page.story.pointAt(undefined);
  // A line that is removed gets no event for that.
  useEffect(() => () => page.story.pointAt(undefined), [page]);

  return (
    <li className={css.chapter} aria-current={isCurrent} data-chapter-number={chapter.number}>
      <button
        type="button"
        className={css.line}
        onClick={() => tell(page, entry.root, chapter.step)}
        onPointerMove={point}
        onPointerLeave={leave}
        onFocus={point}
        onBlur={leave}
      >
        <ChapterNumber chapter={chapter} />
        <span>
          <Marked text={say(chapter.sentence)} />
        </span>
        <time>{timeAfter(Math.max(0, chapter.atMs - entry.atMs))}</time>
      </button>
      <QuotedSettings settings={chapter.settings} className={css.setting} />
    </li>
  );
}

interface LogProps {
  readonly entry: Entry;
  readonly isMoving: boolean;
  readonly isGone: boolean;
}

export function Log({ entry, isMoving, isGone }: LogProps) {
  const say = useSay();
  const motion = useStory((state) => (isMoving ? state.motion : undefined));
  const shownMs = useRun(({ past, nowMs }) => (past ? nowMs : Infinity));
  const isWide = useIsWide();
  const isShortPhone = useIsShortPhone();
  if (isGone) return <p className={css.end}>{say(texts.gone())}</p>;

  const playing = motion?.hop?.chapter?.number;
  // On a phone, a caption line is right above the list, and has the chapter that is playing.
  const inCaption = isWide || isShortPhone ? undefined : playing;
  const chapters = (motion?.chapters ?? entry.chapters ?? []).filter(
    ({ number, atMs }) => atMs <= shownMs && number !== inCaption,
  );
  // What changed nothing has no chapters, and few steps.
  const steps =
    entry.chapters?.length === 0 && motion?.chapters[0] === undefined ? entry.steps : [];

  return (
    <ol className={css.lines} data-log={entry.root} data-is-only-voice={isShortPhone}>
      {chapters.map((chapter) => (
        <ChapterLine
          key={chapter.number}
          {...{ entry, chapter }}
          isCurrent={chapter.number === playing}
        />
      ))}
      {steps
        .filter(({ afterMs }) => entry.atMs + afterMs <= shownMs)
        .map((line) => (
          <Line key={line.step} root={entry.root} line={line} />
        ))}
    </ol>
  );
}

/** Stands above the step at which these chapters begin. A folded step can begin several. Only the steps are numbered here. */
function GroupHeading({ chapters }: { readonly chapters: readonly Chapter[] }) {
  const say = useSay();
  if (chapters.length === 0) return null;

  return (
    <li className={css.group} data-step-group>
      {[...new Set(chapters.map(({ beat }) => say(beatTitle(beat))))].join(' · ')}
    </li>
  );
}

export function Steps({ entry }: { readonly entry: Entry }) {
  const told = useStory((state) => state.openStory);
  if (told === undefined) return null;

  const { root, steps, partOf } = told.story;
  const earlier = (told.isAtEnd ? steps : steps.slice(0, -1)).map(
    ({ sentence, settings, atMs }, index) => ({
      sentence,
      settings,
      step: index + 1,
      afterMs: Math.max(0, atMs - entry.atMs),
    }),
  );
  // The story of one workload in a file has other steps than the file's.
  const later = partOf === undefined ? entry.steps.slice(steps.length) : [];
  const chapters = (partOf === undefined && entry.chapters) || [];
  const headingOf = (step: number) => (
    <GroupHeading key={-step} chapters={chapters.filter((each) => each.step === step)} />
  );
  const lineOf = (line: LogLine) => [
    headingOf(line.step),
    <Line key={line.step} root={root} line={line} />,
  ];

  return (
    <ol className={css.lines}>
      {earlier.flatMap(lineOf)}
      {!told.isAtEnd && headingOf(steps.length)}
      <OpenStep told={told} />
      {later.flatMap(lineOf)}
      {told.isAtEnd && (
        <li className={css.next} data-entry-links>
          <NextAction entry={entry} isCaughtUp />
        </li>
      )}
    </ol>
  );
}
