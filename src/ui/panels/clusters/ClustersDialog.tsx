// "My clusters": every cluster that was worked on in this browser.
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { database } from '../../store/kept/database.ts';
import { takeSnapshot } from '../../store/kept/snapshot.ts';
import { importCluster } from './cluster-file.ts';
import { ClusterRow, type Listed } from './ClusterRow.tsx';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/use-page.ts';
import css from './clusters.module.css';

async function list(page: Page): Promise<readonly Listed[]> {
  await takeSnapshot(page);
  return Promise.all(
    (await database.list()).map(async (each) => ({
      ...each,
      snapshot: await database.readSnapshot(each.id),
    })),
  );
}

export function ClustersDialog() {
  const page = usePage();
  const { t } = useTranslation('clusters');
  const [clusters, setClusters] = useState<readonly Listed[]>();
  const [problem, setProblem] = useState<'busy' | 'noStorage' | 'notACluster'>();
  const chooser = useRef<HTMLInputElement>(null);
  useEffect(
    () => page.errors.catch(list(page).then(setClusters, () => setProblem('noStorage'))),
    [page],
  );

  async function follow(
    change: Promise<boolean>,
    refusal: 'busy' | 'notACluster' = 'busy',
  ): Promise<void> {
    try {
      setProblem((await change) ? undefined : refusal);
      setClusters(await list(page));
    } catch {
      setProblem('noStorage');
    }
  }

  return (
    <DialogFrame
      title={t('title')}
      closeLabel={t('close')}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      <div className={css.head}>
        <p>{t(clusters?.length === 0 ? 'none' : 'text')}</p>
        <Button onClick={() => chooser.current?.click()}>{t('import')}</Button>
        <input
          ref={chooser}
          type="file"
          accept=".json"
          hidden
          onChange={({ target }) => {
            for (const file of target.files ?? [])
              page.errors.catch(follow(importCluster(page, file), 'notACluster'));
            target.value = '';
          }}
        />
      </div>
      <p className={css.problem} role="alert">
        {problem && t(problem)}
      </p>
      <ul data-clusters>
        {clusters?.map((listed) => (
          <ClusterRow
            key={listed.id}
            listed={listed}
            follow={(change) => page.errors.catch(follow(change))}
          />
        ))}
      </ul>
    </DialogFrame>
  );
}
