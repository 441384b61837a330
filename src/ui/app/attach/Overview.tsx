// The card of a real cluster: its changes, workloads, events and leases.
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workloadKinds } from '#attach/cache.ts';
import type { ChangeStory } from '#attach/change-story.ts';
import { compareNames } from '#attach/picture.ts';
import { Button } from '../../design/Button.tsx';
import { Field, Fields } from '../../design/Field.tsx';
import { say } from '../../i18n/say.ts';
import { tell } from '../../store/telling.ts';
import { attached, cache, openDialog, settings, useCluster } from './attach-store.ts';
import { Events, List, nodeRow, objectRow, podRow, Row } from './lists.tsx';
import { Problems, Workloads } from '../../panels/story/Workloads.tsx';
import css from './attach.module.css';

const storyRow = ({ story, manager = '' }: ChangeStory) => (
  <Row
    key={story.root}
    name={say(story.title)}
    note={manager}
    state="›"
    onClick={() => tell(story.root)}
  />
);

/** Stays mounted while hidden, to keep the search. */
export function Overview({ isHidden }: { readonly isHidden: boolean }) {
  const { t } = useTranslation('attach');
  const [search, setSearch] = useState('');
  useCluster();
  if (isHidden) return null;
  const word = search.trim().toLowerCase();
  const matches = ({ record }: { record: { name: string; namespace: string } }) =>
    record.name.includes(word) || record.namespace === word;
  const leases = cache.objects
    .group('Lease')
    .sort((a, b) => compareNames(a.record.name, b.record.name));
  const countOf = (kind: 'Node' | 'Pod', size: number) =>
    size === 0 && cache.connections.get(kind)?.state !== 'live' ? '?' : size.toLocaleString('en');
  return (
    <div className={css.body}>
      <h2>{t('title')}</h2>
      <p data-counts>
        {t('counts', {
          nodes: countOf('Node', cache.nodes.items.size),
          pods: countOf('Pod', cache.pods.items.size),
        })}
      </p>
      {settings.namespace !== '' && <p>{t('onlyNamespace', { namespace: settings.namespace })}</p>}
      <Fields>
        <Button kind="primary" onClick={() => openDialog('copy')}>
          {t('copy.title')}
        </Button>
        {settings.canWrite && (
          <Button onClick={() => openDialog('apply')}>{t('change.apply')}</Button>
        )}
      </Fields>
      <details>
        <summary>{t('unknown.title')}</summary>
        <p>{t('unknown.text')}</p>
      </details>
      <Field label={t('find')}>
        <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} />
      </Field>
      {word === '' && (
        <List
          title={t('changes')}
          items={attached.stories}
          row={storyRow}
          ifEmpty={t('noChanges')}
        />
      )}
      {word === '' && <Problems />}
      {word === '' && <Workloads />}
      {word !== '' && (
        <>
          <List
            title={t('workloads')}
            items={workloadKinds.flatMap((kind) => cache.objects.group(kind)).filter(matches)}
            row={objectRow}
          />
          <List
            title={t('node')}
            items={attached.workers.filter((name) => name.includes(word))}
            row={nodeRow}
          />
          <List
            title={t('pods')}
            items={[...cache.pods.items.values()].filter(matches)}
            row={podRow}
          />
        </>
      )}
      <Events
        events={[...cache.events.items.values()].filter(({ about }) => about.name.includes(word))}
      />
      <List title={t('leases')} items={leases.filter(matches)} row={objectRow} />
    </div>
  );
}
