// Tests a newcomer's first minute: two choices that work immediately, following one command using
// only Next, and every way to leave a story.
import { expect, test } from './helpers/page.ts';

/** If a sentence names one of these, in either language, the picture must highlight it. */
const actors = [
  [/API server|API 서버/, '[data-thing*="/kube-apiserver"]'],
  [/etcd/, '[data-thing*="/etcd"]'],
  [/controller|컨트롤러/, '[data-thing*="/kube-controller-manager"]'],
  [/scheduler|스케줄러/, '[data-thing*="/kube-scheduler"]'],
  [/kubelet/, '[data-thing*="/kubelet"]'],
  [/kube-proxy/, '[data-thing*="/kube-proxy"]'],
  [/containerd/, '[data-thing*="/containerd"]'],
  [/kubectl/, '[data-thing="machine:laptop"]'],
] as const;
const lit = ':is([data-light="lit"], [data-light="holds"])';

for (const choice of ['apply', 'lessons'] as const)
  test(`a press on "${choice}" right after the first paint works`, async ({ terrarium }) => {
    const { page } = terrarium;
    // Click from inside the page in the frame when the button appears, which is faster than any
    // user.
    await page.addInitScript((selector) => {
      const press = (): void => {
        const button = document.querySelector<HTMLElement>(selector);
        if (button === null) requestAnimationFrame(press);
        else button.click();
      };

      press();
    }, `[data-choice="${choice}"]`);
    await terrarium.open();
    if (choice === 'apply') await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);
    else await expect(page.locator('[data-lesson-phase]')).toBeVisible();
    await expect(page.getByRole('alert')).toBeEmpty();
  });

test('one command is followed from its first to its last step by Next alone, and each step lights what it speaks of @smoke @everywhere', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.firstStory();

  const named = new Set<string>();
  const places: number[] = [];
  const told = await terrarium.readStory(async (sentence) => {
    await expect(page.locator('[data-closeup]'), sentence).toBeVisible();
    for (const [, selector] of actors.filter(([name]) => name.test(sentence))) {
      // On a phone the close-up takes the map's place.
      if (!terrarium.phone)
        await expect(page.locator(selector + lit).first(), sentence).toBeVisible();
      named.add(selector);
    }

    places.push((await terrarium.next.boundingBox())?.x ?? 0);
  });
  expect(named.size, 'the story names every actor').toBe(actors.length);
  expect(Math.max(...places) - Math.min(...places), 'Next stays in its place').toBeLessThan(20);
  expect(told.length).toBeGreaterThanOrEqual(15);
  expect(new Set(told).size, 'no sentence twice').toBe(told.length);
  await expect(page.locator('[data-story-end]')).toBeVisible();
  // After the story, its highlights are gone and the pods are ready.
  if (terrarium.phone) {
    await page.setViewportSize({ width: 844, height: 390 });
    await expect(page.locator('[data-story-tools]')).toBeInViewport({ ratio: 1 });
    await terrarium.leaveStory();
  }

  await expect(page.locator('[data-light]')).toHaveCount(0);
  await expect(terrarium.pods('ready', 'default/nginx-')).toHaveCount(3);
});

test('after the first story: a hasty Next deletes nothing, a short name is explained, and traffic finds the Service @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.firstStory();
  await terrarium.readStory();
  await page.keyboard.press('Enter');

  const pod = terrarium.pods('ready', 'default/nginx-').first();
  const short = /nginx-\w+/.exec(await pod.innerText())?.[0];
  await terrarium.type(`kubectl get pod ${short}`);
  await expect(page.locator('[data-terminal] p[role="status"]')).toContainText(/nginx-\w+-\w+/);
  await expect(terrarium.terminal).not.toContainText('delete');
  await terrarium.leaveStory();
  await terrarium.panel('browser');
  await expect(page.locator('[data-traffic-target]')).toHaveValue(/^nginx/);
});

test('back, reload in the middle, and out @long', async ({ terrarium }) => {
  const { page } = terrarium;
  await terrarium.open();
  await page.locator('[data-choice="apply"]').click();
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);
  await terrarium.explain();
  await expect(terrarium.next).toBeEnabled({ timeout: 30_000 });
  for (let step = 1; step < 6; step++) await terrarium.nextStep();
  const sentence = page.locator('[data-subtitle] [data-sentence]');
  const sixth = await sentence.innerText();
  await page.locator('[data-caption] [data-back]').click();
  await expect(sentence).not.toHaveText(sixth);
  await terrarium.nextStep();
  await expect(sentence).toHaveText(sixth);
  await terrarium.reload();
  await expect(sentence).toHaveText(sixth, { timeout: 30_000 });
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-subtitle]')).toHaveCount(0);
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3, { timeout: 60_000 });
});

test('Continue from here leaves what came later, and Undo brings it back', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.open();
  await terrarium.up();
  await terrarium.type('kubectl create deployment early --image=nginx --replicas=2');
  await terrarium.speed(100);
  await terrarium.picture();
  await expect(terrarium.pods('ready', 'default/early-')).toHaveCount(2, { timeout: 60_000 });
  await terrarium.press('page:time.pause');

  const scrub = page.getByRole('slider', { name: terrarium.t('timeline.scrub') });
  await scrub.focus();
  await scrub.press('Home');
  await expect(page.locator('[data-past="true"]').first()).toBeVisible();
  await expect(terrarium.pods('ready', 'default/early-')).toHaveCount(0);
  await page.locator('[data-continue-here]').click();
  await expect(page.locator('[data-past="true"]')).toHaveCount(0);
  await terrarium.actAndGoOn('machine:w3-k8s', 'menu.powerOff');
  await expect(terrarium.machine('w3-k8s')).toHaveAttribute('data-state', 'off');
  await expect(terrarium.pods('ready', 'default/early-')).toHaveCount(0);
  await page.locator('[data-undo]').click();
  await expect(terrarium.machine('w3-k8s')).not.toHaveAttribute('data-state', 'off');
  await page.locator('[data-undo]').click();
  await expect(terrarium.pods('ready', 'default/early-')).toHaveCount(2);
});

test('Hangul can be typed in the terminal, and stays what it was @everywhere @phone-turn', async ({
  terrarium,
}) => {
  await terrarium.open();
  await terrarium.up();
  await terrarium.type('echo 안녕하세요 파드');
  await expect(terrarium.terminal).toContainText('안녕하세요 파드');
});
