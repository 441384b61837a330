// Tests what the page leaves out of a replay, and what it shows while the user waits for one.
import { encodeLink } from '#session/links/encode-link.ts';
import { newRun, shopRun } from '#session/run/opening.ts';
import { expect, test } from './helpers/page.ts';
import { changeSavedClusters, waitForIdleTail, waitForSnapshot } from './helpers/saved-work.ts';

test('a reload leaves out the idle time, says so, and offers the full replay @everywhere', async ({
  terrarium,
  page,
}) => {
  await terrarium.open('?preset=single');
  await terrarium.type('kubectl create ns kept');
  await expect(terrarium.terminal).toContainText('namespace/kept created', { timeout: 60_000 });
  await terrarium.speed(50);
  await waitForIdleTail(page);
  await terrarium.reload();

  const notice = page.locator('[data-idle-tail]');
  await expect(notice).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('[data-kept="differs"]')).toHaveCount(0);

  await notice.getByRole('button').first().click();
  await expect(notice).toHaveCount(0);
  await expect(page.locator('[data-progress]')).toHaveCount(0, { timeout: 60_000 });
  await expect(notice).toHaveCount(0);
  await terrarium.panel('terminal');
  await expect(terrarium.terminal).toContainText('namespace/kept created');
});

test('a long link shows its cluster, its progress and Cancel, and echoes a command @everywhere', async ({
  terrarium,
  page,
}) => {
  await terrarium.open(`#run=${encodeLink({ run: newRun('default'), momentMs: 6 * 86_400_000 })}`);
  await expect(terrarium.machine('w1-k8s')).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('[data-cancel-replay]')).toBeVisible({ timeout: 60_000 });

  await terrarium.type('echo $((6 * 7))');
  await expect(terrarium.terminal).toContainText('6 * 7');
  await page.locator('[data-cancel-replay]').click();
  await expect(terrarium.terminal).toContainText('42');
  await expect(terrarium.terminal).not.toContainText(/6 \* 7[^]*6 \* 7/);
});

test('a link, an embed and a lesson show their machines, and no result, before the worker has answered', async ({
  terrarium,
  page,
}) => {
  const link = `#run=${encodeLink({ run: shopRun(), momentMs: 61_000 })}`;
  await page.addInitScript(() => {
    Worker.prototype.postMessage = () => undefined;
    new MutationObserver(() => {
      const has = (selector: string) => document.querySelector(selector) !== null;
      if (has('[data-embed-phase] > button') && !has('[data-component]'))
        document.documentElement.dataset['hadLoneButton'] = '';
    }).observe(document, { childList: true, subtree: true });
  });

  for (const [address, progress] of [
    [link, '[data-progress]'],
    [`?embed=v1&controls=failures${link}`, '[data-introduction]'],
    ['?lesson=raft-leader', '[data-progress]'],
  ] as const) {
    await terrarium.open(address);
    await expect(
      page.locator('[data-outline][inert] [data-component="m3-k8s/etcd"]'),
    ).toBeVisible();
    await expect(page.locator(progress)).toBeVisible();
    await expect(page.locator('[data-had-lone-button]')).toHaveCount(0);
    await expect(
      page.locator('[data-pod], [data-look="leads"], [data-health], [data-power]'),
    ).toHaveCount(0);
  }
});

test("a lesson's link never shows the workspace first", async ({ terrarium, page }) => {
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.querySelector('[data-editor]'))
        document.documentElement.dataset['hadEditor'] = '';
    }).observe(document, { childList: true, subtree: true });
    Worker.prototype.postMessage = () => undefined;
  });

  await terrarium.open('#lesson=first-pod');
  await expect(page.locator('[data-card]')).toBeVisible();
  await expect(page.locator('[data-had-editor]')).toHaveCount(0);
});

test('a reload right after an Undo never shows what was undone', async ({ terrarium, page }) => {
  await terrarium.open('?preset=default');
  await terrarium.type('kubectl create deployment undone --image=nginx');
  await waitForSnapshot(page, 'undone-');

  // The Undo has been saved, but the next snapshot hasn't been taken.
  await changeSavedClusters(page, { run: newRun('default'), atMs: 6 * 86_400_000 });
  await terrarium.open();
  await expect(terrarium.machine('w1-k8s')).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('[data-thing*="undone"]')).toHaveCount(0);

  // The offer of a copy doesn't cover Cancel.
  await expect(page.locator('[data-kept="long"]')).toBeVisible();
  await page.locator('[data-cancel-replay]').click();
});
