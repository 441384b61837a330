// Plays lessons and incidents from start to finish in the built page, by mouse or by touch, using
// "Show me" for each task. CI plays a sample here, and all of them in test/lessons.test.ts.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { tourId, type Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { pictureAt } from '#lesson/staging.ts';
import { filesOf, folders, readOrder } from '#lesson/testing/folders.ts';
import { readCommit, sampleLessons } from '../scripts/testing/lesson-sample.ts';
import { findOutOfView } from './helpers/in-view.ts';
import { expect as soon, paintFlat, Terrarium, test } from './helpers/page.ts';
import { endGesture, tapOnce } from './helpers/tap.ts';

// A trace takes a screenshot at every click, which costs more than the lesson does.
test.use({ trace: 'off', contextOptions: { reducedMotion: 'reduce' } });

/** Many waits here include cluster startup. */
const expect = soon.configure({ timeout: 60_000 });

/** What a 1366x768 screen leaves for the page. */
const laptop = { width: 1366, height: 650 };

interface Target {
  /** Step and button, e.g. `apply [data-show-me]`. */
  readonly key: string;
  readonly x: number;
  readonly y: number;
}

/**
 * Runs in the page. Waits until the button that advances the lesson is visible and uncovered. Only
 * a question's options may need scrolling.
 */
async function findTarget(pressed: readonly string[]): Promise<Target | 'finished'> {
  for (const began = performance.now(); ; await new Promise((next) => setTimeout(next, 8))) {
    const card = document.querySelector<HTMLElement>('[data-lesson-phase]');
    if (card?.dataset['lessonPhase'] === 'finished') return 'finished';
    if (performance.now() - began > 60_000)
      throw new Error(`stuck after ${pressed.at(-1)}:\n${card?.innerText}`);

    const step = card?.querySelector<HTMLElement>('[data-step]')?.dataset['step'];
    for (const selector of [
      '[data-next]',
      '[data-show-result]',
      '[data-check-order]',
      '[data-option]',
      '[data-show-me]',
    ]) {
      const button = card?.querySelector(`button${selector}:enabled`);
      const key = `${step} ${selector}`;
      if (
        button === undefined ||
        button === null ||
        (selector !== '[data-next]' && pressed.includes(key))
      )
        continue;
      if (button.closest('footer') === null) button.scrollIntoView({ block: 'nearest' });

      const box = button.getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      if (button.contains(document.elementFromPoint(x, y))) return { key, x, y };
    }
  }
}

/**
 * A phone's picture may grow just after a step opens, sooner than anyone could read the question.
 * If that moves the card in mid-tap, the tap misses. In a card that stays put, it has to work.
 */
async function tapInCard(option: Locator): Promise<void> {
  const card = option.page().locator('[data-lesson-phase]');
  const before = await card.boundingBox();
  await tapOnce(option);

  const after = await card.boundingBox();
  if (after?.y !== before?.y) await option.dispatchEvent('click');
}

/** `check` runs before each press, and gets the step and its button. */
async function playToEnd(
  { page, phone }: Terrarium,
  check?: (key: string) => Promise<void>,
): Promise<void> {
  const pressed: string[] = [];
  for (;;) {
    const target = await page.evaluate(findTarget, pressed);
    if (target === 'finished') return;
    await check?.(target.key);
    pressed.push(target.key);

    // The footer stays in place, so its buttons are pressed by position, which is much faster.
    // Options move with the text, and a locator follows them.
    const option = page.locator('[data-lesson-phase] button[data-option]').first();
    if (target.key.endsWith('[data-option]')) await (phone ? tapInCard(option) : option.click());
    else if (phone) await endGesture(page).then(() => page.touchscreen.tap(target.x, target.y));
    else await page.mouse.click(target.x, target.y);
  }
}

/** The selector of a picture that arrives later than the card; '' if there is none to wait for. */
function latePicture(steps: Lesson['steps'], index: number, isSolved: boolean): string {
  const { picture, holds, reveals } = steps[index]?.staging ?? {};
  if (isSolved && holds !== undefined) return '[data-key-moment] [data-closeup]';
  if (isSolved && reveals === 'apps') return '[data-view="apps"] [data-light="lit"]';

  // Any other close-up is there only while its subject exists.
  const isCertain = picture === 'manifest' || pictureAt(steps, index) === 'timeline';
  const isRevealed = isSolved && reveals !== undefined;
  return isCertain || isRevealed ? '[data-view] :is([data-closeup], [data-lane])' : '';
}

