// Wraps content that is read from a process's memory or disk. These have no history, so when
// viewing the past, the content is collapsed under an explanation.
import type { ReactNode } from 'react';
import { useSay } from '../i18n/say.ts';
import { useRun } from '../store/hooks/use-page.ts';
import { panelsLabels } from '../labels/panels.ts';
import css from './panels.module.css';

export function PresentOnly({ children }: { readonly children: ReactNode }) {
  const say = useSay();
  const isPast = useRun((run) => run.past);
  if (!isPast) return children;
  return (
    <details data-present-only>
      <summary className={css.soft}>{say(panelsLabels['inspector.presentOnly']())}</summary>
      {children}
    </details>
  );
}
