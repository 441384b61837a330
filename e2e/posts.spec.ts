// Takes what Share copies, builds a post from it with a site generator, and reads that post.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { FrameLocator } from '@playwright/test';
import { expect, test, type Terrarium } from './helpers/page.ts';
import { generators } from './helpers/sites.ts';

const captions = [
  'A {{ .Title }}, a {{< x >}} and a {% raw %} stay as they are.',
  `So do </script><img src=x> "double", 'single', \`\`\`backticks\`\`\` &amp; 한글.`,
];
const script = `<terrarium-scene show="workers" theme="auto" heading="It's {{ up }}"><script type="text/steps">
- run: kubectl create secret generic unseen --from-literal=key=hunter2
  hide: true
- say: '${captions[0]}'
- power-off: w2-k8s
  say: ${JSON.stringify(captions[1]).replace('</', '<\\/')}
</script></terrarium-scene>`;

/** The same captions in a hosted figure, written as docs/embedding-reference.md says. */
function hostedScene(isMdx: boolean): string {
  const quote = (text: string) =>
    JSON.stringify(text).replace(/[{<`]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16)}`);
  const steps = captions.map((text) => `- say: ${quote(text)}`).join('\n');
  const block = isMdx
    ? `~~~steps\n${steps}\n~~~\n\n`
    : `<script type="text/steps">\n${steps}\n</script>`;

  return `<terrarium-scene show="workers" heading="It's &#123;&#123; up }}">\n\n${block}</terrarium-scene>`;
}

/** Presses a button, and returns what it has copied. */
async function copyWith({ page }: Terrarium, name = 'Copy for my post'): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await page.getByRole('button', { name }).click({ timeout: 120_000 });
  await expect(page.getByText('Copied.')).toBeVisible({ timeout: 180_000 });
  return page.evaluate(() => navigator.clipboard.readText());
}

/** The snippet, and the file with its short iframe. */
async function copyFromShare(terrarium: Terrarium) {
  const { page } = terrarium;
  const warning = page.locator('[data-carried]');
  await terrarium.open('?preset=default');
  await terrarium.share();
  await terrarium.writeScript(script);

  const snippet = await copyWith(terrarium);
  expect(snippet).not.toContain('hunter2');
  await expect(warning).not.toContainText('Secret');
  await terrarium.postAs('animated');
  await expect(warning).not.toContainText('Secret');
  await page.locator('[data-include-run]').check();
  await expect(warning).toContainText('Secret unseen');

  await terrarium.postAs('html');

  const saved = page.waitForEvent('download');
  await page.locator('[data-save="html"]').click();

  const file = readFileSync(await (await saved).path(), 'utf8');
  const short = await copyWith(terrarium, 'Copy its iframe');

  return { fileName: (await saved).suggestedFilename(), file, snippet, short };
}

function skipWithout(generator: string): void {
  const isMissing =
    generator !== 'MDX' && spawnSync('which', [generator.toLowerCase()]).status !== 0;
  test.skip(isMissing && !process.env['CI'], `${generator} isn't installed`);
}

/** Exporting is slow, so the generators share one figure. */
let copied: Awaited<ReturnType<typeof copyFromShare>> | undefined;

/** The words that the drawing shows now. A wrapped line loses its space, so all spaces are left out. */
const wordsIn = (figure: FrameLocator) =>
  figure
    .locator('#drawings text:visible')
    .evaluateAll((all) => all.map((each) => each.textContent.replaceAll(' ', '')).join(''));

async function expectCaption(figure: FrameLocator, index: number): Promise<void> {
  const [shown = '', other = ''] = [captions[index], captions[1 - index]];
  await expect(figure.locator('#place')).toHaveText(`${index + 1} / 2`);
  await expect(figure.locator('#caption')).toHaveText(shown);
  await expect.poll(() => wordsIn(figure)).toContain(shown.replaceAll(' ', ''));
  expect(await wordsIn(figure)).not.toContain(other.replaceAll(' ', ''));
}

for (const [name, build] of Object.entries(generators))
  test(`what Share copies works in a post built with ${name}${name === 'MDX' ? '' : ' @long'}`, async ({
    terrarium,
    page,
    context,
    baseURL,
  }, info) => {
    skipWithout(name);

    copied ??= await copyFromShare(terrarium);

    const { snippet, short, file } = copied;
    const hosted = hostedScene(name === 'MDX');
    expect(snippet).toMatch(/^<iframe [^\n{}]*><\/iframe>$/);
    writeFileSync(info.outputPath(copied.fileName), file);

    const publish = async (post: string, fileName: string, head = '') => {
      writeFileSync(info.outputPath(fileName), (await build(post, info.outputPath('site'))) + head);
      return pathToFileURL(info.outputPath(fileName)).href;
    };

    const post = ['Before.', snippet, 'Between.', snippet, short, '*After.*'].join('\n\n');
    const url = await publish(post, 'post.html');
    const requests: string[] = [];
    await page.goto('about:blank');
    await context.setOffline(true);
    page.on('request', (request) => requests.push(request.url()));

    for (const [width, colorScheme, drawing] of [
      [700, 'light', '#wide'],
      [390, 'dark', '#dark-narrow'],
    ] as const)
      await test.step(`offline, at ${width} px`, async () => {
        await page.setViewportSize({ width, height: 844 });
        await page.emulateMedia({
          colorScheme,
          reducedMotion: width === 390 ? 'reduce' : 'no-preference',
        });
        await page.goto(url);
        await expect(page.locator('body > p')).toHaveText(['Before.', 'Between.', 'After.']);

        // Each figure is still at its start when the one before it has been stepped through.
        await expect(page.locator('iframe')).toHaveCount(3);
        for (const frame of await page.locator('iframe').all()) {
          const figure = frame.contentFrame();
          await frame.scrollIntoViewIfNeeded();
          await expect(figure.locator(drawing)).toBeVisible();
          await expect(figure.locator('img')).toHaveCount(0);
          await expectCaption(figure, 0);

          await figure.getByRole('button', { name: 'Next step' }).click();
          if (width === 390) expect(await figure.locator('body.playing').count()).toBe(0);
          await expectCaption(figure, 1);
          await figure.getByRole('button', { name: 'Previous step' }).click();
          await expectCaption(figure, 0);
        }

        const first = page.frameLocator('iframe >> nth=0');
        await first.getByRole('button', { name: 'Play' }).click();
        await expectCaption(first, 1);
        await page.screenshot({ path: info.outputPath(`${width}.png`) });
        expect(page.workers()).toEqual([]);
      });

    expect(requests.filter((each) => !/^(file|data):/.test(each))).toEqual([]);
    expect(file).not.toContain(baseURL);

    await test.step('the hosted scene', async () => {
      await context.setOffline(false);

      // Docusaurus takes the script in its configuration.
      const tag = `<script src="${baseURL}/embed.js"></script>`;
      await page.goto(await publish(`Before.\n\n${hosted}\n\nAfter.`, 'hosted.html', tag));

      const scene = page.frameLocator('terrarium-scene iframe');
      await expect(scene.locator('h1')).toHaveText("It's {{ up }}");
      await expect(scene.locator('[data-sentence]:visible')).toHaveText(captions[0] ?? '');
      await scene.locator('[data-next]').click({ timeout: 120_000 });
      await expect(scene.locator('[data-sentence]:visible')).toHaveText(captions[1] ?? '');
    });
  });

// CI has no Hugo.
for (const name of ['MDX', 'Hugo'] as const)
  test(`a draft is edited without its script, and has the same stops in ${name} and hosted${name === 'MDX' ? '' : ' @long'}`, async ({
    terrarium,
    page,
  }, info) => {
    test.slow();
    skipWithout(name);

    const stop = (key: string) => page.locator(`[data-stop="1/${key}"]`);
    const preview = page.frameLocator('[role="dialog"] iframe').locator('[data-figure]');
    const recorded = () => page.locator('[data-figure-ready="true"]').waitFor({ timeout: 120_000 });
    const wanted = [
      'Off it goes.',
      expect.stringContaining('etcd'),
      expect.stringContaining('scheduler'),
      'The web pod is Ready.',
    ];

    await page.emulateMedia({ reducedMotion: 'reduce' });
    await terrarium.open('?preset=default');
    await terrarium.up();
    await terrarium.type('kubectl run web --image=nginx');
    await expect(terrarium.pods('ready', 'default/web')).toHaveCount(1, { timeout: 60_000 });
    await terrarium.press('page:time.pause');
    await terrarium.share();
    await recorded();

    await test.step('a caption and a cut need no recording', async () => {
      await stop('chapter-request').getByRole('textbox').fill('Off it goes.');
      await expect(preview.locator('[data-sentence]:visible')).toHaveText('Off it goes.');
      await stop('chapter-kubelet').getByRole('checkbox').uncheck();
      expect(await page.locator('[data-figure-ready]').getAttribute('data-figure-ready')).toBe(
        'true',
      );
      await expect(page.locator('[data-make-snippet]')).toBeInViewport({ ratio: 1 });
      await terrarium.expectAccessible();
    });

    await test.step('they outlast a new part, and closing the dialog', async () => {
      await terrarium.figureOptions();
      await page.locator('[data-figure-theme]').selectOption('dark');
      await page.locator('[data-figure-commands]').uncheck();
      await page.locator('[data-figure-parts]').click();
      await page.locator('[data-part="kube-proxy"]').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
      await terrarium.share();
      await recorded();
      await expect(preview.locator('[data-component="w1-k8s/kube-proxy"]')).toBeVisible();
      await expect(page.frameLocator('[role="dialog"] iframe').locator('html')).toHaveAttribute(
        'data-theme',
        'dark',
      );
      await expect(stop('chapter-kubelet')).toHaveAttribute('data-cut', 'true');
      await expect(preview).not.toContainText('kubectl run');
    });

    const snippet = await copyWith(terrarium);
    await page.locator('[data-edit-script]').click();

    const markup = await page.locator('[data-figure-script]').inputValue();
    const hosted = `<script src="${new URL('embed.js', page.url())}" defer></script>${markup}`;
    await page.locator('[data-edit-script]').click();

    await test.step('a mistake keeps the preview and the text', async () => {
      const wrong = script.replace('hide:', 'hdie:');
      await terrarium.writeScript(wrong);
      await expect(page.getByRole('dialog').getByRole('alert')).toContainText(
        /^Line 3: .*hdie: true$/,
      );
      await expect(page.locator('[data-figure-script]')).toHaveValue(wrong);
      await expect(preview).toBeVisible();
    });

    writeFileSync(
      info.outputPath('post.html'),
      (await generators[name](snippet, info.outputPath('site'))) + hosted,
    );
    await page.goto(pathToFileURL(info.outputPath('post.html')).href);

    for (const [frame, caption, place] of [
      ['iframe[srcdoc]', '#caption', '#place'],
      ['terrarium-scene iframe', '[data-sentence]:visible', '[data-place]'],
    ] as const) {
      const figure = page.frameLocator(frame);
      await page.locator(frame).scrollIntoViewIfNeeded();

      for (const [at, text] of wanted.entries()) {
        if (at > 0) await figure.getByRole('button', { name: 'Next step' }).click();
        await expect(figure.locator(place)).toHaveText(new RegExp(`^${at + 1} .* 4$`), {
          timeout: 120_000,
        });
        expect(await figure.locator(caption).textContent()).toEqual(text);
      }
    }
  });
