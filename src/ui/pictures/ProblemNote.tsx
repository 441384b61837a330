// One problem: its cause in the reader's own values, the commands that show it on any cluster, and
// the ways on.
import { useTranslation } from 'react-i18next';
import type { Problem } from '#scene/apps/problem.ts';
import { Button } from '../design/Button.tsx';
import { Marked } from '../design/Marked.tsx';
import { useSay } from '../i18n/say.ts';
import { runLine } from '../store/actions.ts';
import { installAddOn } from '../store/add-ons.ts';
import { pageUrl } from '../store/address.ts';
import { pointAt, selectObject } from '../store/apps-store.ts';
import { isAttached } from '../store/attach-mode.ts';
import { revealInFiles } from '../store/files-store.ts';
import { showPanel } from '../store/show-panel.ts';
import css from './picture.module.css';

export function ProblemNote({
  problem,
  isOpen,
}: {
  readonly problem: Problem;
  readonly isOpen: boolean;
}) {
  const { t } = useTranslation('apps');
  const say = useSay();
  const { rule, level, object, params, commands, lesson, install, places } = problem;
  const [place = { object, field: [] }] = places;
  const goToLine = async () => {
    // An object that no file describes is shown as the API server holds it.
    if (!(await revealInFiles(place.object, place.field))) selectObject(object);
  };
  const run = (line: string) => {
    showPanel('terminal');
    void runLine(line);
  };
  return (
    <details
      className={css.note}
      data-problem={object}
      data-rule={rule}
      data-level={level}
      open={isOpen}
      onPointerEnter={() => pointAt(object)}
      onPointerLeave={() => pointAt(undefined)}
    >
      <summary>
        <b>{say({ key: `problem.${rule}.title`, params })}</b>
        <Marked text={say({ key: `problem.${rule}`, params })} />
      </summary>
      {commands.length > 0 && <small>{t('problem.commands')}</small>}
      {commands.map((line) => (
        <button
          key={line}
          type="button"
          className={css.command}
          disabled={isAttached}
          onClick={() => run(line)}
        >
          {line}
        </button>
      ))}
      {!isAttached && (
        <div className={css.actions}>
          {install === undefined ? (
            <Button onClick={() => void goToLine()} data-go-to-line>
              {t('problem.line')}
            </Button>
          ) : (
            <Button
              kind="primary"
              onClick={() => void installAddOn(install)}
              data-install={install}
            >
              {t(`problem.install.${install}`)}
            </Button>
          )}
          {lesson !== undefined && (
            <Button onClick={() => open(`${pageUrl}?lesson=${lesson}`, '_blank', 'noopener')}>
              {t('problem.lesson')}
            </Button>
          )}
        </div>
      )}
    </details>
  );
}
