// Some of the simulated user's sequences on the built page, and the controls that are used while
// the picture shows the past.
import { playInWorkspace } from '#test/user/commands.ts';
import { workspaceSequences } from '#test/user/sequences.ts';
import { BrowserDriver } from './helpers/browser-driver.ts';
import { expect, test, type Terrarium } from './helpers/page.ts';

for (const [title, sequence] of Object.entries(workspaceSequences))
  test(title, async ({ terrarium }) =>
    playInWorkspace(await BrowserDriver.open(terrarium), sequence),
  );

/** Goes back in steps of a second, and ends paused. */
async function scrubUntil({ page }: Terrarium, holds: () => Promise<void>): Promise<void> {
  const pause = page.getByRole('button', { name: 'Pause', exact: true });
  if (await pause.isVisible()) await pause.click();
  await expect(async () => {
    await page.getByRole('slider').press('ArrowLeft');
    await expect(page.locator('[data-continue-here]')).toBeVisible({ timeout: 500 });
    await holds();
  }).toPass({ intervals: [0] });
}

test('a control that is used in the past acts on the present, or says that its target is gone', async ({
  terrarium,
  page,
}) => {
  const pods = terrarium.pods('ready', 'default/web-');
  const replicas = page.locator('[data-replicas]');
  const soon = { timeout: 300 };
  await terrarium.open('?preset=single');
  await terrarium.type('kubectl create deployment web --image=nginx');
  await expect(pods).toHaveCount(1);
  await terrarium.type('sleep 2; kubectl scale deployment web --replicas=3');
  await expect(pods).toHaveCount(3);

  await page.locator('[data-workload="default/web"]').click();
  await expect(replicas).toHaveText('3');
  await scrubUntil(terrarium, () => expect(replicas).toHaveText('1', soon));
  await page.locator('[data-row-action="more"]').click();
  await expect(terrarium.terminal).toContainText('--replicas=4');
  await expect(page.locator('[data-continue-here]')).toHaveCount(0);

  await terrarium.press('page:time.play');
  await terrarium.type('kubectl delete deployment web');
  await expect(page.locator('[data-pod^="default/web-"]')).toHaveCount(0);
  await scrubUntil(terrarium, () => expect(pods.first()).toBeVisible(soon));
  await pods.first().click({ button: 'right' });
  await page.getByRole('menuitem', { name: terrarium.t('menu.deletePod') }).click();
  await expect(
    page.getByText(/web-.* no longer exists, so nothing was done/).first(),
  ).toBeVisible();
  await expect(terrarium.terminal).not.toContainText('delete pod');
  await expect(page.locator('[data-entry]')).toHaveCount(4);
});

test('a line that is typed in Step through leaves the step open', async ({ terrarium, page }) => {
  await terrarium.firstStory();
  await terrarium.type('kubectl create configmap late');
  await expect(terrarium.terminal).toContainText(/from the present[^]*configmap\/late created/);
  await expect(page.locator('[data-playhead]')).toHaveAttribute('data-playhead', 'step');
});
