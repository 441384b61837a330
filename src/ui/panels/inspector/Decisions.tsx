// "Why there": the scheduler's verdict on every node in a pod's last scheduling cycle.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useProcessView } from '../../store/use-answer.ts';
import { useScene } from '../../store/use-page.ts';
import panels from '../panels.module.css';
import css from './inspector.module.css';

const maxNodes = 20;

interface Decision {
  readonly atMs: number;
  readonly pod: string;
  readonly node: string;
  readonly filters: Readonly<
    Record<string, { readonly plugin: string; readonly reasons: readonly string[] }>
  >;
  readonly scores: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly totals: Readonly<Record<string, number>>;
  readonly message: string;
}

/** Of one pod, or of any of the latest. */
export function Decisions({ pod }: { readonly pod?: string }) {
  const { t } = useTranslation('panels');
  const holder = useScene(
    (scene) =>
      [...scene.processes.values()].find(
        (process) =>
          process.program === 'kube-scheduler' &&
          process.state === 'running' &&
          process.lease !== '',
      )?.machine ??
      [...scene.processes.values()].find((process) => process.program === 'kube-scheduler')
        ?.machine ??
      '',
  );
  const all = useProcessView<readonly Decision[]>({
    query: 'view',
    machine: holder,
    process: 'kube-scheduler',
    view: 'decisions',
  });
  const [chosen, setChosen] = useState<string>();
  const list = Array.isArray(all) ? (all as readonly Decision[]) : [];
  const pods = [...new Set(list.map((each) => each.pod))].reverse();
  const wanted = pod ?? chosen ?? pods[0];
  const decision = list.findLast((each) => each.pod === wanted);
  if (decision === undefined) return <p className={panels.soft}>{t('inspector.noDecision')}</p>;
  const rank = (node: string) =>
    node === decision.node ? Number.MAX_SAFE_INTEGER : (decision.totals[node] ?? -1);
  const nodes = [
    ...new Set([
      ...Object.keys(decision.totals),
      ...Object.keys(decision.filters),
      ...(decision.node === '' ? [] : [decision.node]),
    ]),
  ].sort((a, b) => rank(b) - rank(a) || a.localeCompare(b));
  return (
    <>
      {pod === undefined && (
        <select
          className={panels.select}
          aria-label={t('inspector.pod')}
          value={wanted}
          onChange={(event) => setChosen(event.target.value)}
        >
          {pods.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      )}
      {decision.message !== '' && <p>{decision.message}</p>}
      <p className={panels.soft}>{t('inspector.scoring')}</p>
      <ul className={css.list} data-scores>
        {nodes.slice(0, maxNodes).map((node) => (
          <li key={node}>
            <details>
              <summary>
                <strong>{node}</strong>{' '}
                {decision.filters[node] === undefined
                  ? t(decision.totals[node] === undefined ? 'inspector.fits' : 'inspector.points', {
                      points: decision.totals[node],
                    })
                  : t('inspector.unfit')}
                {node === decision.node && ' ✓'}
              </summary>
              {decision.filters[node]?.reasons.join(', ') ??
                Object.entries(decision.scores).map(([plugin, points]) => (
                  <small key={plugin}>
                    {plugin}: {points[node]}
                  </small>
                ))}
            </details>
          </li>
        ))}
      </ul>
    </>
  );
}
