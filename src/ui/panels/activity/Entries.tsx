// The list of entries. One is open: the one whose story is being read, or else the newest. It can be closed, to compare costs.
import { memo, useState, type ReactNode } from 'react';
import type { Entry } from '#session/protocol.ts';
import { Button } from '../../design/Button.tsx';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { usePreloadedCloseUps } from '../../pictures/PageCloseUp.tsx';
import { takeOffer } from '../../store/commands/actions.ts';
import { entryOf } from '../../store/mirror/activity-store.ts';
import { leaveStory, retell } from '../../store/commands/story-navigation.ts';
import { useActivity, usePage, useRun, useStory } from '../../store/hooks/use-page.ts';
import { useIsReplay } from '../player/use-is-replay.ts';
import { Costs } from './Costs.tsx';
import { Log, Steps } from './Lines.tsx';
import { LostData } from './LostData.tsx';
import { texts } from './texts.ts';
import { useFollowOpenEntry } from './use-follow-open-entry.ts';
import { Words } from '../../design/Words.tsx';
import css from './activity.module.css';
import type { Sentence } from '#text/text.ts';
import { shortMachine } from '#scene/record/names.ts';
import { readAnswer } from '#scene/model/stand-in-patch.ts';
import { Outcome } from './Outcome.tsx';

/** Older entries are drawn on request, so that a long visit stays as quick as a short one. */
const pageSize = 40;

export function Entries({ children }: { readonly children: ReactNode }) {
  const { session } = usePage();
  const say = useSay();
  const { entries, chosen } = useActivity((state) => state);
  const told = entryOf(
    entries,
    useStory(({ openStory }) => openStory?.story.partOf ?? openStory?.story.root),
  );
  const moving = entryOf(
    entries,
    useStory(({ motion }) => motion?.root),
  );
  const isReplay = useIsReplay();
  // In the past, later entries haven't happened yet.
  const newest = useRun(({ past, nowMs }) =>
    entries.findLast(({ atMs }) => !past || atMs <= nowMs),
  );
  const [count, setCount] = useState(pageSize);
  usePreloadedCloseUps();

  const open = told ?? (chosen === 'none' ? undefined : (entryOf(entries, chosen) ?? newest));
  const box = useFollowOpenEntry(open?.root);
  const shown = entries.filter((entry, at) => at >= entries.length - count || entry === open);

  const showEarlier = () => {
    setCount(count + pageSize);
    // The session stays one page ahead.
    session.control({
      control: 'activity',
      chosen: chosen === 'none' ? undefined : chosen,
      listed: count + 2 * pageSize,
    });
  };

  return (
    <div ref={box} className={css.activity}>
      <div>
        {children}
        {entries.length > count && (
          <Button kind="quiet" onClick={showEarlier}>
            {say(texts.earlier())}
          </Button>
        )}
        <ol>
          {shown.map((entry) => (
            <EntryRow
              key={entry.root}
              entry={entry}
              isOpen={entry === open}
              isTold={entry === told}
              isLater={entry !== told && entry.root > (newest?.root ?? 0)}
              isMoving={entry === moving}
              isAheadOfMap={entry === moving && isReplay}
            />
          ))}
        </ol>
      </div>
    </div>
  );
}

interface RowProps {
  readonly entry: Entry;
  readonly isOpen: boolean;
  /** Whether one of its steps is open. */
  readonly isTold: boolean;
  readonly isLater: boolean;
  /** Whether it's the latest change, which slow motion follows. */
  readonly isMoving: boolean;
  readonly isAheadOfMap: boolean;
}

