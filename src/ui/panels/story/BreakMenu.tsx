// The Break menu: one row for each fault. It breaks the current cluster, or a practice cluster.
import { useState } from 'react';
import { disasters, type Disaster } from '#scene/story/disasters.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { useSay } from '../../i18n/say.ts';
import { injectAll } from '../../store/actions.ts';
import { startDisaster } from '../../store/disaster.ts';
import { usePage } from '../../store/use-page.ts';
import { ownFaults, type OwnFault } from './own-faults.ts';
import css from './story.module.css';

export function BreakMenu() {
  const page = usePage();
  const { t } = useTranslation('page');
  return (
    <DialogFrame
      title={t('break.title')}
      closeLabel={t('break.close')}
      close={() => page.view.closeDialog()}
      focusAfter="[data-break]"
    >
      <BreakList />
    </DialogFrame>
  );
}

/** A thumbnail has room for this many machines in a row. */
const maxDrawn = 5;

/** Draws the control plane nodes above the workers, marking the machines that the fault affects. */
function FaultPicture({ fault }: { readonly fault: OwnFault }) {
  const machines = [...usePage().scene.state.machines.values()];
  const rowOf = (...roles: readonly string[]) => {
    const row = machines.filter(({ role }) => roles.includes(role));
    const hit = row.findLastIndex(({ name }) => fault.machines.includes(name));
    const first = Math.max(0, hit + 1 - maxDrawn);
    return row.slice(first, first + maxDrawn);
  };

  return (
    <span className={css.faultPicture} data-fault={fault.id} aria-hidden="true">
      {[rowOf('master', 'etcd'), rowOf('worker')].map((row, at) => (
        <span key={at}>
          {row.map(({ name, on }) => (
            <i key={name} data-on={on} data-hit={fault.machines.includes(name)} />
          ))}
        </span>
      ))}
    </span>
  );
}

export function BreakList() {
  const page = usePage();
  const { t } = useTranslation('page');
  const { t: cutText } = useTranslation('etcd', { keyPrefix: 'cut' });
  const say = useSay();
  // Freeze the list while it's open, so that nothing moves under the pointer.
  const [faults] = useState(() => ownFaults([...page.scene.records()]));
  const inject = ({ commands }: OwnFault) => {
    page.view.closeDialog();
    page.errors.catch(injectAll(page, commands));
  };

  const drawCut = () => {
    page.view.closeDialog();
    page.view.openPhoneTab('story');
    page.apps.showPicture('machines');
    page.view.setDrawingCut(true);
  };

  const otherScenarios = disasters.filter(({ id }) => !faults.some((own) => own.scenario === id));
  return (
    <div className={css.disasters}>
      <ul>
        {faults.map((fault) => {
          const scenario = disasters.find(({ id }) => id === fault.scenario);
          return (
            <li key={fault.id}>
              <button type="button" onClick={() => inject(fault)} data-own-fault={fault.id}>
                <FaultPicture fault={fault} />
                {say(fault.title)}
              </button>
              {scenario !== undefined && <ScenarioButton scenario={scenario} />}
            </li>
          );
        })}
        {otherScenarios.map((scenario) => (
          <li key={scenario.id}>
            <ScenarioButton scenario={scenario} hasTitle />
          </li>
        ))}
        <li>
          <button type="button" onClick={drawCut} data-draw-cut>
            {cutText('draw')}
          </button>
        </li>
      </ul>
      <p>
        {t('break.text')} {t('break.own')}
      </p>
    </div>
  );
}

interface ScenarioProps {
  readonly scenario: Disaster;
  /** Set if the button is alone in its row. */
  readonly hasTitle?: boolean;
}

function ScenarioButton({ scenario, hasTitle = false }: ScenarioProps) {
  const page = usePage();
  const { t } = useTranslation('page');
  const title = useSay()(scenario.title);
  return (
    <button
      type="button"
      aria-label={`${title} ${t('break.practice')}`}
      onClick={() => page.errors.catch(startDisaster(page, scenario))}
      data-disaster={scenario.id}
    >
      {hasTitle && title} <small>{t('break.practice')}</small>
    </button>
  );
}
