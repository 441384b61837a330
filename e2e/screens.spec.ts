// Checks each screen against these rules: axe finds nothing serious, no text is too small, no label
// covers another. `SCREENSHOTS=1 npx playwright test screens` saves them in .cache/screenshots.
// Copy those that a document uses to docs/screenshots.
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test, type Terrarium } from './helpers/page.ts';
import { expectLegible, overlappingLabels, smallTexts } from './helpers/legible.ts';

async function look(terrarium: Terrarium, name: string): Promise<void> {
  const { page } = terrarium;
  await test.step(name, async () => {
    await expectLegible(page, [smallTexts, overlappingLabels], name);
    await terrarium.expectAccessible();
    if (process.env['SCREENSHOTS'] === '1')
      await page.screenshot({ path: `.cache/screenshots/${name}.png` });
  });
}

async function steps(terrarium: Terrarium, count: number): Promise<void> {
  for (let step = 0; step < count; step++) await terrarium.nextStep();
}

test('light and dark, one cluster and another @everywhere @phone-turn', async ({
  terrarium,
}, info) => {
  const { page } = terrarium;
  const [size, language] = info.project.name.split('-') as [string, string];
  const scheme = language === 'ko' ? 'dark' : 'light';
  await page.emulateMedia({ colorScheme: scheme });

  const named = (screen: string) => `${screen}-${size}-${language}`;
  await terrarium.open();
  await expect(page.locator('[data-welcome]')).toBeVisible();
  await look(terrarium, named('first'));
  await page.locator('[data-choice="apply"]').click();
  await terrarium.explain();
  await steps(terrarium, 9);
  await look(terrarium, named('follow'));
  await terrarium.readStory();
  if (!terrarium.phone) {
    await terrarium.panel('files');
    await terrarium.type('kubectl get pods');
    await expect(terrarium.terminal).toContainText('hello-');
  }

  await look(terrarium, named(terrarium.phone ? 'end' : 'drawer'));

  const structure = new AxeBuilder({ page }).withRules(['page-has-heading-one', 'region']);
  expect((await structure.analyze()).violations).toEqual([]);

  await terrarium.openDisaster('worker-dies');
  await steps(terrarium, 2);
  await look(terrarium, named('broken'));
  await terrarium.openDisaster('master-cut-off');
  await steps(terrarium, 3);
  await expect(page.locator('[data-closeup="election"] [data-role="candidate"]')).toHaveCount(1);
  await expect(page.locator('[data-tab="closeup"]')).toHaveCount(0);
  await look(terrarium, named('cut'));
});

test('a projector, and a thousand pods @long', async ({ terrarium }) => {
  const { page } = terrarium;
  await terrarium.open('?nodes=20');
  await terrarium.up();
  await terrarium.type('kubectl create deployment many --image=nginx --replicas=1000');
  await terrarium.speed(50);
  await terrarium.view('apps');
  await expect(terrarium.object('Deployment/default/many')).toContainText('1000 of 1000', {
    timeout: 180_000,
  });
  await terrarium.view('machines');
  await terrarium.press('page:time.pause');
  await look(terrarium, 'many-desktop-en');

  await page.setViewportSize({ width: 1280, height: 720 });
  await terrarium.open('?projector&story=apply');
  await steps(terrarium, 9);
  await look(terrarium, 'projector-en');
});

test('single-key shortcuts stay off, and Ctrl-K keeps an early Enter', async ({
  terrarium,
  page,
}) => {
  const terminalTab = page.locator('[data-tab="terminal"]');
  await terrarium.open();
  await terrarium.menu(terrarium.t('page:top.help'));
  await page.getByRole('checkbox', { name: 'Use single-key shortcuts' }).uncheck();

  const entered = Promise.withResolvers<void>();
  await page.route('**/SearchDialog-*.js', (route) => entered.promise.then(() => route.continue()));
  await terrarium.reload();

  await terrarium.panel('activity');
  await page.keyboard.press('t');
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(terminalTab).toHaveAttribute('aria-pressed', 'false');

  await page.keyboard.type('terminal');
  await page.keyboard.press('Enter');
  entered.resolve();
  await expect(terminalTab).toHaveAttribute('aria-pressed', 'true');
});
