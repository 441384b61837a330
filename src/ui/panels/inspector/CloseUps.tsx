// The close-ups at the top of the inspector.
import { useTranslation } from '../../i18n/translate.ts';
import { refOf } from '#scene/view/catalog.ts';
import { subjectOf } from '#scene/closeups/subject-of.ts';
import type { ClocksSubject } from '#scene/closeups/clocks.ts';
import type { Subject } from '#scene/closeups/close-up.ts';
import type { SceneRecord } from '#scene/history/records.ts';
import { jobOf } from '#scene/history/well-known.ts';
import { Button } from '../../design/Button.tsx';
import { processLook } from '../../pictures/map/looks.ts';
import { LiveCloseUp } from '../../pictures/PageCloseUp.tsx';
import { useAnswer } from '../../store/connection/use-answer.ts';
import { usePage } from '../../store/use-page.ts';
import { VisitorsControl } from '../browser/VisitorsControl.tsx';
import css from '../panels.module.css';
import { TrafficCharts } from './TrafficCharts.tsx';

export function CloseUps({ record }: { readonly record: SceneRecord }) {
  if (record.table === 'machine' && jobOf(record) === 'traffic')
    return (
      <>
        <VisitorsControl />
        <TrafficCharts />
      </>
    );

  const subject = subjectOf(record);
  if (subject === undefined) return null;

  const isActiveScheduler =
    record.table === 'process' &&
    record.name === 'kube-scheduler' &&
    processLook(record, true) === 'leads';

  return (
    <div className={css.closeUp}>
      {isActiveScheduler && <Enlargeable subject={{ name: 'choice' }} />}
      {subject.name === 'clocks' ? (
        <NodeCloseUp clocks={subject} />
      ) : (
        <Enlargeable subject={subject} />
      )}
      {subject.name === 'service' && <LiveCloseUp subject={{ name: 'path', ref: subject.ref }} />}
    </div>
  );
}

/**
 * The eviction timers matter only once a node stops reporting. Until then, show what runs on it.
 */
function NodeCloseUp({ clocks }: { readonly clocks: ClocksSubject }) {
  const model = useAnswer({ query: 'close-up', subject: clocks });
  const isLost = model?.name === 'clocks' && (model.isOff || model.lostMs !== undefined);
  const contents = { name: 'match', ref: refOf('Machine', '', clocks.node) } as const;
  return <Enlargeable subject={isLost ? clocks : contents} />;
}

function Enlargeable({ subject }: { readonly subject: Subject }) {
  const page = usePage();
  const { t } = useTranslation('apps');
  return (
    <LiveCloseUp subject={subject}>
      <Button kind="quiet" onClick={() => page.apps.showCloseUp(subject)} data-enlarge>
        {t('closeUp.enlarge')}
      </Button>
    </LiveCloseUp>
  );
}
