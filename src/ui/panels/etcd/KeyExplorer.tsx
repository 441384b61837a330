// Shows every key under /registry at every revision, and what changed between a key's revisions.
import { useState } from 'react';
import { diffLines } from 'diff';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { KeyVersion } from '#session/answers.ts';
import { useFirstItems } from '../../design/ShowMore.tsx';
import { useSay } from '../../i18n/say.ts';
import { clock } from '../../i18n/format.ts';
import { EtcdKeys } from '../inspector/EtcdKeys.tsx';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { Button } from '../../design/Button.tsx';
import { usePage } from '../../store/hooks/use-page.ts';
import { etcdLabels } from '../../labels/etcd.ts';
import panels from '../panels.module.css';
import { useInspected } from '../../store/hooks/use-inspected.ts';
import css from './etcd.module.css';

export function KeyExplorer() {
  const say = useSay();
  const [key, setKey] = useState<string>();
  if (key === undefined)
    return (
      <>
        <p className={panels.soft}>{say(etcdLabels['keys.about']())}</p>
        <EtcdKeys onOpen={setKey} />
      </>
    );
  return (
    <>
      <Button onClick={() => setKey(undefined)}>‹ {say(etcdLabels['keys.all']())}</Button>
      <KeyHistory name={key} />
    </>
  );
}

export function KeyHistory({ name }: { readonly name: string }) {
  const page = usePage();
  const say = useSay();
  const versions = useAnswer({ query: 'key-history', key: name }) ?? [];
  const [chosen, setChosen] = useState<number>();
  const at =
    chosen === undefined
      ? versions.length - 1
      : versions.findIndex((each) => each.revision === chosen);
  const version = versions[at];
  const before = versions[at - 1];
  const [listed, more] = useFirstItems(versions.toReversed(), 60);
  useInspected([name, text(version)]);
  return (
    <>
      <h3 className={css.key} translate="no">
        {name}
      </h3>
      <ol className={css.versions} aria-label={say(etcdLabels['keys.history']())}>
        {listed.map((each) => (
          <li key={each.revision}>
            <button
              type="button"
              aria-pressed={each === version}
              onClick={() => setChosen(each.revision)}
              onDoubleClick={() => page.session.control({ control: 'seek', toMs: each.atMs })}
            >
              {say(etcdLabels['keys.revision']({ revision: each.revision }))}
              <small>
                {clock(each.atMs)}
                {each.value === null ? ` · ${say(etcdLabels['keys.deleted']())}` : ''}
              </small>
            </button>
          </li>
        ))}
      </ol>
      {more}
      {version !== undefined && <Difference before={before} after={version} />}
    </>
  );
}

const text = (version: KeyVersion | undefined): string =>
  version === undefined || version.value === null ? '' : printYaml(version.value);

function Difference({
  before,
  after,
}: {
  readonly before: KeyVersion | undefined;
  readonly after: KeyVersion;
}) {
  const say = useSay();
  // A diff takes quadratic time, so a larger change is shown as a replacement.
  const parts = diffLines(text(before), text(after), { maxEditLength: 2000 }) ?? [
    { value: text(before), added: false, removed: true },
    { value: text(after), added: true, removed: false },
  ];

  return (
    <div
      className={`${panels.code} ${css.diff}`}
      role="group"
      aria-label={
        before === undefined
          ? say(etcdLabels['keys.created']({ revision: after.revision }))
          : say(etcdLabels['keys.between']({ from: before.revision, to: after.revision }))
      }
    >
      {parts.map((part, n) => (
        <pre
          key={n}
          data-change={(['added', 'removed'] as const).find((change) => part[change]) ?? 'same'}
        >
          {folded(part.value, part.added || part.removed, n === 0, n === parts.length - 1)}
        </pre>
      ))}
    </div>
  );
}

const context = 2;

/** Shows only the unchanged lines that are next to a change. */
function folded(value: string, changed: boolean, first: boolean, last: boolean): string {
  const lines = value.split('\n').filter((line, n, all) => n < all.length - 1 || line !== '');
  if (changed || lines.length <= 2 * context + 1) return lines.join('\n');

  const head = first ? [] : lines.slice(0, context);
  const tail = last ? [] : lines.slice(-context);
  return [...head, `⋯ ${lines.length - head.length - tail.length}`, ...tail].join('\n');
}
