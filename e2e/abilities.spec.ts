// Tests "What still works?" after a lost master, and that practice doesn't give it away.
import { expect as soon, test } from './helpers/page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** Many waits here include cluster startup. */
const expect = soon.configure({ timeout: 60_000 });

test('a lost master leads with its consequence, and each row can be tried', async ({
  page,
  terrarium,
}) => {
  await terrarium.open('?preset=default');
  await terrarium.up();
  await page.locator('[data-choice="apply"]').click();
  await expect(terrarium.machine('traffic')).toContainText('all succeed');
  await page.locator('[data-power="m-k8s"]').click();

  const row = (id: string) => page.locator(`[data-ability="${id}"]`);
  await expect(page.locator('[data-health]')).toContainText(
    'The control plane is down. hello still answers',
  );
  await expect(page.locator('[data-caption]')).toContainText('hello keeps serving');
  await expect(page.locator('[data-ability][data-state="works"]')).toHaveCount(2);
  await expect(page.locator('[data-ability][data-state="stopped"]')).toHaveCount(4);
  await expect(row('placing')).toBeInViewport({ ratio: 1 });
  await expect(row('placing').locator('[data-try-it]')).toHaveCount(0);
  await expect(page.locator('[data-switch-close-up]')).toHaveCount(0);
  await terrarium.expectAccessible();

  // In a narrower column, the reasons wrap.
  await page.setViewportSize({ width: 1100, height: 650 });
  await expect(row('kubectl').locator('xpath=ancestor::*[@data-fit="tight"]')).toBeVisible();
  await expect(row('placing')).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 1366, height: 650 });

  // The second command starts while the first still waits for its answer.
  for (const id of ['names', 'kubectl', 'restarts']) {
    await row(id).locator('[data-try-it]').dblclick();
    await expect(row(id).locator('[data-tried]')).not.toBeEmpty();
  }

  await expect(row('names').locator('[data-tried]')).toContainText('no servers could be reached');
  await expect(row('kubectl').locator('[data-tried]')).toContainText('Unable to connect');
  await expect(row('restarts').locator('[data-tried]')).toContainText('its kubelet restarted it');

  await page.locator('[data-undo]').click();
  await expect(page.locator('[data-tried]')).toHaveCount(0);

  // A phone has no room to open it by itself.
  await page.setViewportSize({ width: 390, height: 844 });
  await terrarium.panel('activity');
  await expect(row('kubectl')).toBeHidden();
  await page.locator('[data-failures] [data-show-abilities]').click();
  await expect(row('kubectl')).toHaveAttribute('data-state', 'stopped');
});

for (const language of ['en', 'ko'])
  test(`every chapter stays in view, after an Apply and with the only master off: ${language} @long`, async ({
    page,
    terrarium,
  }) => {
    const expectChapters = async (count: number) => {
      await expect(page.locator(`[data-chapter-number="${count}"]`)).toBeInViewport({ ratio: 1 });
      await expect(page.locator('[data-replay]')).toBeHidden();

      // The entry's heading is sticky, so a chapter that has scrolled below it is still in the viewport.
      await expect
        .poll(() =>
          page.locator('[data-chapter-number="1"]').evaluate((line) => {
            const { x, y } = line.getBoundingClientRect();
            return line.contains(document.elementFromPoint(x + 20, y + 4));
          }),
        )
        .toBe(true);
    };

    await terrarium.open(`?preset=default&lang=${language}`);
    await terrarium.up();
    await page.locator('[data-choice="apply"]').click();
    await expect(page.locator('[data-suggestion="fail"]')).toBeVisible();
    await expectChapters(6);

    // Faults within a second would share an entry.
    await page.locator('[data-power="w2-k8s"]').click();
    await expect(page.locator('[data-expanded="true"] [data-cost]')).toContainText(/failed|실패/);
    await page.locator('[data-power="m-k8s"]').click();
    await expect(page.locator('[data-ability="placing"]')).toHaveAttribute('data-state', 'stopped');
    await expectChapters(3);
  });

for (const [kind, address] of [
  ['a task', '#task=nobody-answers:5'],
  ['an incident @long', '#lesson=locked-out'],
  ['an exam @long', '#task=cka-short:1'],
])
  test(`the table can't be opened in ${kind}`, async ({ page, terrarium }) => {
    await terrarium.open(address);
    if (address?.includes('cka')) await page.locator('[data-lesson="cka-short"]').first().click();
    await page.locator('[data-step]').waitFor();
    // A stopped ability would otherwise open the table by itself.
    await terrarium.type(
      'ssh m-k8s pkill -STOP kube-apiserver; kubectl get nodes --request-timeout=1s || echo $((6 * 7))',
    );
    await expect(terrarium.output('stdout').last()).toContainText(/42\s*$/);

    // In the terminal, that key deletes the rest of the line.
    await page.locator('#terminal-line').blur();
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('option', { name: 'Terminal' }).first()).toBeVisible();
    await expect(page.getByText('What still works?')).toHaveCount(0);
    await expect(page.locator('[data-ability], [data-try-it]')).toHaveCount(0);
  });
