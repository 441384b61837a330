// The apps that are or were down, or have lost data, each with its reason and a link to the line that helps.
import { useState } from 'react';
import { defineText } from '#text/text.ts';
import type { VerdictRow } from '#scene/tell/outcomes/verdict-rows.ts';
import { Marked } from '../../design/Marked.tsx';
import { useIsShort } from '../../design/wide.ts';
import { useSay } from '../../i18n/say.ts';
import { QuotedSettings } from '../../pictures/problems/QuotedSettings.tsx';
import css from './activity.module.css';

const more = defineText('verdict.more', '{{count}} more');

export function Verdicts({ rows }: { readonly rows: readonly VerdictRow[] }) {
  const say = useSay();
  const [showsAll, setShowsAll] = useState(false);
  const room = useIsShort() ? 1 : 3;
  const shown = showsAll ? rows : rows.slice(0, room);
  const count = rows.length - shown.length;

  return (
    <ul className={css.workloads}>
      {shown.map(({ ref, kind, name, owner, state, isCounting, reason, setting, advice }, at) => (
        <li
          key={ref}
          data-workload-outcome={ref}
          data-state={kind}
          data-advice={advice?.kind}
          data-is-counting={isCounting || undefined}
        >
          <span>
            <b translate="no">{name}</b> {owner && <small>{say(owner)}</small>}
          </span>{' '}
          <div>
            <strong>{say(state)}</strong>{' '}
            {count > 0 && at === shown.length - 1 && (
              <button
                type="button"
                className={css.more}
                onClick={() => setShowsAll(true)}
                data-more-workloads
              >
                {say(more({ count }))}
              </button>
            )}
            {reason && (
              <p>
                <Marked text={say(reason)} />
              </p>
            )}
            <QuotedSettings settings={[setting ?? [], advice ?? []].flat()} />
          </div>
        </li>
      ))}
    </ul>
  );
}
