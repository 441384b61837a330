// The user's own application on a 1280x720 laptop: what fits, and where problems and details appear.
import type { Locator, Page } from '@playwright/test';
import { expect, test, type Terrarium } from './helpers/page.ts';
import { manifestOf } from './helpers/tiered-app.ts';

test.use({ viewport: { width: 1280, height: 720 } });

async function apply(terrarium: Terrarium, manifest: string): Promise<void> {
  await terrarium.open('?preset=default&view=apps');
  await terrarium.panel('terminal');
  await terrarium.openFile('app.yaml', manifest);
  await terrarium.page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(terrarium.terminal).toContainText('created');
  await terrarium.panel('problems');
}

const cardsOf = (page: Page) => page.locator('#cluster [data-object^="Deployment/default/"]');

/** How many of the cards can be seen from corner to corner. */
const countWhole = (cards: Locator) =>
  cards.evaluateAll(
    (all) =>
      all.filter((card) => {
        const { left, top, right, bottom } = card.getBoundingClientRect();
        const inset = (bottom - top) / 4;
        return [
          document.elementFromPoint(left + inset, top + inset),
          document.elementFromPoint(right - inset, bottom - inset),
        ].every((found) => card.contains(found));
      }).length,
  );

test('six workloads fit beside their problem, the editor and the terminal @long', async ({
  terrarium,
  page,
}) => {
  await apply(terrarium, manifestOf([['web'], ['api', 'auth'], ['queue', 'cache'], ['db']], 'db'));

  const problem = page.locator('[data-problem="Deployment/default/db"]');
  await expect(problem).toContainText('Did you mean nginx?');
  await expect.poll(() => countWhole(cardsOf(page))).toBe(6);

  const [card, note] = [
    await terrarium.object('Deployment/default/db').boundingBox(),
    await problem.boundingBox(),
  ];
  expect(card?.x).toBeGreaterThan((note?.x ?? 0) + (note?.width ?? 0));

  await terrarium.pods('ready', 'default/web-').first().click();

  const inspector = page.locator('[data-inspector]');
  await expect(inspector.locator('[data-closeup]')).toBeInViewport({ ratio: 0.9 });
  expect((await inspector.boundingBox())?.x).toBeLessThan(50);
  expect(await countWhole(cardsOf(page))).toBe(6);
});

test('no tab takes room from the map, and a hidden one loses nothing', async ({
  terrarium,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await terrarium.open();
  await terrarium.up();
  await terrarium.type('kubectl create deployment typo --image=nginx:nope');
  await expect(page.locator('[data-tab="problems"]')).toHaveText('Problems1');
  await expect(terrarium.terminal, 'a problem brings no tab forward').toBeVisible();
  await terrarium.panel('problems');

  const problem = page.locator('[data-problem="Deployment/default/typo"]');
  await expect(problem.locator('[data-go-to-line]')).toBeInViewport({ ratio: 1 });

  const map = page.locator('#cluster');
  const mapBox = await map.boundingBox();
  await terrarium.panel('browser');

  const address = page.locator('[data-tab-body="browser"] input').first();
  await address.fill('half-typed');
  await terrarium.panel('etcd');
  await page.locator('[data-enlarge]').first().click();
  await expect(map).toBeHidden();
  await page.locator('[data-enlarge]').first().click();

  await terrarium.panel('terminal');
  await terrarium.machine('w1-k8s').click();
  await expect(page.locator('[data-inspector] [data-act]')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('#terminal-line'), 'the terminal keeps a few lines').toBeInViewport();
  expect(await map.boundingBox()).toEqual(mapBox);

  await page.locator('[data-close-details]').click();
  await expect(page.locator('[data-etcd-panel]')).toBeVisible();
  await terrarium.panel('browser');
  await expect(address).toHaveValue('half-typed');
});

test('fifteen workloads fit once the left column is hidden', async ({ terrarium, page }) => {
  const rows = [['front'], ['shop', 'admin'], ['cart', 'search', 'orders', 'users']];
  rows.push(['stock', 'payment', 'mail', 'index', 'audit'], ['stock-db', 'payment-db', 'users-db']);
  await apply(terrarium, manifestOf(rows));
  await terrarium.menu('Hide the left column');
  await expect.poll(() => countWhole(cardsOf(page))).toBe(15);
});

test('a larger application opens on its first problem, and Fit all shows the rest @long', async ({
  terrarium,
  page,
}) => {
  const rows = Array.from({ length: 10 }, (_, tier) => [`left${tier}`, `right${tier}`]);
  await apply(terrarium, manifestOf(rows, 'right9'));
  await expect(page.locator('[data-problem="Deployment/default/right9"]')).toBeVisible();
  await expect.poll(() => countWhole(terrarium.object('Deployment/default/right9'))).toBe(1);
  expect(await countWhole(cardsOf(page))).toBeLessThan(20);
  await page.locator('[data-fit-all]').click();
  await expect.poll(() => countWhole(cardsOf(page))).toBe(20);
});

/** The words that the browser has split across lines. */
const findBrokenWords = (within: Locator) =>
  within.evaluate((root) => {
    const broken: string[] = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      for (const { 0: word, index } of (node.textContent ?? '').matchAll(/[A-Za-z]{4,}/g)) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) broken.push(word);
      }

    return broken;
  });

