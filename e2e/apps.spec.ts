// Tests the Apps picture as a first-time visitor sees it.
import { readFileSync } from 'node:fs';
import { expectLegible, overlappingLabels, smallTexts } from './helpers/legible.ts';
import { expect, test } from './helpers/page.ts';
import { shop } from '#api/add-ons/shop.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test('a first visit shows a shop that serves visitors, in both pictures @everywhere @phone-turn', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await expect(terrarium.pods('ready', 'shop/web-').first()).toBeVisible();
  await expect(page.locator('[data-power^="m"]')).toHaveCount(3);
  await terrarium.view('apps');
  await expect(terrarium.object('Deployment/shop/web')).toBeVisible();
  await expect(page.locator('[data-dot]').first()).toBeAttached();
  await expectLegible(page, [smallTexts, overlappingLabels], 'Apps');
  await terrarium.expectAccessible();
  await terrarium.view('machines');
  await page.locator('[data-power="w1-k8s"]').click();
  await expect(terrarium.machine('w1-k8s')).toHaveAttribute('data-state', 'off');
  await expect(page.locator('[data-watch-story]')).toBeVisible();
  await terrarium.newCluster();
  await page.locator('[data-preset="default"]').click();
  await page.locator('[data-start-cluster]').click();
  await expect(terrarium.pods('ready', 'shop/')).toHaveCount(0);
});

test('a pod that flies to its machine takes no clicks on the way @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.view('apps');

  const pod = terrarium.pods('ready', 'shop/web-').first();
  await expect(pod).toBeVisible();
  // Holds the pods in midair, however slow this machine is.
  await page.evaluate(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (...parameters) {
      const animation = animate.apply(this, parameters);
      if (animation.id === 'flight') animation.pause();
      return animation;
    };
  });
  await terrarium.view('machines');
  await expect(pod).toHaveCSS('pointer-events', 'none');
  await page.evaluate(() => {
    for (const each of document.getAnimations()) if (each.id === 'flight') each.finish();
  });
  await expect(pod).toHaveCSS('pointer-events', 'auto');
});

test('a request is followed to its answer, and the picture rewinds', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.menu('Follow a request');

  const sentences = await terrarium.readStory();
  expect(sentences.join(' ')).toMatch(/web.*catalog.*200/);
  await page.getByRole('button', { name: 'Sequence' }).click();

  const steps = page.locator('[data-sequence] button');
  await expect(steps).toHaveCount(sentences.length);
  await steps.nth(1).click();
  // The conclusion can repeat a step's sentence, so the text alone doesn't show that it has moved.
  await expect(page.locator('[data-subtitle]')).toHaveAttribute('data-at', '2');
  await expect(page.locator('[data-sentence]')).toHaveText(sentences[1] ?? '');
  await terrarium.leaveStory();
  await terrarium.view('apps');
  await terrarium.type('kubectl delete service cart -n shop');
  await expect(terrarium.object('Service/shop/cart')).toHaveCount(0);
  await terrarium.press('page:time.undo');
  await expect(terrarium.object('Service/shop/cart')).toBeVisible();
});

test('the picture is read by keyboard, opens a pod, and is saved and embedded @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await expect(page.locator('[data-run="live"]')).toBeAttached();
  await terrarium.view('apps');

  const inspector = page.locator('[data-inspector]');
  await page.locator('#cluster').press('Enter');
  await page.getByRole('button', { name: /^web NodePort/ }).press('ArrowDown');
  await expect(page.locator('[data-object="Deployment/shop/web"] :focus')).toBeAttached();

  const web = page.getByRole('button', { name: /^Deployment web,/ });
  await expect(web).toHaveAccessibleDescription(
    'behind Service web calls Service cart calls Service catalog',
  );
  await web.press('Enter');
  await inspector.getByRole('tab', { name: 'Connections' }).press('Enter');
  await expect(inspector.locator('[data-links]')).toContainText(
    /calls Service cart · [\d.]+ req\/s/,
  );

  await terrarium.share();
  await page.getByRole('tab', { name: terrarium.t('panels:share.picture') }).click();

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('[data-save="svg"]').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(
    />Visitors<.*>data in container<.*>catalog</,
  );
  await page.keyboard.press('Escape');

  await terrarium.pods('ready', 'shop/web-').first().dblclick();
  await expect(page.locator('[data-view] [data-closeup="life"]')).toContainText('readiness probe');

  await terrarium.open('?embed=v1&story=worker-dies&view=apps');
  await expect(terrarium.object('Deployment/default/web')).toBeVisible();
});

test('a mistyped selector fails its story, is explained, and leads to its line @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open('?preset=default');
  await terrarium.applyText(shop.replace('selector: {app: catalog}', 'selector: {app: catalgo}'));
  expect((await terrarium.readStory()).join(' ')).toContain('app=catalgo');
  await terrarium.leaveStory();
  await terrarium.panel('problems');

  const problem = page.locator('[data-problem="Service/shop/catalog"]');
  await expect(problem).toContainText(/app=catalgo.*app=catalog/);
  await problem.locator('[data-go-to-line]').click();
  await expect(page.locator('[data-files]')).toContainText('catalgo');
});

test('a call is added and removed by hand @long', async ({ terrarium, page }) => {
  await terrarium.open('?view=apps');

  const wire = page.locator('[data-wire="Deployment/shop/cart > Service/shop/catalog"]');
  for (const count of [1, 0]) {
    await page.getByRole('button', { name: /^Deployment cart,/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Calls' }).click();
    await page.getByRole('menu').getByText('catalog').click();
    await expect(wire).toHaveCount(count);
  }

  await terrarium.panel('terminal');
  await expect(terrarium.terminal).toContainText('"stand-in.terrarium/calls":"catalog"');
});

test('two namespaces stay open side by side while there is room @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open('?view=apps');
  await terrarium.type('kubectl create deployment mine --image=ngnix');
  await expect(page.locator('[data-health]')).toContainText('Can’t pull the image for mine');
  await expect(terrarium.object('Namespace//shop')).toHaveAttribute('data-look', 'open');
});