/** Checks that each step has what the learner needs in view, when it opens and once it's solved. */
function checkRoom({ page, phone }: Terrarium, { steps }: Lesson) {
  const opened = new Set<string>();

  return async (key: string): Promise<void> => {
    const [id = '', button] = key.split(' ');
    const isOpening = !opened.has(id);
    const isSolved = button === '[data-next]';
    opened.add(id);
    if (!isOpening && !isSolved) return;

    const index = steps.findIndex((step) => step.id === id);
    const wanted = {
      card: isOpening && !isSolved && !phone,
      picture: latePicture(steps, index, isSolved),
    };
    const when = isSolved ? 'is solved' : 'opens';
    expect(await page.evaluate(findOutOfView, wanted), `when ${id} ${when}`).toEqual([]);
  };
}

const taken = (page: Page, id: string) => page.locator(`[data-lesson-taken="${id}"]`);

/**
 * Lessons and incidents alternate between the desktop and the phone. `test:long` plays each on
 * both.
 */
const screenOf = (place: number): string => (place % 2 === 0 ? '@desktop-turn' : '@phone-turn');

test.describe('played', { tag: '@lessons' }, () => {
  // All tests share one page, like a learner taking one lesson after another. A failure opens a new
  // page.
  let shared: Terrarium;
  test.beforeAll(async ({ browser }, info) => {
    shared = new Terrarium(await browser.newPage({ reducedMotion: 'reduce' }), info.project.name);
    if (!shared.phone) await shared.page.setViewportSize(laptop);
    await shared.page.addInitScript(paintFlat, true);
    await shared.open();
  });
  test.afterAll(() => shared.page.close());

  const course = readOrder().flatMap((track) => track.lessons);
  const ids = [...new Set([...course, ...folders.keys()])];
  // The first two are what most visitors see, and have checks of their own.
  const sample = [tourId, 'first-pod', ...sampleLessons(ids, readCommit())];
  const tagsOf = (id: string, place: number) =>
    sample.includes(id) ? screenOf(place) : `${screenOf(place)} @long`;

  for (const [place, id] of ids.entries())
    test(`${course.includes(id) ? 'lesson' : 'incident'} ${id} ${tagsOf(id, place)}`, async () => {
      await shared.open(`#lesson=${id}`);
      await taken(shared.page, id).waitFor();
      await playToEnd(shared, checkRoom(shared, parseLesson(filesOf(id)).value as Lesson));
      if (!course.includes(id))
        await expect(taken(shared.page, id).locator('[data-result]')).toContainText(/\d/);
      if (id === tourId) await expect(shared.page.locator('[data-start-track]')).toHaveCount(2);
      if (id === 'first-pod') {
        await expect(shared.page.locator('[data-key-terms]')).toContainText('desired state');
        await expect(shared.page.locator('[data-break]')).toHaveCount(0);
        await shared.page.keyboard.press('ControlOrMeta+k');
        await shared.page.getByRole('dialog').locator('input').fill(shared.t('page:top.break'));
        await shared.page.keyboard.press('Enter');
        await shared.startDisaster('bad-image');
        await expect(
          taken(shared.page, id),
          "a story takes the place of a finished lesson's card",
        ).toHaveCount(0);
      }

      expect([...shared.errors, ...shared.foreign]).toEqual([]);
    });
});

