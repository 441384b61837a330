// The links of the open entry: where to look, and what to try next.
import { useEffect, useState } from 'react';
import type { Entry } from '#session/protocol.ts';
import { useSay } from '../../i18n/say.ts';
import { AddedAddOns, AddOnOffer } from '../../pictures/problems/AddOnOffer.tsx';
import { takeOffer } from '../../store/commands/actions.ts';
import { isApplyLine } from '../../store/commands/add-ons.ts';
import { pathOf } from '../../store/files/files-store.ts';
import { showPanel } from '../../store/frame/show-panel.ts';
import { useShownProblems } from '../../store/picture/shown-problems.ts';
import { useActivity, useApps, useLesson, usePage, useScene } from '../../store/use-page.ts';
import { useMarks } from '../editor/marks-store.ts';
import {
  harderFailure,
  isOnlyMasterOff,
  siteToOpen,
  unvisitedService,
} from '../story/first-offer.ts';
import { useFirstStep } from '../story/use-first-step.ts';
import { texts } from './texts.ts';
import css from './activity.module.css';
import { findOnMap, type MapOffer } from '../../store/picture/show-on-map.ts';
import type { Sentence } from '#actions/text.ts';
import { parseRef } from '#scene/view/catalog.ts';
import { sendVisitors } from '../../store/commands/requests.ts';
import { powerOffNext } from '../story/power-off-next.ts';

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
  const hasPlaceholders = useApps(({ additions }) => additions.placeholders.length > 0);
  if (!isNewest || isInLesson) return null;

  const isOver = isCaughtUp && entry.end !== undefined;
  const isWaiting = isCaughtUp && entry.awaitedRepair !== undefined;

  return (
    <div className={css.links}>
      {isApplyLine(entry.line) && <OpenApp entry={entry} />}
      {isApplyLine(entry.line) && hasPlaceholders && <AddOnOffer isLink />}
      {entry.file !== undefined && entry.result?.tone !== 'good' && <GoToLine file={entry.file} />}
      {isOver && entry.line !== '' && entry.result?.tone === 'bad' && <Evidence />}
      <ShowOnMap entry={entry} />
      {entry.remedy !== undefined && <AfterFault entry={entry} />}
      {(isOver || isWaiting || startsVisitors(entry)) && <Suggestion entry={entry} />}
      {hasAdded && <AddedAddOns />}
    </div>
  );
}

export const startsVisitors = ({ actions }: Entry): boolean => actions[0]?.key === 'input.traffic';

/** Whether the entry is one of the steps from the first Apply to visitors. */
function isOnFirstPath(entry: Entry): boolean {
  const { file, line, result } = entry;
  if (file !== undefined) return result?.tone === 'good';
  return startsVisitors(entry) || /^kubectl expose deployment.hello /.test(line);
}

/** Opens the applied app at its front door. */
function OpenApp({ entry: { atMs } }: { readonly entry: Entry }) {
  const page = usePage();
  const say = useSay();
  const sites = useApps((apps) => apps.sites);
  const site = useScene((scene) => siteToOpen(scene, sites, atMs));
  const first = useFirstStep();
  // The first visit has its own suggestions.
  if (site === undefined || (first && site.service === 'Service/default/hello')) return null;

  const open = async () =>
    (await import('../../store/commands/browser-requests.ts')).openSite(page, site.address);

  return (
    <button type="button" onClick={() => page.errors.catch(open())} data-open-app>
      {say(texts.openApp({ name: site.entrance?.route?.host ?? parseRef(site.service).name }))}
    </button>
  );
}

/** While a fault lasts: the next failure to try, or visitors that would show what this one costs. */
function AfterFault({ entry: { remedy } }: { readonly entry: Entry }) {
  const page = usePage();
  const say = useSay();
  const machine = remedy?.command.do === 'power' ? remedy.command.machine : '';
  const isFirstMaster = useScene((scene) => isOnlyMasterOff(scene, machine));
  const sites = useApps((apps) => apps.sites);
  const service = useScene((scene) => unvisitedService(scene, sites));
  const first = useFirstStep();
  const canWrite = useApps(({ health }) => health?.changes === 'work');

  const offer = (name: string, label: Sentence, take: () => void) => (
    <button type="button" onClick={take} data-suggestion={name}>
      {say(label)}
    </button>
  );

  if (isFirstMaster)
    return offer('master', texts.secondMaster(), () =>
      page.errors.catch(powerOffNext(page, 'master')),
    );
  if (service !== undefined)
    return offer('visit', texts.sendVisitors(parseRef(service)), () =>
      page.errors.catch(sendVisitors(page, service)),
    );
  return first?.name === 'expose' && canWrite && offer(first.name, first.label, first.take);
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

function GoToLine({ file }: { readonly file: string }) {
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
  const isRevival = action?.key === 'input.power-on';
  // That offer is a new object each time, so it can't be a selector's result.
  const scene = useScene((state) => (isRevival ? state : undefined));
  const harder = scene && harderFailure(scene, String(action?.params['machine']));
  const first = useFirstStep();
  const hasProblems = useShownProblems().some(({ level }) => level !== 'note');
  if (first !== undefined && awaitedRepair === undefined && isOnFirstPath(entry))
    return (
      <button type="button" onClick={first.take} data-suggestion={first.name} data-offer>
        {say(first.label)}
      </button>
    );

  // A fault's remedy is already in its heading.
  const offer = awaitedRepair ?? harder ?? (remedy === undefined ? end?.next : undefined);
  if (offer === undefined) return null;
  // Deleting a healthy pod is an experiment. Beside a problem, it would look like the fix.
  if (hasProblems && offer.label.key === 'offer.pod-start.delete') return null;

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
