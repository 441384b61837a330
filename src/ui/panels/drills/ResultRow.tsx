// One drill's result: its cause, when requests were lost, and below it the numbers and the repair
// as a diff.
import { useMemo, useState } from 'react';
import type { Sentence } from '#actions/text.ts';
import type { TestedRepair, Plan } from '#drill/campaign.ts';
import type { Outcome } from '#drill/outcome.ts';
import { writeEdits, type Source } from '#drill/report/diff.ts';
import { wordEvidence, wordSteps, type Row } from '#drill/report/rows.ts';
import { reportTexts } from '#drill/report/texts.ts';
import { Button } from '../../design/Button.tsx';
import { Marked } from '../../design/Marked.tsx';
import { useSay } from '../../i18n/say.ts';
import { openUnsaved } from '../../store/file-actions.ts';
import { isWatching, watch } from './copies.ts';
import { usePage } from '../../store/use-page.ts';
import css from './drills.module.css';
import { pageTexts } from './texts.ts';

interface Props {
  readonly plan: Plan;
  readonly sources: readonly Source[];
}

function labelOf({ result, verdict }: Row): Sentence {
  const [first, ...others] = result?.offer?.steps ?? [];
  if (first !== undefined)
    return others.every(({ key }) => key === first.key) ? first : pageTexts.repair();
  return verdict === 'fails' && result?.isDone === true ? pageTexts.hard() : reportTexts.details();
}

export function ResultRow({ row, ...props }: Props & { readonly row: Row }) {
  const page = usePage();
  const say = useSay();
  const [isOpen, setOpen] = useState(false);
  const { title, verdict, badge, facts, advice, losses, result } = row;
  return (
    <li className={css.row} data-drill={result?.drill ?? 'baseline'} data-verdict={verdict}>
      <div className={css.what}>
        <b>{say(title)}</b>
        <p>
          <Marked text={say(row.sentence)} />
        </p>
      </div>
      <svg className={css.plot} aria-hidden="true">
        {losses.map(({ from, width }) => (
          <rect key={from} x={`${from}%`} width={`${Math.max(1, width)}%`} height="100%" />
        ))}
      </svg>
      <span className={css.badge}>{say(badge)}</span>
      <div className={css.keys}>
        {(facts.length > 0 || verdict === 'fails') && (
          <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {say(labelOf(row))}
          </Button>
        )}
        {result !== undefined && (
          <Button onClick={() => watch(page, result.shown)}>{say(reportTexts.watch())}</Button>
        )}
      </div>
      {isOpen && (
        <div className={css.more}>
          <p>
            <Marked text={facts.map(say).join(' ')} />
          </p>
          {advice !== undefined && <p>{say(advice)}</p>}
          {result?.offer !== undefined && (
            <Repair offer={result.offer} before={result.shown} {...props} />
          )}
        </div>
      )}
    </li>
  );
}

function Repair({
  offer,
  before,
  plan,
  sources,
}: Props & { readonly offer: TestedRepair; readonly before: Outcome }) {
  const page = usePage();
  const say = useSay();
  const changes = useMemo(
    () => writeEdits(offer.edits, sources, plan.subject.objects),
    [offer, sources, plan],
  );

  return (
    <>
      <p>
        <b>{wordSteps(offer, say).join('. ')}.</b>{' '}
        {wordEvidence(offer, before, plan.maxLost).map(say).join(' ')}
      </p>
      {changes.map((change) => (
        <div key={change.name}>
          {change.isPrinted && <p>{say(reportTexts.rendered())}</p>}
          <pre tabIndex={0}>
            {change.patch
              .trimEnd()
              .split('\n')
              .slice(2)
              .map((line, index) => (
                <span key={index} data-sign={line.charAt(0)}>
                  {line}
                </span>
              ))}
          </pre>
          <Button
            kind="primary"
            disabled={isWatching(page)}
            onClick={() => openUnsaved(page, change)}
          >
            {say(pageTexts.take({ name: change.name }))}
          </Button>
        </div>
      ))}
    </>
  );
}
