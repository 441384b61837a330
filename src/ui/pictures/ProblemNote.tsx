// One problem: its cause in the reader's own values, the commands that show it on any cluster, and
// the ways on.
import { useTranslation } from 'react-i18next';
import type { Problem } from '#scene/apps/problem.ts';
import { Button } from '../design/Button.tsx';
import { Marked } from '../design/Marked.tsx';
import { useSay } from '../i18n/say.ts';
import { runLine } from '../store/actions.ts';
import { installAddOn } from '../store/add-ons.ts';
import { showPanel } from '../store/show-panel.ts';
import { revealInFiles } from '../store/file-actions.ts';
import { usePage } from '../store/use-page.ts';
import css from './picture.module.css';

export function ProblemNote({
  problem,
  isOpen,
}: {
  readonly problem: Problem;
  readonly isOpen: boolean;
}) {
  const page = usePage();
  const { t } = useTranslation('apps');
  const say = useSay();
  const { rule, level, object, title, sentence, commands, lesson, install, places } = problem;
  const [place = { object, field: [] }] = places;
  const goToLine = async () => {
    // An object that no file describes is shown as the API server holds it.
    if (!(await revealInFiles(page, place.object, place.field))) page.apps.selectObject(object);
  };
  const run = (line: string) => {
    showPanel(page, 'terminal');
    page.errors.catch(runLine(page, line));
  };
  return (
    <details
      className={css.note}
      data-problem={object}
      data-rule={rule}
      data-level={level}
      open={isOpen}
      onPointerEnter={() => page.apps.pointAt(object)}
      onPointerLeave={() => page.apps.pointAt(undefined)}
    >
      <summary>
        <b>{say(title)}</b>
        <Marked text={say(sentence)} />
      </summary>
      {commands.length > 0 && <small>{t('problem.commands')}</small>}
      {commands.map((line) => (
        <button
          key={line}
          type="button"
          className={css.command}
          disabled={!page.can.runCommands}
          onClick={() => run(line)}
        >
          {line}
        </button>
      ))}
      {page.can.runCommands && (
        <div className={css.actions}>
          {install === undefined ? (
            <Button onClick={() => page.errors.catch(goToLine())} data-go-to-line>
              {t('problem.line')}
            </Button>
          ) : (
            <Button
              kind="primary"
              onClick={() => page.errors.catch(installAddOn(page, install))}
              data-install={install}
            >
              {t(`problem.install.${install}`)}
            </Button>
          )}
          {lesson !== undefined && (
            <Button
              onClick={() => open(`${page.address.pageUrl}?lesson=${lesson}`, '_blank', 'noopener')}
            >
              {t('problem.lesson')}
            </Button>
          )}
        </div>
      )}
    </details>
  );
}
