// The card for a real cluster: its changes, workloads, events and leases.
import { useState } from 'react';
import { workloadKinds } from '#attach/cache.ts';
import type { ChangeStory } from '#attach/change-story.ts';
import { compareNames } from '#attach/picture.ts';
import { Button } from '../../design/Button.tsx';
import { Field, Fields } from '../../design/Field.tsx';
import { say, useSay } from '../../i18n/say.ts';
import { tell } from '../../store/commands/story-navigation.ts';
import { useCluster, AttachStore } from './attach-store.ts';
import { Events, List, nodeRow, objectRow, podRow, Row } from './lists.tsx';
import { Problems } from '../../panels/story/Problems.tsx';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { attachLabels } from './labels.ts';
import css from './attach.module.css';

const storyRow = (page: Page, { story, manager = '' }: ChangeStory) => (
  <Row
    key={story.root}
    name={say(story.title)}
    note={manager}
    state="›"
    onClick={() => tell(page, story.root)}
  />
);

/** Stays mounted while hidden, to preserve the search. */
export function Overview({ isHidden }: { readonly isHidden: boolean }) {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const [search, setSearch] = useState('');
  useCluster();
  if (isHidden) return null;

  const word = search.trim().toLowerCase();
  const matches = ({ record }: { record: { name: string; namespace: string } }) =>
    record.name.includes(word) || record.namespace === word;
  const leases = cluster.cache.objects
    .group('Lease')
    .sort((a, b) => compareNames(a.record.name, b.record.name));
  const countOf = (kind: 'Node' | 'Pod', size: number) =>
    size === 0 && cluster.cache.connections.get(kind)?.state !== 'live'
      ? '?'
      : size.toLocaleString('en');

  return (
    <div className={css.body}>
      <h2>{say(attachLabels.title())}</h2>
      <p data-counts>
        {say(
          attachLabels.counts({
            nodes: countOf('Node', cluster.cache.nodes.items.size),
            pods: countOf('Pod', cluster.cache.pods.items.size),
          }),
        )}
      </p>
      {cluster.settings.namespace !== '' && (
        <p>{say(attachLabels.onlyNamespace({ namespace: cluster.settings.namespace }))}</p>
      )}
      <Fields>
        <Button kind="primary" onClick={() => cluster.openDialog('copy')}>
          {say(attachLabels['copy.title']())}
        </Button>
        {cluster.settings.canWrite && (
          <Button onClick={() => cluster.openDialog('apply')}>
            {say(attachLabels['change.apply']())}
          </Button>
        )}
      </Fields>
      <details>
        <summary>{say(attachLabels['unknown.title']())}</summary>
        <p>{say(attachLabels['unknown.text']())}</p>
      </details>
      <Field label={say(attachLabels.find())}>
        <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} />
      </Field>
      {word === '' && (
        <List
          title={say(attachLabels.changes())}
          items={cluster.session.stories}
          row={(item) => storyRow(page, item)}
          ifEmpty={say(attachLabels.noChanges())}
        />
      )}
      {word === '' && <Problems />}
      <List
        title={say(attachLabels.workloads())}
        items={workloadKinds.flatMap((kind) => cluster.cache.objects.group(kind)).filter(matches)}
        row={objectRow}
      />
      {word !== '' && (
        <>
          <List
            title={say(attachLabels.node())}
            items={cluster.session.workers.filter((name) => name.includes(word))}
            row={(name) => nodeRow(page, name)}
          />
          <List
            title={say(attachLabels.pods())}
            items={[...cluster.cache.pods.items.values()].filter(matches)}
            row={(item) => podRow(page, item)}
          />
        </>
      )}
      <Events
        events={[...cluster.cache.events.items.values()].filter(({ about }) =>
          about.name.includes(word),
        )}
      />
      <List title={say(attachLabels.leases())} items={leases.filter(matches)} row={objectRow} />
    </div>
  );
}
