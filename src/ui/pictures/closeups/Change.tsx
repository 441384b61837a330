// Draws one write: its author, the changed lines, and the object's relationships before and after.
import { defineTexts } from '#text/text.ts';
import type { ChangeModel } from '#scene/model/closeups/change.ts';
import { useSay } from '../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, ObjectName } from './parts.tsx';
import css from './change.module.css';
import parts from './parts.module.css';

const texts = defineTexts('change', {
  creates: 'create',
  updates: 'update',
  deletes: 'delete',
  ownedBy: 'Owned by',
  selectedBy: 'Selected by',
  selects: 'Selects',
  uses: 'Refers to',
  nothing: 'nothing',
  unselected: 'no Service or policy',
});

/** Controllers and budgets select pods too, but aren't listed. */
const describeEmpty = (relation: string) =>
  relation === 'selectedBy' ? texts.unselected() : texts.nothing();

export function Change({ model }: { readonly model: ChangeModel }) {
  const say = useSay();
  const { actor, verb, kind, objectName, lines, relations } = model;
  return (
    <div className={css.change}>
      <b className={css.actor}>{say(commonTexts.actor({ actor }))}</b>
      <Arrow to="right" turnsTo="down" label={say(texts[verb]())} />
      <div className={`${parts.card} ${css.object}`}>
        <ObjectName kind={kind} name={objectName} />
        <div>
          {lines.shown.map(({ sign, text }, at) => (
            <code key={at} className={css.line} data-sign={sign}>
              <span>{sign}</span>
              <span style={{ paddingLeft: `${text.search(/\S/)}ch` }}>
                <Breakable text={text.trimStart()} />
              </span>
            </code>
          ))}
        </div>
        {lines.more > 0 && (
          <p className={parts.faint}>{say(commonTexts.moreLines({ count: lines.more }))}</p>
        )}
      </div>
      <ul className={css.relations}>
        {relations.map(({ relation, before, after }) => (
          <li key={relation}>
            <i className={parts.rule} />
            <span className={parts.faint}>{say(texts[relation]())}</span>
            {verb !== 'creates' && (
              <>
                <span>{before || say(describeEmpty(relation))}</span>
                <span className={parts.faint}>→</span>
              </>
            )}
            <b className={parts.accent}>{after || say(describeEmpty(relation))}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
