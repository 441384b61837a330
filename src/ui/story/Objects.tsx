// Lists the reader's own objects, which have no place on a machine. Choosing a workload or a Service lights its pods.
import { useTranslation } from 'react-i18next';
import { policyAgent } from '../../scene/well-known.ts';
import { useScene } from '../store/scene-store.ts';
import { select, useView } from '../store/view-store.ts';
import css from './story.module.css';

/** These kinds are listed besides those that select pods. */
const otherKinds = new Set(['HorizontalPodAutoscaler', 'PersistentVolumeClaim', 'CronJob', 'Ingress', 'NetworkPolicy']);

/** Shows the newest `limit` objects. */
export function Objects({ limit }: { readonly limit: number }) {
  const { t } = useTranslation('about');
  const objects = useScene((scene) => scene.objects);
  const selected = useView((view) => view.selected);
  const own = [...objects.values()].filter(
    ({ kind, selector, owner, namespace }) =>
      (selector !== null || otherKinds.has(kind)) && owner === null && !/-system$|^gke-managed-/.test(namespace),
  );
  return (
    <div className={css.objects}>
      {own.slice(-limit).map(({ id, kind, name, summary }) => (
        <button key={id} type="button" aria-pressed={id === selected} onClick={() => select(id)} data-object={`${kind}/${name}`}>
          {kind} <b>{name}</b> <small>{kind === 'NetworkPolicy' && !objects.has(policyAgent) ? t('notEnforced') : summary}</small>
        </button>
      ))}
    </div>
  );
}
