// What the drills assume about the user's programs. Each assumption can be changed for the next
// run.
import { standInAnnotations } from '#api/core/stand-in-annotations.ts';
import type { Assumptions } from '#drill/assumptions.ts';
import type { Report } from '#drill/campaign.ts';
import { wordCoverage, wordFailedCall } from '#drill/report/rows.ts';
import { assumedTexts } from '#drill/report/texts.ts';
import { Choice, Field } from '../../design/Field.tsx';
import { useSay } from '../../i18n/say.ts';
import { DrillsStore } from './drills-store.ts';
import { usePage } from '../../store/use-page.ts';
import css from './drills.module.css';

export function Assumed({
  assumptions,
  report,
}: {
  readonly assumptions: Assumptions;
  readonly report: Report | undefined;
}) {
  const page = usePage();
  const drills = page.part(DrillsStore);
  const say = useSay();
  const seconds = (values: readonly number[]) =>
    values.map((value) => [value * 1000, say(assumedTexts.seconds({ value }))] as const);
  const choice = <Name extends keyof Omit<Assumptions, 'calls'>>(
    name: Name,
    label: 'listens' | 'stops' | 'cpu' | 'failed' | 'rate',
    options: readonly (readonly [Assumptions[Name], string])[],
  ) => (
    <Choice
      label={say(assumedTexts[label]())}
      value={assumptions[name]}
      options={options}
      onChange={(value) => drills.changeAssumptions({ [name]: value })}
    />
  );

  const setCalls = (caller: string, input: HTMLInputElement) => {
    const callees = input.value.trim() || 'none';
    const isValid = standInAnnotations.calls.read(callees) !== undefined;
    input.setCustomValidity(isValid ? '' : say(assumedTexts.example()));
    input.reportValidity();
    if (isValid) drills.changeAssumptions({ calls: { ...assumptions.calls, [caller]: callees } });
  };

  return (
    <div className={css.assumed}>
      <h3>{say(assumedTexts.title())}</h3>
      {choice('listensAfterMs', 'listens', seconds([0, 1, 5, 15, 30, 60, 120]))}
      {choice('stopsAfterMs', 'stops', seconds([0, 1, 5, 15]))}
      {choice(
        'cpuPerRequestMs',
        'cpu',
        [0, 1, 5, 20, 100].map((value) => [value, say(assumedTexts.milliseconds({ value }))]),
      )}
      {choice(
        'onFailedCall',
        'failed',
        (['fail', 'ignore'] as const).map((value) => [value, say(wordFailedCall(value))]),
      )}
      {choice(
        'ratePerSecond',
        'rate',
        [10, 20, 40].map((value) => [value, String(value)]),
      )}
      {report !== undefined && (
        <details>
          <summary>{say(assumedTexts.calls())}</summary>
          {report.survey.calls.map(({ caller, callees }) => (
            <Field key={caller} label={say(assumedTexts.caller({ caller }))}>
              <input
                defaultValue={assumptions.calls[caller] ?? callees.join(', ')}
                placeholder="none"
                spellCheck={false}
                onChange={({ target }) => setCalls(caller, target)}
              />
            </Field>
          ))}
        </details>
      )}
      {report !== undefined && <small>{wordCoverage(report).map(say).join(' ')}</small>}
    </div>
  );
}
