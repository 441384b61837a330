// Shows the keys under /registry, currently or at any past revision.
import { useState } from 'react';
import { definedFields } from '#lib/defined-fields.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { defineTexts } from '#text/text.ts';
import type { KeyEntry } from '#scene/record/key-store.ts';
import { useSay } from '../../i18n/say.ts';
import { ShowMore } from '../../design/ShowMore.tsx';
import { useGrowingAnswer } from './use-growing-answer.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { Code } from './Code.tsx';
import { useInspected } from '../../store/hooks/use-inspected.ts';
import css from './inspector.module.css';

const texts = defineTexts('etcd-keys', {
  own: 'Your apps',
  all: 'All keys',
});

/** With `onOpen`, clicking a key calls it instead of showing the value inline. */
export function EtcdKeys({ onOpen }: { readonly onOpen?: (key: string) => void }) {
  const say = useSay();
  const [prefix, setPrefix] = useState('/registry/');
  const [revision, setRevision] = useState<number>();
  const [open, setOpen] = useState<string>();
  const query = { query: 'etcd-keys', prefix, ...definedFields({ revision }) } as const;
  const all = useGrowingAnswer((limit) => ({ ...query, limit, hasFolders: true }), 200);
  const own = useGrowingAnswer(
    (limit) => (prefix === '/registry/' ? { ...query, limit, isOwn: true } : undefined),
    6,
  );
  const { keys = [], folders = {}, revision: last = 0 } = all.answer ?? {};
  const up =
    prefix === '/registry/'
      ? undefined
      : prefix.slice(0, prefix.lastIndexOf('/', prefix.length - 2) + 1);
  useInspected([
    Object.keys(folders),
    [...(own.answer?.keys ?? []), ...keys].map(({ key }) => key),
  ]);

  const rowOf = (each: KeyEntry) => (
    <li key={each.key}>
      <button
        type="button"
        aria-expanded={open === each.key}
        onClick={() =>
          onOpen === undefined
            ? setOpen(open === each.key ? undefined : each.key)
            : onOpen(each.key)
        }
      >
        {each.key}{' '}
        <small>
          {say(
            panelsLabels['inspector.version']({
              version: each.version,
              revision: each.modRevision ?? 0,
            }),
          )}
        </small>
      </button>
      {open === each.key && <Code text={printYaml(each.value)} />}
    </li>
  );

  return (
    <div data-etcd-keys>
      <label className={css.revision}>
        <span>{say(panelsLabels['inspector.revision']({ revision: revision ?? last }))}</span>
        <input
          type="range"
          min={1}
          max={Math.max(1, last)}
          value={revision ?? last}
          onChange={(event) =>
            setRevision(Number(event.target.value) >= last ? undefined : Number(event.target.value))
          }
        />
      </label>
      {own.answer?.keys[0] && (
        <>
          <h3 className={css.heading}>{say(texts.own())}</h3>
          <ul className={css.keys} data-own-keys>
            {own.answer.keys.map(rowOf)}
          </ul>
          {own.answer.more && <ShowMore onClick={own.grow} />}
          <h3 className={css.heading}>{say(texts.all())}</h3>
        </>
      )}
      <ul className={css.keys}>
        {up !== undefined && (
          <li>
            <button type="button" onClick={() => setPrefix(up)} data-repeats>
              ‹ {up}
            </button>
          </li>
        )}
        {Object.entries(folders).map(([folder, count]) => (
          <li key={folder}>
            <button type="button" onClick={() => setPrefix(folder)}>
              {folder} <small>{count}</small>
            </button>
          </li>
        ))}
        {keys.map(rowOf)}
      </ul>
      {all.answer?.more && <ShowMore onClick={all.grow} />}
    </div>
  );
}
