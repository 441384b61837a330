// Buttons for the actions of a solution that the text cannot offer as a command.
import { useTranslation } from 'react-i18next';
import type { Action } from '../../../lesson/lesson.ts';
import { perform } from './help.ts';
import css from './lesson.module.css';
import { CommandText } from './Prose.tsx';

export function ActionButtons({ solution }: { readonly solution: readonly Action[] }) {
  const { t } = useTranslation('lesson');
  const isInPicture = solution.some((action) => 'machine' in action && action.do !== 'run' && action.machine.startsWith('@'));
  return (
    <div className={css.actions}>
      {solution.map((action, index) => (
        <ActionButton key={index} action={action} />
      ))}
      {isInPicture && <small className={css.soft}>{t('inPicture')}</small>}
    </div>
  );
}

function ActionButton({ action }: { readonly action: Action }) {
  const { t } = useTranslation(['lesson', 'ui']);
  const button = (label: React.ReactNode) => (
    <button type="button" className={css.run} onClick={() => void perform(action)} data-action>
      {label}
    </button>
  );
  if (action.do === 'traffic') return button(t(action.rate > 0 ? 'traffic.send' : 'traffic.stop', { ...action }));
  if (action.do === 'run') return action.machine === 'laptop' ? null : button(<CommandText line={action.line} />);
  // Finding a machine by its role remains the learner's task.
  if (!('machine' in action) || action.machine.startsWith('@')) return null;
  if (action.do === 'power') return button(`${action.machine}: ${t(action.on ? 'ui:menu.powerOn' : 'ui:menu.powerOff')}`);
  return 'process' in action ? button(`${action.process}: ${t(`ui:menu.${action.do}`)}`) : null;
}
