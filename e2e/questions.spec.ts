// Tests questions about a run in which a worker died at 01:30.
import { expect, onlyOn, test } from './page.ts';

onlyOn('desktop-en');

test.beforeEach(async ({ terrarium }) => {
  const { page } = terrarium;
  await terrarium.open('?story=worker-dies&step=4');
  await expect(page.locator('[data-subtitle]')).toHaveAttribute('data-at', '4', {
    timeout: 60_000,
  });
  await page.locator('[data-more]').click();
  await page.getByRole('menuitem', { name: terrarium.t('panels:ask.title') }).click();
});

test('a run is shown beside one without its fault @long', async ({ terrarium, page }) => {
  await page.locator('[data-compare]').click();
  await expect(page.locator('[data-difference]').first()).toContainText('01:30', {
    timeout: 90_000,
  });
  await expect(page.locator('[data-difference="readyPods web"]')).toContainText('6 instead of 4');

  const worker = (run: string) =>
    page
      .frameLocator(`[title="${terrarium.t(`panels:ask.${run}`)}"]`)
      .locator('[data-thing="machine:w2-k8s"]');
  await expect(worker('actual')).toHaveAttribute('data-state', 'off', { timeout: 90_000 });
  await expect(
    page.frameLocator('iframe + iframe').locator('[data-embed-phase="running"]'),
  ).toBeVisible({ timeout: 90_000 });
  await expect(worker('changed')).toHaveAttribute('data-state', 'ready');
  await expect(page.frameLocator('iframe + iframe').locator('[data-link-notice]')).toHaveCount(0);
  await page.getByRole('slider', { name: terrarium.t('panels:ask.moment') }).press('Home');
  await expect(worker('actual')).toHaveAttribute('data-state', 'ready');
});

test('a form or a typed question finds the moment a node was lost', async ({ terrarium, page }) => {
  await page.getByRole('tab', { name: terrarium.t('panels:ask.when') }).click();
  await page
    .getByRole('combobox', { name: terrarium.t('panels:ask.count') })
    .selectOption({ label: 'Ready nodes' });
  await page.getByRole('spinbutton').fill('3');

  const jump = page.locator('[data-jump]').last();
  const time = /02:\d\d/.exec(await jump.innerText())?.[0] ?? 'no time after the grace period';
  const question = page.getByRole('textbox', { name: terrarium.t('panels:ask.question') });
  await question.fill('why is it slow');
  await expect(jump).toHaveCount(0);
  await question.fill('first moment when web had more than 6 ready pods');
  await expect(page.getByText(terrarium.t('panels:ask.never'))).toBeVisible();
  await question.fill('fewer than 4 ready nodes');
  await jump.click();
  await expect(terrarium.clock).toHaveText(time);
});
