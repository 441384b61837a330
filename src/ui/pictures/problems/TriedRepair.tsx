// Tries a problem's usual repair on a copy of the cluster, and offers it as a diff if it helps.
import { useEffect, useRef, useState } from 'react';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { RepairOutcome } from '#session/protocol.ts';
import { Button } from '../../design/Button.tsx';
import { Marked } from '../../design/Marked.tsx';
import { useSay } from '../../i18n/say.ts';
import { openUnsaved } from '../../store/commands/file-actions.ts';
import { nameOf, pathOf } from '../../store/files/files-store.ts';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import css from './problems.module.css';
import { texts } from './texts.ts';
import { writeEdits, type Change } from './write-edits.ts';

interface Tried {
  readonly outcome: RepairOutcome;
  readonly changes: readonly Change[];
}

/** The session runs trials one at a time, so only one copy exists at once. */
async function tryRepair(page: Page, rule: string, object: string): Promise<Tried> {
  const untilMs = page.run.state.nowMs;
  const [whole] = await Promise.all([page.session.query({ query: 'run' }), page.files.refresh()]);
  const run = whole && { ...whole, inputs: whole.inputs.filter(({ atMs }) => atMs <= untilMs) };
  const outcome = (run &&
    (await page.session.query({ query: 'try-repair', trial: { run, untilMs, rule, object } }))) ?? {
    verdict: 'gone',
  };

  return { outcome, changes: changesOf(page, outcome) };
}

/** The repair, written into the files as the editor has them now. */
function changesOf(page: Page, outcome: RepairOutcome): readonly Change[] {
  if (outcome.verdict !== 'helps') return [];

  const all = page.files.texts();
  // If two files describe the object, prefer the open one.
  const sources = [...new Set([...page.files.tabs(), ...Object.keys(all)])]
    .filter((path) => /\.(ya?ml|json)$/.test(path))
    .map((path) => ({ name: nameOf(path), text: all[path] ?? '' }));

  return writeEdits(outcome.edits, sources, outcome.stored);
}

/** The changed lines of a patch. Each group of consecutive lines is dedented to fit the card. */
function changedLines(patch: string): readonly string[] {
  const body = patch.slice(patch.indexOf('@@'));
  return [...body.matchAll(/^(?: (.*)\n)?((?:[+-].*\n?)+)/gm)].flatMap(([, before, run = '']) => {
    let lines = run.trimEnd().split('\n');
    // A diff may rotate a new object, so that its first line comes last. Move that line back to the
    // top.
    if (lines.length > 1 && lines.at(-1) === `+${before}`)
      lines = [`+${before}`, ...lines.slice(0, -1)];

    const indent = Math.min(...lines.map((line) => line.slice(1).search(/\S|$/)));
    return lines
      .filter((line) => line !== '+---')
      .map((line) => `${line.charAt(0)} ${line.slice(1 + indent)}`);
  });
}

export default function TriedRepair({ problem }: { readonly problem: Problem }) {
  const { rule, object, certainty } = problem;
  const page = usePage();
  const say = useSay();
  const [tried, setTried] = useState<Tried>();
  useEffect(
    () => page.errors.catch(tryRepair(page, rule, object).then(setTried)),
    [page, rule, object],
  );

  const [taken, setTaken] = useState<string>();
  const box = useRef<HTMLDivElement>(null);
  // The pane may show only a few lines, and the next thing to do is at the end.
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'end' });
  }, [tried, taken]);

  // The user may have typed since the diff was made, or since they took it.
  const take = ({ name }: Change): void => {
    const hasIt = taken === name && pathOf(name) in page.drafts.state;
    const latest = hasIt || tried === undefined ? [] : changesOf(page, tried.outcome);
    const change = latest.find((each) => each.name === name);
    if (change === undefined) {
      page.files.open(pathOf(name));
      page.view.report({ type: 'fileOpened' });
    } else {
      openUnsaved(page, change);
      setTaken(name);
    }
  };

  const { outcome, changes = [] } = tried ?? {};
  let words = texts.trying();
  if (outcome?.verdict === 'fails') words = texts.fails({ left: say(outcome.left) });
  else if (outcome?.verdict === 'helps' && certainty !== 'known') words = texts.helpsStandIn();
  else if (outcome !== undefined) words = texts[outcome.verdict]();
  return (
    <div ref={box} className={css.repair} data-repair={outcome?.verdict ?? 'trying'}>
      <p className={css.label} role="status">
        {say(words)}
      </p>
      {changes.map((change) => (
        <div key={change.name}>
          <pre className={css.diff} tabIndex={0}>
            {changedLines(change.patch).map((line, index) => (
              <span key={index} data-sign={line.charAt(0)}>
                {line}
              </span>
            ))}
          </pre>
          <div className={css.actions}>
            <Button
              kind={taken === change.name ? 'plain' : 'primary'}
              onClick={() => take(change)}
              data-take-repair
            >
              {say(texts.take({ name: change.name }))}
            </Button>
            {taken === change.name && <b role="status">{say(texts.applyNow())}</b>}
          </div>
        </div>
      ))}
      {outcome?.verdict === 'helps' && outcome.needsRecreation && (
        <p className={css.label}>
          <Marked text={say(texts.recreate())} />
        </p>
      )}
    </div>
  );
}