test.describe('by hand', () => {
  test.beforeEach(({ page }) => page.addInitScript(paintFlat, true));

  test('a goal is met in a tool or by a command, and a reload keeps the step @long', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('#lesson=inside-etcd');
    await expect(page.locator('[data-check="found"]')).toHaveAttribute('data-state', 'red');
    await terrarium.panel('etcd');
    await page.getByRole('tab', { name: terrarium.t('etcd:page.keys') }).click();
    await page.locator('[data-key="/registry/deployments/"]').click();
    await expect(page.locator('[data-key="/registry/deployments/default/web"]')).toBeVisible();
    await terrarium.picture();
    await expect(page.locator('[data-seen]')).toBeVisible();
    await page.getByRole('button', { name: 'etcdctl' }).click();
    await terrarium.panel('terminal');
    await expect(terrarium.terminal).toContainText('/registry/deployments/default/web');
    await terrarium.picture();
    await taken(page, 'inside-etcd').locator('[data-next]:enabled').click();
    await page.waitForFunction(() =>
      localStorage.getItem('terrarium.progress')?.includes('"stepId":"predict"'),
    );
    await page.reload();
    await expect(page.locator('[data-step="predict"]')).toBeVisible();
  });

  test('a step shows its picture, its subject and its manifest, and a line is completed in the card', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('?lesson=expose&step=5');
    await expect(page.locator('[data-step="endpoints"]')).toBeVisible();
    await page.locator('[data-leave-close-up]').click();
    await expect(page.locator('[data-object="Service/default/api"]').first()).toHaveAttribute(
      'data-light',
      'lit',
    );
    await expect(page.locator('[data-object="Deployment/default/web"]').first()).toHaveAttribute(
      'data-light',
      'dim',
    );

    for (const id of ['wrong', 'call']) {
      await page.locator('[data-step-back]').click();
      await expect(page.locator(`[data-earlier="${id}"]`)).toBeVisible();
    }

    await page.locator('[data-earlier] [data-fill] input').fill('web');
    await page.locator('[data-earlier] [data-fill] button').click();
    await page.locator('[data-step-forward]').click();
    await page.locator('[data-step-forward]').click();
    await expect(page.locator('[data-step-back]')).toBeFocused();
    await terrarium.type('kubectl describe service api');
    await expect(terrarium.terminal).toContainText('curl -sI web');
    await terrarium.picture();
    await taken(page, 'expose').locator('[data-next]:enabled').click();
    await expect(page.locator('[data-manifest] mark')).toHaveText(/^ +targetPort: 80$/);
  });

  test('a question reveals its close-up only once it is answered', async ({ terrarium }) => {
    const { page } = terrarium;
    await terrarium.open('?lesson=dns');
    await expect(page.locator('[data-step="recall"]')).toBeVisible();
    await expect(page.locator('[data-closeup]')).toHaveCount(0);

    await page.locator('[data-option]').first().click();
    await expect(page.locator('[data-closeup="service"]')).toBeVisible();

    await taken(page, 'dns').locator('[data-next]:enabled').click();
    await expect(page.locator('[data-closeup]')).toHaveCount(0);
  });

  test('a reload keeps the work inside a step, and the step can still start again @long', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('#lesson=declare');
    await page.locator('[data-option]').first().click();
    await taken(page, 'declare').locator('[data-next]:enabled').click();

    const deleteAndReload = async (count: number) => {
      await page.locator('[data-step="delete"]').waitFor();
      await terrarium.type(`kubectl delete $(kubectl get pods -o name | head -${count})`);
      await page.waitForFunction(
        (text) => localStorage.getItem('terrarium.progress')?.includes(text),
        `head -${count}`,
      );
      await page.reload();
      await terrarium.panel('terminal');
      await expect(terrarium.terminal).toContainText('deleted', { timeout: 30_000 });
      await terrarium.picture();
    };

    await deleteAndReload(1);
    await page.locator('[data-restart-step]').click();
    await expect(page.locator('[data-earlier-work]')).toHaveText('Restore 1 earlier action');
    await expect(terrarium.terminal).not.toContainText('deleted');
    await deleteAndReload(2);
    await expect(page.locator('[data-seen]')).toBeVisible({ timeout: 30_000 });
    // The new pods now exist immediately. Only the checker's saved state records that they're new.
    await page.waitForFunction(() =>
      localStorage.getItem('terrarium.progress')?.includes('"green"'),
    );
    await page.reload();
    await expect(page.locator('[data-seen]')).toBeVisible({ timeout: 30_000 });
  });

  test('a cluster that was wrecked in an earlier step is put back, and the last screen has a live cluster @long', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('?lesson=rollout&step=2');
    await page.locator('[data-step="predict"] [data-option]').first().click();
    await terrarium.type('rm .kube/config; echo $((6 * 7))');
    await expect(terrarium.terminal).toContainText('42');
    await terrarium.picture();
    await taken(page, 'rollout').locator('[data-next]:enabled').click();
    await page.locator('[data-show-me]').click();
    await page.locator('[data-put-back]').click();
    await expect(page.locator('[data-step="bad"] [data-guess]')).toBeVisible();
    await playToEnd(terrarium);
    await expect(page.locator('iframe')).toHaveCount(0);
    await page.locator('[data-scene] button').click();
    await expect(
      page.frameLocator('[data-scene] iframe').locator('[data-subtitle][data-at="0"]'),
    ).toBeVisible({ timeout: 60_000 });
  });

  test('at one frame a second, a lesson still stops at its moments @long', async ({
    terrarium,
  }) => {
    await terrarium.page.addInitScript(() => {
      window.requestAnimationFrame = (paint) =>
        window.setTimeout(() => paint(performance.now()), 1000 - (performance.now() % 1000));
      window.cancelAnimationFrame = (id) => window.clearTimeout(id);
    });
    await terrarium.open('#lesson=apply-journey');
    await playToEnd(terrarium);
  });

  test('the tutor names a mistake, and takes it back', async ({ terrarium }) => {
    const { page } = terrarium;
    await terrarium.open('?lesson=labels&step=6');
    await page.locator('[data-step="now-you"]').waitFor();
    await terrarium.type('kubctl get pods');
    await expect(page.locator('[data-tutor-fix]:visible')).toContainText('with kubectl');
    await terrarium.type('kubectl label pods --all owner=ann');
    await terrarium.picture();
    await expect(page.locator('[data-check="only"] [data-seen-in-goal]')).toContainText('bee');
    await expect(page.locator('[data-skip-wait]')).toHaveCount(0);
    await page.locator('[data-undo-mistake]').click();
    await expect(page.locator('[data-check="blog"]')).toHaveAttribute('data-state', 'red');
  });

  test('a reply that asks for a restart has only that button @everywhere', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('?lesson=first-pod&step=2');
    await page.locator('[data-step="crash"]').waitFor();
    await terrarium.type('kubectl delete pod web');

    const buttons = page.locator('[data-lesson-phase] [data-dead-end] button');
    await expect(buttons).toHaveText([terrarium.t('lesson:restart')]);
    await terrarium.picture();
    await expect(buttons).toBeInViewport();
    await buttons.click();
    await expect(page.locator('[data-reply]')).toHaveCount(0);
    await page.locator('[data-step="crash"]').waitFor({ state: 'attached' });
    await terrarium.type('kubectl get pod web');
    await expect(terrarium.terminal).toContainText('Running');
  });

  test('a command on a node shows that node’s terminal until the next step @long', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    const shownTab = page.locator('[data-terminal] [aria-pressed="true"]').first();
    await terrarium.open('?lesson=no-split-brain&step=3');
    await page.locator('[data-step="alone"]').waitFor();
    await page.locator('[data-show-me]').click();
    await expect(shownTab).toHaveText(/^m\d-k8s/);

    await taken(page, 'no-split-brain').locator('[data-next]:enabled').click();
    await expect(shownTab).toHaveText(/^laptop/);
  });

  test('the first picture has one worker, and the others come with their lesson @long', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    const workers = page.locator('[data-machine][data-role="worker"]');
    await terrarium.open('#lesson=first-pod');
    await page.locator('[data-step="predict"]').waitFor();
    await expect(workers).toHaveCount(1);
    await expect(page.locator('[data-machine][data-role="master"]')).toHaveCount(0);
    await playToEnd(terrarium);
    await expect(workers).toHaveCount(3);
    await expect(page.locator('[data-plain-master]')).toBeAttached();
  });

  test('a link carries progress, and adds to what the device has @long', async ({ terrarium }) => {
    const { page } = terrarium;
    await terrarium.open('#progress=one-computer,no-such-lesson');
    await page.locator('[data-answer="yes"]').click();
    await page.locator('[data-chapter="from-zero"]').click();
    await expect(page.locator('[data-lesson="one-computer"]')).toHaveAttribute('data-done', 'true');
    await terrarium.open('#progress=dns,declare:less');
    await page.locator('[data-answer="yes"]').click();
    await page.locator('[data-chapter="majorities"]').click();
    await expect(page.locator('[data-lesson="dns"]')).toHaveAttribute('data-done', 'true');
    await terrarium.press('lesson:course.carry');
    await expect(
      page.getByRole('textbox', { name: terrarium.t('lesson:course.carry') }),
    ).toHaveValue(/#progress=2\.[\w-]+$/);
    await page.locator('[data-chapter="from-zero"]').click();
    await page.locator('[data-lesson="declare"]').click();
    await expect(
      page.locator('[data-step="less"] [data-goal-picture] [data-kind="surplus"]'),
    ).toHaveCount(3);
  });

  test('today’s incident, solved by hand, gives a result, a streak and a replay link', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    const incidents = [...folders]
      .flatMap(([id, folder]) => (folder.includes('_incidents') ? [id] : []))
      .toSorted();
    const day = 1000 * incidents.length + incidents.indexOf('all-green');
    await page.addInitScript((ms) => void (Date.now = () => ms), day * 86_400_000);
    await terrarium.open('#lesson=today');
    await expect(taken(page, 'all-green').locator('[data-check="well"]')).toHaveAttribute(
      'data-state',
      'red',
    );
    await expect(page.locator('[data-thing]')).toHaveCount(0);
    await terrarium.type('kubectl get networkpolicies -A');
    await expect(terrarium.terminal).toContainText('internal-only');
    await terrarium.type('kubectl delete networkpolicy internal-only -n kube-system');
    await terrarium.picture();
    await page.locator('[data-skip-wait]').click();
    await expect(page.locator('[data-seen]')).toBeVisible({ timeout: 60_000 });
    await playToEnd(terrarium);
    await expect(page.locator('[data-result]')).toContainText(terrarium.t('lesson:onCall.blind'));

    const milestones = page.locator('[data-milestone]');
    await expect(milestones).toHaveCount(5);
    await expect(page.locator('[data-milestone="mended"]')).toContainText('delete networkpolicy');

    const night = await milestones.allTextContents();
    await terrarium.press('lesson:onCall.copyReplay');

    const link = await page
      .getByRole('textbox', { name: terrarium.t('lesson:onCall.copyReplay') })
      .inputValue();
    await terrarium.press('lesson:onCall.copyResult');
    await expect(
      page.getByRole('textbox', { name: terrarium.t('lesson:onCall.copyResult') }),
    ).toHaveValue(/^Terrarium .+, \D*[1-9]/);
    await page.locator('[data-all-lessons]').click();
    await page.locator('[data-shelf="onCall"]').click();
    await expect(page.getByText(terrarium.t('lesson:onCall.streak', { count: 1 }))).toBeVisible();
    await page.goto('about:blank');
    await page.goto(link);
    await expect(milestones).toHaveText(night);
    await terrarium.press('lesson:onCall.replay');
    await expect(page.locator('#cluster')).toHaveAttribute('data-past', 'true');
    await expect(page.locator('[data-link-notice]')).toHaveCount(0);
    await terrarium.open('#lesson=deleted-again');
    await page.locator('[data-show-picture]').click();
    await expect(terrarium.machine('w1-k8s')).toBeAttached();
  });

  test('a teacher records a lesson, and its link plays it with HTML as text', async ({
    terrarium,
  }) => {
    const { page } = terrarium;
    await terrarium.open('#progress=');
    await terrarium.up();
    await terrarium.menu(terrarium.t('panels:class.title'));
    await page.getByRole('tab', { name: terrarium.t('lesson:write.title') }).click();
    await page.locator('[data-write-lesson]').click();
    await terrarium.press('lesson:write.record');
    await terrarium.type('kubectl create configmap hello; sleep 1; echo $((6 * 7))');
    await expect(terrarium.output('stdout').last()).toContainText('42');
    await terrarium.picture();
    await terrarium.press('lesson:write.finish');

    const text = page.getByRole('textbox', { name: `${terrarium.language}.md` });
    const html = '<img src=x onerror=alert(1)>';
    const intro = `${html} password=hunter2`;
    await text.fill(
      (await text.inputValue()).replace(terrarium.t('lesson:write.draft.intro'), intro),
    );

    const handOn = async (button: string) => {
      await terrarium.press(button);
      await page.locator('[data-answer="yes"]').click();
    };

    await expect(page.locator('[data-preview]')).toContainText(html);

    const [download] = await Promise.all([
      page.waitForEvent('download'),
      handOn('lesson:write.download'),
    ]);
    const folder = Object.entries(unzipSync(readFileSync(await download.path()))).filter(
      ([path]) => !path.endsWith('/'),
    );
    const files = Object.fromEntries(
      folder.map(([path, bytes]) => [path.replace('my-lesson/', ''), strFromU8(bytes)]),
    );
    expect(JSON.stringify(parseLesson(files).value)).toContain(html);
    await handOn('lesson:write.copy');

    const link = await page
      .getByRole('textbox', { name: terrarium.t('lesson:write.copy') })
      .inputValue();
    await page.keyboard.press('Escape');
    await terrarium.press('lesson:write.record');
    await terrarium.type('kubectl create configmap second; sleep 1; echo $((6 * 8))');
    await expect(terrarium.output('stdout').last()).toContainText('48');
    await terrarium.picture();
    await terrarium.press('lesson:write.replaceByTask');
    await expect(page.locator('[data-preview]')).toContainText(
      terrarium.t('lesson:write.draft.situation'),
    );
    await expect(text).toHaveValue(/ConfigMap second/);
    await page.goto('about:blank');
    await page.goto(link);
    await expect(taken(page, 'my-lesson')).toContainText(html);
    await expect(page.locator('[data-check][data-state="red"]')).toContainText('ConfigMap hello');
    await playToEnd(terrarium);
  });
});
