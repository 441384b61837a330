// One journey through the whole page, under each condition that real visitors have.
// `SCREENSHOTS=1` saves each stage, and what a screen reader gets, in .cache/journey.
import { writeFileSync } from 'node:fs';
import { slowLine } from '#test/testing/slow-line.ts';
import { conditions, imitateKeyboard } from './journey/conditions.ts';
import { stages } from './journey/stages.ts';
import { listen, Visitor } from './journey/visitor.ts';
import { expect, test } from './helpers/page.ts';

async function save({ page }: Visitor, condition: string, stage: string): Promise<void> {
  const folder = `.cache/journey/${condition.replace(' @long', '').replaceAll(/\W+/g, '-')}`;
  await page.screenshot({ path: `${folder}/${stage}.png` });
  writeFileSync(`${folder}/spoken.txt`, await page.evaluate<string>("spoken.join('\\n')"));
}

test.describe.configure({ mode: 'parallel' });

for (const condition of conditions)
  test.describe(() => {
    const { name, input = 'mouse', size: [width, height] = [1366, 650], typingHeight } = condition;
    test.use({
      storageState: { cookies: [], origins: [] },
      viewport: { width, height },
      hasTouch: input === 'touch',
      isMobile: input === 'touch',
      actionTimeout: 60_000,
      ...condition.options,
    });

    test(`the journey, ${name}`, async ({ terrarium, page, baseURL }) => {
      test.slow();

      const visitor = new Visitor(page, input);
      await page.addInitScript(listen);
      if (typingHeight !== undefined) await page.addInitScript(imitateKeyboard, typingHeight);
      await condition.beforeLoad?.(page);

      const line = condition.isSlow === true ? await slowLine(baseURL ?? '') : undefined;
      await page.goto(line?.url ?? '/');
      await terrarium.up(['w1-k8s']);
      await condition.afterLoad?.(visitor);

      for (const [at, [stage, play]] of Object.entries(stages).entries())
        await test.step(stage, async () => {
          await play(visitor, condition);
          if (process.env['SCREENSHOTS'] === '1')
            await save(visitor, name, String(at).padStart(2, '0'));

          await expect(page.locator('[data-failed][role="alert"]')).toHaveCount(0);
          if (at > 0) await visitor.hasFocusIn('body *');
          await condition.afterStage?.(visitor, stage);
        });

      line?.close();
    });
  });