const EntryRow = memo(function EntryRow({
  entry,
  isOpen,
  isTold,
  isLater,
  isMoving,
  isAheadOfMap,
}: RowProps) {
  const page = usePage();
  const say = useSay();
  const { root, atMs, steps } = entry;
  const result = useActivity(({ outcome }) => outcome.results?.[root]);
  const isGone = useRun(({ oldestMs }) => atMs < oldestMs);
  // Its steps can only come once time passes, which stepping does too.
  const awaitsPlay = useRun(
    ({ playing, playhead }) =>
      isOpen &&
      !entry.hasNoStory &&
      entry.end === undefined &&
      !playing &&
      playhead.kind === 'live',
  );
  const canStep =
    isOpen && (steps.length > 0 || awaitsPlay || entry.remedy !== undefined) && !isGone;

  const choose = () => {
    if (!isTold && page.story.state.openStory !== undefined) leaveStory(page);
    page.activity.choose(isOpen && !isTold ? 'none' : root);
  };

  return (
    <li className={css.entry} data-entry={root} data-expanded={isOpen} data-later={isLater}>
      <div className={css.head} data-is-crowded={isOpen && entry.remedy !== undefined}>
        <button
          type="button"
          className={css.title}
          aria-expanded={isOpen}
          data-has-outcome={isOpen && !isTold}
          onClick={choose}
        >
          <time>{minutesAndSeconds(atMs)}</time>
          <span>
            <Title entry={entry} />
            {isTold && <StepCount entry={entry} />}
            {result !== undefined && !isTold && !isAheadOfMap && !isLater && (
              <span className={css.chip} data-result={result.tone}>
                {say(result.label)}
              </span>
            )}
          </span>
        </button>
        {entry.remedy !== undefined && !isLater && <Remedy remedy={entry.remedy} />}
        {/* One element for both, so that it keeps the focus. */}
        {(isTold || canStep) && (
          <Button
            onClick={() => (isTold ? leaveStory(page) : page.errors.catch(retell(page, root)))}
            data-watch-story={!isTold || undefined}
            data-leave-story={isTold || undefined}
          >
            {say(isTold ? texts.done() : texts.stepThrough())}
          </Button>
        )}
        {!isOpen && <Costs entry={entry} />}
        {!isOpen && <LostData entry={entry} />}
        {isOpen && !isTold && <Outcome {...{ entry, isAheadOfMap, awaitsPlay }} />}
      </div>
      {isTold && <Steps entry={entry} />}
      {isOpen && !isTold && <Log {...{ entry, isMoving, isGone }} />}
    </li>
  );
});

/** The terminal has all of a longer line. */
const maxLineLength = 90;

/** The same action on several machines is one sentence. The lines below it say `w2`, and not `w2-k8s`. */
function mergeActions(actions: readonly Sentence[]): readonly Sentence[] {
  const merged = new Map<string, Sentence>();
  for (const action of actions) {
    const { machine, ...others } = action.params;
    const id = JSON.stringify([action.key, others]);
    if (typeof machine !== 'string') {
      merged.set(id, action);
      continue;
    }

    const earlier = merged.get(id)?.params['machine'];
    const names = earlier ? `${earlier}, ${shortMachine(machine)}` : shortMachine(machine);
    merged.set(id, { ...action, params: { ...others, machine: names } });
  }

  return [...merged.values()];
}

function Title({ entry: { file, line, actions } }: { readonly entry: Entry }) {
  const say = useSay();
  if (file !== undefined) return <b>{say(texts.applied({ file }))}</b>;

  // The line of Apply all would fill the pane.
  if (/^kubectl apply( -f \S+){3,}$/.test(line))
    return <b title={line}>{say(texts.appliedAll({ count: line.split(' -f ').length - 1 }))}</b>;
  if (line === '') return <b>{mergeActions(actions).map(say).join(' ').replace(/\.$/, '')}</b>;

  const answer = readAnswer(line);
  if (answer !== undefined) {
    const calls = answer.value === 'none' ? texts.saidNoCalls : texts.saidCalls;
    return <b title={line}>{say((answer.key === 'calls' ? calls : texts.saidPort)(answer))}</b>;
  }

  const start = line.slice(0, maxLineLength).split('\n')[0];
  return (
    <code>
      <Words text={start === line ? line : `${start}…`} />
    </code>
  );
}

/** A total is only known once the story is over. */
function StepCount({ entry }: { readonly entry: Entry }) {
  const say = useSay();
  const told = useStory((state) => state.openStory);
  const step = told?.story.steps.length ?? 0;
  if (told === undefined || told.isAtEnd || step === 0) return null;

  const hasTotal = entry.end !== undefined && told.story.partOf === undefined;
  return (
    <span className={css.chip} data-step-count>
      {say(hasTotal ? texts.stepOf({ step, count: entry.steps.length }) : texts.step({ step }))}
    </span>
  );
}

function Remedy({ remedy }: { readonly remedy: NonNullable<Entry['remedy']> }) {
  const page = usePage();
  const say = useSay();
  return (
    <Button onClick={() => page.errors.catch(takeOffer(page, remedy))} data-remedy>
      {say(remedy.label)}
    </Button>
  );
}