test('the inspector shows what matters about each part, in whole words @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open('?preset=default');
  await terrarium.up();
  await terrarium.panel('terminal');
  await terrarium.type(
    `kubectl run stuck --image=nginx --overrides='{"spec":{"volumes":[{"name":"a","secret":{"secretName":"a"}}],"containers":[{"name":"a","image":"nginx","volumeMounts":[{"name":"a","mountPath":"/a"}]}]}}'`,
  );
  await terrarium.goOn();

  const inspector = page.locator('[data-inspector]');
  const body = page.locator('body');
  await page.locator('[data-thing^="pod:"][data-pod*="default/stuck"]').click();
  await expect(inspector).toContainText('ContainerCreating');
  expect(await findBrokenWords(inspector)).toEqual([]);
  expect(await findBrokenWords(body.locator('#cluster'))).toEqual([]);

  await terrarium.element('process:m-k8s/kube-scheduler').click();
  await expect(inspector.locator('[data-closeup]').first()).toHaveAttribute(
    'data-closeup',
    'scheduler',
  );
  await inspector.getByRole('tab', { name: 'Scores' }).click();
  await expect(inspector.locator('[data-closeup="choice"]')).toContainText('stuck');
  expect(await findBrokenWords(inspector)).toEqual([]);

  await terrarium.machine('w1-k8s').click({ position: { x: 30, y: 12 } });
  await expect(inspector.locator('[data-closeup]')).toHaveAttribute('data-closeup', 'node');
  expect(await findBrokenWords(inspector)).toEqual([]);

  // A story highlights a part by setting this attribute.
  const highlightedColor = (part: Locator) =>
    part.evaluate((tile) => {
      tile.setAttribute('data-light', 'lit');
      for (const animation of tile.getAnimations()) animation.finish();
      return getComputedStyle(tile).backgroundColor;
    });
  const scheduler = terrarium.element('process:m-k8s/kube-scheduler');
  const running = await highlightedColor(scheduler);
  await terrarium.actAndGoOn('process:m-k8s/kube-scheduler', 'menu.freeze');
  await expect(scheduler).toHaveAttribute('data-look', 'frozen');
  expect(await highlightedColor(scheduler)).not.toBe(running);
});

test.describe('on a first visit', () => {
  test.use({ storageState: { cookies: [], origins: [] } });

  test('the visitors have a chart @long', async ({ terrarium, page }) => {
    await terrarium.open();
    await terrarium.machine('traffic').click();
    await expect(page.locator('[data-inspector] [data-lane]')).toBeInViewport();
  });
});
