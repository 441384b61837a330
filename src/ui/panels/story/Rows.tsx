// The end of a story about a file: a row for each object, those in trouble first.
import { useTranslation } from 'react-i18next';
import { parseRef } from '#scene/apps/catalog.ts';
import type { Row } from '#scene/story/story.ts';
import { Marked } from '../../design/Marked.tsx';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/use-page.ts';
import css from './story.module.css';

const order: readonly Row['state'][] = [
  'refused',
  'stuck',
  'waiting',
  'warning',
  'idle',
  'running',
  'ready',
  'done',
  'stored',
  'unchanged',
];
const tones: Partial<Record<Row['state'], string>> = {
  refused: 'bad',
  stuck: 'bad',
  waiting: 'warn',
  warning: 'warn',
  idle: 'warn',
  ready: 'good',
  done: 'good',
};

export function Rows({ rows }: { readonly rows: readonly Row[] }) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const say = useSay();
  return (
    <div className={css.workloads} role="group" aria-label={t('story.rows')}>
      {rows
        .toSorted((a, b) => order.indexOf(a.state) - order.indexOf(b.state))
        .map(({ object, state, why }) => (
          <button
            key={object}
            type="button"
            data-row={object}
            data-state={state}
            onClick={() => page.apps.selectObject(object)}
            onPointerEnter={() => page.apps.pointAt(object)}
            onPointerLeave={() => page.apps.pointAt(undefined)}
          >
            <b>{parseRef(object).name}</b>
            <span>{parseRef(object).kind}</span>
            <small data-tone={tones[state]}>{t(`row.${state}`)}</small>
            {why !== undefined && (
              <p>
                <Marked text={say(why)} />
              </p>
            )}
          </button>
        ))}
    </div>
  );
}
