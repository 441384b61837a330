// Tests what the editor teaches: field documentation, snippets, quick fixes and folding.
import { expect, test } from './helpers/page.ts';

test('the light editor explains a field, and adds and fixes things by clicks @everywhere', async ({
  terrarium,
  page,
}) => {
  const item = (name: RegExp) => page.getByRole('menuitem', { name });
  // On a desktop, Monaco would take over in the middle.
  await page.route(/MonacoEditor/, (route) => route.abort());
  await terrarium.open();
  await terrarium.panel('files');

  const area = page.locator('[data-editor] textarea');
  const starter = await area.inputValue();
  await page
    .locator('[data-editor] i', { hasText: 'replicas' })
    [terrarium.phone ? 'tap' : 'hover']({ force: true });
  await expect(page.getByRole('tooltip')).toContainText(/(Default|기본값): 1/);

  await page.locator('[data-file-menu]').click();
  await item(/probe|프로브/).click();
  await item(/readiness/i).click();
  await expect(area).toHaveValue(/image: nginx\n {8}readinessProbe:/);
  await page.locator('[data-file-menu]').click();
  await item(/Undo|취소/).click();
  await expect(area).toHaveValue(starter);

  await area.fill(starter.replace('replicas', 'replica'));
  await page.locator('[data-quick-fix]').click();
  await expect(area).toHaveValue(starter);
  await area.press('ControlOrMeta+z');
  await expect(area).toHaveValue(/replica: 3/);
});

test('Monaco completes a snippet that one Undo takes back, explains and folds', async ({
  terrarium,
  page,
}) => {
  const { keyboard } = page;
  const line = (text: string | RegExp) => page.locator('.view-line', { hasText: text });
  const accept = async (word: string, suggestion: string) => {
    await keyboard.type(word);
    await expect(page.locator('.suggest-widget.visible .focused')).toContainText(suggestion);
    await keyboard.press('Enter');
  };

  await terrarium.open();
  await page.locator('[data-editor] textarea').click();
  await expect(page.locator('[data-editor]')).toHaveAttribute('data-editor', 'monaco', {
    timeout: 90_000,
  });
  await line('replicas').getByText('replicas').hover();
  await expect(page.locator('.monaco-hover:visible')).toContainText('Default: 1');

  await line('image').click();
  await keyboard.press('End');
  await keyboard.press('Enter');
  await accept('readi', 'Readiness probe');
  await expect(line('periodSeconds')).toBeVisible();
  await keyboard.press('ControlOrMeta+z');
  await expect(line(/^\s{8}readi$/)).toBeVisible();
  await expect(line('periodSeconds')).toHaveCount(0);

  await keyboard.press('ControlOrMeta+Home');
  await line('replicas').click();
  await keyboard.press('End');
  await keyboard.press('Enter');
  await accept('strat', 'strategy');
  await keyboard.type('#');
  await expect(line(/^\s{4}#$/)).toBeVisible();

  // Monaco's elements aren't in the order of their lines.
  const folds = page.locator('.codicon-folding-expanded');
  const tops = await folds.evaluateAll((all) =>
    all.map((each) => each.getBoundingClientRect().top),
  );
  await folds.nth(tops.indexOf(Math.min(...tops))).click();
  await expect(line('replicas')).toHaveCount(0);
});
