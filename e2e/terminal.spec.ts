// Tests commands typed into the built page's terminal, starting with merge patches. An earlier
// build broke them while every unit test passed.
import { expect, test } from './helpers/page.ts';

test('scale, label, annotate and patch change a Deployment @long', async ({ terrarium }) => {
  await terrarium.open();
  await terrarium.up();

  const lines = [
    ['kubectl create deployment web --image=nginx:1.27', 'deployment.apps/web created'],
    ['kubectl scale deployment web --replicas=3', 'deployment.apps/web scaled'],
    ['kubectl label deployment web tier=front', 'deployment.apps/web labeled'],
    ['kubectl annotate deployment web note=hello', 'deployment.apps/web annotated'],
    [
      `kubectl patch deployment web --type=merge -p '{"spec":{"replicas":2}}'`,
      'deployment.apps/web patched',
    ],
    [
      'kubectl get deployment web -o jsonpath={.spec.replicas}/{.metadata.labels.tier}/{.metadata.annotations.note}',
      '2/front/hello',
    ],
  ] as const;

  for (const [line, said] of lines) {
    await terrarium.type(line);
    await expect(terrarium.page.getByRole('log').getByText(said)).toBeVisible();
  }

  // Paste like a touch keyboard, which inserts the text without a clipboard event.
  await terrarium.page.keyboard.insertText('wc -l <<EOF\none\ntwo\nthree\nEOF\n');
  await expect(terrarium.output('stdout').last()).toHaveText('3');
});

test('it wraps, pages, keeps the header of watch, and selects whole names @everywhere @desktop-turn', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const line = page.locator('#terminal-line');
  await terrarium.open();
  await terrarium.type('seq 300 | less');

  const pager = page.locator('[data-pager]');
  await expect(pager.getByRole('region')).toBeFocused();
  await page.keyboard.type('/250\n');
  await expect(pager.locator('mark')).toBeInViewport();
  await page.keyboard.press('q');
  await terrarium.type('watch seq 200');

  const header = terrarium.terminal.locator('[data-screen="true"]');
  await expect(header).toContainText('Every 2.0s');

  const topOf = async (locator: typeof line) => (await locator.boundingBox())?.y ?? -1;
  expect(await topOf(header)).toBeGreaterThanOrEqual(await topOf(page.locator('[data-terminal]')));
  await page.keyboard.press('Control+c');
  await expect(header).toHaveCount(0);
  await terrarium.type('echo w2-k8s');

  const name = terrarium.output('stdout').last();
  await expect(name).toHaveText('w2-k8s');
  await name.dblclick({ position: { x: 35, y: 8 } });
  expect(await page.evaluate(() => String(getSelection()))).toBe('w2-k8s');
  await page.keyboard.type('et');
  await expect(line).toHaveValue('et');
  await line.fill(`echo 한글 ${'long '.repeat(60)}`);
  expect((await line.boundingBox())?.height).toBeGreaterThan(35);
  await expect(line).toBeInViewport();
  if (terrarium.phone) await page.getByRole('button', { name: 'hello.yaml' }).waitFor();

  const hiddenPx = (screen: Element) =>
    screen.scrollHeight - screen.scrollTop - screen.clientHeight;
  await expect.poll(() => terrarium.terminal.locator('..').evaluate(hiddenPx)).toBeLessThan(2);

  const asked = page.waitForEvent('dialog').then((dialog) => dialog.accept());
  await page.reload();
  await asked;
  await terrarium.panel('terminal');
  await expect(line).toHaveValue(/^echo 한글 long/);
});

test('Monaco takes over with the text and the cursor, and never takes the focus', async ({
  terrarium,
  page,
}) => {
  const editor = page.locator('[data-editor]');
  await terrarium.open('?preset=single');
  await terrarium.paste('# one four');
  for (const _ of ' four') await page.keyboard.press('ArrowLeft');
  await page.keyboard.type(' two');

  await expect(editor).toHaveAttribute('data-editor', 'monaco', { timeout: 90_000 });
  await page.keyboard.type(' three');
  await expect(editor).toContainText('# one two three four');

  await terrarium.reload();
  await editor.click();
  await terrarium.panel('terminal');
  await page.locator('#terminal-line').fill('echo one');
  await expect(editor).toHaveAttribute('data-editor', 'monaco', { timeout: 90_000 });
  await page.keyboard.type(' two\n');
  await expect(terrarium.output('stdout')).toContainText(['one two']);
});
