// Lists the connections of a workload, Service or route, with their rates and failures.
import { useShallow } from 'zustand/react/shallow';
import { useTranslation } from '../../i18n/translate.ts';
import { describeLinks } from '../../pictures/apps/links.ts';
import { useApps } from '../../store/use-page.ts';
import { Nothing } from './views.tsx';
import css from './inspector.module.css';

export function Links({ of }: { readonly of: string }) {
  const { t } = useTranslation('apps');
  const lines = useApps(useShallow((apps) => describeLinks(t, apps, of)));
  if (lines.length === 0) return <Nothing />;
  return (
    <ul className={css.links} aria-label={t('link.title')} data-links>
      {lines.map((line, index) => (
        <li key={index}>{line}</li>
      ))}
    </ul>
  );
}
