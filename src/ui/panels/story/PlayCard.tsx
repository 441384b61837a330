// The free play card: problems, workloads, suggestions, and past actions whose stories can be
// replayed.
import { Search } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { openingMs } from '#session/opening.ts';
import { Button } from '../../design/Button.tsx';
import { clock } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { firstService, followRequest } from '../../store/requests.ts';
import { goBack, wayBackText } from '../../store/kept/open-cluster.ts';
import { retell } from '../../store/telling.ts';
import { BareGuide } from './BareGuide.tsx';
import { showWhatApplyDoes } from './first-story.ts';
import { Problems, Workloads } from './Workloads.tsx';
import { useRun, useKept, useApps, usePage } from '../../store/use-page.ts';
import css from './story.module.css';

const maxDone = 8;

export function PlayCard() {
  const page = usePage();
  const { t } = useTranslation('page');
  const say = useSay();
  const moments = useRun((run) => run.moments);
  const isBare = useRun((run) => run.run?.preset === 'bare');
  const isAway = useKept((kept) => kept.purpose !== 'own' && kept.wayBack !== undefined);
  const wayBack = useKept(wayBackText);
  const hasWorkloads = useApps(({ spaces }) =>
    spaces.some(({ isSystem, nodes }) => !isSystem && nodes.length > 0),
  );
  const service = useApps(({ spaces }) => firstService(spaces));
  const title = isAway ? 'play.practice' : 'play.title';
  // What came before the opening was prepared for the reader, such as the shop of the first visit.
  const openedMs = useRun(({ run }) => (run === undefined ? 0 : openingMs(run.preset, run.nodes)));
  const done = moments
    .filter(({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= openedMs)
    .slice(-maxDone);
  return (
    <div className={css.card} data-play>
      <h2 className={css.title}>{t(isBare ? 'bare.title' : title)}</h2>
      {isBare && <BareGuide />}
      {!isBare && !hasWorkloads && <p className={css.text}>{t('play.text')}</p>}
      {hasWorkloads && (
        <button type="button" className={css.search} onClick={() => page.view.openSearch()}>
          <Search size={16} aria-hidden="true" />
          {t('card.search', { ns: 'apps' })}
        </button>
      )}
      <Problems />
      <Workloads />
      <div className={hasWorkloads ? css.pair : css.choices}>
        {service !== undefined && (
          <Button
            kind="primary"
            className={css.choice}
            onClick={() => page.errors.catch(followRequest(page, service))}
            data-follow-request
          >
            {t('card.follow', { ns: 'apps' })}
          </Button>
        )}
        {hasWorkloads && (
          <Button className={css.choice} onClick={() => page.view.openDialog('drills')} data-drills>
            {t('break.drills')}
          </Button>
        )}
        {wayBack !== undefined && (
          <Button className={css.choice} onClick={() => goBack(page)}>
            {t(wayBack)}
          </Button>
        )}
        {!isBare && !isAway && !hasWorkloads && (
          <Button className={css.choice} onClick={() => page.errors.catch(showWhatApplyDoes(page))}>
            {t('play.again')}
          </Button>
        )}
        <Button className={css.choice} onClick={() => page.view.openDialog('break')}>
          {t('play.break')}
        </Button>
        <Button className={css.choice} onClick={() => page.view.setCard('lessons')}>
          {t('play.lessons')}
        </Button>
      </div>
      {done.length > 0 && (
        <>
          <h3 className={css.heading}>{t('play.done')}</h3>
          <ul className={css.done}>
            {done.map((moment) => (
              <li key={moment.id}>
                <button
                  type="button"
                  onClick={() => page.errors.catch(retell(page, moment.id))}
                  title={t('play.tell')}
                >
                  <time>{clock(moment.atMs).slice(0, -4)}</time>
                  <span>{say(moment.sentence)}</span>
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
