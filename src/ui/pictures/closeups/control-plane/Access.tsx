// Draws RBAC: a binding between its subject and its role, and a grid of what that allows.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import type { AccessModel, Permission } from '#scene/model/closeups/control-plane/access.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, Mark, ObjectName } from '../parts.tsx';
import css from './access.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('access', {
  within: 'What {{name}} can do in {{namespace}}',
  everywhere: 'What {{name}} can do in the whole cluster',
  unbound: 'What this role would allow',
  noSubject: 'No subject',
  noBinding: 'No binding',
  noRole: 'No role',
  allowed: 'allowed',
  denied: 'denied',
  limited: 'by name',
  hint: 'Click any cell for the command that checks it.',
});

export function Access({ model }: { readonly model: AccessModel }) {
  const say = useSay();
  const { subject, binding, role, namespace, rows } = model;
  const cells = rows.shown.flatMap((row) => row.cells);
  const [command, setCommand] = useState<string>();
  const chosen =
    cells.find((cell) => cell.command === command) ??
    cells.find((cell) => cell.isAsked) ??
    cells.find(({ isAllowed }) => isAllowed) ??
    cells[0];
  const scope = namespace === '' ? texts.everywhere : texts.within;
  const link = (named: AccessModel['subject'], missing: string, state?: string) => (
    <div className={parts.card} data-state={named === undefined ? 'gone' : state}>
      {named === undefined ? missing : <ObjectName kind={named.kind} name={named.name} />}
    </div>
  );

  const verdictOf = ({ isAllowed, isLimited }: Permission) => {
    if (isLimited) return say(texts.limited());
    return say(isAllowed ? texts.allowed() : texts.denied());
  };

  return (
    <div className={css.access}>
      <div className={css.chain}>
        {link(subject, say(texts.noSubject()))}
        <Arrow to="left" tone="quiet" label="subject" />
        {link(binding, say(texts.noBinding()), 'followed')}
        <Arrow to="right" tone="quiet" label="roleRef" />
        {link(role, say(texts.noRole()), role?.isMissing ? 'gone' : undefined)}
      </div>
      <table className={css.grid}>
        <caption className={parts.title}>
          {say(subject ? scope({ name: subject.name, namespace }) : texts.unbound())}
        </caption>
        <thead>
          <tr>
            <td aria-hidden="true" />
            {rows.shown[0]?.cells.map(({ verb }) => (
              <th key={verb} scope="col" className={parts.faint}>
                {verb}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.shown.map(({ resource, cells: row }) => (
            <tr key={resource}>
              <th scope="row">
                <Breakable text={resource} />
              </th>
              {row.map((cell) => (
                <td key={cell.verb}>
                  <button
                    type="button"
                    aria-label={`${cell.verb} ${resource}: ${verdictOf(cell)}`}
                    aria-pressed={cell === chosen && subject !== undefined}
                    disabled={subject === undefined}
                    data-allowed={cell.isAllowed || cell.isLimited}
                    onClick={() => setCommand(cell.command)}
                  >
                    {cell.isLimited && verdictOf(cell)}
                    {cell.isAllowed && <Mark state="passed" />}
                    {!cell.isAllowed && !cell.isLimited && cell === chosen && (
                      <Mark state="refused" />
                    )}
                  </button>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.more > 0 && (
        <p className={parts.faint}>{say(commonTexts.more({ count: rows.more }))}</p>
      )}
      {subject !== undefined && chosen !== undefined && (
        <>
          <p className={`${parts.well} ${css.check}`} aria-live="polite">
            <code>
              <Breakable text={chosen.command} />
            </code>
            <code className={chosen.isAllowed ? parts.good : parts.bad}>
              {chosen.isAllowed ? 'yes' : 'no'}
            </code>
          </p>
          {rows.more === 0 && <b className={parts.accent}>{say(texts.hint())}</b>}
        </>
      )}
    </div>
  );
}
