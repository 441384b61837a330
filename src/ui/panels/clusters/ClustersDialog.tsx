// "Clusters": every cluster that the user has worked on in this browser.
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { useSay } from '../../i18n/say.ts';
import { savedTexts } from '../../store/saver/texts.ts';
import { database } from '../../storage/database.ts';
import { takeSnapshot } from '../../clusters/snapshot.ts';
import { importCluster } from './cluster-file.ts';
import { ClusterRow, type Listed } from './ClusterRow.tsx';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { clustersLabels } from '../../labels/clusters.ts';
import { pageLabels } from '../../labels/page.ts';
import { BackupButton, StorageRisk } from './Backup.tsx';
import css from './clusters.module.css';

async function list(page: Page): Promise<readonly Listed[]> {
  await takeSnapshot(page);
  return Promise.all(
    (await page.saver.list()).map(async (each) => ({
      ...each,
      snapshot: await database.readSnapshot(each.id),
    })),
  );
}

/**
 * Attempts and branches are listed separately, so that they do not bury the user's own clusters.
 */
function groupOf({ cluster }: Listed): 'clusters' | 'attempts' | 'branches' {
  if (cluster?.attempt !== undefined) return 'attempts';
  return cluster?.isBranch === true ? 'branches' : 'clusters';
}

export function ClustersDialog() {
  const page = usePage();
  const say = useSay();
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

  const rowsOf = (group: ReturnType<typeof groupOf>) =>
    (clusters ?? [])
      .filter((listed) => groupOf(listed) === group)
      .map((listed) => (
        <ClusterRow
          key={listed.id}
          listed={listed}
          follow={(change) => page.errors.catch(follow(change))}
        />
      ));

  return (
    <DialogFrame
      title={say(clustersLabels.title())}
      closeLabel={say(clustersLabels.close())}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      <div className={css.head}>
        <p>{say(clustersLabels[clusters?.length === 0 ? 'none' : 'text']())}</p>
        <BackupButton />
        <Button onClick={() => chooser.current?.click()}>{say(clustersLabels.import())}</Button>
        <Button kind="primary" onClick={() => page.view.openDialog('new-cluster')} data-new-cluster>
          {say(pageLabels['top.cluster']())}
        </Button>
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
      {(clusters?.length ?? 0) > 0 && <StorageRisk />}
      <p className={css.problem} role="alert">
        {problem && say(clustersLabels[problem]())}
      </p>
      <ul data-clusters>{rowsOf('clusters')}</ul>
      {(['attempts', 'branches'] as const).map((group) => {
        const rows = rowsOf(group);
        return (
          rows.length > 0 && (
            <details key={group} className={css.group} data-group={group}>
              <summary>{say(savedTexts[group]({ count: rows.length }))}</summary>
              <ul>{rows}</ul>
            </details>
          )
        );
      })}
    </DialogFrame>
  );
}
