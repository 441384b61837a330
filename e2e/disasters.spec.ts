// Tests faults as a user sees them: each built-in disaster from start to finish, and a fault chosen
// in the picture.
import { disasters } from '#scene/tell/story/disasters.ts';
import { expect, test } from './helpers/page.ts';

// first-minute.spec.ts and screens.spec.ts cover the animations.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

// scene/tell/story/disasters.test.ts tells each of them in Node, and screens.spec.ts shows two.
test('every ready disaster is told to its end @long', async ({ terrarium }) => {
  for (const { id } of disasters)
    await test.step(id, async () => {
      await terrarium.openDisaster(id);
      expect((await terrarium.readStory()).length).toBeGreaterThanOrEqual(4);
      await expect(
        terrarium.page.locator('[data-expanded="true"] :is([data-offer], [data-remedy])'),
      ).toBeInViewport();
    });
});

test('a reload keeps the step of a disaster, and the cluster that waits behind it @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.open();
  await terrarium.type('kubectl create deployment mine --image=nginx');
  await expect(terrarium.terminal).toContainText('mine created');
  await terrarium.disaster('bad-image');
  await terrarium.nextStep();

  const sentence = await page.locator('[data-sentence]').innerText();
  await terrarium.reload();
  await expect(page.locator('[data-sentence]')).toHaveText(sentence);
  if (terrarium.phone) await page.locator('[data-more]').click();
  await page.getByText(terrarium.t('page:top.back')).click();
  await expect(terrarium.pods('ready', 'default/mine-')).toHaveCount(1);
});

test('a Service lights its pods, the menu forecasts a fault, and a killed etcd is explained', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.open();
  await terrarium.type(
    'kubectl create deployment web --image=nginx --replicas=3 && kubectl expose deployment web --port=80',
  );
  await expect(terrarium.pods('ready', 'default/web-')).toHaveCount(3);
  await terrarium.choose('Service/default/web');
  await expect(page.locator('[data-thing^="pod:"][data-chosen="true"]')).toHaveCount(3);
  await expect(page.locator('[data-service="default/web"] [data-endpoint]')).toHaveCount(3);
  await terrarium.pods('ready', 'default/web-', 'w1-k8s').click();
  await page.locator('[data-opens="why"]').click();
  await expect(page.locator('[data-reason]')).toContainText('owned by ReplicaSet web-');
  await terrarium.machine('laptop').click();
  await expect(page.locator('[data-inspector]')).toContainText('where you run kubectl');
  await terrarium.machine('w2-k8s').click({ button: 'right' });
  await expect(page.getByRole('menu')).toContainText(
    'Without it, Service web keeps 2 of 3 serving pods.',
  );
  await page.keyboard.press('Escape');
  await terrarium.actAndGoOn('machine:w3-k8s', 'menu.isolate');
  // A menu offers what the map showed when it opened.
  await expect(page.locator('[data-machine="w3-k8s"]')).toContainText('cut off');
  await terrarium.actAndGoOn('machine:w3-k8s', 'menu.plugIn');
  await terrarium.act('process:m-k8s/etcd', 'menu.kill');
  await expect(page.locator('[data-entry][data-expanded="true"] > div')).toContainText('etcd');
  await terrarium.explain();
  expect((await terrarium.readStory()).join(' ')).toMatch(/only member is down.*etcd starts on/);
  // The command that the button printed also works when typed.
  await expect(terrarium.terminal).toContainText('ssh m-k8s pkill -KILL -x etcd');
  await terrarium.type('ssh m-k8s pkill -KILL -x etcd; echo status=$?');
  await expect(terrarium.terminal).toContainText('status=0');
});
