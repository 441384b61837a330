// Shows the work of the workload controllers: how many pods each object wants, how many it has, and the difference.
import { useTranslation } from 'react-i18next';
import { computeGaps } from '../../../scene/gaps.ts';
import { useScene } from '../../store/scene-store.ts';
import { select } from '../../store/view-store.ts';
import panels from '../panels.module.css';
import css from './inspector.module.css';

const maxRows = 40;

/** With `uid`, shows only that object and the objects that it owns. */
export function Gaps({ uid }: { readonly uid?: string }) {
  const { t } = useTranslation('about', { keyPrefix: 'gaps' });
  const { objects, pods } = useScene((scene) => scene);
  const gaps = computeGaps([...objects.values()], pods.values()).filter(
    ({ object }) => uid === undefined || object.uid === uid || object.owner?.uid === uid,
  );
  const work = (missing: number) => t(missing > 0 ? 'add' : 'remove', { pods: Math.abs(missing) });
  return (
    <table className={css.gaps} data-gaps>
      <caption className={panels.soft}>{t('about')}</caption>
      <thead>
        <tr>
          {(['object', 'wanted', 'present', 'work'] as const).map((column) => (
            <th key={column}>{t(column)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {gaps.slice(0, maxRows).map(({ object, wanted, present }) => (
          <tr key={object.id} data-open={wanted !== present}>
            <td>
              <button type="button" className={panels.link} onClick={() => select(object.id)}>
                {object.kind} {object.name}
              </button>
            </td>
            <td>{wanted}</td>
            <td>{present}</td>
            <td>{wanted === present ? t('none') : work(wanted - present)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
