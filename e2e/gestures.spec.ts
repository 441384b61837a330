// One gesture is one action: a double click, a double tap or a held key acts once.
import type { Locator, Page } from '@playwright/test';
import { expect, test, type Terrarium } from './helpers/page.ts';
import { tapOnce } from './helpers/tap.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Clicks twice in one place, as a double click. The second click waits until the first has had its effect. */
async function doubleClick(target: Locator, between: () => Promise<unknown>): Promise<void> {
  const { mouse } = target.page();
  await target.click();
  await between();
  await mouse.down({ clickCount: 2 });
  await mouse.up({ clickCount: 2 });
}

/** Every `down` after the first is an auto-repeat. */
async function hold({ keyboard }: Page, key: string): Promise<void> {
  for (let count = 0; count < 15; count++) await keyboard.down(key);
  await keyboard.up(key);
}

/** Commands run in order, so once this one has, any earlier one has too. */
async function settle(terrarium: Terrarium): Promise<void> {
  const seen = await terrarium.output('stdout').filter({ hasText: '42' }).count();
  await terrarium.type('echo $((6 * 7))');
  await expect(terrarium.output('stdout').filter({ hasText: '42' })).toHaveCount(seen + 1);
}

const machinesOff = (page: Page) =>
  page.locator('#cluster [data-thing^="machine:"][data-state="off"]');

test('a double click or a held Enter powers off one machine', async ({ terrarium, page }) => {
  await terrarium.open('?preset=ha');
  await terrarium.up(['w1-k8s']);
  await doubleClick(page.locator('[data-choice="master"]'), () =>
    expect(machinesOff(page)).toHaveCount(1),
  );
  await page.locator('[data-power="w1-k8s"]').click({ clickCount: 2 });
  await settle(terrarium);
  await expect(machinesOff(page)).toHaveCount(2);
  await page.locator('[data-choice="worker"]').focus();
  await hold(page, 'Enter');
  await expect(machinesOff(page)).toHaveCount(3);

  await settle(terrarium);
  await expect(machinesOff(page)).toHaveCount(3);
});

test('Apply and Roll back act once, while steppers, Undo and typing repeat', async ({
  terrarium,
  page,
}) => {
  // A line that is sent while another runs is also echoed, without a prompt.
  const timesRun = async (line: string) =>
    (await terrarium.terminal.innerText()).split(`~# ${line}`).length - 1;
  const action = (name: string) => page.locator(`[data-row-action="${name}"]`).first();
  await terrarium.open();
  await terrarium.up();

  const editor = page.locator('[data-editor] textarea');
  await editor.focus();
  await page.keyboard.press('Control+End');
  await hold(page, 'Enter');
  await expect(editor).toHaveValue(/\s{15}$/);
  await page.keyboard.down('Control');
  await hold(page, 'Enter');
  await page.keyboard.up('Control');
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);
  await terrarium.type('kubectl set image deployment/hello *=nginx:broken');
  await expect(terrarium.terminal).toContainText('image updated');

  const row = page.locator('[data-workload="default/hello"]');
  if ((await row.getAttribute('data-open')) !== 'true') await row.click();
  await doubleClick(action('roll-back'), () =>
    expect(terrarium.terminal).toContainText('rolled back'),
  );
  await action('more').click({ clickCount: 2 });
  await settle(terrarium);
  expect(await timesRun('kubectl apply -f')).toBe(1);
  expect(await timesRun('kubectl rollout undo')).toBe(1);
  expect(await timesRun('kubectl scale')).toBe(2);

  await page.locator('[data-undo]').click({ clickCount: 2 });
  await expect.poll(() => timesRun('kubectl scale')).toBe(1);
});

test("an embed's and a figure's buttons act once", async ({ terrarium, page }) => {
  await terrarium.open('?embed=v1&start=now&controls=failures,terminal');
  await terrarium.up();
  await page.locator('[data-power="w1-k8s"]').click({ clickCount: 2 });
  await page.locator('[data-power="w2-k8s"]').click();
  await expect(terrarium.machine('w2-k8s')).toHaveAttribute('data-state', 'off');
  await expect(terrarium.machine('w1-k8s')).toHaveAttribute('data-state', 'off');

  await page.goto('/figure.html?figure=election');

  const reset = page.locator('[data-button="reset"]');
  await reset.evaluate((button) => button.addEventListener('click', () => button.append('!')));
  await reset.click({ clickCount: 2 });
  await expect(reset).toHaveText('Reset!');
});

test.describe('with a finger', () => {
  test.use({ hasTouch: true });

  test('a double tap powers off one master, and a later tap another', async ({
    terrarium,
    page,
  }) => {
    const button = page.locator('[data-choice="master"]');
    await terrarium.open('?preset=ha');
    await terrarium.up(['w1-k8s']);

    // The browser counts taps by their timestamps, so a slow machine makes no difference.
    const { x, y } = (await button.boundingBox()) ?? { x: 0, y: 0 };
    const devtools = await page.context().newCDPSession(page);
    const start = Date.now() / 1000 - 1;
    for (const [at, type] of (
      ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'] as const
    ).entries())
      await devtools.send('Input.dispatchTouchEvent', {
        type,
        timestamp: start + at * 0.08,
        touchPoints: type === 'touchStart' ? [{ x: x + 40, y: y + 15 }] : [],
      });

    await settle(terrarium);
    await terrarium.panel('activity');
    await expect(page.locator('[data-entry]')).toHaveCount(1);
    await tapOnce(button);
    await expect(machinesOff(page)).toHaveCount(2);
  });
});
