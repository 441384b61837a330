// "What if it had not happened?": reruns the same seed with one action removed, delayed or
// rewritten, and shows it beside the actual run.
import { useEffect, useState } from 'react';
import type { RecordedInput, Run } from '#actions/run.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { Choice, Field, Fields } from '../../design/Field.tsx';
import { clock, span } from '../../i18n/format.ts';
import { say } from '../../i18n/say.ts';
import { Comparison, type Experiment } from './Comparison.tsx';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/use-page.ts';

type Change = 'remove' | 'delay' | 'rewrite';
const delayMs = 60_000;
/** Seven minutes is enough to cover eviction from a dead node. */
const horizonsMs = [120_000, 420_000, 900_000];

/**
 * The inputs that have a name: typed commands, writes from external clients, and actions marked on
 * the timeline.
 */
function namedInputs(
  page: Page,
  { inputs }: Run,
): readonly (readonly [index: number, name: string])[] {
  const marks = page.run.state.moments.filter(
    ({ sentence }) => sentence.key.startsWith('input.') && !('line' in sentence.params),
  );

  const nameOf = ({ atMs, command }: RecordedInput): string | undefined => {
    if (command.do === 'run') return command.line;
    if (command.do === 'request')
      return command.request.method === 'GET'
        ? undefined
        : `${command.request.method} ${command.request.path}`;

    // Several actions can share one instant, so each marker is used only once.
    const at = marks.findIndex((mark) => mark.atMs === atMs);
    return at < 0 ? undefined : marks.splice(at, 1).map(({ sentence }) => say(sentence))[0];
  };

  return inputs.flatMap((input, index) => {
    const name = nameOf(input);
    return name === undefined
      ? []
      : [[index, `${clock(input.atMs).slice(0, -4)} ${name}`] as const];
  });
}

export function WhatIf() {
  const page = usePage();
  const { t } = useTranslation('panels');
  const [run, setRun] = useState<Run>();
  const [form, setForm] = useState<{ index?: number; change: Change; line?: string }>({
    change: 'remove',
  });
  const [horizonMs, setHorizonMs] = useState(120_000);
  const [experiment, setExperiment] = useState<Experiment>();
  useEffect(
    () =>
      page.errors.catch(
        page.run
          .whenLive()
          .then(() => page.session.query({ query: 'run' }))
          .then(setRun),
      ),
    [page],
  );
  if (run === undefined) return null;

  const named = namedInputs(page, run);
  const index = form.index ?? named.at(-1)?.[0] ?? -1;
  const input = run.inputs[index];
  if (input === undefined) return <p>{t('ask.nothingDone')}</p>;

  const { atMs, command } = input;
  const changes: readonly Change[] =
    command.do === 'run' ? ['remove', 'delay', 'rewrite'] : ['remove', 'delay'];

  const compare = (): void => {
    const instead: Record<Change, readonly RecordedInput[]> = {
      remove: [],
      delay: [{ atMs: atMs + delayMs, command }],
      rewrite: [
        {
          atMs,
          command: command.do === 'run' ? { ...command, line: form.line ?? command.line } : command,
        },
      ],
    };
    const inputs = run.inputs
      .toSpliced(index, 1, ...instead[form.change])
      .sort((a, b) => a.atMs - b.atMs);
    setExperiment({
      actual: run,
      changed: { ...run, inputs },
      fromMs: atMs,
      toMs: atMs + horizonMs,
    });
  };

  return (
    <>
      <div onChange={() => setExperiment(undefined)}>
        <Fields>
          <Choice
            label={t('ask.action')}
            value={index}
            options={named}
            onChange={(chosen) => setForm({ index: chosen, change: 'remove' })}
          />
          <Choice
            label={t('ask.change')}
            value={form.change}
            options={changes.map((name) => [name, t(`ask.${name}`)])}
            onChange={(change) => setForm({ ...form, change })}
          />
          {form.change === 'rewrite' && command.do === 'run' && (
            <Field label={t('ask.line')}>
              <input
                size={50}
                spellCheck={false}
                value={form.line ?? command.line}
                onChange={({ target }) => setForm({ ...form, line: target.value })}
              />
            </Field>
          )}
          <Choice<number>
            label={t('ask.horizon')}
            value={horizonMs}
            options={horizonsMs.map((ms) => [ms, span(ms)])}
            onChange={setHorizonMs}
          />
          <Button kind="primary" onClick={compare} data-compare>
            {t('ask.compare')}
          </Button>
        </Fields>
      </div>
      {experiment !== undefined && <Comparison experiment={experiment} />}
    </>
  );
}
