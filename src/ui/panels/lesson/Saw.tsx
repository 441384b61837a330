// What the judge saw when it tried a goal.
import { useTranslation } from 'react-i18next';
import type { Verdict } from '#lesson/trial.ts';
import css from './task.module.css';

export function Saw({ found }: { readonly found: Verdict[string] | undefined }) {
  const { t } = useTranslation('practice');
  const now = found?.now;
  if (now === undefined) return null;
  // An experiment that went well may print a refusal, or a value that the learner never wrote. That
  // looks like a mistake.
  if (found?.met === true && now.kind === 'output')
    return now.value === '' ? null : (
      <details className={css.saw} data-saw>
        <summary>{t('saw.experiment')}</summary>
        <samp>{now.value}</samp>
      </details>
    );
  const say = (): string => {
    switch (now.kind) {
      case 'output':
        if (now.isLate) return t('saw.late');
        return t(now.value === '' ? 'saw.nothing' : 'saw.output');
      case 'lost':
        return now.wasStopped ? t('saw.stopped') : t('saw.lost', { lost: now.value, all: now.of });
      case 'changed':
        if (now.field === '') return t('saw.gone', { name: now.value });
        return t(now.field === 'metadata.uid' ? 'saw.replaced' : 'saw.changed', {
          name: now.value,
          field: now.field,
        });
      default:
        return now.value === '' ? t('saw.there') : t('saw.value', { value: now.value });
    }
  };
  return (
    <small className={css.saw} data-saw>
      {say()} {now.kind === 'output' && now.value !== '' && <samp>{now.value}</samp>}
    </small>
  );
}
