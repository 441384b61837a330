// Draws a rule, and below it each candidate with the deciding field.
import { defineTexts } from '#text/text.ts';
import type { Candidate, MatchModel } from '#scene/model/closeups/match/table.ts';
import { useSay } from '../../i18n/say.ts';
import { Breakable, commonTexts, Mark, ObjectName, PodChip, Values } from './parts.tsx';
import css from './match.module.css';
import parts from './parts.module.css';

const texts = defineTexts('match', {
  result: 'Result',
  none: 'none',
});

const marks = { good: 'passed', bad: 'refused', later: 'now', neutral: 'ahead' } as const;

export function Match({ model: { rule, columns, candidates } }: { readonly model: MatchModel }) {
  const say = useSay();
  const hasValues = candidates.shown.some(({ values, note }) => values.length > 0 || note);
  return (
    <div className={css.match}>
      {rule !== undefined && (
        <div className={css.rule}>
          <ObjectName kind={rule.kind} name={rule.name} />
          <b>{rule.field}</b>
          {rule.values.length === 0 ? (
            say(texts.none())
          ) : (
            <Values values={rule.values} tone="later" />
          )}
        </div>
      )}
      <div role="table" aria-label={say(columns[0])}>
        <div role="row" className={`${css.row} ${css.head}`}>
          {[...columns, texts.result()].map((column, at) => (
            <span role="columnheader" key={column.key} data-unused={at === 1 && !hasValues}>
              {say(column)}
            </span>
          ))}
        </div>
        {candidates.shown.map((candidate, at) => (
          <Row key={at} candidate={candidate} isJudged={rule !== undefined} />
        ))}
      </div>
      {candidates.shown.length === 0 && <p className={parts.faint}>{say(texts.none())}</p>}
      {candidates.more > 0 && (
        <p className={parts.faint}>{say(commonTexts.more({ count: candidates.more }))}</p>
      )}
    </div>
  );
}

function Row({
  candidate,
  isJudged,
}: {
  readonly candidate: Candidate;
  readonly isJudged: boolean;
}) {
  const say = useSay();
  const { name, pod, values, note, verdict, result } = candidate;
  return (
    <div role="row" className={css.row} data-verdict={verdict}>
      <i className={parts.rule} />
      <div role="rowheader">
        {pod === undefined ? (
          <b>
            <Breakable text={name} />
          </b>
        ) : (
          <PodChip pod={pod} />
        )}
      </div>
      <div role="cell" className={css.field}>
        <Values
          values={values}
          tone={isJudged ? (candidate.valuesVerdict ?? verdict) : 'neutral'}
        />
        {note !== undefined && <span className={parts.faint}>{say(note)}</span>}
      </div>
      <div role="cell" className={css.result}>
        <span aria-hidden="true">
          <Mark state={marks[verdict]} />
        </span>
        <b>{say(result)}</b>
      </div>
    </div>
  );
}
