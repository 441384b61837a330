// A teacher assigns a task and an exam with one link. A learner does both and submits, and the
// teacher reads the result.
import { drawQuestions } from '#lesson/exam.ts';
import type { Curriculum, Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { filesOf, headOf, readCurricula, taskFolders } from '#lesson/testing/folders.ts';
import { expect as soon, paintFlat, test, type Terrarium } from './helpers/page.ts';

test.use({ trace: 'off', contextOptions: { reducedMotion: 'reduce' } });

/** Many waits here include cluster startup. */
const expect = soon.configure({ timeout: 60_000 });
const id = 'nobody-answers';

/** Finds an exam that starts with this task. */
function findExam(
  curriculum: string,
  task: string,
): { readonly seed: number; readonly taskSeed: number } {
  const heads = [...taskFolders.keys()].flatMap(
    (each) => headOf(parseLesson(filesOf(each)).value as Lesson) ?? [],
  );
  const domains = readCurricula().find((each) => each.id === curriculum);
  for (let seed = 0; ; seed++) {
    const [first] = drawQuestions(
      { curriculum, size: 'short', seed },
      domains as Curriculum,
      heads,
    );
    if (first?.id === task) return { seed, taskSeed: first.seed };
  }
}

async function typeAndReturn(terrarium: Terrarium, line: string): Promise<void> {
  await terrarium.type(`${line}; echo $((6 * 7))`);
  await expect(terrarium.output('stdout').last()).toContainText(/42\s*$/);
  await terrarium.picture();
}

function repairOf(seed: number): string {
  const last = parseLesson(filesOf(id), seed).value?.steps[0]?.solution.at(-1);
  return last?.do === 'run' ? last.line : '';
}

/** The `app.namespace` mentioned in a variant's text. */
const addressOf = (seed: number): string =>
  /http:\/\/([\w.]+)/.exec(
    JSON.stringify(parseLesson(filesOf(id), seed).value?.prose['en']),
  )?.[1] ?? '';

test(
  'a task and an exam, from the teacher’s link to the teacher’s table',
  { tag: ['@lessons', '@phone-turn'] },
  async ({ terrarium }) => {
    const { page } = terrarium;
    const exam = findExam('cka', id);
    await page.addInitScript(paintFlat, true);
    await terrarium.open(`#task=${id}:5,cka-short:${exam.seed}`);

    await page.locator(`[data-assigned] [data-lesson="${id}"]`).click();
    await page.locator('[data-check-goals]').click();
    await expect(page.locator('[data-check="answers"][data-state="red"]')).toContainText(
      terrarium.language === 'ko' ? '준비된 파드가 없어요.' : 'No pod is ready behind the Service.',
    );
    await expect(page.locator('[data-check="answers"] [data-saw]')).toContainText(
      terrarium.language === 'ko' ? '요청을 보내서 확인했어요.' : 'Tested with a request.',
    );
    await page.locator('[data-hint]').click();
    await typeAndReturn(terrarium, repairOf(5));
    await page.locator('[data-check-goals]').click();
    await expect(page.locator('[data-result="helped"]')).toBeVisible();
    await page.locator('[data-another]').click();
    await expect(page.locator('[data-step]')).toContainText(addressOf(6));
    expect(addressOf(6)).not.toBe(addressOf(5));

    await test.step('a begun variant keeps its work while another is played', async () => {
      await typeAndReturn(terrarium, 'echo work-of-six');
      await page.evaluate((hash) => (location.hash = hash), `#task=${id}:7`);
      await expect(page.locator('[data-step]')).toContainText(addressOf(7));
      await typeAndReturn(terrarium, 'echo work-of-seven');
      await page.goBack();
      await expect(page.locator('[data-step]')).toContainText(addressOf(6));
      await terrarium.panel('terminal');
      await expect(terrarium.terminal).toContainText('work-of-six');
      await expect(terrarium.terminal).not.toContainText('work-of-seven');
      await terrarium.picture();
    });
    await page.locator('[data-all-lessons]').click();

    await page.locator('[data-assigned] [data-lesson="cka-short"]').click();
    await page.locator('[data-step]').waitFor();
    await expect(
      page.locator('[data-thing], [data-object], [data-picture], [data-hint], [data-lessons]'),
    ).toHaveCount(0);
    await typeAndReturn(terrarium, repairOf(exam.taskSeed));
    await page.locator('[data-flag]').click();
    await page.locator('[data-next]').click();
    await page.locator('[data-step] [data-question="2"][aria-current="true"]').waitFor();
    await typeAndReturn(terrarium, 'kubectl create deployment guess --image=nginx');

    await test.step('Back and Forward lead through the questions', async () => {
      await expect(page).toHaveURL(/#exam=2$/);
      await page.goBack();
      await page.locator('[data-step] [data-question="1"][aria-current="true"]').waitFor();
      await expect(page).toHaveURL(/#exam=1$/);
      await page.goForward();
      await page.locator('[data-step] [data-question="2"][aria-current="true"]').waitFor();
      await terrarium.panel('terminal');
      await expect(terrarium.terminal).toContainText('deployment.apps/guess created');
      await terrarium.picture();
    });
    await page.reload();
    await expect(
      page.locator('[data-step] [data-question="1"][data-touched="true"] i'),
    ).toBeVisible();
    await page.locator('[data-hand-in="ask"]').click();
    await page.locator('[data-hand-in="now"]').click();

    const percent = await page
      .locator('[data-score]')
      .getAttribute('data-score', { timeout: 60_000 });
    const results = page.locator('[data-score] + ul [data-lesson]');
    await expect(results.first()).toHaveAttribute('data-done', 'true');
    expect(Number(percent)).toBe(Math.floor(100 / (await results.count())));

    await results.nth(1).click();
    await page.locator('[data-milestone]', { hasText: 'create deployment guess' }).click();
    await terrarium.view('machines');
    await expect(page.locator('#cluster')).toHaveAttribute('data-past', 'true');
    await expect(page.locator('[data-solution]')).toContainText('$ ');

    await page.locator('[data-more]').click();
    await page.getByRole('menuitem', { name: terrarium.t('panels:class.title') }).click();
    await page.getByRole('tab', { name: terrarium.t('panels:class.handIn') }).click();
    await page.getByRole('textbox', { name: terrarium.t('panels:class.name') }).fill('Mina');

    const report = await page.locator('[data-share-text="report"]').inputValue();
    await page.getByRole('tab', { name: terrarium.t('panels:class.collect') }).click();
    await page.getByRole('textbox', { name: terrarium.t('panels:class.paste') }).fill(report);
    await expect(
      page.getByRole('row', { name: `Mina ${terrarium.t('panels:class.doneAlone')} ${percent} %` }),
    ).toBeVisible();
    await page.keyboard.press('Escape');

    // A day passes in a second exam. It's submitted automatically, and the tasks missed in the
    // first are due for review.
    const second = findExam('ckad', 'settings-from-outside');
    await terrarium.open(`#task=ckad-short:${second.seed}`);
    await page.locator('[data-assigned] [data-lesson="ckad-short"]').click();
    await page.locator('[data-step]').waitFor();

    // The ConfigMap and the Secret meet one of the task's three goals.
    const { value: task } = parseLesson(filesOf('settings-from-outside'), second.taskSeed);
    const lines = task?.steps[0]?.solution.flatMap((each) => (each.do === 'run' ? each.line : []));
    await typeAndReturn(terrarium, lines?.join('; ') ?? '');
    await page.evaluate(() => {
      const { now } = Date;
      Date.now = () => now() + 86_400_000;
    });
    await expect(page.locator('[data-score]')).toHaveAttribute('data-score', '8');
    await expect(results.first()).toContainText('0.33');
    await page.locator('[data-shelf="course"]').click();
    await expect(page.locator('[data-due] [data-lesson]').first()).toBeVisible();
    await expect(page.locator(`[data-due] [data-lesson="${id}"]`)).toHaveCount(0);

    await page.locator('[data-shelf="tasks"]').click();
    await page
      .locator('[data-chapter]:not([data-chapter="assigned"]):has([data-done="true"])')
      .click();
    await expect(page.locator(`[data-lesson="${id}"]`)).toHaveAttribute('data-alone', 'true');
    expect(terrarium.errors).toEqual([]);
  },
);
