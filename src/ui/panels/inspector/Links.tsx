// Lists the connections of a workload, Service or route, with their rates and failures.
import { useShallow } from 'zustand/react/shallow';
import { useSay } from '../../i18n/say.ts';
import { describeLinks } from '../../pictures/apps/links.ts';
import { useApps } from '../../store/hooks/use-page.ts';
import { Nothing } from './views.tsx';
import { appsLabels } from '../../labels/apps.ts';
import css from './inspector.module.css';

export function Links({ of }: { readonly of: string }) {
  const say = useSay();
  const lines = useApps(useShallow((apps) => describeLinks(say, apps, of)));
  if (lines.length === 0) return <Nothing />;
  return (
    <ul className={css.links} aria-label={say(appsLabels['link.title']())} data-links>
      {lines.map((line, index) => (
        <li key={index}>{line}</li>
      ))}
    </ul>
  );
}
