// The lists on the attached page's cards. A list renders only its first rows, no matter how large
// the cluster is.
import { useState, type ReactNode } from 'react';
import {
  workloadKinds,
  type CachedEvent,
  type CachedObject,
  type CachedPod,
} from '#attach/cache.ts';
import { rolloutOf } from '#attach/rollout.ts';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import type { Page } from '../../store/page.ts';
import { attachLabels } from './labels.ts';
import { useLanguage } from '../../i18n/set-up.ts';
import css from './attach.module.css';

interface ListProps<T> {
  readonly title: string;
  readonly items: readonly T[];
  readonly row: (item: T) => ReactNode;
  /** The text for an empty list. Without it, an empty list isn't rendered. */
  readonly ifEmpty?: string;
}

export function List<T>({ title, items, row, ifEmpty }: ListProps<T>) {
  const say = useSay();
  const [limit, setLimit] = useState(5);
  if (items.length === 0 && ifEmpty === undefined) return null;
  return (
    <section className={css.list} aria-label={title}>
      <h3>{title}</h3>
      {items.length === 0 ? <p>{ifEmpty}</p> : <ul>{items.slice(0, limit).map(row)}</ul>}
      {items.length > limit && (
        <button type="button" onClick={() => setLimit(limit + 30)}>
          {say(attachLabels.more({ count: items.length - limit }))}
        </button>
      )}
    </section>
  );
}

interface RowProps {
  readonly name: string;
  readonly note: string;
  readonly state?: string;
  readonly onClick: () => void;
}

export function Row({ name, note, state, onClick }: RowProps) {
  return (
    <li>
      <button type="button" className={css.row} onClick={onClick}>
        <b translate="no">{name}</b>
        <span>{state}</span>
        <small>{note}</small>
      </button>
    </li>
  );
}

function ObjectRow({ record, object }: CachedObject) {
  const page = usePage();
  const say = useSay();
  const { kind, name, namespace, summary } = record;
  const onClick = () => page.view.select(record.id);
  if (kind === 'Lease')
    return <Row name={name} note={summary || say(attachLabels.none())} onClick={onClick} />;

  const { state, ...counts } = rolloutOf(object);
  const hasNews =
    workloadKinds.some((each) => each === kind) && (kind !== 'Job' || state === 'failed');
  const progress =
    hasNews && state !== 'done' ? ` · ${say(attachLabels[`rollout.${state}`](counts))}` : '';

  return (
    <Row name={name} state={summary} note={`${kind} · ${namespace}${progress}`} onClick={onClick} />
  );
}

export const objectRow = (cached: CachedObject) => <ObjectRow key={cached.record.id} {...cached} />;
export const nodeRow = (page: Page, name: string) => (
  <Row key={name} name={name} note="Node" onClick={() => page.view.select(`machine:${name}`)} />
);
export const podRow = (
  page: Page,
  { record: { id, name, namespace, node, status } }: CachedPod,
) => (
  <Row
    key={id}
    name={name}
    state={status}
    note={[namespace, node].filter(Boolean).join(' · ')}
    onClick={() => page.view.select(id)}
  />
);

export function Events({ events }: { readonly events: readonly CachedEvent[] }) {
  const say = useSay();
  const language = useLanguage();
  const row = ({ uid, about, isWarning, reason, message, atMs }: CachedEvent) => (
    <li key={uid} className={css.row} data-warning={isWarning}>
      <b>{isWarning ? `Warning: ${reason}` : reason}</b>
      <span>{new Date(atMs).toLocaleTimeString(language)}</span>
      <small>
        {about.kind} {about.name}: {message}
      </small>
    </li>
  );
  // Most event sources report whole seconds, so break ties by order of arrival.
  const sorted = events.toSorted((a, b) => Math.floor(a.atMs / 1000) - Math.floor(b.atMs / 1000));
  return <List title={say(attachLabels.events())} items={sorted.reverse()} row={row} />;
}
