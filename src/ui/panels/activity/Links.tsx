// The links at the end of the open entry: where to look, and what to try next.
import { useEffect, useState } from 'react';
import type { Entry } from '#session/protocol.ts';
import { useSay } from '../../i18n/say.ts';
import { AddedAddOns } from '../../pictures/problems/AddOnOffer.tsx';
import { takeOffer } from '../../store/commands/actions.ts';
import { pathOf } from '../../store/files/files-store.ts';
import { isShop } from '../../store/start/first-visit.ts';
import { showPanel } from '../../store/frame/show-panel.ts';
import { useShownProblems } from '../../store/picture/shown-problems.ts';
import {
  useActivity,
  useApps,
  useLesson,
  usePage,
  useRun,
  useScene,
} from '../../store/use-page.ts';
import { useMarks } from '../editor/marks-store.ts';
import { harderFailure, visitorsWay } from '../story/first-offer.ts';
import { useFirstStep } from '../story/use-first-step.ts';
import { texts } from './texts.ts';
import css from './activity.module.css';
import { findOnMap, type MapOffer } from '../../store/picture/show-on-map.ts';

interface LinksProps {
  readonly entry: Entry;
  /** Whether the map has shown all of the entry's steps so far. */
  readonly isCaughtUp: boolean;
}

export function Links({ entry, isCaughtUp }: LinksProps) {
  const isNewest = useActivity(({ entries }) => entries.at(-1) === entry);
  // A lesson has its own way forward.
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const hasAdded = useApps(({ addedBy }) => addedBy === entry.root);
  if (!isNewest || isInLesson) return null;

  const isOver = isCaughtUp && entry.end !== undefined;
  const isWaiting = isCaughtUp && entry.awaitedRepair !== undefined;

  return (
    <li className={css.links} data-entry-links>
      {entry.file !== undefined && entry.result?.tone !== 'good' && (
        <GoToLine file={entry.file} isTold={entry.end?.sentence.key === 'end.error'} />
      )}
      {isOver && entry.line !== '' && entry.result?.tone === 'bad' && <Evidence />}
      <ShowOnMap entry={entry} />
      {startsVisitors(entry) && <VisitorsWay />}
      {(isOver || isWaiting || startsVisitors(entry)) && <Suggestion entry={entry} />}
      {hasAdded && <AddedAddOns />}
    </li>
  );
}

const startsVisitors = ({ actions }: Entry): boolean => actions[0]?.key === 'input.traffic';

/** Whether the entry is one of the steps from the first Apply to visitors. */
function isOnFirstPath(entry: Entry): boolean {
  const { file, line, result } = entry;
  if (file !== undefined) return result?.tone === 'good';
  return startsVisitors(entry) || /^kubectl expose deployment.hello /.test(line);
}

function VisitorsWay() {
  return <p className={css.remark}>{useSay()(visitorsWay())}</p>;
}

function ShowOnMap({ entry }: { readonly entry: Entry }) {
  const page = usePage();
  const say = useSay();
  const [offer, setOffer] = useState<MapOffer>();
  useEffect(() => page.errors.catch(findOnMap(page, entry.root).then(setOffer)), [page, entry]);

  return (
    offer && (
      <button type="button" onClick={() => offer.show()} data-show-on-map>
        {say(offer.label)}
      </button>
    )
  );
}

/** Says what is wrong, unless that `isTold` already. A story's pods can be Ready despite a problem. */
function GoToLine({ file, isTold }: { readonly file: string; readonly isTold: boolean }) {
  const page = usePage();
  const say = useSay();
  const [note] = useMarks(pathOf(file)).notes;
  if (note === undefined) return null;

  const go = () => {
    showPanel(page, 'files');
    page.files.goTo(note.line, note.column);
  };

  return (
    <button type="button" onClick={go} data-go-to-line>
      {note.column === undefined && !isTold && <span>{note.message}. </span>}
      {say(texts.goToLine({ line: note.line }))}
    </button>
  );
}

function Evidence() {
  const page = usePage();
  const say = useSay();
  const hasProblems = useShownProblems().some(({ level }) => level !== 'note');
  return (
    <>
      {hasProblems && (
        <button type="button" onClick={() => showPanel(page, 'problems')}>
          {say(texts.problems())}
        </button>
      )}
      <button type="button" onClick={() => showPanel(page, 'terminal')}>
        {say(texts.output())}
      </button>
    </>
  );
}

function Suggestion({ entry }: { readonly entry: Entry }) {
  const { actions, end, remedy, awaitedRepair } = entry;
  const page = usePage();
  const say = useSay();
  const [action] = actions;
  const isRevival = useRun(({ run }) => isShop(run)) && action?.key === 'input.power-on';
  // That offer is a new object each time, so it can't be a selector's result.
  const scene = useScene((state) => (isRevival ? state : undefined));
  const harder = scene && harderFailure(scene, String(action?.params['machine']));
  const first = useFirstStep();
  if (first !== undefined && awaitedRepair === undefined && isOnFirstPath(entry))
    return (
      <button type="button" onClick={first.take} data-suggestion={first.name} data-offer>
        {say(first.label)}
      </button>
    );

  // A fault's remedy is already in its heading.
  const offer = awaitedRepair ?? harder ?? (remedy === undefined ? end?.next : undefined);
  if (offer === undefined) return null;

  return (
    <button
      type="button"
      onClick={() => page.errors.catch(takeOffer(page, offer))}
      data-suggestion
      data-offer
    >
      {say(offer.label)}
    </button>
  );
}
