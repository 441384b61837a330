// The first screen: YAML to edit and apply, two machines to power off, and the way into the course.
import { useState } from 'react';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { useIsWide } from '../../design/wide.ts';
import { injectAll, runLine } from '../../store/actions.ts';
import { addUsualAddOns } from '../../store/add-ons.ts';
import { pathOf } from '../../store/files-store.ts';
import { hasBegunCourse } from '../../store/lesson-progress.ts';
import type { Page } from '../../store/page.ts';
import { useLesson, usePage, useSettings } from '../../store/use-page.ts';
import hello from '../editor/examples/hello.yaml?raw';
import css from './welcome.module.css';

const fileName = 'hello.yaml';

/** The text outlives the card, so that it's still there after an Undo. */
class WelcomeDraft {
  text = hello;
}

async function startCourse(page: Page): Promise<void> {
  const { startFirstLesson } = await import('../lesson/lesson-store.ts');
  await startFirstLesson(page);
}

/** Runs the command that a user would type. If it fails, the file and the error open side by side. */
async function apply(page: Page): Promise<void> {
  const file = { name: fileName, text: page.part(WelcomeDraft).text };
  const exitCode = new Promise<number>((resolve) => {
    const stop = page.session.onOutput((output) => {
      if (output.exitCode === undefined) return;
      stop();
      resolve(output.exitCode);
    });
  });

  if ((await runLine(page, `kubectl apply -f ${fileName}`, 'laptop', { file })) === undefined)
    return;
  if ((await exitCode) === 0) {
    await addUsualAddOns(page);
    return;
  }

  page.files.open(pathOf(fileName), file.text);
  page.view.openDrawer('files');
  page.view.openDrawer('terminal');
}

async function powerOff(page: Page, role: 'worker' | 'master'): Promise<void> {
  const { ownFaults } = await import('./own-faults.ts');
  const ids = role === 'worker' ? ['worker'] : ['leader', 'master'];
  const fault = ownFaults([...page.scene.records()]).find(({ id }) => ids.includes(id));
  if (fault !== undefined) await injectAll(page, fault.commands);
}

export function Welcome() {
  const page = usePage();
  const { t } = useTranslation('page');
  const isWide = useIsWide();
  const hasBegun = useLesson(({ progress }) => hasBegunCourse(progress));
  const isKorean = useSettings(({ language }) => language === 'ko');
  // The worker may still be starting. The command waits for it, and the button says so.
  const [isApplying, setApplying] = useState(false);
  const onApply = () => {
    if (isApplying) return;
    setApplying(true);
    page.errors.catch(apply(page).finally(() => setApplying(false)));
  };

  const label = isWide ? 'welcome.apply' : 'welcome.deploy';
  const applyButton = (
    <Button kind="primary" aria-disabled={isApplying} onClick={onApply} data-choice="apply">
      {t(isApplying ? 'welcome.applying' : label)}
    </Button>
  );

  return (
    <div className={css.welcome} data-welcome>
      <h1>{t('welcome.title')}</h1>
      {isWide && <p>{t('welcome.text')}</p>}
      {isWide ? (
        <div className={css.manifest}>
          <Manifest apply={onApply} />
          {applyButton}
        </div>
      ) : (
        applyButton
      )}
      {isWide && <p>{t('welcome.break')}</p>}
      <div className={css.pair}>
        {(['worker', 'master'] as const).map((role) => (
          <Button
            key={role}
            onClick={() => page.errors.catch(powerOff(page, role))}
            data-choice={role}
          >
            {t(role === 'worker' ? 'welcome.worker' : 'welcome.master')}
          </Button>
        ))}
      </div>
      <p className={css.links}>
        <button
          type="button"
          onClick={() => page.errors.catch(startCourse(page))}
          data-choice="lessons"
        >
          {t(hasBegun ? 'welcome.continue' : 'welcome.lessons')}
        </button>
        <a href={isKorean ? 'article-ko.html' : 'article.html'}>{t('welcome.article')}</a>
      </p>
    </div>
  );
}

function Manifest({ apply: onApply }: { readonly apply: () => void }) {
  const page = usePage();
  const { t } = useTranslation('page');
  return (
    <textarea
      aria-label={t('welcome.manifest')}
      defaultValue={page.part(WelcomeDraft).text}
      spellCheck={false}
      autoCapitalize="off"
      wrap="off"
      onChange={({ target }) => (page.part(WelcomeDraft).text = target.value)}
      onKeyDown={({ key, ctrlKey, metaKey }) =>
        key === 'Enter' && (ctrlKey || metaKey) && onApply()
      }
    />
  );
}

/** Replaces the welcome card while a link is being replayed. */
export function OpeningLink() {
  const { t } = useTranslation('page');
  return (
    <div className={css.link}>
      <h1>{t('phase.linkTitle')}</h1>
      <p>{t('phase.linkText')}</p>
    </div>
  );
}
