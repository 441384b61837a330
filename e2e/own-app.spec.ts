// Tests a developer's way with their own app: bring it, open it, break it, and change the line.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { drop } from './helpers/drop.ts';
import { expect, test } from './helpers/page.ts';

const folder = resolve('e2e/own-app');

/** Runs in the page, with either form of the editor. */
function lineAtCursor(): number {
  const light = document.querySelector<HTMLTextAreaElement>('[data-editor="light"] textarea');
  if (light !== null) return light.value.slice(0, light.selectionStart).split('\n').length;
  return Number(document.querySelector('.active-line-number')?.textContent);
}

test('a dropped app answers through its Ingress, and survives a lost worker after one edit @everywhere', async ({
  terrarium,
  page,
}) => {
  const readyPods = terrarium.pods('ready', 'web-');
  const row = page.locator('[data-workload-outcome="Deployment/default/web"]');
  const expectVisitors = async (outcome: string) => {
    await terrarium.panel('browser');
    await expect(page.locator('[data-traffic-outcome]')).toHaveAttribute(
      'data-traffic-outcome',
      outcome,
    );
    await terrarium.panel('activity');
  };

  await terrarium.open();
  await terrarium.up();
  await terrarium.speed(10);

  await test.step('the page adds what the folder lacks', async () => {
    if (terrarium.phone) {
      await terrarium.panel('files');
      await page.locator('[data-open-folder]').setInputFiles(folder);
    } else await drop(page, folder);

    await page.locator('[data-apply-all]').click();
    await expect(page.locator('[data-entry] [data-added]')).toContainText('traefik');
    await expect(page.locator('[data-first-visitors]')).toBeAttached({ timeout: 90_000 });
    await page.locator('[data-entry] [data-install="Secret"]').click();
    await expect(page.locator('[data-health]')).toHaveAttribute('data-health', 'well');
  });

  await test.step('the Browser and the visitors come in through the Ingress', async () => {
    await page.locator('[data-open-app]').click();
    await expect(page.locator('[list="browser-sites"]')).toHaveValue(/^https:\/\/notes\.example/);
    await expect(page.locator('[data-answered-by^="web-"]')).toBeVisible();
    await expectVisitors('answered');
  });

  const node = await readyPods.getAttribute('data-node');
  const power = page.locator(`[data-power="${node}"]`);

  await test.step('the only replica’s node fails, and its row leads to the line', async () => {
    await terrarium.speed(1);
    await power.click();
    await expectVisitors('allFail');
    await expect(row).toContainText('replicas');
    await row.getByRole('button').click();
    await expect(page.locator('[data-file-name]')).toContainText('web.yaml');
    await expect.poll(() => page.evaluate(lineAtCursor)).toBe(5);
  });

  await test.step('with two replicas, the app survives the same failure', async () => {
    await terrarium.paste(
      readFileSync(`${folder}/web.yaml`, 'utf8').replace('replicas: 1', 'replicas: 2'),
    );
    await terrarium.apply();
    await terrarium.speed(10);
    await power.click();
    await expectVisitors('answered');
    await expect(page.locator('[data-health]')).toHaveAttribute('data-health', 'well');
    await expect(readyPods).toHaveCount(2);

    await power.click();

    // The dead pod gets its share of the requests until its node is NotReady.
    await expect(
      page.locator('[data-entry]').last().locator('[data-cost]:not([data-cost="0"])'),
    ).toBeVisible();
    await expect(page.locator('[data-stopped-at]'), 'one workload needs no list').toHaveCount(0);
    await expect(row, 'web was never down').toHaveCount(0);
    await expectVisitors('answered');
  });
});
