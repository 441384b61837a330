// Wraps what is read from a process's memory or disk. That has no history, so at an earlier moment
// it is folded away and says why.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useRun } from '../store/use-page.ts';
import css from './panels.module.css';

export function PresentOnly({ children }: { readonly children: ReactNode }) {
  const { t } = useTranslation('panels');
  const isPast = useRun((run) => run.past);
  if (!isPast) return children;
  return (
    <details data-present-only>
      <summary className={css.soft}>{t('inspector.presentOnly')}</summary>
      {children}
    </details>
  );
}
