// Tests that Share's pictures are valid images, and that each reopens its run when dropped on the
// page.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test, type Terrarium } from './page.ts';

const types = { png: 'png', svg: 'svg+xml' };

test('a moment is saved as PNG, and reopens from it', ({ terrarium }) =>
  saveAndReopen(terrarium, ['png']));
test("a story's step is saved in both formats, and reopens from each @long", ({ terrarium }) =>
  saveAndReopen(terrarium, ['png', 'svg']));

test('a figure is saved as the moving map, and the same every time @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.open('?preset=default');
  await page.locator('[data-share]').click();
  await page.getByRole('tab', { name: terrarium.t('panels:share.figure') }).click();

  const save = async () => {
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: 180_000 }),
      page.locator('[data-save="animated"]').click({ timeout: 90_000 }),
    ]);

    return readFileSync(await download.path(), 'utf8');
  };

  const [first, second] = [await save(), await save()];
  const timingOf = (svg: string) => /<title>.*?<\/title>/.exec(svg) + ' ' + /\d+ms/.exec(svg);
  expect(first).toMatch(/\{transform:translate.*>m1-k8s</);
  expect(gzipSync(first).length).toBeLessThan(150_000);
  expect(timingOf(second)).toBe(timingOf(first));
});

async function saveAndReopen(
  terrarium: Terrarium,
  formats: readonly (keyof typeof types)[],
): Promise<void> {
  const { page } = terrarium;
  await terrarium.open('?story=worker-dies&step=2');

  const subtitle = page.locator('[data-subtitle]');
  await expect(subtitle).toHaveAttribute('data-at', '2', { timeout: 60_000 });
  await page.locator('[data-share]').click();
  await page.getByRole('tab', { name: terrarium.t('panels:share.picture') }).click();

  const save = async (format: string) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.locator(`[data-save="${format}"]`).click(),
    ]);
    const path = test.info().outputPath(`${format}-${download.suggestedFilename()}`);
    await download.saveAs(path);
    return readFileSync(path);
  };

  const files = new Map<keyof typeof types, Buffer>();
  for (const format of formats) files.set(format, await save(format));

  await terrarium.open('?preset=single');
  for (const [type, bytes] of files) {
    const width = await page.evaluate(
      async (src) => {
        const image = Object.assign(new Image(), { src });
        await image.decode();

        const [, mime = '', base64 = ''] = /^data:(.*);base64,(.*)$/.exec(src) ?? [];
        const content = Uint8Array.from(atob(base64), (each) => each.charCodeAt(0));
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([content], 'picture', { type: mime }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
        return image.width;
      },
      `data:image/${types[type]};base64,${bytes.toString('base64')}`,
    );
    expect(width).toBe(type === 'png' ? 1400 : 700);
    await expect(subtitle).toHaveAttribute('data-at', '2', { timeout: 60_000 });
    await expect(terrarium.machine('w2-k8s')).toHaveAttribute('data-state', 'off');
    await terrarium.leaveStory();
    await expect(subtitle).toHaveCount(0);
  }
}
